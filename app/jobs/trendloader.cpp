#include "app/jobs/trendloader.h"

#include "models/store/daybookschema.h"
#include "models/store/trendquery.h"
#include "sync/store/database.h"

#include <QElapsedTimer>

#include <algorithm>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// Coalesces bursts of changes into one reload.
constexpr Milliseconds minTrendCooldown = 50ms;
constexpr Milliseconds maxTrendCooldown = 1min;
/// The cooldown is this multiple of the duration of the last load.
constexpr int trendCooldownFactor = 20;

struct TimedTrend
{
    Trend trend;
    Milliseconds duration;
};

} // namespace

TrendLoader::TrendLoader(QString databasePath, QObject *parent)
    : QObject(parent),
      m_databasePath(std::move(databasePath))
{
    m_reloadTimer.setSingleShot(true);
    connect(&m_reloadTimer, &QTimer::timeout, this, &TrendLoader::restart);
}

void TrendLoader::setAccount(const std::optional<AccountId> &account)
{
    m_account = account;
    restart();
}

void TrendLoader::setRange(const std::optional<TrendRange> &range)
{
    m_range = range;
    restart();
}

void TrendLoader::scheduleReload()
{
    if (m_range && !m_reloadTimer.isActive())
        m_reloadTimer.start();
}

void TrendLoader::restart()
{
    m_queue.abandonAll();
    m_reloadTimer.stop();
    m_reloadTimer.setInterval(maxTrendCooldown); // Applies until the duration of this load is known.
    if (!m_account || !m_range)
        return;
    m_queue.run(
        [path = m_databasePath, account = *m_account,
         range = *m_range](JobPromise &promise) -> Result<TimedTrend> {
            QElapsedTimer timer;
            timer.start();
            TRY_ASSIGN(const auto connection, openDatabase(path, daybookSchema()));
            TRY_ASSIGN(auto trend,
                       readTrend(*connection, account, range, [&promise] { return !promise.isCanceled(); }));
            return TimedTrend{std::move(trend), Milliseconds(timer.elapsed())};
        },
        [this, range = *m_range](const Result<TimedTrend> &result, bool) {
            if (!result) // The entry table reports database errors.
                return;
            m_reloadTimer.setInterval(
                std::clamp(result->duration * trendCooldownFactor, minTrendCooldown, maxTrendCooldown));
            Q_EMIT loaded(range, result->trend);
        });
}

} // namespace daybook
