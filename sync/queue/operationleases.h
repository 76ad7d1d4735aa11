#pragma once

#include "sync/store/storecontext.h"
#include "sync/store/syncstore.h"

#include <QSet>

#include <utility>

namespace daybook {

/// Who is sending which operation: gives leases, takes back those that ran out, and ends attempts.
/// **Thread:** that of the tables.
class OperationLeases
{
public:
    /// \p owner stands in the leases it gives.
    OperationLeases(StoreContext &context, const QString &owner, DeadOwnerCheck isOwnerDead = {})
        : m_context(context),
          m_owner(owner),
          m_isOwnerDead(std::move(isOwnerDead))
    {
    }

    enum class Selection {
        All,
        Batchable, ///< only operations that may be part of a batch
    };

    /// Up to \p limit leases, none where the account is signed out or told to wait.
    Result<LeaseResult> acquire(Transaction &transaction, int limit, AttemptTrigger trigger,
                                Selection selection);
    /// When the next operation may be leased; empty where none will be by itself.
    Result<std::optional<Instant>> nextReadyAt() const;
    /// The leased operation, as long as the lease holds; nothing once somebody else took it over or it was
    /// reconciled.
    Result<std::optional<Operation>> leasedOperation(const Lease &lease) const;
    /// Ends the attempt of an operation that is being sent; \p wait counts for retry_waiting only.
    Result<void> finishAttempt(Transaction &transaction, const Operation &operation,
                               const AttemptOutcome &outcome, OperationState state, Milliseconds delay = {});
    /// Gives back all leases of this owner, their attempts aborted.
    Result<ChangedEntries> release(Transaction &transaction);
    /// Makes up to \p limit waiting operations ready.
    Result<ChangedEntries> expireBackoffs(Transaction &transaction, int limit);

private:
    Result<bool> isPaused(Instant now) const;
    Result<QSet<ClientEntryId>> recoverExpired(Transaction &transaction, Instant now);
    Result<QSet<ClientEntryId>> recoverFromDeadOwners(Transaction &transaction);
    Result<QList<Lease>> leaseOperations(Transaction &transaction, const QList<Operation> &operations,
                                         AttemptTrigger trigger, Instant now);
    Result<void> transition(Transaction &transaction, const Operation &from, const Operation &to);

    StoreContext &m_context;
    QString m_owner;
    DeadOwnerCheck m_isOwnerDead; ///< may be empty
};

} // namespace daybook
