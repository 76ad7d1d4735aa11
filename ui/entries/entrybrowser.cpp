#include "ui/entries/entrybrowser.h"

#include "models/items/entrytablemodel.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/failuresummary.h"
#include "ui/entries/roweditor.h"
#include "ui/entries/searchfield.h"
#include "ui/entries/selectionsummary.h"
#include "ui/entries/syncbadgeproxymodel.h"
#include "ui/entries/unsyncedrecordlist.h"
#include "ui/presentation/syncblocker.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>
#include <QStyle>
#include <QToolButton>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView detailsSplitterKey("why-share");

QLabel *createSectionHeading(const QString &text)
{
    auto *heading = new QLabel(text);
    heading->setFont(scaledFont(heading->font(), 1.15, QFont::Bold));
    return heading;
}

} // namespace

EntryBrowser::EntryBrowser(const Clock &clock, const AccountState &state, QWidget *parent)
    : QWidget(parent),
      m_state(state),
      m_proxyModel(new SyncBadgeProxyModel(clock, this)),
      m_busyLabel(new QLabel(tr("Loading…"))),
      m_otherMatchesButton(new QPushButton),
      m_correctButton(new QPushButton(tr("Correct…"))),
      m_keepButton(new QPushButton),
      m_searchField(new SearchField),
      m_failureSummary(new FailureSummary),
      m_recordList(new UnsyncedRecordList(clock)),
      m_table(new EntryTableView),
      m_summary(new SelectionSummary(*m_table)),
      m_detailsPanel(new SyncDetailsPanel(clock)),
      m_detailsPane(new QWidget),
      m_detailsSplitter(new QSplitter(Qt::Horizontal))
{
    m_table->setModel(m_proxyModel);
    setupUi();
    m_busyTimer.setSingleShot(true);
    m_busyTimer.setInterval(std::chrono::milliseconds(200));

    connect(&state, &AccountState::statusChanged, this, &EntryBrowser::updateStatus);
    connect(&state, &AccountState::trackersChanged, this, &EntryBrowser::updateTrackers);
    connect(&state, &AccountState::calendarChanged, this, &EntryBrowser::updateCalendar);
    connect(&state, &AccountState::unsyncedRecordsChanged, this, &EntryBrowser::updateUnsyncedRecords);
    connect(&m_busyTimer, &QTimer::timeout, m_busyLabel, &QWidget::show);
    connect(m_searchField, &SearchField::searchChanged, this, &EntryBrowser::applyFilter);
    connect(m_searchField, &SearchField::tableFocusRequested, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_failureSummary, &FailureSummary::causeSelected, this, &EntryBrowser::applyFilter);
    connect(m_failureSummary, &FailureSummary::resolveRequested, this, &EntryBrowser::openConflict);
    connect(m_recordList, &UnsyncedRecordList::openRequested, this, &EntryBrowser::badgeActivated);
    connect(m_recordList, &UnsyncedRecordList::itemSelectionChanged, this, [this] {
        if (m_recordList->selectedId())
            m_table->clearSelection();
        handleSelectionChange();
    });
    connect(m_table, &EntryTableView::showAllRequested, this, [this] {
        resetSearch();
        Q_EMIT showAllRequested();
        applyFilter();
        m_table->setFocus();
    });
    connect(m_table, &EntryTableView::badgeClicked, this, &EntryBrowser::badgeActivated);
    connect(m_table, &EntryTableView::selectionChangedOrUpdated, this, &EntryBrowser::handleSelectionChange);
    connect(m_table->horizontalHeader(), &QHeaderView::sortIndicatorChanged, this,
            &EntryBrowser::startBusyState, Qt::QueuedConnection);
    updatePlaceholderText();
}

