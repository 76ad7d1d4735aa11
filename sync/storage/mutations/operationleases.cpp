#include "sync/storage/mutations/operationleases.h"

#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/record.h"
#include "sync/storage/mutations/sendorder.h"
#include "sync/storage/queue/backoffstate.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/queue/queuemetrics.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr Milliseconds ownerCheckInterval = std::chrono::seconds(1);
constexpr Milliseconds quotaProbeInterval = std::chrono::minutes(1);
/// An upper bound for the size of a batch operation or its result, without the fields of the record.
constexpr qint64 batchElementOverhead = 1024;

AttemptOutcome outcomeWithoutResponse(AttemptResult result, QLatin1StringView code)
{
    AttemptOutcome outcome;
    outcome.result = result;
    outcome.errorCode = code;
    outcome.countsTowardBackoff = false;
    return outcome;
}

/// Returns false if the \p stored account was signed out, or moved to another address, after a worker read it
/// as \p opened.
bool maySend(const Account &stored, const Account &opened)
{
    return stored.signedIn && stored.serverOrigin == opened.serverOrigin;
}

} // namespace

Result<LeaseResult> OperationLeases::acquire(Transaction &transaction, int limit, AttemptTrigger trigger,
                                             Selection selection)
{
    const Instant now = m_context.clock.now();
    TRY_ASSIGN(const auto paused, isPaused(now));
    TRY_ASSIGN(const auto history, m_context.checkpoints.position());
    if (paused || history.isRepairing)
        return LeaseResult();
    QSet<RecordId> recovered;
    if (selection != Selection::NextBatch) {
        TRY_ASSIGN(const auto expired, recoverExpired(transaction, now));
        TRY_ASSIGN(const auto orphaned, recoverFromDeadOwners(transaction));
        recovered = expired + orphaned;
    }
    SendOrder::Selection ready;
    if (m_context.hasReferences) {
        TRY_ASSIGN(ready, SendOrder(m_context, transaction).select(now, limit));
    } else {
        TRY_ASSIGN(ready.operations, m_context.queue.ready(now, limit));
    }
    QList<Operation> reclaimed;
    QList<Operation> others;
    TRY_ASSIGN(const auto probed, scheduleQuotaProbe(transaction));
    QSet<RecordId> changed = recovered + QSet<RecordId>(probed.begin(), probed.end());
    changed.unite({ready.changed.cbegin(), ready.changed.cend()});
    qint64 batchBytes = 0;
    for (Operation &operation : ready.operations) {
        // A proxy that rejects one operation would reject every batch that contains it.
        const bool needsOwnRequest =
            operation.cancelRequested || operation.lastErrorCode == clientcode::unexpectedReply;
        if (selection != Selection::All && needsOwnRequest)
            continue;
        const bool isFirst = batchBytes == 0;
        batchBytes += operation.payload.size() + batchElementOverhead;
        if (selection != Selection::All && !isFirst && batchBytes > maximumBatchBytes)
            break;
        changed.insert(operation.recordId);
        if (!isReadable(operation)) {
            Operation quarantined = withState(operation, OperationState::Quarantined);
            quarantined.lastErrorCode.clear(); // Earlier errors are not the reason for the quarantine.
            quarantined.lastErrorDetail.clear();
            TRY(transition(transaction, operation, quarantined));
            continue;
        }
        (recovered.contains(operation.recordId) ? reclaimed : others).append(std::move(operation));
    }
    TRY_ASSIGN(auto leases,
               leaseOperations(transaction, std::move(reclaimed), AttemptTrigger::LeaseRecovered, now));
    TRY_ASSIGN(auto acquired, leaseOperations(transaction, std::move(others), trigger, now));
    leases += std::move(acquired);
    for (Lease &lease : leases)
        lease.history = history;
    return LeaseResult{leases, changed.values(), ready.hasMore};
}

Result<bool> OperationLeases::isPaused(Instant now) const
{
    const AccountRepository accounts(*m_context.connection);
    TRY_ASSIGN(const auto account, accounts.byId(m_context.account.id));
    TRY_ASSIGN(const auto backoff, accounts.backoffState(m_context.account.id));
    return !maySend(account, m_context.account) || backoff.isThrottled(now);
}

