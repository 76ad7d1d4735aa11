#pragma once

#include "models/entry/entry.h"
#include "sync/core/clock.h"
#include "sync/record/conflict.h"
#include "sync/record/recorddetails.h"
#include "ui/details/availableactions.h"
#include "ui/presentation/viewstate.h"

#include <QPointer>
#include <QVariantMap>
#include <QWidget>

class QScrollArea;
class QSplitter;

namespace daybook {

class FailureSummary;
class SyncBadgeProxyModel;
class EntryTableView;
class EntryTableModel;
class FilterBar;
class TrendPanel;
class SyncDetailsPanel;

/// Combines the filter bar, failure summary, entry table, chart and Sync Details panel for one account.
class EntryBrowser final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the widget.
    explicit EntryBrowser(const Clock &clock, QWidget *parent = nullptr);

    /// Shows \p model and resets the filter, order and selection. \p model may be null and is not owned.
    void setEntryModel(EntryTableModel *model);
    void setViewState(const ViewState &viewState);
    /// Sets the details of the selected entry, in response to detailsRequested().
    void setDetails(const std::optional<RecordDetails> &details);
    void setDetailsVisible(bool visible);
    /// Returns the sizes of the table, chart and Sync Details panel for restoreSplitterState().
    QVariantMap saveSplitterState() const;
    void restoreSplitterState(const QVariantMap &state);
    /// Sets the categories in use, ordered by their newest entry.
    void setCategories(const QStringList &categories);

    /// Selects and scrolls to the new entry \p id, unless its row is already visible.
    /// \returns false if the current filter hides the entry.
    bool revealAddedEntry(const RecordId &id);

    FilterBar &filterBar() { return *m_filterBar; }
    FailureSummary &failureSummary() { return *m_failureSummary; }
    EntryTableView &table() { return *m_table; }
    SyncDetailsPanel &detailsPanel() { return *m_detailsPanel; }
    TrendPanel &trendPanel() { return *m_trendPanel; }
    /// Returns the selected entry if exactly one is selected.
    std::optional<Entry> selectedEntry() const;
    /// Returns the selected entries, from top to bottom, for an action on all of them.
    ///
    /// Returns an empty list if a selected entry no longer exists, because the action would then affect other
    /// entries than the user saw.
    QList<Entry> selectedEntries() const;
    /// Returns the conflict of the selected entry, if it has one.
    std::optional<RecordConflict> conflict() const;
    /// Returns the actions for the selected entry, or std::nullopt until its details are set.
    std::optional<AvailableActions> availableActions() const;

Q_SIGNALS:
    void selectionChangedOrUpdated();
    void detailsRequested(const std::optional<daybook::RecordId> &id); ///< See setDetails().
    void readFailed(const daybook::Error &error); ///< Rows may be missing until the next change.

protected:
    void showEvent(QShowEvent *event) override;

private:
    void applyFilter();
    void updateFailureSummary();
    void handleSelectionChange();
    void revealEntry(const RecordId &id);
    void finishReveal();
    void updateTrendCategory();
    void updatePlaceholderText();
    void setupSplitters();
    void initSplitterSizes();

    SyncBadgeProxyModel *m_proxyModel;
    FilterBar *m_filterBar;
    FailureSummary *m_failureSummary;
    EntryTableView *m_table;
    SyncDetailsPanel *m_detailsPanel;
    TrendPanel *m_trendPanel;
    QScrollArea *m_detailsScrollArea; ///< Scrolls the panel if the window is too short for it.
    QSplitter *m_detailsSplitter;
    QSplitter *m_chartSplitter; ///< Holds the table and the chart.
    QStringList m_categories;
    std::optional<RecordId> m_entryToReveal; ///< The entry to select once the model has its row.
    bool m_hasAccount = false;
    qint64 m_localEntryCount = 0;
    bool m_hasPulled = true;
    bool m_hasFailures = false;
    bool m_hasSplitterSizes = false;
    QPointer<EntryTableModel> m_model;
    std::optional<RecordId> m_detailsEntryId; ///< The argument of the last detailsRequested().
    std::optional<RecordDetails> m_details;
    SyncBlocker m_blocker;
};

} // namespace daybook
