#pragma once

#include <QDateTime>
#include <QTimeZone>

#include <chrono>

namespace daybook {

/// Selects UTC in QDateTime functions. Qt 6.5 added QTimeZone::UTC, and later versions deprecate Qt::UTC
/// there.
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
inline constexpr auto utcZone = QTimeZone::UTC;
#else
inline constexpr auto utcZone = Qt::UTC;
#endif

using Milliseconds = std::chrono::milliseconds;

/// A point in time, UTC, to the millisecond.
using Instant = std::chrono::sys_time<Milliseconds>;

constexpr qint64 toEpochMilliseconds(Instant instant) { return instant.time_since_epoch().count(); }
constexpr Instant fromEpochMilliseconds(qint64 milliseconds) { return Instant(Milliseconds(milliseconds)); }
QDateTime toUtcDateTime(Instant instant);

/// Seam: what time it is. Wall-clock time may jump; steady time does not and says nothing about the date.
class Clock
{
public:
    virtual ~Clock() = default;
    virtual Instant now() const = 0;
    /// Time since an arbitrary start, never going back. For durations and deadlines.
    virtual Milliseconds steady() const = 0;
};

/// The computer's clocks. **Thread:** any.
class SystemClock final : public Clock
{
public:
    Instant now() const override;
    Milliseconds steady() const override;
};

} // namespace daybook