void EntryBrowser::setupUi()
{
    m_busyLabel->setObjectName(u"busyLabel"_s);
    m_busyLabel->setForegroundRole(QPalette::PlaceholderText);
    m_searchField->setFixedWidth(fontMetrics().averageCharWidth() * 30);
    auto *headerRow = new QHBoxLayout;
    headerRow->setSpacing(fontMetrics().height() * 2 / 3);
    headerRow->addWidget(createSectionHeading(tr("Entries")));
    headerRow->addWidget(m_summary, 1);
    headerRow->addWidget(m_busyLabel);
    headerRow->addWidget(m_correctButton);
    headerRow->addWidget(m_keepButton);
    m_otherMatchesButton->setObjectName(u"otherMatchesButton"_s);
    m_otherMatchesButton->setToolTip(tr("Search all periods"));
    connect(m_otherMatchesButton, &QPushButton::clicked, this, &EntryBrowser::allPeriodsRequested);
    headerRow->addWidget(m_otherMatchesButton);
    headerRow->addWidget(m_searchField);

    setupUnlikelyButtons();
    setupDetailsPane();
    auto *lists = new QWidget;
    auto *listsLayout = new QVBoxLayout(lists);
    listsLayout->setContentsMargins(0, 0, 0, 0);
    listsLayout->addWidget(m_recordList);
    listsLayout->addLayout(headerRow);
    listsLayout->addWidget(m_table, 1);
    listsLayout->addWidget(m_table->rowEditor().messageWidget());
    m_detailsSplitter->setObjectName(u"detailsSplitter"_s);
    m_detailsSplitter->addWidget(lists);
    m_detailsSplitter->addWidget(m_detailsPane);
    m_detailsSplitter->setStretchFactor(0, 3);
    m_detailsSplitter->setStretchFactor(1, 1);
    m_detailsSplitter->setChildrenCollapsible(false);
    m_detailsSplitter->setHandleWidth(8);

    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    mainLayout->addWidget(m_failureSummary);
    mainLayout->addWidget(m_detailsSplitter, 1);
    m_busyLabel->hide();
    m_otherMatchesButton->hide();
    m_failureSummary->hide();
    m_detailsPane->hide();
}

void EntryBrowser::setupUnlikelyButtons()
{
    m_correctButton->setObjectName(u"correctValueButton"_s);
    m_correctButton->setToolTip(tr("Edit the selected entry"));
    m_correctButton->hide();
    m_keepButton->setObjectName(u"keepValuesButton"_s);
    m_keepButton->setToolTip(tr("Confirm that the selected unlikely values are correct"));
    m_keepButton->hide();
    // Both buttons disappear with the mark, and must not pass the focus to an input field.
    for (const QPushButton *button : {m_correctButton, m_keepButton})
        connect(button, &QPushButton::clicked, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_correctButton, &QPushButton::clicked, this, &EntryBrowser::correctRequested);
    connect(m_keepButton, &QPushButton::clicked, this,
            [this] { Q_EMIT keepRequested(selectedUnlikelyIds()); });
}

void EntryBrowser::setupDetailsPane()
{
    QToolButton *closeButton =
        createToolButton(themedIcon("close"_L1, Severity::Muted), tr("Close Sync Details"));
    closeButton->setObjectName(u"closeDetailsButton"_s);
    connect(closeButton, &QToolButton::clicked, this, &EntryBrowser::detailsCloseRequested);

    QScrollArea *scrollArea = createScrollArea(m_detailsPanel);
    scrollArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scrollArea->setMinimumWidth(fontMetrics().averageCharWidth() * 34);
    scrollArea->viewport()->setAutoFillBackground(false);
    m_detailsPanel->setAutoFillBackground(false);

    auto *grid = new QGridLayout(m_detailsPane);
    grid->setContentsMargins(0, 0, 0, 0);
    m_detailsHeading = createSectionHeading(tr("Sync Details"));
    m_detailsHeading->setIndent(style()->pixelMetric(QStyle::PM_LayoutLeftMargin, nullptr, m_detailsPane));
    grid->addWidget(m_detailsHeading, 0, 0);
    grid->addWidget(closeButton, 0, 1);
    grid->addWidget(scrollArea, 1, 0, 1, 2);
}

void EntryBrowser::setEntryModel(EntryTableModel *model)
{
    m_proxyModel->setSourceModel(nullptr);
    if (m_model)
        m_model->disconnect(this);
    m_model.clear();
    cancelPendingSelection();
    setUnlikelyEntries({});
    m_summary->setSearchTotals({});
    countOtherMatches();
    resetSearch();
    m_failureSummary->setCauses({});
    m_hasFailures = false;
    setDetails({});
    m_model = model;
    if (model) {
        connect(model, &EntryTableModel::readFailed, this, &EntryBrowser::readFailed);
        connect(model, &EntryTableModel::readFailed, this, &EntryBrowser::endBusyState);
        connect(model, &EntryTableModel::loaded, this, &EntryBrowser::endBusyState);
        connect(model, &EntryTableModel::loaded, this, &EntryBrowser::finishReveal);
        connect(model, &EntryTableModel::loaded, this, &EntryBrowser::finishOpeningConflict);
        model->setTrackers(m_state.trackers());
        model->setCalendar(m_state.calendar());
        m_proxyModel->setSourceModel(model);
        m_table->sortByColumn(EntryTableModel::Day, Qt::DescendingOrder);
    }
    endBusyState();
    applyFilter();
}

