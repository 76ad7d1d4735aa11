#pragma once

#include <DaybookSync/Global>

#include <QDateTime>
#include <QTimeZone>
#include <QtGlobal>

#include <chrono>

namespace daybook {

/// Selects UTC in QDateTime functions. Qt 6.5 added QTimeZone::UTC, and later versions deprecate the
/// overloads that take Qt::UTC.
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
inline constexpr auto utcZone = QTimeZone::UTC;
#else
inline constexpr auto utcZone = Qt::UTC;
#endif

using Milliseconds = std::chrono::milliseconds;

/// A point in time in UTC, with millisecond precision.
using Instant = std::chrono::sys_time<Milliseconds>;

constexpr qint64 toEpochMilliseconds(Instant instant) { return instant.time_since_epoch().count(); }
constexpr Instant fromEpochMilliseconds(qint64 milliseconds) { return Instant(Milliseconds(milliseconds)); }
DAYBOOKSYNC_EXPORT QDateTime toUtcDateTime(Instant instant);

/// Provides the current time. Tests inject a fake implementation.
class DAYBOOKSYNC_EXPORT Clock
{
public:
    virtual ~Clock() = default;
    /// Returns the wall-clock time, which can jump in either direction.
    virtual Instant now() const = 0;
    /// Returns monotonic time since an arbitrary epoch. Use it for durations and timeouts.
    virtual Milliseconds steady() const = 0;
};

/// A Clock that reads the system clocks. Thread-safe.
class DAYBOOKSYNC_EXPORT SystemClock final : public Clock
{
public:
    Instant now() const override;
    Milliseconds steady() const override;
};

DAYBOOKSYNC_EXPORT Clock &systemClock(); ///< returns a shared SystemClock, which has no state

} // namespace daybook
