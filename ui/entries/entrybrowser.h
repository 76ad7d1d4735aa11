#pragma once

#include "models/query/entryfilter.h"
#include "models/statistics/statistics.h"
#include "models/tracker/unusualvalue.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/actions/availableactions.h"
#include "ui/presentation/accountstate.h"

#include <DaybookSync/Clock>
#include <DaybookSync/RecordConflict>
#include <DaybookSync/RecordDetails>
#include <DaybookSync/SyncBadge>

#include <QPointer>
#include <QTimer>
#include <QVariantMap>
#include <QWidget>

class QLabel;
class QPushButton;
class QSplitter;

namespace daybook {

class FailureSummary;
class SyncBadgeProxyModel;
class EntryTableView;
class EntryTableModel;
class SearchField;
class SelectionSummary;
class SyncDetailsPanel;
class UnsyncedRecordList;

/// Combines the search field, failure summary, entry table and Sync Details panel for one account.
///
/// A list above the table has the trackers and settings that match the sync filter. Either one of these
/// records or any number of entries can be selected.
class EntryBrowser final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock and \p state must outlive the widget.
    EntryBrowser(const Clock &clock, const AccountState &state, QWidget *parent = nullptr);

    /// Shows \p model and resets the search, order and selection. \p model may be null and is not owned.
    void setEntryModel(EntryTableModel *model);
    /// Sets the sync state, the tracker, the label and the days to list. The browser adds the other members
    /// of the filter.
    void setScope(const EntryFilter &scope);
    EntryFilter filter() const;
    EntryOrder order() const;
    /// Clears the search and the selected failure cause. Takes effect with the next setScope().
    void resetSearch();
    /// See EntryTableModel::setRowFigures().
    void setRowFigures(const RowFigures &figures);
    /// See EntryTableModel::setSuspectReadings().
    void setSuspectReadings(const QSet<std::pair<RecordId, QString>> &suspects);
    /// Marks \p entries, and offers Correct and Keep while the selection includes one of them.
    void setUnlikelyEntries(const QList<UnlikelyEntry> &entries);
    void focusSearch();
    /// Focuses the table, or selects a row in the list of trackers and settings if that is visible.
    void focusList();
    /// Sets the details of the selected record, in response to detailsRequested().
    void setDetails(const std::optional<RecordDetails> &details);
    void setDetailsVisible(bool visible);
    /// Returns the sizes of the table and the Sync Details panel for restoreSplitterState().
    QVariantMap saveSplitterState() const;
    void restoreSplitterState(const QVariantMap &state);

    /// Selects and scrolls to the new entry \p id, unless its row is already visible.
    /// \returns false if the current filter hides the entry.
    bool revealAddedEntry(const RecordId &id);
    /// Selects the entry \p id and scrolls to it. Clears the search if it hides the entry.
    void revealEntry(const RecordId &id);
    /// Selects the unsynced tracker or setting \p id and emits badgeActivated().
    void openRecord(const RecordId &id);

    FailureSummary &failureSummary() { return *m_failureSummary; }
    EntryTableView &table() { return *m_table; }
    SelectionSummary &summary() { return *m_summary; }
    SyncDetailsPanel &detailsPanel() { return *m_detailsPanel; }
    UnsyncedRecordList &recordList() { return *m_recordList; }
    /// Returns the selected entry if exactly one is selected.
    std::optional<Entry> selectedEntry() const;
    /// Returns the selected entries, from top to bottom, for an action on all of them.
    ///
    /// Returns an empty list if a selected entry no longer exists, because the action would then affect other
    /// entries than the user saw.
    QList<Entry> selectedEntries() const;
    /// Returns the conflict of the selected record, if it has one.
    std::optional<RecordConflict> conflict() const;
    /// Returns the actions for the selected record, or std::nullopt until its details are set.
    std::optional<AvailableActions> availableActions() const;

Q_SIGNALS:
    void selectionChangedOrUpdated();
    void filterChanged(const daybook::EntryFilter &filter); ///< The summary() then needs new search totals.
    void detailsRequested(const std::optional<daybook::RecordId> &id); ///< See setDetails().
    void readFailed(const daybook::Error &error); ///< Rows may be missing until the next change.
    /// Emitted when the user asks about the sync state of the selected record.
    void badgeActivated();
    /// Requests a wider scope, because the table is empty. The search is already cleared.
    void showAllRequested();
    void allPeriodsRequested(); ///< Requests to repeat the search without a period.
    void keepRequested(const QList<daybook::RecordId> &ids); ///< Requests BulkEditor::confirmEntries().
    void correctRequested();                                 ///< Requests the editor for the selected entry.
    void detailsCloseRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void updateStatus(const ViewState &viewState);
    void updateTrackers(const TrackerList &trackers);
    void updateCalendar(const Calendar &calendar);
    void updateUnsyncedRecords();
    void applyFilter();
    void updateFailureSummary();
    void handleSelectionChange();
    QList<RecordId> selectedUnlikelyIds() const;
    void updateUnlikelyButtons();
    void finishReveal();
    void openConflict();
    void finishOpeningConflict();
    void cancelPendingSelection();
    void updateRecordList();
    void countOtherMatches();
    void startBusyState();
    void endBusyState();
    bool mayHideEntries() const;
    QString placeholderText() const;
    void updatePlaceholderText();
    void setupUi();
    void setupUnlikelyButtons();
    void setupDetailsPane();
    void initSplitterSizes();

    const AccountState &m_state;
    SyncBadgeProxyModel *m_proxyModel;
    QLabel *m_busyLabel;
    QPushButton *m_otherMatchesButton;
    QPushButton *m_correctButton;
    QPushButton *m_keepButton;
    SearchField *m_searchField;
    FailureSummary *m_failureSummary;
    UnsyncedRecordList *m_recordList;
    EntryTableView *m_table;
    SelectionSummary *m_summary;
    SyncDetailsPanel *m_detailsPanel;
    QWidget *m_detailsPane; ///< Holds the panel with its heading.
    QSplitter *m_detailsSplitter;
    QTimer m_busyTimer; ///< Delays m_busyLabel, so that fast queries do not flash it.
    EntryFilter m_scope;
    QSet<RecordId> m_unlikelyIds;
    std::optional<RecordId> m_entryToReveal; ///< The entry to select once the model has its row.
    bool m_isOpeningConflict = false;        ///< openConflict() is waiting for the model to load.
    bool m_hasFailures = false;
    bool m_hasSplitterSizes = false;
    QPointer<EntryTableModel> m_model;
    std::optional<RecordId> m_detailsRecordId; ///< The argument of the last detailsRequested().
    std::optional<RecordDetails> m_details;
    SyncBlocker m_blocker;
    QLabel *m_detailsHeading = nullptr;
    JobQueue m_otherMatchJobs;
};

} // namespace daybook
