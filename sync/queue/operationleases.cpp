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

AttemptEnd unanswered(AttemptResult result, QLatin1StringView code)
{
    AttemptEnd end;
    end.result = result;
    end.errorCode = code;
    end.charged = false;
    return end;
}

} // namespace

Result<Leased> Leasing::take(Transaction &transaction, int limit, AttemptTrigger trigger, Choice choice)
{
    const Instant now = m_tables.clock.now();
    const auto paused = isPaused(now);
    if (!paused)
        return paused.error();
    if (*paused)
        return Leased();
    const auto expired = recoverExpired(transaction, now);
    if (!expired)
        return expired.error();
    const auto orphaned = recoverFromDeadOwners(transaction);
    if (!orphaned)
        return orphaned.error();
    const QSet<ClientEntryId> recovered = *expired + *orphaned;
    const auto ready = m_tables.queue.ready(now, limit);
    if (!ready)
        return ready.error();
    QList<Operation> abandoned;
    QList<Operation> others;
    QSet<ClientEntryId> changed = recovered;
    for (const Operation &operation : *ready) {
        // A proxy that rejects one operation would reject every batch that contains it.
        const bool needsOwnRequest =
            operation.discardWanted || operation.lastErrorCode == clientcode::unexpectedReply;
        if (choice == Choice::Sendable && needsOwnRequest)
            continue;
        changed.insert(operation.entryId);
        if (!isReadable(operation)) {
            Operation kept = ended(operation, OperationState::Quarantined);
            kept.lastErrorCode.clear(); // what went wrong before is not why
            kept.lastErrorDetail.clear();
            if (const auto moved = move(transaction, operation, kept); !moved)
                return moved.error();
            continue;
        }
        (recovered.contains(operation.entryId) ? abandoned : others).append(operation);
    }
    const auto regained = take(transaction, abandoned, AttemptTrigger::LeaseRecovered, now);
    const auto taken = take(transaction, others, trigger, now);
    if (!regained || !taken)
        return regained ? taken.error() : regained.error();
    return Leased{*regained + *taken, changed.values()};
}

Result<bool> Leasing::isPaused(Instant now) const
{
    const AccountRepository accounts(*m_tables.connection);
    const auto account = accounts.byId(m_tables.account.id);
    if (!account)
        return account.error();
    const auto waits = accounts.waits(m_tables.account.id);
    if (!waits)
        return waits.error();
    return !account->signedIn || waits->isBlocked(now);
}

Result<std::optional<Instant>> Leasing::nextReadyAt() const
{
    const Instant now = m_tables.clock.now();
    const auto readyAt = daybook::nextReadyAt(*m_tables.connection, m_tables.account.id, now);
    if (!readyAt || !*readyAt)
        return readyAt;
    const AccountRepository accounts(*m_tables.connection);
    const auto account = accounts.byId(m_tables.account.id);
    const auto waits = accounts.waits(m_tables.account.id);
    if (!account || !waits)
        return account ? waits.error() : account.error();
    if (!account->signedIn)
        return std::optional<Instant>();
    Instant next = **readyAt;
    if (m_isOwnerDead) {
        const auto owners = m_tables.queue.leaseOwnersExcept(m_owner);
        if (!owners)
            return owners.error();
        if (!owners->isEmpty())
            next = std::min(next, now + ownerCheckInterval);
    }
    return std::optional(waits->isBlocked(now) ? std::max(next, waits->block->endsAt()) : next);
}

/// How far the attempts of those who did not come back got is not known.
Result<QSet<ClientEntryId>> Leasing::recoverExpired(Transaction &transaction, Instant now)
{
    if (isMutant(Mutant::LeaseWithoutExpiry))
        return QSet<ClientEntryId>();
    const auto expired = m_tables.queue.withExpiredLease(now);
    if (!expired)
        return expired.error();
    QSet<ClientEntryId> recovered;
    for (const Operation &operation : *expired) {
        const AttemptEnd lost = unanswered(AttemptResult::LeaseExpired, clientcode::noReply);
        if (const auto ended = end(transaction, operation, lost, OperationState::Pending); !ended)
            return ended.error();
        recovered.insert(operation.entryId);
    }
    return recovered;
}

/// Makes the operations of dead owners due immediately. They queue behind pending operations, so that an
/// operation that crashes its sender cannot block the queue.
Result<QSet<ClientEntryId>> Leasing::recoverFromDeadOwners(Transaction &transaction)
{
    QSet<ClientEntryId> recovered;
    if (!m_isOwnerDead)
        return recovered;
    const auto owners = m_tables.queue.leaseOwnersExcept(m_owner);
    if (!owners)
        return owners.error();
    for (const QString &owner : *owners) {
        if (!m_isOwnerDead(owner))
            continue;
        const auto leased = m_tables.queue.leasedBy(owner);
        if (!leased)
            return leased.error();
        for (const Operation &operation : *leased) {
            const AttemptEnd lost = unanswered(AttemptResult::LeaseExpired, clientcode::noReply);
            if (const auto ended = end(transaction, operation, lost, OperationState::RetryWaiting); !ended)
                return ended.error();
            recovered.insert(operation.entryId);
        }
    }
    return recovered;
}

