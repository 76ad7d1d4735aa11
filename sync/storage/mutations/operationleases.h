#pragma once

#include "sync/storage/queue/lease.h"
#include "sync/storage/tables/storecontext.h"

#include <QSet>

#include <utility>

namespace daybook {

/// Grants leases on operations, reclaims expired leases and records the outcomes of attempts.
///
/// Use it only in the thread that owns its StoreContext.
class OperationLeases
{
public:
    /// \p owner identifies this worker in the leases that it acquires.
    OperationLeases(StoreContext &context, const QString &owner, DeadOwnerCheck isOwnerDead = {})
        : m_context(context),
          m_owner(owner),
          m_isOwnerDead(std::move(isOwnerDead))
    {
    }

    /// Selects the ready operations that acquire() may lease.
    enum class Selection {
        All,
        Batchable, ///< only operations that may be part of a batch
        NextBatch, ///< like Batchable, but reclaims no leases, which saves a scan of all leases
    };

    /// Leases up to \p limit ready operations. Returns no leases if the account is signed out, throttled or
    /// being repaired.
    Result<LeaseResult> acquire(Transaction &transaction, int limit, AttemptTrigger trigger,
                                Selection selection);
    /// Returns when the next operation can be leased, or an empty value if no operation will become ready.
    Result<std::optional<Instant>> nextReadyAt() const;
    /// Returns the current state of the leased operation, or an empty value if the lease has been lost or the
    /// operation has finished.
    Result<std::optional<Operation>> leasedOperation(const Lease &lease) const;
    /// Finishes the attempt of a leased operation and moves it to \p state. \p delay applies only to
    /// RetryWaiting. After QUOTA_EXCEEDED, the operation is held instead.
    Result<void> finishAttempt(Transaction &transaction, const Operation &operation,
                               const AttemptOutcome &outcome, OperationState state, Milliseconds delay = {});
    /// Makes the leased \p operation pending again and records its attempt as aborted.
    Result<void> abortAttempt(Transaction &transaction, const Operation &operation);
    /// Releases all leases of this owner and records their attempts as aborted.
    Result<ChangedRecords> release(Transaction &transaction);
    /// Makes up to \p limit backing-off operations due immediately.
    Result<ChangedRecords> expireBackoffs(Transaction &transaction, int limit);
    /// Makes up to \p limit held operations due after \p delay; see OperationQueue::held().
    Result<ChangedRecords> resumeHeld(Transaction &transaction, int limit, Milliseconds delay);

private:
    Result<ChangedRecords> scheduleQuotaProbe(Transaction &transaction);
    Result<bool> isPaused(Instant now) const;
    Result<QSet<RecordId>> recoverExpired(Transaction &transaction, Instant now);
    Result<QSet<RecordId>> recoverFromDeadOwners(Transaction &transaction);
    Result<QList<Lease>> leaseOperations(Transaction &transaction, QList<Operation> operations,
                                         AttemptTrigger trigger, Instant now);
    Result<void> transition(Transaction &transaction, const Operation &from, const Operation &to);

    StoreContext &m_context;
    QString m_owner;
    DeadOwnerCheck m_isOwnerDead; ///< may be empty
};

} // namespace daybook
