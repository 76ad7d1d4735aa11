#include "app/jobs/trendloader.h"

#include "models/store/trendquery.h"
#include "sync/sql/connection.h"

#include <QElapsedTimer>

#include <algorithm>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// Several changes are one.
constexpr Milliseconds shortestRest = 50ms;
constexpr Milliseconds longestRest = 1min;
/// After a reading there is none for this many times as long as it took.
constexpr int restFactor = 20;

} // namespace

TrendLoader::TrendLoader(QString databasePath, QObject *parent)
    : QObject(parent),
      m_databasePath(std::move(databasePath))
{
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &TrendLoader::start);
}

TrendLoader::~TrendLoader() { ++m_number; }

void TrendLoader::load(AccountId account, const TrendRange &range)
{
    m_account = account;
    m_range = range;
    start();
}

void TrendLoader::stop()
{
    m_range.reset();
    m_again.stop();
    ++m_number;
}

void TrendLoader::scheduleReload()
{
    if (m_range && !m_again.isActive())
        m_again.start();
}

void TrendLoader::start()
{
    m_again.stop();
    m_again.setInterval(longestRest); // until it is known how long this one takes
    m_thread.run([this, account = m_account, range = *m_range, number = ++m_number] {
        const auto isWanted = [this, number] { return m_number == number; };
        if (!isWanted())
            return;
        QElapsedTimer timer;
        timer.start();
        const auto connection = Connection::open(m_databasePath);
        const auto trend = connection ? readTrend(**connection, account, range, isWanted)
                                      : Result<Trend>(connection.error());
        if (!trend) // the list tells what is wrong with the file
            return;
        const Milliseconds taken(timer.elapsed());
        QMetaObject::invokeMethod(
            this, [=, this] { answer(number, range, *trend, taken); }, Qt::QueuedConnection);
    });
}

void TrendLoader::answer(int number, const TrendRange &range, const Trend &trend, Milliseconds taken)
{
    if (number != m_number)
        return;
    m_again.setInterval(std::clamp(taken * restFactor, shortestRest, longestRest));
    Q_EMIT loaded(range, trend);
}

} // namespace daybook
