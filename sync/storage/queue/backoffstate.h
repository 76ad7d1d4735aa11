#pragma once

#include "sync/core/clock.h"

#include <QString>

#include <optional>

namespace daybook {

/// A waiting period. It also expires if the clock is set back to before its start.
struct BackoffPeriod
{
    Instant startedAt;
    Milliseconds length{};

    Instant endsAt() const { return startedAt + length; }
    bool hasExpired(Instant now) const { return now < startedAt || now >= endsAt(); }
    bool operator==(const BackoffPeriod &) const = default;
};

/// The persistent backoff state of an account.
struct BackoffState
{
    std::optional<BackoffPeriod> throttle; ///< imposed by the server on the whole account
    QString throttleReason;                ///< a protocol code, or empty
    int probeStep = 0;                     ///< number of consecutive probes that could not reach the server

    bool isThrottled(Instant now) const { return throttle && !throttle->hasExpired(now); }

    bool operator==(const BackoffState &) const = default;
};

} // namespace daybook
