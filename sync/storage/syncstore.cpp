#include "sync/storage/syncstore.h"

#include "sync/internal/logging.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/storage/mutations/changeapplier.h"
#include "sync/storage/mutations/failedoperations.h"
#include "sync/storage/mutations/operationleases.h"
#include "sync/storage/mutations/reconciler.h"
#include "sync/storage/mutations/relatedrejections.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/queue/queuemetrics.h"
#include "sync/storage/queue/waitingoperations.h"
#include "sync/storage/retention.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/storecontext.h"

#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// Limits the length of a transaction, so that it does not delay a save.
constexpr int backoffsPerTransaction = 200;

} // namespace

struct SyncStore::Private
{
    Private(std::unique_ptr<StoreContext> storeContext, const QString &owner, DeadOwnerCheck isOwnerDead)
        : context(std::move(storeContext)),
          leases(*context, owner, std::move(isOwnerDead)),
          retention(*context),
          changeApplier(*context)
    {
    }

    template<typename Work>
    auto write(const Work &work)
    {
        return activeTransaction ? work(*activeTransaction) : runInTransaction(*context->connection, work);
    }

    /// Writes the outcome of an attempt. Inside inTransaction(), nothing is committed yet, so the failpoint
    /// is skipped.
    template<typename Work>
    Result<ChangedRecords> writeOutcome(const Work &work)
    {
        const bool ownsTransaction = !activeTransaction;
        auto changed = write(work);
        if (changed && ownsTransaction)
            failpoint(Failpoint::ReconcileCommitted);
        return changed;
    }

    Result<ChangedRecords> finishAttempt(const Lease &lease, const AttemptOutcome &outcome,
                                         OperationState state, Milliseconds delay = {});
    Result<ChangedRecords> finishCanceled(Transaction &transaction, const Operation &operation,
                                          const AttemptOutcome &outcome);
    Result<ChangedRecords> handleConflict(Transaction &transaction, const Lease &lease,
                                          const AttemptOutcome &outcome,
                                          const std::optional<ServerState> &server);
    Result<ChangedRecords> unblockDeletion(Transaction &transaction, const RecordId &id);

    Result<LeaseResult> lease(int limit, AttemptTrigger trigger, OperationLeases::Selection selection);

    std::unique_ptr<StoreContext> context;
    Transaction *activeTransaction = nullptr; ///< set during inTransaction()
    OperationLeases leases;
    Retention retention;
    ChangeApplier changeApplier;
};

Result<std::unique_ptr<SyncStore>> SyncStore::open(const DatabaseHandle &database, const QString &leaseOwner,
                                                   DeadOwnerCheck isOwnerDead)
{
    TRY_ASSIGN(auto context, StoreContext::open(database));
    TRY(context->connection->checkWritable());
    // The queue can be sent regardless. The next start checks again.
    if (const auto rechecked = ChangeApplier(*context).recheckInvalidRecords(); !rechecked)
        qCWarning(lcStore) << "cannot recheck invalid records:" << rechecked.error().detail;
    // An update of the application or a recovery may have ended the reason for waiting.
    TRY(WaitingOperations(*context->connection, context->account.id).resumeAll());
    TRY_ASSIGN(const auto installId, AccountRepository(*context->connection).installId());
    return std::unique_ptr<SyncStore>(new SyncStore(std::make_unique<Private>(
        std::move(context), installId + QLatin1Char('/') + leaseOwner, std::move(isOwnerDead))));
}

SyncStore::SyncStore(std::unique_ptr<Private> data) : d(std::move(data)) {}

SyncStore::~SyncStore() = default;

const Account &SyncStore::account() const { return d->context->account; }

const Schema &SyncStore::schema() const { return d->context->schema; }

Result<LeaseResult> SyncStore::lease(int limit, AttemptTrigger trigger)
{
    return d->lease(limit, trigger, OperationLeases::Selection::All);
}