void EntryBrowser::updateTrackers(const TrackerList &trackers)
{
    m_detailsPanel->setTrackers(trackers);
    updateRecordList();
    if (m_model)
        m_model->setTrackers(trackers);
    if (m_model && m_model->filter().trackers != filter().trackers)
        applyFilter();
    updatePlaceholderText();
}

void EntryBrowser::updateCalendar(const Calendar &calendar)
{
    if (m_model)
        m_model->setCalendar(calendar);
    applyFilter();
}

void EntryBrowser::updateUnsyncedRecords()
{
    const bool wasHidden = m_recordList->isHidden();
    updateRecordList();
    updatePlaceholderText();
    // The records can arrive after their page has opened.
    if (wasHidden && m_table->hasFocus() && m_proxyModel->rowCount() == 0)
        focusList();
}

void EntryBrowser::setScope(const EntryFilter &scope)
{
    m_scope = scope;
    applyFilter();
}

EntryFilter EntryBrowser::filter() const
{
    EntryFilter result = m_scope;
    result.search = m_searchField->search();
    if (!result.search.isEmpty())
        result.trackers = m_state.trackers();
    result.errorCode = m_failureSummary->selectedCause();
    if (result.errorCode) // A change that is still retried can have the same error code.
        result.sync = EntryFilter::Sync::NeedsAttention;
    if (result.from.isValid())
        result.dayStartHour = m_state.calendar().dayStartHour();
    return result;
}

EntryOrder EntryBrowser::order() const { return m_model ? m_model->order() : EntryOrder(); }

void EntryBrowser::setRowFigures(const RowFigures &figures)
{
    if (m_model)
        m_model->setRowFigures(figures);
}

void EntryBrowser::setSuspectReadings(const QSet<std::pair<RecordId, QString>> &suspects)
{
    if (m_model)
        m_model->setSuspectReadings(suspects);
}

void EntryBrowser::setUnlikelyEntries(const QList<UnlikelyEntry> &entries)
{
    m_unlikelyIds.clear();
    for (const UnlikelyEntry &unlikely : entries)
        m_unlikelyIds += unlikely.entry.id;
    if (m_model)
        m_model->setUnlikelyEntries(entries);
    updateUnlikelyButtons();
}

QList<RecordId> EntryBrowser::selectedUnlikelyIds() const
{
    if (m_unlikelyIds.isEmpty())
        return {};
    QList<RecordId> ids = m_table->selectedIds();
    ids.removeIf([this](const RecordId &id) { return !m_unlikelyIds.contains(id); });
    return ids;
}

void EntryBrowser::updateUnlikelyButtons()
{
    const auto count = static_cast<int>(selectedUnlikelyIds().size());
    m_correctButton->setVisible(count == 1 && m_table->selectedCount() == 1);
    m_keepButton->setText(tr("Keep %Ln Value(s)", nullptr, count));
    m_keepButton->setVisible(count > 0);
}

void EntryBrowser::resetSearch()
{
    const QSignalBlocker blocker(m_failureSummary);
    m_failureSummary->selectCause({});
    m_searchField->reset();
}

void EntryBrowser::focusSearch()
{
    m_searchField->setFocus(Qt::ShortcutFocusReason);
    m_searchField->selectAll();
}

void EntryBrowser::focusList()
{
    if (m_recordList->isHidden()) {
        m_table->setFocus();
        return;
    }
    m_recordList->setFocus();
    if (!m_recordList->selectedId())
        m_recordList->setCurrentRow(0, QItemSelectionModel::ClearAndSelect);
}

