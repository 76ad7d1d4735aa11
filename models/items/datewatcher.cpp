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

void DateWatcher::setCalendar(const Calendar &calendar)
{
    m_calendar = calendar;
    checkDate();
}

void DateWatcher::checkDate()
{
    const Instant now = m_clock.now();
    const QDate today = m_calendar.dayAt(now);
    const Milliseconds untilTomorrow = m_calendar.startOf(today.addDays(1)) - now;
    m_timer.start(std::clamp(untilTomorrow, Milliseconds(1), maxDateCheckInterval));
    if (std::exchange(m_today, today) != today)
        Q_EMIT dateChanged();
}

} // namespace daybook
