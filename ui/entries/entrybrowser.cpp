#include "ui/entries/entrybrowser.h"

#include "models/items/entrytablemodel.h"
#include "ui/chart/trendpanel.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/failuresummary.h"
#include "ui/entries/filterbar.h"
#include "ui/entries/syncbadgeproxymodel.h"

#include <QScrollArea>
#include <QSplitter>
#include <QVBoxLayout>

namespace daybook {

namespace {

constexpr QLatin1StringView chartShare("chart-share");
constexpr QLatin1StringView whyShare("why-share");

} // namespace

EntryBrowser::EntryBrowser(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_badges(new BadgeModel(clock, this)),
      m_filters(new FilterBar),
      m_attention(new AttentionView),
      m_table(new EntryTable),
      m_why(new WhyPanel(clock)),
      m_trend(new TrendPanel(clock)),
      m_whyArea(new QScrollArea),
      m_splitter(new QSplitter(Qt::Horizontal)),
      m_entries(new QSplitter(Qt::Vertical))
{
    // Before the table hears it, and lets go.
    connect(m_badges, &QAbstractItemModel::rowsAboutToBeRemoved, this,
            [this](const QModelIndex &, int first, int last) { keepSelected(first, last); });
    connect(m_badges, &QAbstractItemModel::modelAboutToBeReset, this,
            [this] { keepSelected(0, m_badges->rowCount() - 1); });
    m_table->setModel(m_badges);
    placeWhyPanel();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_filters);
    column->addWidget(m_attention);
    column->addWidget(m_splitter, 1);
    m_attention->hide();

    connect(m_filters, &FilterBar::filterChanged, this, &EntryBrowser::applyFilter);
    connect(m_filters, &FilterBar::listRequested, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_attention, &AttentionView::causeChosen, m_filters, &FilterBar::setCause);
    connect(m_attention, &AttentionView::conflictsRequested, this, [this] {
        m_filters->setSync(EntryFilter::Sync::Conflicts);
        m_table->setFocus();
    });
    connect(m_attention, &AttentionView::retryCauseRequested, this, &EntryBrowser::retryCauseRequested);
    connect(m_table, &EntryTable::showAllRequested, this, [this] {
        m_attention->choose({});
        m_filters->reset();
        m_table->setFocus();
    });
    connect(m_table, &EntryTable::selectionChangedOrUpdated, this, &EntryBrowser::followSelection);
    connect(m_trend, &TrendPanel::entryChosen, this, &EntryBrowser::showEntry);
    describeEmptiness();
}

void EntryBrowser::placeWhyPanel()
{
    m_whyArea->setWidget(m_why);
    m_whyArea->setWidgetResizable(true);
    m_whyArea->setFrameShape(QFrame::NoFrame);
    m_whyArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_whyArea->setFocusPolicy(Qt::NoFocus);
    m_whyArea->setMinimumWidth(fontMetrics().averageCharWidth() * 28);
    m_whyArea->hide();
    m_entries->addWidget(m_table);
    m_entries->addWidget(m_trend);
    m_entries->setStretchFactor(0, 1);
    m_entries->setChildrenCollapsible(false);
    m_trend->hide();
    m_splitter->addWidget(m_entries);
    m_splitter->addWidget(m_whyArea);
    m_splitter->setStretchFactor(0, 3);
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setChildrenCollapsible(false);
}

void EntryBrowser::setEntryModel(EntryTableModel *model)
{
    m_badges->setSourceModel(nullptr);
    if (m_model)
        m_model->disconnect(this);
    m_model.clear();
    m_filters->reset();
    m_attention->setCauses({});
    m_hasCauses = false;
    setDetails({});
    m_model = model;
    m_kept.reset();
    chooseTrend();
    if (!model)
        return;
    connect(model, &EntryTableModel::readFailed, this, &EntryBrowser::readFailed);
    connect(model, &EntryTableModel::found, this, &EntryBrowser::selectFound);
    model->setFilter(m_filters->filter());
    m_badges->setSourceModel(model);
}

void EntryBrowser::setFacts(const WindowFacts &facts)
{
    m_hold = holdOf(facts);
    m_badges->setHold(m_hold);
    m_why->setHold(m_hold);
    m_isSynced = !facts.account.isLocalOnly();
    m_hasReadServer = facts.hasReadServer;
    m_localEntries = facts.localEntries;
    m_filters->setSyncs(m_isSynced);
    m_filters->setCounts(facts.entries);
    m_attention->setCauses(facts.causes);
    m_attention->setConflicts(facts.entries.conflicts);
    m_hasCauses = !facts.causes.isEmpty() || facts.entries.conflicts > 0;
    showAttention();
    describeEmptiness();
    Q_EMIT selectionChangedOrUpdated();
}

void EntryBrowser::setDetails(const std::optional<EntryDetails> &details)
{
    m_details = details;
    // Its buttons go, and the next key is not to be typed into a field that happens to come after them.
    if (!details && m_why->isAncestorOf(window()->focusWidget()))
        m_table->setFocus();
    m_why->setDetails(details);
    Q_EMIT selectionChangedOrUpdated();
}

void EntryBrowser::setWhyVisible(bool visible)
{
    m_whyArea->setVisible(visible);
    shareWidth();
}

void EntryBrowser::setCategories(const QStringList &categories)
{
    m_categories = categories;
    m_filters->setCategories(categories);
    chooseTrend();
}

/// The chart is of the category that is chosen above the list, else of the one that was recorded last.
void EntryBrowser::chooseTrend()
{
    const QString newest = m_categories.value(0);
    m_trend->setCategory(m_model ? std::optional(m_filters->filter().category.value_or(newest))
                                 : std::nullopt);
}

bool EntryBrowser::showAdded(const ClientEntryId &id)
{
    const auto key = m_model ? m_model->keyOfShown(id) : std::nullopt;
    if (!key)
        return m_filters->filter() == EntryFilter(); // else it could not be read, which is told
    m_chosen.reset();
    m_kept.reset();
    m_isAddedSought = true;
    m_model->seek(*key);
    return true;
}

void EntryBrowser::showEntry(const EntryKey &key)
{
    m_chosen = key;
    m_kept.reset();
    m_isAddedSought = false;
    if (m_model)
        m_model->seek(key);
}

/// The model forgets rows that it cannot follow, and all of them for another filter. Where the selected entry
/// is still among the new ones, nobody is to notice.
void EntryBrowser::keepSelected(int firstRow, int lastRow)
{
    const QModelIndex current = m_table->currentIndex();
    if (!m_explained && m_kept) // it is looked for already, in a list that is gone again
        QMetaObject::invokeMethod(this, &EntryBrowser::seekKept, Qt::QueuedConnection);
    if (!m_explained || current.row() < firstRow || current.row() > lastRow)
        return;
    const QRect place = m_table->visualRect(current);
    m_kept = m_explained;
    m_keptTop = m_table->viewport()->rect().intersects(place) ? std::optional(place.top()) : std::nullopt;
    QMetaObject::invokeMethod(this, &EntryBrowser::seekKept, Qt::QueuedConnection);
}

void EntryBrowser::seekKept()
{
    const auto key = m_model && m_kept ? m_model->keyOfShown(*m_kept) : std::nullopt;
    if (key)
        m_model->seek(*key);
    else
        m_kept.reset();
}

/// Where search or chips hide the entry, they go.
void EntryBrowser::selectFound(const std::optional<int> &row)
{
    if (std::exchange(m_kept, {})) {
        if (row && m_table->selectedCount() == 0)
            m_table->selectAt(*row, m_keptTop);
        return;
    }
    const std::optional<QString> category = m_filters->filter().category;
    const bool isAdded = std::exchange(m_isAddedSought, false);
    if (row) {
        const QModelIndex found = m_badges->index(*row, EntryTableModel::Time);
        if (isAdded && m_table->viewport()->rect().contains(m_table->visualRect(found).center()))
            return;
        m_table->selectionModel()->setCurrentIndex(found, QItemSelectionModel::ClearAndSelect |
                                                              QItemSelectionModel::Rows);
        m_table->scrollTo(found, QAbstractItemView::PositionAtCenter);
    } else if (m_chosen && m_filters->filter() != EntryFilter{EntryFilter::Sync::All, {}, category}) {
        m_attention->choose({});
        m_filters->reset(category);
        m_kept.reset(); // that was selected before
        m_model->seek(*std::exchange(m_chosen, {}));
    }
}

void EntryBrowser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    shareWidth();
}

