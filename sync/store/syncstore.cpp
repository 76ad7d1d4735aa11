#include "sync/store/syncstore.h"

#include "sync/queue/operationleases.h"
#include "sync/queue/queuemetrics.h"
#include "sync/queue/retention.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/mutations/changeapplier.h"
#include "sync/store/mutations/failedoperations.h"
#include "sync/store/mutations/reconciler.h"
#include "sync/store/storecontext.h"
#include "sync/testhooks/failpoint.h"
#include "sync/testhooks/mutant.h"

#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// How many waits one transaction ends, so that a Save in between never waits long.
constexpr int waitsPerTransaction = 200;

} // namespace

struct SyncJournal::Private
{
    Private(std::unique_ptr<AccountTables> opened, const QString &owner, DeadOwnerCheck isOwnerDead)
        : tables(std::move(opened)),
          leasing(*tables, owner, std::move(isOwnerDead)),
          retention(*tables),
          pulls(*tables)
    {
    }

    template<typename Work>
    auto write(const Work &work)
    {
        return open ? work(*open) : inTransaction(*tables->connection, work);
    }

    /// Writes what came of an attempt.
    template<typename Work>
    Result<ChangedEntries> conclude(const Work &work)
    {
        const bool isCommitted = !open;
        auto changed = write(work);
        if (changed && isCommitted)
            crashPoint(CrashPoint::ReconcileCommitted);
        return changed;
    }

    Result<ChangedEntries> end(const Lease &lease, const AttemptEnd &end, OperationState state,
                               Milliseconds wait = {});
    Result<ChangedEntries> giveUp(Transaction &transaction, const Operation &operation,
                                  const AttemptEnd &end);
    Result<ChangedEntries> contest(Transaction &transaction, const Lease &lease, const AttemptEnd &end,
                                   const std::optional<ServerState> &server);
    Result<ChangedEntries> unblockDeletion(Transaction &transaction, const ClientEntryId &id);

    Result<Leased> lease(int limit, AttemptTrigger trigger, Leasing::Choice choice);

    std::unique_ptr<AccountTables> tables;
    Transaction *open = nullptr; ///< what everything is written in at the moment
    Leasing leasing;
    Retention retention;
    PullWriter pulls;
};

Result<std::unique_ptr<SyncJournal>> SyncJournal::open(const QString &databasePath, AccountId account,
                                                       const QString &leaseOwner, Clock &clock,
                                                       Random &random, DeadOwnerCheck isOwnerDead)
{
    auto tables = AccountTables::open(databasePath, account, clock, random);
    if (!tables)
        return tables.error();
    const auto installId = AccountRepository(*(*tables)->connection).installId();
    if (!installId)
        return installId.error();
    return std::unique_ptr<SyncJournal>(new SyncJournal(std::make_unique<Private>(
        *std::move(tables), *installId + QLatin1Char('/') + leaseOwner, std::move(isOwnerDead))));
}

SyncJournal::SyncJournal(std::unique_ptr<Private> opened) : d(std::move(opened)) {}

SyncJournal::~SyncJournal() = default;

const Account &SyncJournal::account() const { return d->tables->account; }

Result<Leased> SyncJournal::lease(int limit, AttemptTrigger trigger)
{
    return d->lease(limit, trigger, Leasing::Choice::All);
}

Result<Leased> SyncJournal::leaseBatch(int limit, AttemptTrigger trigger)
{
    return d->lease(limit, trigger, Leasing::Choice::Sendable);
}

Result<Leased> SyncJournal::Private::lease(int limit, AttemptTrigger trigger, Leasing::Choice choice)
{
    const bool isCommitted = !open;
    auto leased =
        write([&](Transaction &transaction) { return leasing.take(transaction, limit, trigger, choice); });
    if (leased && !leased->leases.isEmpty() && isCommitted)
        crashPoint(CrashPoint::LeaseCommitted);
    return leased;
}

Result<ChangedEntries> SyncJournal::together(const std::function<Result<ChangedEntries>()> &work)
{
    return d->conclude([&](Transaction &transaction) {
        const QScopedValueRollback<Transaction *> one(d->open, &transaction);
        return work();
    });
}