Result<LeaseResult> SyncStore::leaseBatch(int limit, AttemptTrigger trigger)
{
    return d->lease(limit, trigger, OperationLeases::Selection::Batchable);
}

Result<LeaseResult> SyncStore::leaseNextBatch(int limit, AttemptTrigger trigger)
{
    return d->lease(limit, trigger, OperationLeases::Selection::NextBatch);
}

Result<LeaseResult> SyncStore::Private::lease(int limit, AttemptTrigger trigger,
                                              OperationLeases::Selection selection)
{
    const bool ownsTransaction = !activeTransaction;
    const auto acquire = [&](Transaction &transaction) {
        return leases.acquire(transaction, limit, trigger, selection);
    };
    TRY_ASSIGN(LeaseResult leased, write(acquire));
    // Any number of waiting operations can precede one that is ready.
    while (leased.leases.isEmpty() && leased.hasMore && ownsTransaction) {
        context->connection->yieldWriteLock();
        const ChangedRecords earlier = std::move(leased.changed);
        TRY_ASSIGN(leased, write(acquire));
        leased.changed += earlier;
    }
    if (!leased.leases.isEmpty() && ownsTransaction)
        failpoint(Failpoint::LeaseCommitted);
    return leased;
}

Result<ChangedRecords> SyncStore::inTransaction(const std::function<Result<ChangedRecords>()> &work)
{
    return d->writeOutcome([&](Transaction &transaction) {
        const QScopedValueRollback<Transaction *> guard(d->activeTransaction, &transaction);
        return work();
    });
}

// --- Attempt outcomes ------------------------------------------------------------------------------------

Result<bool> SyncStore::acceptResponse(const HistoryPosition &sent, const Checkpoint &current)
{
    return d->write([&](Transaction &transaction) {
        return d->context->checkpoints.acceptResponse(transaction, sent, current);
    });
}

/// An acknowledgment is valid even if the lease has been lost.
Result<ChangedRecords> SyncStore::recordAcknowledged(const QList<Acknowledgment> &acknowledgments)
{
    ChangedRecords changed;
    for (const auto &[lease, outcome, server] : acknowledgments)
        changed.append(lease.operation.recordId);
    return d->writeOutcome([&](Transaction &transaction) -> Result<ChangedRecords> {
        TRY(Reconciler(*d->context).acknowledge(transaction, acknowledgments));
        if (!d->context->hasReferences)
            return changed;
        QList<RecordChange> serverChanges;
        for (const auto &[lease, outcome, server] : acknowledgments) {
            const Operation &operation = lease.operation;
            serverChanges.append(
                {operation.recordId, operation.base, serverFields(server), operation.collection.name});
        }
        TRY_ASSIGN(const auto retried, retryRelatedRejections(*d->context, transaction, serverChanges));
        return changed + retried;
    });
}

Result<ChangedRecords> SyncStore::recordRetry(const Lease &lease, const AttemptOutcome &outcome,
                                              Milliseconds delay)
{
    return d->finishAttempt(lease, outcome, OperationState::RetryWaiting, delay);
}

Result<ChangedRecords> SyncStore::recordImmediateRetry(const Lease &lease, const AttemptOutcome &outcome)
{
    AttemptOutcome withoutBackoff = outcome;
    withoutBackoff.countsTowardBackoff = false;
    return d->finishAttempt(lease, withoutBackoff, OperationState::Pending);
}

Result<ChangedRecords> SyncStore::recordRejected(const Lease &lease, const AttemptOutcome &outcome)
{
    return d->finishAttempt(lease, outcome, OperationState::PermanentFailed);
}

Result<ChangedRecords> SyncStore::recordConflict(const Lease &lease, const AttemptOutcome &outcome,
                                                 const std::optional<ServerState> &server)
{
    return d->writeOutcome(
        [&](Transaction &transaction) { return d->handleConflict(transaction, lease, outcome, server); });
}