Result<std::optional<Instant>> OperationLeases::nextReadyAt() const
{
    const Instant now = m_context.clock.now();
    TRY_ASSIGN(const auto readyAt, daybook::nextReadyAt(*m_context.connection, m_context.account.id, now));
    if (!readyAt)
        return readyAt;
    const AccountRepository accounts(*m_context.connection);
    TRY_ASSIGN(const auto account, accounts.byId(m_context.account.id));
    TRY_ASSIGN(const auto backoff, accounts.backoffState(m_context.account.id));
    TRY_ASSIGN(const auto history, m_context.checkpoints.position());
    if (!maySend(account, m_context.account) || history.isRepairing)
        return std::optional<Instant>();
    Instant next = *readyAt;
    if (m_isOwnerDead) {
        TRY_ASSIGN(const auto owners, m_context.queue.leaseOwnersExcept(m_owner));
        if (!owners.isEmpty())
            next = std::min(next, now + ownerCheckInterval);
    }
    return std::optional(backoff.isThrottled(now) ? std::max(next, backoff.throttle->endsAt()) : next);
}

/// Makes operations with an expired lease pending again. The outcome of their last attempt is unknown.
Result<QSet<RecordId>> OperationLeases::recoverExpired(Transaction &transaction, Instant now)
{
    TRY_ASSIGN(const auto expired, m_context.queue.withExpiredLease(now));
    QSet<RecordId> recovered;
    for (const Operation &operation : expired) {
        const AttemptOutcome outcome =
            outcomeWithoutResponse(AttemptResult::LeaseExpired, clientcode::noReply);
        TRY(finishAttempt(transaction, operation, outcome, OperationState::Pending));
        recovered.insert(operation.recordId);
    }
    return recovered;
}

/// Makes the operations of dead owners due immediately. They queue behind pending operations, so that an
/// operation that crashes its sender cannot block the queue.
Result<QSet<RecordId>> OperationLeases::recoverFromDeadOwners(Transaction &transaction)
{
    QSet<RecordId> recovered;
    if (!m_isOwnerDead)
        return recovered;
    TRY_ASSIGN(const auto owners, m_context.queue.leaseOwnersExcept(m_owner));
    for (const QString &owner : owners) {
        if (!m_isOwnerDead(owner))
            continue;
        TRY_ASSIGN(const auto leased, m_context.queue.leasedBy(owner));
        for (const Operation &operation : leased) {
            const AttemptOutcome outcome =
                outcomeWithoutResponse(AttemptResult::LeaseExpired, clientcode::noReply);
            TRY(finishAttempt(transaction, operation, outcome, OperationState::RetryWaiting));
            recovered.insert(operation.recordId);
        }
    }
    return recovered;
}

Result<QList<Lease>> OperationLeases::leaseOperations(Transaction &transaction, QList<Operation> operations,
                                                      AttemptTrigger trigger, Instant now)
{
    if (operations.isEmpty())
        return QList<Lease>();
    TRY(m_context.queue.lease(transaction, operations, m_owner, trigger, now));
    failpoint(Failpoint::OperationsMoved);
    QList<Lease> leases;
    leases.reserve(operations.size());
    for (Operation &operation : operations) {
        const bool wasPending = syncStatusOf(operation, 0).state == SyncState::Pending;
        Operation leased = withState(std::move(operation), OperationState::Sending);
        leased.leaseOwner = m_owner;
        leased.leaseExpiresAt = now + leaseDuration;
        leased.firstAttemptAt = leased.firstAttemptAt.value_or(now);
        const int attemptNumber = ++leased.attemptCount;
        if (!wasPending) // See syncStateSql.
            TRY(m_context.records.setStatus(transaction, leased.recordId, syncStatusOf(leased, 0)));
        leases.append({std::move(leased), attemptNumber});
    }
    return leases;
}

