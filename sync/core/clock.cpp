#include "sync/core/clock.h"

namespace daybook {

QDateTime toUtcDateTime(Instant instant)
{
    return QDateTime::fromMSecsSinceEpoch(toEpochMilliseconds(instant), utcZone);
}

Instant SystemClock::now() const
{
    return std::chrono::floor<Milliseconds>(std::chrono::system_clock::now());
}

Milliseconds SystemClock::steady() const
{
    return std::chrono::floor<Milliseconds>(std::chrono::steady_clock::now().time_since_epoch());
}

Clock &systemClock()
{
    static SystemClock clock;
    return clock;
}

} // namespace daybook