Result<ChangedRecords> SyncStore::Private::finishAttempt(const Lease &lease, const AttemptOutcome &outcome,
                                                         OperationState state, Milliseconds delay)
{
    return writeOutcome([&](Transaction &transaction) -> Result<ChangedRecords> {
        TRY_ASSIGN(const auto operation, leases.leasedOperation(lease));
        if (!operation)
            return ChangedRecords();
        if (state == OperationState::PermanentFailed && operation->cancelRequested)
            return finishCanceled(transaction, *operation, outcome);
        const bool isOverQuota = isQuotaError(outcome.errorCode);
        // The quota does not apply to a cancellation that the user has requested during the attempt.
        if (isOverQuota && operation->cancelRequested && !lease.operation.cancelRequested)
            state = OperationState::Pending;
        TRY(leases.finishAttempt(transaction, *operation, outcome, state, delay));
        if (state == OperationState::PermanentFailed || isOverQuota)
            return unblockDeletion(transaction, lease.operation.recordId);
        const bool isBlocked = outcome.result == AttemptResult::Unexpected &&
                               operation->lastErrorCode == clientcode::unexpectedReply;
        if (isBlocked)
            TRY(FailedOperations(*context).cancelIfHasSuccessor(transaction, lease.operation.recordId));
        return ChangedRecords{lease.operation.recordId};
    });
}

/// Finishes a canceled operation that the server did not execute. If an earlier attempt may still have
/// arrived, the cancellation is requested again.
Result<ChangedRecords> SyncStore::Private::finishCanceled(Transaction &transaction,
                                                          const Operation &operation,
                                                          const AttemptOutcome &outcome)
{
    TRY(leases.finishAttempt(transaction, operation, outcome, OperationState::PermanentFailed));
    TRY(FailedOperations(*context).replaceCanceled(transaction, operation.recordId));
    return ChangedRecords{operation.recordId};
}

Result<ChangedRecords> SyncStore::Private::handleConflict(Transaction &transaction, const Lease &lease,
                                                          const AttemptOutcome &outcome,
                                                          const std::optional<ServerState> &server)
{
    TRY_ASSIGN(const auto operation, leases.leasedOperation(lease));
    if (!operation)
        return ChangedRecords();
    if (operation->cancelRequested)
        return finishCanceled(transaction, *operation, outcome);
    TRY_ASSIGN(const bool isPostponed, Reconciler(*context).postponeIfUnordered(transaction, lease, server));
    if (isPostponed)
        return ChangedRecords{operation->recordId};
    TRY(context->attempts.finish(transaction, lease.operation, lease.attemptNumber, outcome,
                                 context->clock.now()));
    TRY(Reconciler(*context).handleConflict(transaction, *operation, outcome, server));
    return unblockDeletion(transaction, lease.operation.recordId);
}

Result<ChangedRecords> SyncStore::Private::unblockDeletion(Transaction &transaction, const RecordId &id)
{
    TRY(FailedOperations(*context).unblockDeletion(transaction, id));
    return ChangedRecords{id};
}

// --- Backoff and status ----------------------------------------------------------------------------------

Result<ChangedRecords> SyncStore::resumeHeld(int limit)
{
    return d->write([&](Transaction &transaction) { return d->leases.resumeHeld(transaction, limit, {}); });
}

Result<ChangedRecords> SyncStore::retryWithinLimits(const QByteArray &limits)
{
    return FailedOperations(*d->context).retryWithinLimits(limits);
}

Result<ChangedRecords> SyncStore::clearBackoff()
{
    TRY(d->write([this](Transaction &transaction) {
        return AccountRepository(*d->context->connection).setBackoffState(transaction, account().id, {});
    }));
    ChangedRecords changed;
    for (;;) {
        TRY_ASSIGN(const auto batch, d->write([this](Transaction &transaction) {
            return d->leases.expireBackoffs(transaction, backoffsPerTransaction);
        }));
        if (batch.isEmpty())
            return changed;
        changed += batch;
    }
}