Result<std::optional<Operation>> OperationLeases::leasedOperation(const Lease &lease) const
{
    TRY_ASSIGN(const auto stored, m_context.queue.reload(lease.operation));
    return stored && lease.isHeld(*stored) ? stored : std::nullopt;
}

Result<void> OperationLeases::finishAttempt(Transaction &transaction, const Operation &operation,
                                            const AttemptOutcome &outcome, OperationState state,
                                            Milliseconds delay)
{
    const Instant now = m_context.clock.now();
    TRY(m_context.attempts.finish(transaction, operation, operation.attemptCount, outcome, now));
    Operation next = withState(operation, state);
    // A rejection completes the cancellation.
    next.cancelRequested = operation.cancelRequested && state != OperationState::PermanentFailed;
    // An attempt that never reached the server must not hide that an earlier attempt is still without a
    // response.
    if (state != OperationState::Pending || !isAwaitingResponse(operation)) {
        next.lastErrorCode = outcome.errorCode;
        next.lastErrorDetail = outcome.errorDetail;
    }
    if (state == OperationState::RetryWaiting && !isQuotaError(outcome.errorCode)) {
        next.backoffStartedAt = now;
        next.backoffDuration = delay;
    }
    return transition(transaction, operation, next);
}

Result<void> OperationLeases::abortAttempt(Transaction &transaction, const Operation &operation)
{
    return finishAttempt(transaction, operation,
                         outcomeWithoutResponse(AttemptResult::Aborted, clientcode::aborted),
                         OperationState::Pending);
}

Result<ChangedRecords> OperationLeases::release(Transaction &transaction)
{
    TRY_ASSIGN(const auto leased, m_context.queue.leasedBy(m_owner));
    ChangedRecords changed;
    for (const Operation &operation : leased) {
        TRY(abortAttempt(transaction, operation));
        changed.append(operation.recordId);
    }
    return changed;
}

Result<ChangedRecords> OperationLeases::expireBackoffs(Transaction &transaction, int limit)
{
    TRY(scheduleQuotaProbe(transaction));
    const Instant now = m_context.clock.now();
    TRY_ASSIGN(const auto waiting, m_context.queue.backingOff(now, limit));
    ChangedRecords changed;
    for (const Operation &operation : waiting) {
        // Keep the state RetryWaiting. In the state Pending, a failing operation would return to the front of
        // the queue on every manual sync.
        Operation ready = operation;
        ready.backoffStartedAt = std::min(operation.backoffStartedAt.value_or(now), now);
        ready.backoffDuration = {};
        TRY(transition(transaction, operation, ready));
        changed.append(operation.recordId);
    }
    return changed;
}

Result<ChangedRecords> OperationLeases::resumeHeld(Transaction &transaction, int limit, Milliseconds delay)
{
    TRY_ASSIGN(const auto held, m_context.queue.held(limit));
    ChangedRecords changed;
    for (const Operation &operation : held) {
        Operation scheduled = operation;
        scheduled.backoffStartedAt = m_context.clock.now();
        scheduled.backoffDuration = delay;
        TRY(transition(transaction, operation, scheduled));
        changed.append(operation.recordId);
    }
    return changed;
}

/// Ensures that one retry will detect free space while operations are held.
Result<ChangedRecords> OperationLeases::scheduleQuotaProbe(Transaction &transaction)
{
    TRY_ASSIGN(const bool isNeeded, m_context.queue.needsQuotaProbe());
    return isNeeded ? resumeHeld(transaction, 1, quotaProbeInterval) : ChangedRecords();
}

Result<void> OperationLeases::transition(Transaction &transaction, const Operation &from, const Operation &to)
{
    TRY_ASSIGN(const auto moved, m_context.queue.transition(transaction, from, to));
    if (!moved) // Cannot happen: the row was read under the same write lock.
        return Error{ErrorKind::Internal, u"an operation changed while the write lock was held"_s};
    // Only the first unfinished operation of a record is leased, and it remains the first.
    return m_context.updateSyncStatus(transaction, to);
}

} // namespace daybook