Result<QList<Lease>> Leasing::take(Transaction &transaction, const QList<Operation> &operations,
                                   AttemptTrigger trigger, Instant now)
{
    if (operations.isEmpty())
        return QList<Lease>();
    if (const auto leased = m_tables.queue.lease(transaction, operations, m_owner, now); !leased)
        return leased.error();
    if (const auto opened = m_tables.attempts.open(transaction, operations, trigger, now); !opened)
        return opened.error();
    crashPoint(CrashPoint::OperationsMoved);
    if (const auto shown = m_tables.entries.setSending(transaction, operations); !shown)
        return shown.error();
    QList<Lease> leases;
    for (const Operation &operation : operations) {
        Operation leased = ended(operation, OperationState::Sending);
        leased.leaseOwner = m_owner;
        leased.leaseExpiresAt = now + leaseLength;
        leased.firstAttemptAt = operation.firstAttemptAt.value_or(now);
        ++leased.attemptCount;
        leases.append({leased, leased.attemptCount});
    }
    return leases;
}

Result<std::optional<Operation>> Leasing::held(const Lease &lease) const
{
    const auto found = m_tables.queue.find(lease.operation.id);
    if (!found || !*found)
        return found;
    const bool isSame =
        (*found)->leaseOwner == lease.operation.leaseOwner && (*found)->attemptCount == lease.attemptNumber;
    const bool holds = (*found)->state == OperationState::Sending && (isSame || isMutant(Mutant::NoFencing));
    return holds ? found : std::optional<Operation>();
}

Result<void> Leasing::end(Transaction &transaction, const Operation &operation, const AttemptEnd &end,
                          OperationState state, Milliseconds wait)
{
    const Instant now = m_tables.clock.now();
    if (const auto closed =
            m_tables.attempts.close(transaction, operation.id, operation.attemptCount, end, now);
        !closed)
        return closed;
    Operation next = ended(operation, state);
    next.discardWanted =
        operation.discardWanted && state != OperationState::PermanentFailed; // that is its answer
    if (isMutant(Mutant::MergeByAttemptCount) && !end.charged)
        next.firstAttemptAt.reset();
    // Ready again without an answer to go by: what was sent earlier may have arrived all the same.
    if (state != OperationState::Pending || !isUnanswered(operation)) {
        next.lastErrorCode = end.errorCode;
        next.lastErrorDetail = end.errorDetail;
    }
    if (state == OperationState::RetryWaiting) {
        next.waitStartedAt = now;
        next.waitLength = wait;
    }
    return move(transaction, operation, next);
}

Result<ChangedEntries> Leasing::release(Transaction &transaction)
{
    const auto leased = m_tables.queue.leasedBy(m_owner);
    if (!leased)
        return leased.error();
    ChangedEntries changed;
    for (const Operation &operation : *leased) {
        const AttemptEnd aborted = unanswered(AttemptResult::Aborted, clientcode::aborted);
        if (const auto ended = end(transaction, operation, aborted, OperationState::Pending); !ended)
            return ended.error();
        changed.append(operation.entryId);
    }
    return changed;
}

Result<ChangedEntries> Leasing::endWaits(Transaction &transaction, int limit)
{
    const Instant now = m_tables.clock.now();
    const auto waiting = m_tables.queue.waiting(now, limit);
    if (!waiting)
        return waiting.error();
    ChangedEntries changed;
    for (const Operation &operation : *waiting) {
        // As a pending operation it would return to the front of the queue on every manual sync.
        Operation ready = operation;
        ready.waitStartedAt = std::min(operation.waitStartedAt.value_or(now), now);
        ready.waitLength = {};
        if (const auto moved = move(transaction, operation, ready); !moved)
            return moved.error();
        changed.append(operation.entryId);
    }
    return changed;
}

Result<void> Leasing::move(Transaction &transaction, const Operation &from, const Operation &to)
{
    const auto moved = m_tables.queue.transition(transaction, from, to);
    if (!moved)
        return moved.error();
    if (!*moved) // read under the same write lock
        return Error{ErrorKind::Internal, QStringLiteral("an operation changed under the write lock")};
    return m_tables.settle(transaction, to); // only a first one is leased, and it stays the first
}

} // namespace daybook
