#pragma once

#include "app/jobs/jobqueue.h"
#include "models/store/readingquery.h"
#include "sync/store/databasehandle.h"

#include <QObject>
#include <QTimer>

#include <variant>

namespace daybook {

/// Loads the TrackerOverview and the statistics of the open page in the background.
///
/// Changing the account or the request abandons the affected loads, so the signals always refer to the
/// current values. Lives on the GUI thread.
class StatisticsLoader final : public QObject
{
    Q_OBJECT

public:
    /// \p clock must outlive the loader.
    StatisticsLoader(DatabaseHandle database, const Clock &clock, QObject *parent = nullptr);

    /// Starts loading for \p account, or stops if it is empty. The request stays.
    void setAccount(const std::optional<AccountId> &account);
    /// Starts loading the statistics for \p request. Pass an empty value if no tracker page is open.
    void setRequest(const std::optional<StatisticsRequest> &request);
    /// Loads everything again without delay. Call it after the user's own changes and when the date changes.
    void reload();
    /// Loads everything again after a cooldown that is proportional to the duration of the last load. Call it
    /// for changes from sync, imports and other processes. An unchanged result is not emitted again, because
    /// each attempt reports its records as changed and would otherwise repaint the window.
    void scheduleReload();

Q_SIGNALS:
    void overviewLoaded(const daybook::TrackerOverview &overview);
    void statisticsLoaded(const daybook::TrackerStatistics &statistics);
    /// Emitted instead of either signal if a load fails.
    void loadFailed(const daybook::Error &error);

private:
    /// The state of one kind of load. The kinds run in parallel, so that neither delays the other.
    struct Channel
    {
        QTimer cooldown;
        bool isOutdated = false; ///< scheduleReload() was called after the last load started
        std::variant<std::monostate, TrackerOverview, TrackerStatistics> lastResult;
        JobQueue queue;
    };

    void loadOverview();
    void loadStatistics();
    template<typename Value, typename Read>
    void load(Channel &channel, bool isWanted, Read read, void (StatisticsLoader::*loaded)(const Value &));

    DatabaseHandle m_database;
    const Clock &m_clock;
    std::optional<AccountId> m_account;
    std::optional<StatisticsRequest> m_request;
    Channel m_overview;
    Channel m_statistics;
};

} // namespace daybook