void EntryBrowser::updateStatus(const ViewState &viewState)
{
    m_detailsHeading->setText(viewState.account.isLocalOnly() ? tr("Entry Details") : tr("Sync Details"));
    m_blocker = syncBlockerFor(viewState);
    m_proxyModel->setBlocker(m_blocker);
    m_detailsPanel->setBlocker(m_blocker);
    m_failureSummary->setCauses(viewState.failureGroups);
    m_failureSummary->setConflictCount(viewState.entryCounts.conflicts);
    m_hasFailures = !viewState.failureGroups.isEmpty() || viewState.entryCounts.conflicts > 0;
    updateFailureSummary();
    updateRecordList();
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
    if (!visible && m_detailsPane->isAncestorOf(window()->focusWidget()))
        m_table->setFocus();
    m_detailsPane->setVisible(visible);
    initSplitterSizes();
}

bool EntryBrowser::revealAddedEntry(const RecordId &id)
{
    // Without a filter, a mismatch means a read error, which is reported separately.
    if (!m_model || !m_model->matchesFilter(id))
        return filter() == EntryFilter();
    const int row = m_model->rowOf(id);
    const int rowCenter = m_table->rowViewportPosition(row) + m_table->rowHeight(row) / 2;
    if (row < 0 || !m_table->viewport()->rect().contains(QPoint(0, rowCenter)))
        revealEntry(id);
    return true;
}

void EntryBrowser::revealEntry(const RecordId &id)
{
    if (!m_model)
        return;
    if (!m_model->matchesFilter(id)) {
        resetSearch();
        applyFilter();
    }
    m_entryToReveal = id;
    finishReveal();
}

void EntryBrowser::openRecord(const RecordId &id)
{
    m_recordList->select(id);
    m_recordList->setFocus();
    Q_EMIT badgeActivated();
}

/// Emits badgeActivated() for the selected conflict, or else selects the first conflict and emits it.
void EntryBrowser::openConflict()
{
    if (conflict()) {
        Q_EMIT badgeActivated();
        return;
    }
    resetSearch();
    applyFilter();
    for (const Record &record : m_state.unsyncedRecords()) {
        if (record.sync.state == SyncState::Conflict)
            return openRecord(record.id);
    }
    m_table->sortByColumn(EntryTableModel::Badge, Qt::DescendingOrder);
    m_isOpeningConflict = true;
    if (m_model && !m_model->isLoading())
        finishOpeningConflict();
}

void EntryBrowser::finishOpeningConflict()
{
    if (!std::exchange(m_isOpeningConflict, false))
        return;
    m_table->selectRowInPlace(0);
    m_table->scrollToTop();
    m_table->setFocus();
    if (conflict())
        Q_EMIT badgeActivated();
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

/// Drops the requests that wait for the model to load, because they refer to the previous list.
void EntryBrowser::cancelPendingSelection()
{
    m_entryToReveal.reset();
    m_isOpeningConflict = false;
}

void EntryBrowser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    initSplitterSizes();
}

/// Sets the default width of the Sync Details panel when the panel is first shown.
void EntryBrowser::initSplitterSizes()
{
    if (m_hasSplitterSizes || !m_detailsPane->isVisible())
        return;
    m_hasSplitterSizes = true;
    const int panelWidth = std::max(width() * 3 / 8, fontMetrics().averageCharWidth() * 44);
    m_detailsSplitter->setSizes({width() - panelWidth, panelWidth});
}

QVariantMap EntryBrowser::saveSplitterState() const
{
    QVariantMap state;
    if (m_hasSplitterSizes)
        state[detailsSplitterKey] = m_detailsSplitter->saveState();
    return state;
}

void EntryBrowser::restoreSplitterState(const QVariantMap &state)
{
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
    if (m_table->selectedCount() != 1)
        return {};
    const QList<Entry> selected = m_table->selectedEntries();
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
    m_failureSummary->setVisible(m_hasFailures && m_scope.sync == EntryFilter::Sync::NotSynced);
}

void EntryBrowser::applyFilter()
{
    updateFailureSummary();
    updateRecordList();
    if (!m_table->isSelectedRowVisible())
        m_table->scrollToTop();
    if (m_model && m_model->filter() != filter()) {
        cancelPendingSelection();
        // Each page starts with the newest entry, but conflicts and errors come first.
        const bool isNewPage =
            m_model->filter().trackerId != filter().trackerId || m_model->filter().sync != filter().sync;
        if (isNewPage)
            m_table->sortByColumn(EntryTableModel::Day, Qt::DescendingOrder);
        m_model->setFilter(filter());
        if (isNewPage && !m_failureSummary->isHidden())
            m_table->sortByColumn(EntryTableModel::Badge, Qt::DescendingOrder);
        startBusyState();
        countOtherMatches();
        m_summary->setSearchTotals({});
        Q_EMIT filterChanged(filter());
    }
    updatePlaceholderText();
}

