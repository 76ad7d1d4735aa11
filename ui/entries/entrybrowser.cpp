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

constexpr QLatin1StringView chartSplitterKey("chart-share");
constexpr QLatin1StringView detailsSplitterKey("why-share");

} // namespace

EntryBrowser::EntryBrowser(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_proxyModel(new SyncBadgeProxyModel(clock, this)),
      m_filterBar(new FilterBar(clock)),
      m_failureSummary(new FailureSummary),
      m_table(new EntryTableView),
      m_detailsPanel(new SyncDetailsPanel(clock)),
      m_trendPanel(new TrendPanel(clock)),
      m_detailsScrollArea(new QScrollArea),
      m_detailsSplitter(new QSplitter(Qt::Horizontal)),
      m_chartSplitter(new QSplitter(Qt::Vertical))
{
    m_table->setModel(m_proxyModel);
    setupSplitters();
    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    mainLayout->addWidget(m_filterBar);
    mainLayout->addWidget(m_failureSummary);
    mainLayout->addWidget(m_detailsSplitter, 1);
    m_failureSummary->hide();

    connect(m_filterBar, &FilterBar::filterChanged, this, &EntryBrowser::applyFilter);
    connect(m_filterBar, &FilterBar::tableFocusRequested, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_failureSummary, &FailureSummary::causeSelected, m_filterBar, &FilterBar::setCause);
    connect(m_failureSummary, &FailureSummary::conflictsRequested, this, [this] {
        m_filterBar->setSyncFilter(EntryFilter::Sync::Conflicts);
        m_table->setFocus();
    });
    connect(m_table, &EntryTableView::showAllRequested, this, [this] {
        m_failureSummary->selectCause({});
        m_filterBar->reset();
        m_table->setFocus();
    });
    connect(m_table, &EntryTableView::selectionChangedOrUpdated, this, &EntryBrowser::handleSelectionChange);
    connect(m_trendPanel, &TrendPanel::entryActivated, this, &EntryBrowser::revealEntry);
    updatePlaceholderText();
}

void EntryBrowser::setupSplitters()
{
    m_detailsScrollArea->setWidget(m_detailsPanel);
    m_detailsScrollArea->setWidgetResizable(true);
    m_detailsScrollArea->setFrameShape(QFrame::NoFrame);
    m_detailsScrollArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_detailsScrollArea->setFocusPolicy(Qt::NoFocus);
    m_detailsScrollArea->setMinimumWidth(fontMetrics().averageCharWidth() * 28);
    m_detailsScrollArea->hide();
    m_chartSplitter->addWidget(m_table);
    m_chartSplitter->addWidget(m_trendPanel);
    m_chartSplitter->setStretchFactor(0, 1);
    m_chartSplitter->setChildrenCollapsible(false);
    m_trendPanel->hide();
    m_detailsSplitter->addWidget(m_chartSplitter);
    m_detailsSplitter->addWidget(m_detailsScrollArea);
    m_detailsSplitter->setStretchFactor(0, 3);
    m_detailsSplitter->setStretchFactor(1, 1);
    m_detailsSplitter->setChildrenCollapsible(false);
}

void EntryBrowser::setEntryModel(EntryTableModel *model)
{
    m_proxyModel->setSourceModel(nullptr);
    if (m_model)
        m_model->disconnect(this);
    m_model.clear();
    m_filterBar->reset();
    m_failureSummary->setCauses({});
    m_hasFailures = false;
    setDetails({});
    m_model = model;
    m_entryToReveal.reset();
    updateTrendCategory();
    if (!model)
        return;
    connect(model, &EntryTableModel::readFailed, this, &EntryBrowser::readFailed);
    connect(model, &EntryTableModel::loaded, this, &EntryBrowser::finishReveal);
    model->setFilter(m_filterBar->filter());
    m_proxyModel->setSourceModel(model);
    m_table->sortByColumn(EntryTableModel::Day, Qt::DescendingOrder);
}

void EntryBrowser::setViewState(const ViewState &viewState)
{
    m_blocker = syncBlockerFor(viewState);
    m_proxyModel->setBlocker(m_blocker);
    m_detailsPanel->setBlocker(m_blocker);
    m_hasAccount = !viewState.account.isLocalOnly();
    m_hasPulled = viewState.hasPulled;
    m_localEntryCount = viewState.localEntryCount;
    m_filterBar->setSyncFiltersVisible(m_hasAccount);
    m_filterBar->setCounts(viewState.entryCounts);
    m_failureSummary->setCauses(viewState.failureGroups);
    m_failureSummary->setConflictCount(viewState.entryCounts.conflicts);
    m_hasFailures = !viewState.failureGroups.isEmpty() || viewState.entryCounts.conflicts > 0;
    updateFailureSummary();
    updatePlaceholderText();
    Q_EMIT selectionChangedOrUpdated();
}

void EntryBrowser::setDetails(const std::optional<RecordDetails> &details)
{
    m_details = details;
    // The panel's buttons are about to be hidden. Move the focus explicitly, or Qt would pass it to an input
    // field.
    if (!details && m_detailsPanel->isAncestorOf(window()->focusWidget()))
        m_table->setFocus();
    m_detailsPanel->setDetails(details);
    Q_EMIT selectionChangedOrUpdated();
}

void EntryBrowser::setDetailsVisible(bool visible)
{
    m_detailsScrollArea->setVisible(visible);
    initSplitterSizes();
}

void EntryBrowser::setCategories(const QStringList &categories)
{
    m_categories = categories;
    m_filterBar->setCategories(categories);
    updateTrendCategory();
}

/// Shows the filtered category in the chart, or the category of the newest entry if there is no filter.
void EntryBrowser::updateTrendCategory()
{
    const QString newestCategory = m_categories.value(0);
    m_trendPanel->setCategory(m_model ? std::optional(m_filterBar->filter().category.value_or(newestCategory))
                                      : std::nullopt);
}

bool EntryBrowser::revealAddedEntry(const RecordId &id)
{
    // Without a filter, a mismatch means a read error, which is reported separately.
    if (!m_model || !m_model->matchesFilter(id))
        return m_filterBar->filter() == EntryFilter();
    const int row = m_model->rowOf(id);
    const QRect rowRect = m_table->visualRect(m_proxyModel->index(row, EntryTableModel::Value));
    if (row < 0 || !m_table->viewport()->rect().contains(QPoint(0, rowRect.center().y())))
        revealEntry(id);
    return true;
}

/// Selects the entry \p id and scrolls to it. If the filter hides the entry, clears all but the category.
void EntryBrowser::revealEntry(const RecordId &id)
{
    if (!m_model)
        return;
    if (!m_model->matchesFilter(id)) {
        m_failureSummary->selectCause({});
        m_filterBar->reset(std::optional<QString>(m_filterBar->filter().category));
    }
    m_entryToReveal = id;
    finishReveal();
}

/// Selects the entry that revealEntry() requested. If it has no row yet, waits for the model to load.
void EntryBrowser::finishReveal()
{
    const int row = m_entryToReveal ? m_model->rowOf(*m_entryToReveal) : -1;
    if (row >= 0 || !m_model->isLoading())
        m_entryToReveal.reset();
    if (row < 0)
        return;
    m_table->selectRowInPlace(row);
    m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtCenter);
}

