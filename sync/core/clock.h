#pragma once

#include <DaybookSync/Global>

#include <QDateTime>
#include <QTimeZone>
#include <QtGlobal>

#include <chrono>
#include <random>

/// \file
/// The sources of time and randomness, which tests replace.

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

/// A source of random bits. Tests inject a seeded implementation to make a run reproducible.
///
/// Not thread-safe.
class DAYBOOKSYNC_EXPORT Random
{
public:
    virtual ~Random() = default;
    /// Returns 64 uniformly distributed random bits.
    virtual quint64 next64() = 0;

    /// Returns a uniformly distributed value in [0, 1).
    double nextDouble();
};

/// Reads the operating system's secure random generator. Suitable for ids and tokens.
class DAYBOOKSYNC_EXPORT SystemRandom final : public Random
{
public:
    quint64 next64() override;
};

DAYBOOKSYNC_EXPORT Random &
systemRandom(); ///< returns a shared SystemRandom, which has no state and is thread-safe

/// A deterministic generator for tests and simulations. Do not use it for production ids.
class DAYBOOKSYNC_EXPORT SeededRandom final : public Random
{
public:
    explicit SeededRandom(quint64 seed) : m_engine(seed) {}
    quint64 next64() override { return m_engine(); }

private:
    std::mt19937_64 m_engine;
};

} // namespace daybook