// --- Ends of attempts ------------------------------------------------------------------------------------

/// Whoever holds the leases by now: the server has it.
Result<ChangedEntries> SyncJournal::recordConfirmed(const QList<Confirmation> &confirmations)
{
    ChangedEntries changed;
    for (const auto &[lease, end, server] : confirmations) {
        if (isMutant(Mutant::ReconcileInTwo))
            (void)d->end(lease, end, OperationState::Done);
        changed.append(lease.operation.entryId);
    }
    return d->conclude([&](Transaction &transaction) -> Result<ChangedEntries> {
        const auto confirmed = Reconciler(*d->tables).confirm(transaction, confirmations);
        return confirmed ? Result<ChangedEntries>(changed) : Result<ChangedEntries>(confirmed.error());
    });
}

Result<ChangedEntries> SyncJournal::recordRetry(const Lease &lease, const AttemptEnd &end, Milliseconds wait)
{
    return d->end(lease, end, OperationState::RetryWaiting, wait);
}

Result<ChangedEntries> SyncJournal::recordUncharged(const Lease &lease, const AttemptEnd &end)
{
    AttemptEnd uncharged = end;
    uncharged.charged = false;
    return d->end(lease, uncharged, OperationState::Pending);
}

Result<ChangedEntries> SyncJournal::recordRefused(const Lease &lease, const AttemptEnd &end)
{
    return d->end(lease, end, OperationState::PermanentFailed);
}

Result<ChangedEntries> SyncJournal::recordConflict(const Lease &lease, const AttemptEnd &end,
                                                   const std::optional<ServerState> &server)
{
    return d->conclude([&](Transaction &transaction) { return d->contest(transaction, lease, end, server); });
}

Result<ChangedEntries> SyncJournal::Private::end(const Lease &lease, const AttemptEnd &attemptEnd,
                                                 OperationState state, Milliseconds wait)
{
    return conclude([&](Transaction &transaction) -> Result<ChangedEntries> {
        const auto operation = leasing.held(lease);
        if (!operation)
            return operation.error();
        if (!*operation)
            return ChangedEntries();
        if (state == OperationState::PermanentFailed && (*operation)->discardWanted)
            return giveUp(transaction, **operation, attemptEnd);
        if (const auto ended = leasing.end(transaction, **operation, attemptEnd, state, wait); !ended)
            return ended.error();
        if (state == OperationState::PermanentFailed)
            return unblockDeletion(transaction, lease.operation.entryId);
        const bool isBlocked = attemptEnd.result == AttemptResult::Unexpected &&
                               (*operation)->lastErrorCode == clientcode::unexpectedReply;
        if (isBlocked)
            if (const auto withdrawn =
                    HeldChanges(*tables).withdrawOutdated(transaction, lease.operation.entryId);
                !withdrawn)
                return withdrawn.error();
        return ChangedEntries{lease.operation.entryId};
    });
}

/// Nobody wants what the server did not do. Where an earlier attempt may have arrived, it is still to be
/// asked.
Result<ChangedEntries> SyncJournal::Private::giveUp(Transaction &transaction, const Operation &operation,
                                                    const AttemptEnd &attemptEnd)
{
    if (const auto ended = leasing.end(transaction, operation, attemptEnd, OperationState::PermanentFailed);
        !ended)
        return ended.error();
    const auto resolved = HeldChanges(*tables).replaceGivenUp(transaction, operation.entryId);
    return resolved ? Result<ChangedEntries>({operation.entryId}) : Result<ChangedEntries>(resolved.error());
}