void EntryBrowser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    initSplitterSizes();
}

/// Sets the default width of the Sync Details panel when the panel is first shown.
void EntryBrowser::initSplitterSizes()
{
    if (m_hasSplitterSizes || !m_detailsScrollArea->isVisible())
        return;
    m_hasSplitterSizes = true;
    const int panelWidth = std::max(width() * 3 / 10, fontMetrics().averageCharWidth() * 36);
    m_detailsSplitter->setSizes({width() - panelWidth, panelWidth});
}

QVariantMap EntryBrowser::saveSplitterState() const
{
    QVariantMap state{{chartSplitterKey, m_chartSplitter->saveState()}};
    if (m_hasSplitterSizes)
        state[detailsSplitterKey] = m_detailsSplitter->saveState();
    return state;
}

void EntryBrowser::restoreSplitterState(const QVariantMap &state)
{
    m_chartSplitter->restoreState(state.value(chartSplitterKey).toByteArray());
    if (m_detailsSplitter->restoreState(state.value(detailsSplitterKey).toByteArray()))
        m_hasSplitterSizes = true;
}

QList<Entry> EntryBrowser::selectedEntries() const
{
    const QList<Entry> entries = m_table->selectedEntries();
    return entries.size() == m_table->selectedCount() ? entries : QList<Entry>();
}

