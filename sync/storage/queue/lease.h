#pragma once

#include "sync/core/clock.h"
#include "sync/record/operation.h"
#include "sync/record/record.h"
#include "sync/storage/queue/historyposition.h"

#include <QList>

#include <functional>
#include <optional>

namespace daybook {

/// The time after which another worker may reclaim a leased operation.
constexpr Milliseconds leaseDuration = std::chrono::seconds(90);

/// Returns true if the given lease owner has provably ended.
using DeadOwnerCheck = std::function<bool(const QString &owner)>;

/// The exclusive right to send one operation for a limited time.
struct Lease
{
    Operation operation; ///< in state Sending, with this attempt counted
    int attemptNumber = 0;
    HistoryPosition history = {}; ///< read together with the operation, so it covers the base version

    /// Returns false if the lease has been lost, according to the \p stored state of its operation.
    bool isHeld(const Operation &stored) const
    {
        const bool isSameAttempt =
            stored.leaseOwner == operation.leaseOwner && stored.attemptCount == attemptNumber;
        return stored.state == OperationState::Sending && isSameAttempt;
    }
};

/// The classified result of an attempt, as stored in the attempt log.
struct AttemptOutcome
{
    AttemptResult result = AttemptResult::Unknown;
    int httpStatus = 0;
    QString errorCode;   ///< also stored as the operation's last error if the attempt failed
    QString errorDetail; ///< may be displayed; only the server's explanation can contain user data
    bool replayed = false;
    bool countsTowardBackoff = true;
    std::optional<int> receiptStatus{}; ///< the operation's original HTTP status, if a receipt confirmed it
};

/// Reports that the server has executed an operation.
struct Acknowledgment
{
    Lease lease;
    AttemptOutcome outcome;
    ServerState server; ///< the resulting server state

    /// Returns true if the operation created the record, as opposed to finding it on the server.
    bool isCreation() const
    {
        return lease.operation.type == OperationType::Create &&
               outcome.receiptStatus.value_or(outcome.httpStatus) == 201;
    }
};

/// The records that a write has changed and that views must reload. Empty if an outcome was ignored because
/// its lease was lost.
using ChangedRecords = QList<RecordId>;

/// The result of acquiring leases.
struct LeaseResult
{
    QList<Lease> leases;
    ChangedRecords changed; ///< includes records with reclaimed or quarantined operations
    bool hasMore = false;   ///< SendOrder has paused, and another call may find further operations
};

} // namespace daybook