Result<ChangedEntries> SyncJournal::Private::contest(Transaction &transaction, const Lease &lease,
                                                     const AttemptEnd &attemptEnd,
                                                     const std::optional<ServerState> &server)
{
    const auto operation = leasing.held(lease);
    if (!operation)
        return operation.error();
    if (!*operation)
        return ChangedEntries();
    if ((*operation)->discardWanted)
        return giveUp(transaction, **operation, attemptEnd);
    if (const auto closed = tables->attempts.close(transaction, lease.operation.id, lease.attemptNumber,
                                                   attemptEnd, tables->clock.now());
        !closed)
        return closed.error();
    if (const auto contested = Reconciler(*tables).contest(transaction, **operation, attemptEnd, server);
        !contested)
        return contested.error();
    return unblockDeletion(transaction, lease.operation.entryId);
}

Result<ChangedEntries> SyncJournal::Private::unblockDeletion(Transaction &transaction,
                                                             const ClientEntryId &id)
{
    if (const auto unblocked = HeldChanges(*tables).unblockDeletion(transaction, id); !unblocked)
        return unblocked.error();
    return ChangedEntries{id};
}

// --- Waits and counts ------------------------------------------------------------------------------------

Result<ChangedEntries> SyncJournal::clearWaits()
{
    const auto cleared = d->write([this](Transaction &transaction) {
        return AccountRepository(*d->tables->connection).setWaits(transaction, account().id, {});
    });
    if (!cleared)
        return cleared.error();
    ChangedEntries changed;
    for (;;) {
        const auto some = d->write([this](Transaction &transaction) {
            return d->leasing.endWaits(transaction, waitsPerTransaction);
        });
        if (!some)
            return some.error();
        if (some->isEmpty())
            return changed;
        changed += *some;
    }
}

/// Who quits does not wait long for another program: leases end by themselves, too.
Result<ChangedEntries> SyncJournal::releaseLeases()
{
    Connection &connection = *d->tables->connection;
    const Milliseconds patience = connection.patience();
    connection.setPatience(std::min<Milliseconds>(patience, std::chrono::seconds(1)));
    const auto released =
        d->write([this](Transaction &transaction) { return d->leasing.release(transaction); });
    connection.setPatience(patience);
    return released;
}

Result<bool> SyncJournal::setWaits(const AccountWaits &known, const AccountWaits &waits)
{
    return d->write([&](Transaction &transaction) -> Result<bool> {
        AccountRepository accounts(*d->tables->connection);
        const auto stored = accounts.waits(account().id);
        if (!stored)
            return stored.error();
        if (*stored != known)
            return false;
        const auto written = accounts.setWaits(transaction, account().id, waits);
        return written ? Result<bool>(true) : Result<bool>(written.error());
    });
}

Result<AccountWaits> SyncJournal::waits() const
{
    return AccountRepository(*d->tables->connection).waits(account().id);
}

Result<int> SyncJournal::chargedAttempts(const OperationId &id) const
{
    const auto charged = d->tables->attempts.charged(id);
    return charged ? Result<int>(static_cast<int>(*charged)) : Result<int>(charged.error());
}

Result<std::optional<Instant>> SyncJournal::nextReadyAt() const { return d->leasing.nextReadyAt(); }

Result<QueueSummary> SyncJournal::summary() const
{
    return queueSummary(*d->tables->connection, account().id, d->tables->clock.now());
}

// --- Changes on the server -------------------------------------------------------------------------------

Result<PullPlace> SyncJournal::pullPlace() const { return d->pulls.place(); }

Result<Pulled> SyncJournal::takeChanges(const PullPlace &place, const QList<RemoteEntry> &page,
                                        const QString &cursor, bool isLast)
{
    if (isMutant(Mutant::CursorBeforePage))
        (void)d->write([&](Transaction &transaction) { return d->pulls.move(transaction, place, cursor); });
    auto pulled = d->write(
        [&](Transaction &transaction) { return d->pulls.take(transaction, place, page, cursor, isLast); });
    if (pulled)
        crashPoint(CrashPoint::PullCommitted);
    else
        d->pulls.lookAnew();
    return pulled;
}

Result<void> SyncJournal::startOver(const PullPlace &place)
{
    return d->write([&](Transaction &transaction) { return d->pulls.startOver(transaction, place); });
}

Result<bool> SyncJournal::purge(int rows) { return d->retention.step(rows); }

} // namespace daybook
