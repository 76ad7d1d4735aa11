#include "app/jobs/statisticsloader.h"

#include <DaybookSync/RecordReader>

namespace daybook {

namespace {

/// With this factor, reloading uses a tenth of one core.
constexpr RefreshScheduler::Policy statisticsPolicy{.cooldownFactor = 9, .minCooldown = Milliseconds(250)};

} // namespace

StatisticsLoader::StatisticsLoader(DatabaseHandle database, QObject *parent)
    : QObject(parent),
      m_database(std::move(database)),
      m_overview{RefreshScheduler(statisticsPolicy)},
      m_statistics{RefreshScheduler(statisticsPolicy)},
      m_unlikelyEntries{RefreshScheduler(statisticsPolicy)},
      m_rowFigures{RefreshScheduler(statisticsPolicy)},
      m_searchTotals{RefreshScheduler(statisticsPolicy)}
{
    connect(&m_overview.scheduler, &RefreshScheduler::due, this, &StatisticsLoader::loadOverview);
    connect(&m_statistics.scheduler, &RefreshScheduler::due, this, &StatisticsLoader::loadStatistics);
    connect(&m_unlikelyEntries.scheduler, &RefreshScheduler::due, this,
            &StatisticsLoader::loadUnlikelyEntries);
    connect(&m_rowFigures.scheduler, &RefreshScheduler::due, this, &StatisticsLoader::loadRowFigures);
    connect(&m_searchTotals.scheduler, &RefreshScheduler::due, this, &StatisticsLoader::loadSearchTotals);
    loadOverview();
}

void StatisticsLoader::setRequest(const std::optional<StatisticsRequest> &request)
{
    const bool isSameTracker = request && m_request && request->trackerId == m_request->trackerId;
    m_request = request;
    m_statistics.isRunning = false;
    m_unlikelyEntries.isRunning = false;
    m_rowFigures.isRunning = false;
    m_statistics.lastResult = {};
    loadStatistics();
    if (!isSameTracker) { // An empty result then emits nothing.
        m_unlikelyEntries.lastResult.emplace();
        m_rowFigures.lastResult.emplace();
    }
    loadUnlikelyEntries();
    loadRowFigures();
}

void StatisticsLoader::setFilter(const EntryFilter &filter)
{
    m_filter = filter;
    m_searchTotals.lastResult = {};
    loadSearchTotals();
}

void StatisticsLoader::reload()
{
    m_overview.lastResult = {};
    m_statistics.lastResult = {};
    loadOverview();
    loadStatistics();
    loadUnlikelyEntries();
    loadRowFigures();
    loadSearchTotals();
}

void StatisticsLoader::scheduleReload()
{
    m_overview.scheduler.schedule();
    m_statistics.scheduler.schedule();
    m_unlikelyEntries.scheduler.schedule();
    m_rowFigures.scheduler.schedule();
    m_searchTotals.scheduler.schedule();
}

void StatisticsLoader::loadOverview()
{
    load(
        m_overview, [](const ReadingQuery &query, Instant now) { return query.overview(now); },
        &StatisticsLoader::emitOverview);
}

void StatisticsLoader::loadStatistics()
{
    if (!m_request)
        return m_statistics.scheduler.cancel();
    const auto read = [request = *m_request](const ReadingQuery &query, Instant now) {
        return query.statistics(request, now);
    };
    load(m_statistics, read, &StatisticsLoader::emitStatistics);
}

void StatisticsLoader::loadUnlikelyEntries()
{
    if (!m_request)
        return m_unlikelyEntries.scheduler.cancel();
    const auto read = [request = *m_request](const ReadingQuery &query, Instant) {
        return query.unlikelyEntries(request.trackerId, request.period.range);
    };
    load(m_unlikelyEntries, read, &StatisticsLoader::emitStatistics);
}

void StatisticsLoader::loadRowFigures()
{
    if (!m_request)
        return m_rowFigures.scheduler.cancel();
    const auto read = [request = *m_request](const ReadingQuery &query, Instant) {
        return query.rowFigures(request.trackerId, request.period.range);
    };
    load(m_rowFigures, read, &StatisticsLoader::emitStatistics);
}

void StatisticsLoader::loadSearchTotals()
{
    if (m_filter.search.isEmpty())
        return m_searchTotals.scheduler.cancel();
    const auto read = [filter = m_filter](const ReadingQuery &query, Instant) {
        return query.searchTotals(filter);
    };
    load(m_searchTotals, read, &StatisticsLoader::emitSearchTotals);
}

void StatisticsLoader::emitOverview()
{
    Q_EMIT overviewLoaded(m_overview.lastResult.value_or(TrackerOverview()));
}

void StatisticsLoader::emitStatistics()
{
    if (!m_statistics.lastResult)
        return;
    TrackerStatistics statistics = *m_statistics.lastResult;
    statistics.unlikelyEntries = m_unlikelyEntries.lastResult.value_or(QList<UnlikelyEntry>());
    statistics.rowFigures = m_rowFigures.lastResult.value_or(RowFigures());
    Q_EMIT statisticsLoaded(statistics);
}

void StatisticsLoader::emitSearchTotals()
{
    Q_EMIT searchTotalsLoaded(m_searchTotals.lastResult.value_or(SearchTotals()));
}

/// Abandons the running load of \p channel. Calls \p read in the background, and \p changed if the result is
/// new.
template<typename Value, typename Read>
void StatisticsLoader::load(Channel<Value> &channel, Read read, void (StatisticsLoader::*changed)())
{
    channel.isRunning = true;
    channel.scheduler.run(
        [database = m_database, now = m_database.clock->now(),
         read = std::move(read)](const Progress &progress) -> Result<Value> {
            TRY_ASSIGN(const auto reader, RecordReader::open(database));
            return read(ReadingQuery(*reader, progress), now);
        },
        [this, &channel, changed](const Result<Value> &result) {
            channel.isRunning = false;
            if (!result) {
                Q_EMIT loadFailed(result.error());
            } else if (channel.lastResult != *result) {
                channel.lastResult = *result;
                (this->*changed)();
            }
            if (!m_overview.isRunning && !m_statistics.isRunning && !m_unlikelyEntries.isRunning &&
                !m_rowFigures.isRunning)
                Q_EMIT finished();
        });
}

} // namespace daybook
