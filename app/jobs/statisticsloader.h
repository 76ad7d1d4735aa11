#pragma once

#include "models/store/readingquery.h"
#include "sync/internal/widgets/refreshscheduler.h"

#include <DaybookSync/DatabaseHandle>

#include <QObject>

namespace daybook {

/// Loads the TrackerOverview and the statistics and search totals of the open page in the background.
///
/// Changing the request abandons its load, so the statistics always refer to the current request. Lives on
/// the GUI thread.
class StatisticsLoader final : public QObject
{
    Q_OBJECT

public:
    /// Starts loading the overview for the account of \p database.
    explicit StatisticsLoader(DatabaseHandle database, QObject *parent = nullptr);

    /// Starts loading the statistics for \p request. Pass an empty value if no tracker page is open.
    void setRequest(const std::optional<StatisticsRequest> &request);
    /// Starts loading the totals for \p filter, unless its search is empty.
    void setFilter(const EntryFilter &filter);
    /// Loads everything again without delay. Call it after the user's own changes and when the date changes.
    void reload();
    /// Loads everything again after a cooldown that is proportional to the duration of the last load. Call it
    /// for changes from sync, imports and other processes. An unchanged result is not emitted again, because
    /// each attempt reports its records as changed and would otherwise repaint the window.
    void scheduleReload();

Q_SIGNALS:
    void overviewLoaded(const daybook::TrackerOverview &overview);
    /// Emitted a second time if TrackerStatistics::unlikelyEntries, which is loaded separately, changes.
    void statisticsLoaded(const daybook::TrackerStatistics &statistics);
    void searchTotalsLoaded(const daybook::SearchTotals &totals);
    /// Emitted instead of these signals if a load fails.
    void loadFailed(const daybook::Error &error);
    void finished(); ///< Emitted after the result of a load if no other load is running.

private:
    /// The state of one kind of load. The kinds run in parallel, so that none delays the others.
    template<typename Value>
    struct Channel
    {
        RefreshScheduler scheduler;
        std::optional<Value> lastResult = {};
        bool isRunning = false;
    };

    void loadOverview();
    void loadStatistics();
    void loadUnlikelyEntries();
    void loadRowFigures();
    void loadSearchTotals();
    void emitOverview();
    void emitStatistics();
    void emitSearchTotals();
    template<typename Value, typename Read>
    void load(Channel<Value> &channel, Read read, void (StatisticsLoader::*changed)());

    DatabaseHandle m_database;
    std::optional<StatisticsRequest> m_request;
    EntryFilter m_filter;
    Channel<TrackerOverview> m_overview;
    Channel<TrackerStatistics> m_statistics;
    Channel<QList<UnlikelyEntry>> m_unlikelyEntries;
    Channel<RowFigures> m_rowFigures;
    Channel<SearchTotals> m_searchTotals;
};

} // namespace daybook
