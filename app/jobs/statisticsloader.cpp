#include "app/jobs/statisticsloader.h"

#include "sync/store/recordreader.h"

#include <QElapsedTimer>

#include <algorithm>

namespace daybook {

namespace {

/// The cooldown is this multiple of the duration of the last load, so reloading uses a tenth of one core.
constexpr int statisticsCooldownFactor = 9;
constexpr Milliseconds minStatisticsCooldown = std::chrono::milliseconds(250);
constexpr Milliseconds maxStatisticsCooldown = std::chrono::seconds(20);

} // namespace

StatisticsLoader::StatisticsLoader(DatabaseHandle database, const Clock &clock, QObject *parent)
    : QObject(parent),
      m_database(std::move(database)),
      m_clock(clock)
{
    for (const auto &[channel, load] : {std::pair(&m_overview, &StatisticsLoader::loadOverview),
                                        std::pair(&m_statistics, &StatisticsLoader::loadStatistics)}) {
        channel->cooldown.setSingleShot(true);
        connect(&channel->cooldown, &QTimer::timeout, this, [this, channel = channel, load = load] {
            if (channel->isOutdated)
                (this->*load)();
        });
    }
}

void StatisticsLoader::setAccount(const std::optional<AccountId> &account)
{
    m_account = account;
    reload();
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
    for (Channel *channel : {&m_overview, &m_statistics}) {
        channel->isOutdated = true;
        if (!channel->queue.isBusy() && !channel->cooldown.isActive())
            channel->cooldown.start(0);
    }
}

void StatisticsLoader::loadOverview()
{
    load(
        m_overview, true, [](const ReadingQuery &query, Instant now) { return query.overview(now); },
        &StatisticsLoader::overviewLoaded);
}

void StatisticsLoader::loadStatistics()
{
    const auto read = [request = m_request.value_or(StatisticsRequest())](
                          const ReadingQuery &query, Instant now) { return query.statistics(request, now); };
    load(m_statistics, m_request.has_value(), read, &StatisticsLoader::statisticsLoaded);
}

/// Abandons the running load of \p channel. If \p isWanted, calls \p read in the background and emits \p
/// loaded.
template<typename Value, typename Read>
void StatisticsLoader::load(Channel &channel, bool isWanted, Read read,
                            void (StatisticsLoader::*loaded)(const Value &))
{
    channel.queue.abandonAll();
    channel.cooldown.stop();
    channel.isOutdated = false;
    if (!m_account || !isWanted)
        return;
    QElapsedTimer timer;
    timer.start();
    channel.queue.run(
        [database = m_database.withAccount(*m_account), now = m_clock.now(),
         read = std::move(read)](const Progress &progress) -> Result<Value> {
            TRY_ASSIGN(const auto reader, RecordReader::open(database));
            return read(ReadingQuery(*reader, progress), now);
        },
        [this, &channel, loaded, timer](const Result<Value> &result, bool) {
            channel.cooldown.start(std::clamp(Milliseconds(timer.elapsed()) * statisticsCooldownFactor,
                                              minStatisticsCooldown, maxStatisticsCooldown));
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