/// Once, when both are seen for the first time; from then on each keeps what it was given.
void EntryBrowser::shareWidth()
{
    if (m_isWidthShared || !m_whyArea->isVisible())
        return;
    m_isWidthShared = true;
    const int panel = std::max(width() * 3 / 10, fontMetrics().averageCharWidth() * 36);
    m_splitter->setSizes({width() - panel, panel});
}

QVariantMap EntryBrowser::shares() const
{
    QVariantMap shares{{chartShare, m_entries->saveState()}};
    if (m_isWidthShared)
        shares[whyShare] = m_splitter->saveState();
    return shares;
}

void EntryBrowser::setShares(const QVariantMap &shares)
{
    m_entries->restoreState(shares.value(chartShare).toByteArray());
    if (m_splitter->restoreState(shares.value(whyShare).toByteArray()))
        m_isWidthShared = true;
}

QList<Entry> EntryBrowser::selectedEntries()
{
    const int count = m_table->selectedCount();
    if (m_model && count > 1)
        m_model->settle();
    return m_table->selectedCount() == count ? m_table->selectedEntries() : QList<Entry>();
}

std::optional<Entry> EntryBrowser::selectedEntry() const
{
    const QList<Entry> selected = m_table->selectedCount() == 1 ? m_table->selectedEntries() : QList<Entry>();
    return selected.isEmpty() ? std::nullopt : std::optional(selected.first());
}