std::optional<Entry> EntryBrowser::selectedEntry() const
{
    const QList<Entry> selected = m_table->selectedCount() == 1 ? m_table->selectedEntries() : QList<Entry>();
    return selected.isEmpty() ? std::nullopt : std::optional(selected.first());
}

std::optional<RecordConflict> EntryBrowser::conflict() const
{
    return m_details ? findConflict(*m_details) : std::nullopt;
}

std::optional<AvailableActions> EntryBrowser::availableActions() const
{
    return m_details ? std::optional(availableActionsFor(*m_details, m_blocker)) : std::nullopt;
}

void EntryBrowser::updateFailureSummary()
{
    m_failureSummary->setVisible(m_hasFailures &&
                                 m_filterBar->filter().sync == EntryFilter::Sync::NeedsAttention);
}

void EntryBrowser::applyFilter()
{
    updateFailureSummary();
    updatePlaceholderText();
    updateTrendCategory();
    m_entryToReveal.reset();
    if (!m_table->isSelectedRowVisible())
        m_table->scrollToTop();
    if (m_model)
        m_model->setFilter(m_filterBar->filter());
}

void EntryBrowser::handleSelectionChange()
{
    const std::optional<Entry> entry = selectedEntry();
    m_detailsPanel->setSelectedCount(m_table->selectedCount());
    const auto id = entry ? std::optional(entry->id) : std::nullopt;
    if (std::exchange(m_detailsEntryId, id) != id) {
        m_trendPanel->setCurrentEntry(id);
        setDetails({});
        Q_EMIT detailsRequested(id);
    }
    Q_EMIT selectionChangedOrUpdated();
}

void EntryBrowser::updatePlaceholderText()
{
    const EntryFilter &filter = m_filterBar->filter();
    const bool isFiltered = filter != EntryFilter();
    const bool isSyncOnly = filter == EntryFilter{.sync = filter.sync};
    const auto text = [&]() -> QString {
        if (!isFiltered && m_hasAccount && !m_hasPulled)
            return (tr("The entries of this account have not been downloaded yet.") + QLatin1Char('\n') +
                    m_blocker.advice)
                .trimmed();
        if (!isFiltered && m_hasAccount)
            return tr("No entries yet.\nType a value above and press Enter.");
        if (!isFiltered)
            return tr("No entries yet.\nType a value above and press Enter.\n\nSign in to sync your entries "
                      "with other devices.");
        if (isSyncOnly && filter.sync == EntryFilter::Sync::NotSynced)
            return tr("All entries are synced.");
        if (isSyncOnly && filter.sync == EntryFilter::Sync::NeedsAttention)
            return m_hasFailures ? tr("No rejected entries.") : tr("No sync errors.");
        if (isSyncOnly && filter.sync == EntryFilter::Sync::Conflicts)
            return tr("No conflicts.");
        return tr("No matching entries.");
    };
    const QString localEntriesHint =
        m_localEntryCount > 0 && !isFiltered
            ? QStringLiteral("\n\n") + tr("This device has %Ln local entry(s) outside this account. To sync "
                                          "local entries, choose Account > Move Local Entries to Account.",
                                          nullptr, static_cast<int>(m_localEntryCount))
            : QString();
    m_table->setPlaceholderText(text() + localEntriesHint, isFiltered);
}

} // namespace daybook
