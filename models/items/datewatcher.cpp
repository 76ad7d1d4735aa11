#include "models/items/datewatcher.h"

#include <algorithm>
#include <utility>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// Limits how long a date change goes undetected after a suspend or a clock adjustment.
constexpr Milliseconds maxDateCheckInterval = 60s;

} // namespace

DateWatcher::DateWatcher(const Clock &clock, QObject *parent) : QObject(parent), m_clock(clock)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &DateWatcher::checkDate);
    checkDate();
}

void DateWatcher::checkDate()
{
    const QDateTime now = toUtcDateTime(m_clock.now()).toLocalTime();
    const Milliseconds untilMidnight(now.msecsTo(now.date().addDays(1).startOfDay()));
    m_timer.start(std::clamp(untilMidnight, Milliseconds(1), maxDateCheckInterval));
    if (std::exchange(m_today, now.date()) != now.date())
        Q_EMIT dateChanged();
}

} // namespace daybook