std::optional<EntryConflict> EntryBrowser::conflict() const
{
    return m_details ? conflictOf(*m_details) : std::nullopt;
}

std::optional<EntryChoices> EntryBrowser::choices() const
{
    return m_details ? std::optional(choicesFor(*m_details, m_hold)) : std::nullopt;
}

void EntryBrowser::showAttention()
{
    m_attention->setVisible(m_hasCauses && m_filters->filter().sync == EntryFilter::Sync::NeedsAttention);
}

void EntryBrowser::applyFilter()
{
    showAttention();
    describeEmptiness();
    chooseTrend();
    if (m_model)
        m_model->setFilter(m_filters->filter());
}

void EntryBrowser::followSelection()
{
    const std::optional<Entry> one = selectedEntry();
    m_why->setSelectedCount(m_table->selectedCount());
    const auto id = one ? std::optional(one->id) : std::nullopt;
    if (m_model)
        m_model->keep(id);
    if (std::exchange(m_explained, id) != id) {
        m_trend->mark(one ? std::optional(keyOf(*one)) : std::nullopt);
        setDetails({});
        Q_EMIT detailsRequested(id);
    }
    Q_EMIT selectionChangedOrUpdated();
}

/// What an empty list means under this filter, and the way back from it.
void EntryBrowser::describeEmptiness()
{
    const EntryFilter &filter = m_filters->filter();
    const bool isFiltered = filter != EntryFilter();
    const bool isSyncOnly = filter.search.isEmpty() && !filter.category && !filter.errorCode;
    const auto text = [&]() -> QString {
        if (!isFiltered && m_isSynced && !m_hasReadServer)
            return (tr("The entries of this account have not been fetched from the server yet.") +
                    QLatin1Char('\n') + m_hold.whatToDo)
                .trimmed();
        if (!isFiltered && m_isSynced)
            return tr("No entries yet.\nType a value above and press Enter.");
        if (!isFiltered)
            return tr("No entries yet.\nType a value above and press Enter.\n\nSign in to have your entries "
                      "synced, and to see those of your account.");
        if (isSyncOnly && filter.sync == EntryFilter::Sync::NotSynced)
            return tr("No entry waits to be synced.");
        if (isSyncOnly && filter.sync == EntryFilter::Sync::NeedsAttention)
            return m_hasCauses ? tr("No entry was refused.") : tr("Nothing needs you.");
        if (isSyncOnly && filter.sync == EntryFilter::Sync::Conflicts)
            return tr("No conflicts.");
        return tr("Nothing matches.");
    };
    const QString earlier =
        m_localEntries > 0 && !isFiltered
            ? QStringLiteral("\n\n") +
                  tr("Recorded here without an account: %1. The menu Account can move that into this one.")
                      .arg(locale().toString(m_localEntries))
            : QString();
    m_table->setEmptyText(text() + earlier, isFiltered);
}

} // namespace daybook
