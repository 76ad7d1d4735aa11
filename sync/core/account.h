#pragma once

#include "sync/core/clock.h"
#include "sync/core/ids.h"

#include <QString>

#include <optional>

namespace daybook {

/// Password length limits, in Unicode code points.
constexpr int minimumPasswordCodePoints = 8;
constexpr int maximumPasswordCodePoints = 256;

/// An account in the local database. The local-only account has no server, so its origin is empty.
struct Account
{
    AccountId id;
    QString serverOrigin;    ///< see canonicalServerAddress(); may include a path
    QString serverAccountId; ///< sent in the Daybook-Account header
    QString username;
    QString displayName;
    bool signedIn = false;

    bool isLocalOnly() const { return serverOrigin.isEmpty(); }
    bool operator==(const Account &) const = default;
};

/// Describes the records that this device keeps for an account that is not signed in.
struct SignedOutAccountSummary
{
    Account account;
    qint64 unsyncedCount = 0; ///< records with changes that the server has not acknowledged
    bool isReplaced = false; ///< the username now belongs to another server account, so sign-in is impossible
    QString exportCommand{}; ///< shell command that exports all records of the account
    qint64 recordCount = 0;  ///< synced and unsynced records, without deleted records
    /// Shell command that moves the records into the current account; empty if that is not allowed.
    QString transferCommand{};

    bool operator==(const SignedOutAccountSummary &) const = default;
};

/// Selects how discarding unsynced changes treats an operation that may have reached the server.
enum class InFlightPolicy {
    Cancel, ///< cancels it like RecordStore::discardChange()
    Keep,   ///< keeps it queued, so that an exported change is not reverted on the server
};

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

    /// Returns the number of operations that will be sent without user action.
    qint64 queued() const { return pending + sending + retryWaiting; }
    /// Returns the number of operations that the user must retry or discard.
    qint64 needAttention() const { return permanentFailed + quarantined; }
    qint64 unfinished() const { return queued() + needAttention() + conflict; }
    bool operator==(const QueueSummary &) const = default;
};

} // namespace daybook
