#include "sync/queue/operationleases.h"

#include "sync/queue/payload.h"
#include "sync/queue/queuemetrics.h"
#include "sync/record/syncstate.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/testhooks/failpoint.h"
#include "sync/testhooks/mutant.h"

#include <algorithm>

namespace daybook {

namespace {

constexpr Milliseconds ownerCheckInterval = std::chrono::seconds(1);

AttemptOutcome outcomeWithoutResponse(AttemptResult result, QLatin1StringView code)
{
    AttemptOutcome outcome;
    outcome.result = result;
    outcome.errorCode = code;
    outcome.countsTowardBackoff = false;
    return outcome;
}

} // namespace

Result<LeaseResult> OperationLeases::acquire(Transaction &transaction, int limit, AttemptTrigger trigger,
                                             Selection selection)
{
    const Instant now = m_context.clock.now();
    const auto paused = isPaused(now);
    if (!paused)
        return paused.error();
    if (*paused)
        return LeaseResult();
    const auto expired = recoverExpired(transaction, now);
    if (!expired)
        return expired.error();
    const auto orphaned = recoverFromDeadOwners(transaction);
    if (!orphaned)
        return orphaned.error();
    const QSet<ClientEntryId> recovered = *expired + *orphaned;
    const auto ready = m_context.queue.ready(now, limit);
    if (!ready)
        return ready.error();
    QList<Operation> abandoned;
    QList<Operation> others;
    QSet<ClientEntryId> changed = recovered;
    for (const Operation &operation : *ready) {
        // A proxy that rejects one operation would reject every batch that contains it.
        const bool needsOwnRequest =
            operation.cancelRequested || operation.lastErrorCode == clientcode::unexpectedReply;
        if (selection == Selection::Batchable && needsOwnRequest)
            continue;
        changed.insert(operation.entryId);
        if (!isReadable(operation)) {
            Operation quarantined = withState(operation, OperationState::Quarantined);
            quarantined.lastErrorCode.clear(); // Earlier errors are not the reason for the quarantine.
            quarantined.lastErrorDetail.clear();
            if (const auto moved = transition(transaction, operation, quarantined); !moved)
                return moved.error();
            continue;
        }
        (recovered.contains(operation.entryId) ? abandoned : others).append(operation);
    }
    const auto reclaimed = leaseOperations(transaction, abandoned, AttemptTrigger::LeaseRecovered, now);
    const auto acquired = leaseOperations(transaction, others, trigger, now);
    if (!reclaimed || !acquired)
        return reclaimed ? acquired.error() : reclaimed.error();
    return LeaseResult{*reclaimed + *acquired, changed.values()};
}

Result<bool> OperationLeases::isPaused(Instant now) const
{
    const AccountRepository accounts(*m_context.connection);
    const auto account = accounts.byId(m_context.account.id);
    if (!account)
        return account.error();
    const auto backoff = accounts.backoffState(m_context.account.id);
    if (!backoff)
        return backoff.error();
    return !account->signedIn || backoff->isBlocked(now);
}

Result<std::optional<Instant>> OperationLeases::nextReadyAt() const
{
    const Instant now = m_context.clock.now();
    const auto readyAt = daybook::nextReadyAt(*m_context.connection, m_context.account.id, now);
    if (!readyAt || !*readyAt)
        return readyAt;
    const AccountRepository accounts(*m_context.connection);
    const auto account = accounts.byId(m_context.account.id);
    const auto backoff = accounts.backoffState(m_context.account.id);
    if (!account || !backoff)
        return account ? backoff.error() : account.error();
    if (!account->signedIn)
        return std::optional<Instant>();
    Instant next = **readyAt;
    if (m_isOwnerDead) {
        const auto owners = m_context.queue.leaseOwnersExcept(m_owner);
        if (!owners)
            return owners.error();
        if (!owners->isEmpty())
            next = std::min(next, now + ownerCheckInterval);
    }
    return std::optional(backoff->isBlocked(now) ? std::max(next, backoff->block->endsAt()) : next);
}

/// Makes operations with an expired lease pending again. The outcome of their last attempt is unknown.
Result<QSet<ClientEntryId>> OperationLeases::recoverExpired(Transaction &transaction, Instant now)
{
    if (isMutant(Mutant::LeaseWithoutExpiry))
        return QSet<ClientEntryId>();
    const auto expired = m_context.queue.withExpiredLease(now);
    if (!expired)
        return expired.error();
    QSet<ClientEntryId> recovered;
    for (const Operation &operation : *expired) {
        const AttemptOutcome outcome =
            outcomeWithoutResponse(AttemptResult::LeaseExpired, clientcode::noReply);
        if (const auto finished = finishAttempt(transaction, operation, outcome, OperationState::Pending);
            !finished)
            return finished.error();
        recovered.insert(operation.entryId);
    }
    return recovered;
}

/// Makes the operations of dead owners due immediately. They queue behind pending operations, so that an
/// operation that crashes its sender cannot block the queue.
Result<QSet<ClientEntryId>> OperationLeases::recoverFromDeadOwners(Transaction &transaction)
{
    QSet<ClientEntryId> recovered;
    if (!m_isOwnerDead)
        return recovered;
    const auto owners = m_context.queue.leaseOwnersExcept(m_owner);
    if (!owners)
        return owners.error();
    for (const QString &owner : *owners) {
        if (!m_isOwnerDead(owner))
            continue;
        const auto leased = m_context.queue.leasedBy(owner);
        if (!leased)
            return leased.error();
        for (const Operation &operation : *leased) {
            const AttemptOutcome outcome =
                outcomeWithoutResponse(AttemptResult::LeaseExpired, clientcode::noReply);
            if (const auto finished =
                    finishAttempt(transaction, operation, outcome, OperationState::RetryWaiting);
                !finished)
                return finished.error();
            recovered.insert(operation.entryId);
        }
    }
    return recovered;
}

Result<QList<Lease>> OperationLeases::leaseOperations(Transaction &transaction,
                                                      const QList<Operation> &operations,
                                                      AttemptTrigger trigger, Instant now)
{
    if (operations.isEmpty())
        return QList<Lease>();
    if (const auto leased = m_context.queue.lease(transaction, operations, m_owner, now); !leased)
        return leased.error();
    if (const auto opened = m_context.attempts.begin(transaction, operations, trigger, now); !opened)
        return opened.error();
    failpoint(Failpoint::OperationsMoved);
    if (const auto updated = m_context.entries.setSending(transaction, operations); !updated)
        return updated.error();
    QList<Lease> leases;
    for (const Operation &operation : operations) {
        Operation leased = withState(operation, OperationState::Sending);
        leased.leaseOwner = m_owner;
        leased.leaseExpiresAt = now + leaseDuration;
        leased.firstAttemptAt = operation.firstAttemptAt.value_or(now);
        ++leased.attemptCount;
        leases.append({leased, leased.attemptCount});
    }
    return leases;
}

Result<std::optional<Operation>> OperationLeases::leasedOperation(const Lease &lease) const
{
    const auto stored = m_context.queue.find(lease.operation.id);
    if (!stored || !*stored)
        return stored;
    const bool isSameLease =
        (*stored)->leaseOwner == lease.operation.leaseOwner && (*stored)->attemptCount == lease.attemptNumber;
    const bool isValid =
        (*stored)->state == OperationState::Sending && (isSameLease || isMutant(Mutant::NoFencing));
    return isValid ? stored : std::optional<Operation>();
}

Result<void> OperationLeases::finishAttempt(Transaction &transaction, const Operation &operation,
                                            const AttemptOutcome &outcome, OperationState state,
                                            Milliseconds delay)
{
    const Instant now = m_context.clock.now();
    if (const auto closed =
            m_context.attempts.finish(transaction, operation.id, operation.attemptCount, outcome, now);
        !closed)
        return closed;
    Operation next = withState(operation, state);
    next.cancelRequested =
        // A rejection completes the cancellation.
        operation.cancelRequested && state != OperationState::PermanentFailed;
    if (isMutant(Mutant::MergeByAttemptCount) && !outcome.countsTowardBackoff)
        next.firstAttemptAt.reset();
    // An attempt that never reached the server must not hide that an earlier attempt is still without a
    // response.
    if (state != OperationState::Pending || !isAwaitingResponse(operation)) {
        next.lastErrorCode = outcome.errorCode;
        next.lastErrorDetail = outcome.errorDetail;
    }
    if (state == OperationState::RetryWaiting) {
        next.backoffStartedAt = now;
        next.backoffDuration = delay;
    }
    return transition(transaction, operation, next);
}

Result<ChangedEntries> OperationLeases::release(Transaction &transaction)
{
    const auto leased = m_context.queue.leasedBy(m_owner);
    if (!leased)
        return leased.error();
    ChangedEntries changed;
    for (const Operation &operation : *leased) {
        const AttemptOutcome aborted = outcomeWithoutResponse(AttemptResult::Aborted, clientcode::aborted);
        if (const auto finished = finishAttempt(transaction, operation, aborted, OperationState::Pending);
            !finished)
            return finished.error();
        changed.append(operation.entryId);
    }
    return changed;
}

Result<ChangedEntries> OperationLeases::expireBackoffs(Transaction &transaction, int limit)
{
    const Instant now = m_context.clock.now();
    const auto waiting = m_context.queue.backingOff(now, limit);
    if (!waiting)
        return waiting.error();
    ChangedEntries changed;
    for (const Operation &operation : *waiting) {
        // As a pending operation it would return to the front of the queue on every manual sync.
        Operation ready = operation;
        ready.backoffStartedAt = std::min(operation.backoffStartedAt.value_or(now), now);
        ready.backoffDuration = {};
        if (const auto moved = transition(transaction, operation, ready); !moved)
            return moved.error();
        changed.append(operation.entryId);
    }
    return changed;
}

Result<void> OperationLeases::transition(Transaction &transaction, const Operation &from, const Operation &to)
{
    const auto moved = m_context.queue.transition(transaction, from, to);
    if (!moved)
        return moved.error();
    if (!*moved) // Cannot happen: the row was read under the same write lock.
        return Error{ErrorKind::Internal,
                     QStringLiteral("an operation changed while the write lock was held")};
    return m_context.updateSyncStatus(transaction, to); // Only a head is leased, and it remains the head.
}

} // namespace daybook
