#pragma once

#include <DaybookSync/Clock>

#include <optional>

namespace daybook {

/// Counts the unfinished operations of one account by state.
struct QueueSummary
{
    qint64 pending = 0;
    qint64 sending = 0;
    qint64 retryWaiting = 0;
    qint64 permanentFailed = 0;
    qint64 conflict = 0;
    qint64 quarantined = 0;
    std::optional<Instant> oldestQueuedAt; ///< creation time of the oldest queued operation
    std::optional<Instant>
        nextAttemptAt; ///< earliest backoff expiry; empty if an operation is ready or none is queued
    std::optional<Instant> throttledUntil;     ///< set while the server throttles the account
    std::optional<Instant> lastAcknowledgedAt; ///< latest acknowledgment that has not been purged
    bool isOverQuota = false;                  ///< operations wait for free space on the server

    /// Returns the number of operations that will be sent without user action.
    qint64 queued() const { return pending + sending + retryWaiting; }
    /// Returns the number of operations that the user must retry or discard.
    qint64 needAttention() const { return permanentFailed + quarantined; }
    qint64 unfinished() const { return queued() + needAttention() + conflict; }
    bool operator==(const QueueSummary &) const = default;
};

} // namespace daybook