/// Shows the number of entries outside the period that match the search.
void EntryBrowser::countOtherMatches()
{
    m_otherMatchJobs.abandonAll();
    m_otherMatchesButton->hide();
    const EntryFilter within = filter();
    if (!m_model || within.search.isEmpty() || within.from.isNull())
        return;
    EntryFilter earlier = within;
    EntryFilter later = within;
    earlier.to = std::exchange(earlier.from, {}).addDays(-1);
    later.from = std::exchange(later.to, {}).addDays(1);
    m_otherMatchJobs.run(
        [scanEarlier = m_model->idScan(earlier),
         scanLater = m_model->idScan(later)](const Progress &progress) -> Result<qsizetype> {
            TRY_ASSIGN(const auto earlierIds, scanEarlier(progress));
            TRY_ASSIGN(const auto laterIds, scanLater(progress));
            return earlierIds.size() + laterIds.size();
        },
        [this](const Result<qsizetype> &count, bool) {
            const qsizetype matchCount = count ? *count : 0;
            m_otherMatchesButton->setText(tr("%Ln in Other Periods", nullptr, static_cast<int>(matchCount)));
            m_otherMatchesButton->setVisible(matchCount > 0);
        });
}

void EntryBrowser::updateRecordList()
{
    m_recordList->setRecords(m_state.unsyncedRecords(), m_state.trackers(), filter(), m_blocker);
}

/// Indicates a query that the user has started. Reloads after background changes are not indicated.
void EntryBrowser::startBusyState()
{
    if (m_model && m_model->isLoading() && !m_busyTimer.isActive())
        m_busyTimer.start();
}

void EntryBrowser::endBusyState()
{
    m_busyTimer.stop();
    m_busyLabel->hide();
}

void EntryBrowser::handleSelectionChange()
{
    if (m_table->selectedCount() > 0)
        m_recordList->clearSelection();
    updateUnlikelyButtons();
    const std::optional<Entry> entry = selectedEntry();
    const auto id = entry ? std::optional(entry->id) : m_recordList->selectedId();
    m_detailsPanel->setSelectedCount(id ? 1 : m_table->selectedCount());
    if (std::exchange(m_detailsRecordId, id) != id) {
        setDetails({});
        Q_EMIT detailsRequested(id);
    }
    Q_EMIT selectionChangedOrUpdated();
}

/// Explains why the table is empty.
QString EntryBrowser::placeholderText() const
{
    if (!filter().search.isEmpty() || filter().errorCode || filter().label)
        return tr("No matching entries.");
    if (m_scope.sync == EntryFilter::Sync::NotSynced)
        return tr("All entries are synced.");
    if (mayHideEntries())
        return tr("No entries in this period.");
    const ViewState &status = m_state.status();
    const bool hasAccount = !status.account.isLocalOnly();
    QString text = m_scope.trackerId ? tr("No entries yet.\nType a value above and press Enter.")
                                     : tr("No entries yet.\nOpen a tracker to add an entry.");
    if (m_model && m_model->columns().isMainlyNote())
        text = tr("No entries yet.\nWrite above and press Ctrl+Enter.");
    if (hasAccount && !status.hasPulled)
        text = (tr("The entries of this account have not been downloaded yet.") + u'\n' + m_blocker.advice)
                   .trimmed();
    else if (!hasAccount && !m_scope.trackerId)
        text += u"\n\n"_s + tr("Sign in to sync your entries with other devices.");
    if (status.localEntryCount > 0 && !m_scope.trackerId)
        text += u"\n\n"_s + tr("This device has %Ln local entry(s) outside this account. To sync "
                               "local entries, choose Account > Move Local Entries to Account.",
                               nullptr, static_cast<int>(status.localEntryCount));
    return text;
}

/// Returns true if removing the search, the period and the sync filter can reveal entries.
bool EntryBrowser::mayHideEntries() const
{
    if (m_scope.trackerId && !m_state.trackers().forId(*m_scope.trackerId).stored.latestEntryAt)
        return false;
    return filter() != EntryFilter{.trackerId = m_scope.trackerId};
}

void EntryBrowser::updatePlaceholderText()
{
    m_table->setPlaceholderText(placeholderText(), mayHideEntries());
}

} // namespace daybook
