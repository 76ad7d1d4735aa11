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
      m_statistics{RefreshScheduler(statisticsPolicy)}
{
    connect(&m_overview.scheduler, &RefreshScheduler::due, this, &StatisticsLoader::loadOverview);
    connect(&m_statistics.scheduler, &RefreshScheduler::due, this, &StatisticsLoader::loadStatistics);
    loadOverview();
}

void StatisticsLoader::setRequest(const std::optional<StatisticsRequest> &request)
{
    m_request = request;
    m_statistics.lastResult = {};
    loadStatistics();
}

void StatisticsLoader::reload()
{
    m_overview.lastResult = {};
    m_statistics.lastResult = {};
    loadOverview();
    loadStatistics();
}

void StatisticsLoader::scheduleReload()
{
    m_overview.scheduler.schedule();
    m_statistics.scheduler.schedule();
}

void StatisticsLoader::loadOverview()
{
    load(
        m_overview, [](const ReadingQuery &query, Instant now) { return query.overview(now); },
        &StatisticsLoader::overviewLoaded);
}

void StatisticsLoader::loadStatistics()
{
    if (!m_request)
        return m_statistics.scheduler.cancel();
    const auto read = [request = *m_request](const ReadingQuery &query, Instant now) {
        return query.statistics(request, now);
    };
    load(m_statistics, read, &StatisticsLoader::statisticsLoaded);
}

/// Abandons the running load of \p channel. Calls \p read in the background and emits \p loaded.
template<typename Value, typename Read>
void StatisticsLoader::load(Channel &channel, Read read, void (StatisticsLoader::*loaded)(const Value &))
{
    channel.scheduler.run(
        [database = m_database, now = m_database.clock->now(),
         read = std::move(read)](const Progress &progress) -> Result<Value> {
            TRY_ASSIGN(const auto reader, RecordReader::open(database));
            return read(ReadingQuery(*reader, progress), now);
        },
        [this, &channel, loaded](const Result<Value> &result) {
            const Value *previous = std::get_if<Value>(&channel.lastResult);
            if (!result) {
                Q_EMIT loadFailed(result.error());
            } else if (!previous || *previous != *result) {
                channel.lastResult = *result;
                Q_EMIT(this->*loaded)(*result);
            }
        });
}

} // namespace daybook
