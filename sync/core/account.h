#pragma once

#include "sync/core/clock.h"
#include "sync/core/ids.h"

#include <QMetaType>
#include <QString>

#include <optional>

namespace daybook {

/// Bounds of a password, in code points.
constexpr int minimumPasswordCodePoints = 8;
constexpr int maximumPasswordCodePoints = 256;

/// An account as this computer knows it. The local-only account has no server: its origin is empty.
struct Account
{
    AccountId id;
    QString serverOrigin; ///< scheme, host and port, such as `https://example.org`; empty for the local-only
                          ///< account
    QString serverAccountId; ///< sent as Daybook-Account
    QString username;
    QString displayName;
    bool signedIn = false;

    bool isLocalOnly() const { return serverOrigin.isEmpty(); }
    bool operator==(const Account &) const = default;
};

/// What an account that is not signed in left on this computer.
struct UnsyncedAccountSummary
{
    Account account;
    qint64 unsyncedCount = 0; ///< that the server does not have as they are
    bool isReplaced = false; ///< its server has another account of that name by now: nobody can sign in to it
    QString exportCommand{}; ///< for a terminal; writes all entries of the account to a file

    bool operator==(const UnsyncedAccountSummary &) const = default;
};

/// The queue of one account in numbers.
struct QueueSummary
{
    qint64 pending = 0;
    qint64 sending = 0;
    qint64 retryWaiting = 0;
    qint64 permanentFailed = 0;
    qint64 conflict = 0;
    qint64 quarantined = 0;
    std::optional<Instant> oldestQueuedAt; ///< when the oldest operation that still has to be sent was made
    std::optional<Instant>
        nextAttemptAt; ///< the earliest end of a wait; empty when something is ready or nothing waits
    std::optional<Instant> blockedUntil;       ///< the server asked the whole account to wait
    std::optional<Instant> lastAcknowledgedAt; ///< the latest confirmation still on record

    qint64 queued() const { return pending + sending + retryWaiting; }
    qint64 needAttention() const { return permanentFailed + quarantined; }
    qint64 unfinished() const { return queued() + needAttention() + conflict; }
    bool operator==(const QueueSummary &) const = default;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::Account)
Q_DECLARE_METATYPE(daybook::QueueSummary)