/// Uses a short busy timeout so as not to delay shutdown. Leases that cannot be released expire later.
Result<ChangedRecords> SyncStore::releaseLeases()
{
    Connection &connection = *d->context->connection;
    const Milliseconds timeout = connection.busyTimeout();
    connection.setBusyTimeout(std::min<Milliseconds>(timeout, std::chrono::seconds(1)));
    const auto released =
        d->write([this](Transaction &transaction) { return d->leases.release(transaction); });
    connection.setBusyTimeout(timeout);
    return released;
}

Result<bool> SyncStore::setBackoffState(const BackoffState &expected, const BackoffState &state)
{
    return d->write([&](Transaction &transaction) -> Result<bool> {
        AccountRepository accounts(*d->context->connection);
        TRY_ASSIGN(const auto stored, accounts.backoffState(account().id));
        if (stored != expected)
            return false;
        TRY(accounts.setBackoffState(transaction, account().id, state));
        return true;
    });
}

Result<BackoffState> SyncStore::backoffState() const
{
    return AccountRepository(*d->context->connection).backoffState(account().id);
}

Result<int> SyncStore::backoffAttemptCount(const Operation &operation) const
{
    TRY_ASSIGN(const auto count, d->context->attempts.backoffAttemptCount(operation));
    return static_cast<int>(count);
}

Result<std::optional<Instant>> SyncStore::nextReadyAt() const { return d->leases.nextReadyAt(); }

Result<QueueSummary> SyncStore::summary() const
{
    return queueSummary(*d->context->connection, account().id, d->context->clock.now());
}

// --- Pulling changes -------------------------------------------------------------------------------------

Result<PullPosition> SyncStore::pullPosition() const { return d->changeApplier.position(); }

Result<PullResult> SyncStore::applyChanges(const PullPosition &position, const QList<RemoteRecord> &page,
                                           const QString &cursor, bool isLast, const Checkpoint &current)
{
    const PullResult notApplied{{}, false, false};
    const auto result = d->write([&](Transaction &transaction) -> Result<PullResult> {
        TRY_ASSIGN(const bool isAccepted,
                   d->context->checkpoints.acceptResponse(transaction, position.history, current));
        return isAccepted ? d->changeApplier.apply(transaction, position, page, cursor, isLast) : notApplied;
    });
    if (result) {
        failpoint(Failpoint::PullCommitted);
        return result->isUpToDate && position.history.isCarried
                   ? finishCarry(*result, position.history.repairSerial)
                   : result;
    }
    d->changeApplier.resetScan();
    return result.error().kind == ErrorKind::Stale ? notApplied : result;
}

/// Lets the application revise the unsent changes, and then allows sending them.
Result<PullResult> SyncStore::finishCarry(PullResult result, qint64 repairSerial)
{
    StoreContext &context = *d->context;
    if (context.schema.reviseCarriedChanges) {
        TRY_ASSIGN(const auto revised, context.schema.reviseCarriedChanges(context.handle()));
        result.changed += revised;
    }
    TRY(d->write([&](Transaction &transaction) -> Result<void> {
        TRY_ASSIGN(const HistoryPosition current, context.checkpoints.position());
        result.isUpToDate = current.repairSerial == repairSerial; // Another process can begin a repair.
        return result.isUpToDate ? context.checkpoints.finishRepair(transaction) : Result<void>();
    }));
    return result;
}

// --- Server rollback -------------------------------------------------------------------------------------

Result<void> SyncStore::beginRepair(const HistoryPosition &sent, const QList<Checkpoint> &lost)
{
    return d->write([&](Transaction &transaction) {
        return d->context->checkpoints.beginRepair(transaction, sent, CheckpointLog::Cause::Rollback, lost);
    });
}

Result<HistoryPosition> SyncStore::historyPosition() const { return d->context->checkpoints.position(); }

Result<void> SyncStore::clearReuploadedCount()
{
    return d->write([this](Transaction &transaction) {
        return d->context->checkpoints.clearReuploadedCount(transaction);
    });
}

Result<bool> SyncStore::purge(int rows) { return d->retention.step(rows); }

} // namespace daybook
