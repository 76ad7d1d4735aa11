#include "sync/store/recordstore.h"

#include "sync/core/logging.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/queue/queuemetrics.h"
#include "sync/queue/queuewatcher.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/changeapplier.h"
#include "sync/store/mutations/failedoperations.h"
#include "sync/store/mutations/undowriter.h"
#include "sync/store/storecontext.h"
#include "sync/testhooks/failpoint.h"

#include <utility>

namespace daybook {

namespace {

Result<const Collection *> findCollection(const Schema &schema, const QString &name)
{
    if (const Collection *collection = schema.find(name))
        return collection;
    return Error{ErrorKind::InvalidArgument, QStringLiteral("the schema has no collection \"%1\"").arg(name)};
}

/// Runs \p work and emits undoStateChanged() if it changed the undo state.
template<typename Work>
void modifyUndoHistory(RecordStore &store, const Work &work)
{
    const UndoState before = store.undoState();
    work();
    if (store.undoState() != before)
        Q_EMIT store.undoStateChanged();
}

} // namespace

struct RecordStore::Private
{
    explicit Private(std::unique_ptr<StoreContext> storeContext)
        : context(std::move(storeContext)),
          writer(*context),
          failedOperations(*context),
          undoWriter(*context, writer),
          queueWatcher(*context->connection, context->schema, context->account.id)
    {
    }

    std::unique_ptr<StoreContext> context;
    MutationWriter writer;
    FailedOperations failedOperations;
    UndoWriter undoWriter;
    QueueWatcher queueWatcher;
    UndoHistory history;
    Progress progress;
};

Result<std::unique_ptr<RecordStore>> RecordStore::open(const DatabaseHandle &database)
{
    std::unique_ptr<RecordStore> store(new RecordStore);
    TRY(store->initialize(database));
    return store;
}

RecordStore::RecordStore() = default;

Result<void> RecordStore::initialize(const DatabaseHandle &database)
{
    TRY_ASSIGN(auto context, StoreContext::open(database));
    d = std::make_unique<Private>(std::move(context));
    setContext(*d->context);
    // A full disk or a busy database must not prevent reading. The next start checks again.
    if (const auto rechecked = d->failedOperations.recheckBlocked(); !rechecked)
        qCWarning(lcStore) << "cannot recheck blocked operations:" << rechecked.error().detail;
    return {};
}

RecordStore::~RecordStore() = default;

const Account &RecordStore::account() const { return d->context->account; }

DatabaseHandle RecordStore::handle() const { return d->context->handle(); }

const Schema &RecordStore::schema() const { return d->context->schema; }

// --- Mutations -------------------------------------------------------------------------------------------

Result<RecordId> RecordStore::create(const QString &collection, const Fields &fields)
{
    TRY_ASSIGN(const Collection *descriptor, findCollection(schema(), collection));
    TRY(checkDescribed(*descriptor, fields));
    TRY_ASSIGN(const Fields prepared, prepareFields(*descriptor, fields));
    const RecordId id = d->context->newRecordId();
    TRY(runInTransaction(*d->context->connection, [&](Transaction &transaction) {
        return d->writer.add(transaction, *descriptor, id, prepared);
    }));
    recordUndo(MutationKind::Add, {{id, std::nullopt, prepared, collection}});
    notifyChanged({id});
    return id;
}

Result<void> RecordStore::update(const RecordEdit &edit)
{
    TRY_ASSIGN(const auto saved, runInTransaction(*d->context->connection, [&](Transaction &transaction) {
                   return d->writer.edit(transaction, edit);
               }));
    if (saved)
        recordUndo(MutationKind::Edit, {*saved});
    notifyChanged({edit.id});
    return {};
}

Result<void> RecordStore::remove(const QList<RecordId> &ids)
{
    QList<RecordChange> deletions;
    for (const RecordId &id : ids)
        deletions.append({id, Fields(), std::nullopt, {}});
    return applyChanges(MutationKind::Delete, deletions, ids.size() > 1);
}

Result<void> RecordStore::apply(MutationKind kind, const QList<RecordChange> &changes)
{
    return applyChanges(kind, changes, true);
}

Result<void> RecordStore::applyChanges(MutationKind kind, const QList<RecordChange> &changes,
                                       bool skipsMissing)
{
    using Changes = QList<RecordChange>;
    const auto applyBatch = [&](Transaction &transaction, const Changes &batch) -> Result<Changes> {
        Changes applied;
        for (const RecordChange &change : batch) {
            const auto written = d->writer.apply(transaction, change);
            if (!written && !(skipsMissing && written.error().kind == ErrorKind::NotFound))
                return written.error();
            if (written && *written)
                applied.append(**written);
        }
        return applied;
    };
    QList<RecordId> ids;
    Changes undoable;
    const auto result = inBatches(
        *d->context->connection, changes, applyBatch,
        [&](const Changes &batch, const Changes &applied) {
            for (const RecordChange &change : batch)
                ids += change.id;
            undoable += applied;
        },
        d->progress);
    if (!undoable.isEmpty())
        recordUndo(kind, undoable);
    if (!ids.isEmpty())
        notifyChanged(ids);
    return result;
}

Result<void> RecordStore::resolveConflict(const ConflictResolution &resolution)
{
    const RecordId copyId = d->context->newRecordId();
    TRY(runInTransaction(*d->context->connection, [&](Transaction &transaction) {
        return d->writer.resolveConflict(transaction, resolution, copyId);
    }));
    takeUndoHistory(); // A resolution cannot be undone, and Undo must not skip to an earlier mutation.
    notifyChanged(resolution.duplicate ? QList{resolution.id, copyId} : QList{resolution.id});
    return {};
}

Result<qint64> RecordStore::resolveAllConflicts(KeptVersion kept)
{
    using Ids = QList<RecordId>;
    struct Changes
    {
        Ids resolved;
        Ids copies;
    };
    const auto resolveBatch = [&](Transaction &transaction, const Ids &batch) -> Result<Changes> {
        Changes changes;
        for (const RecordId &id : batch) {
            // Read under the write lock, because a pull or another process may have ended the conflict.
            TRY_ASSIGN(const auto stored, d->context->records.find(id));
            TRY_ASSIGN(const auto head, d->context->queue.head(id));
            const auto conflict =
                stored && head ? findConflict({*stored, {OperationDetails{*head, {}}}}) : std::nullopt;
            const auto resolution = conflict ? makeResolution(*conflict, kept) : std::nullopt;
            if (!resolution)
                continue;
            const RecordId copyId = d->context->newRecordId();
            TRY(d->writer.resolveConflict(transaction, *resolution, copyId));
            changes.resolved += id;
            if (resolution->duplicate)
                changes.copies += copyId;
        }
        return changes;
    };
    TRY_ASSIGN(const auto ids, d->context->records.idsInState(SyncState::Conflict));
    Changes total;
    const auto result = inBatches(
        *d->context->connection, ids, resolveBatch,
        [&total](const Ids &, const Changes &changes) {
            total.resolved += changes.resolved;
            total.copies += changes.copies;
        },
        d->progress);
    if (!total.resolved.isEmpty()) {
        takeUndoHistory(); // See resolveConflict().
        notifyChanged(total.resolved + total.copies);
    }
    TRY(result);
    return total.resolved.size();
}

Result<void> RecordStore::retryChange(const RecordId &id)
{
    return save(id, [&](Transaction &transaction) { return d->failedOperations.retry(transaction, id); });
}

Result<void> RecordStore::discardChange(const RecordId &id)
{
    const auto discarded =
        save(id, [&](Transaction &transaction) { return d->failedOperations.discard(transaction, id); });
    if (discarded)
        takeUndoHistory(); // See resolveConflict().
    return discarded;
}

Result<void> RecordStore::sendAsNew(const RecordId &id)
{
    return save(id, [&](Transaction &transaction) { return d->failedOperations.sendAsNew(transaction, id); });
}

template<typename Work>
Result<qint64> RecordStore::forEachRejected(const QString &errorCode, const Work &work)
{
    using Ids = QList<RecordId>;
    TRY_ASSIGN(const auto rejected, d->context->records.idsInState(SyncState::NeedsAttention, errorCode));
    const auto changeBatch = [&](Transaction &transaction, const Ids &batch) -> Result<Ids> {
        Ids changed;
        for (const RecordId &id : batch) {
            TRY_ASSIGN(const bool isStillRejected, d->failedOperations.hasFailedWith(id, errorCode));
            if (!isStillRejected)
                continue;
            TRY(work(transaction, id));
            changed.append(id);
        }
        return changed;
    };
    Ids changed;
    const auto result = inBatches(
        *d->context->connection, rejected, changeBatch,
        [&changed](const Ids &, const Ids &batch) { changed += batch; }, d->progress);
    if (!changed.isEmpty())
        notifyChanged(changed);
    TRY(result);
    return changed.size();
}

Result<qint64> RecordStore::retryRejectedChanges(const QString &errorCode)
{
    return forEachRejected(errorCode, [this](Transaction &transaction, const RecordId &id) {
        return d->failedOperations.retry(transaction, id);
    });
}

Result<qint64> RecordStore::discardRejectedChanges(const QString &errorCode)
{
    takeUndoHistory(); // See resolveConflict().
    return forEachRejected(errorCode, [this](Transaction &transaction, const RecordId &id) {
        return d->failedOperations.discard(transaction, id);
    });
}

Result<void> RecordStore::requestRepair()
{
    CheckpointLog &checkpoints = d->context->checkpoints;
    TRY(runInTransaction(*d->context->connection, [&](Transaction &transaction) -> Result<void> {
        TRY_ASSIGN(const auto position, checkpoints.position());
        return checkpoints.beginRepair(transaction, position, CheckpointLog::Cause::Check);
    }));
    Q_EMIT operationQueued();
    return {};
}

template<typename Work>
Result<void> RecordStore::save(const RecordId &id, const Work &work)
{
    const Result<void> saved = runInTransaction(*d->context->connection, work);
    if (saved)
        notifyChanged({id});
    return saved;
}

void RecordStore::notifyChanged(const QList<RecordId> &ids)
{
    failpoint(Failpoint::SaveCommitted);
    Q_EMIT recordsChanged(ids);
    if (!account().isLocalOnly())
        Q_EMIT operationQueued();
}

// --- Undo ------------------------------------------------------------------------------------------------

Result<void> RecordStore::undo() { return revert(UndoHistory::Direction::Undo); }

Result<void> RecordStore::redo() { return revert(UndoHistory::Direction::Redo); }

const UndoState &RecordStore::undoState() const { return d->history.state(); }

QList<RecordChange> RecordStore::changesToRevert(UndoHistory::Direction direction) const
{
    return d->history.next(direction);
}

Result<QList<DeletedRecord>> RecordStore::deletedRecords(const QString &collection) const
{
    TRY_ASSIGN(const Collection *descriptor, findCollection(schema(), collection));
    return d->context->revisions.deletedRecords(*descriptor);
}

Result<void> RecordStore::undoDeletions(const QList<RecordId> &ids)
{
    UndoResult total;
    const auto result = inBatches(
        *d->context->connection, ids,
        [this](Transaction &transaction, const QList<RecordId> &batch) {
            return d->undoWriter.undoDeletions(transaction, batch);
        },
        [&total](const QList<RecordId> &, const UndoResult &batchResult) { total += batchResult; },
        d->progress);
    if (!total.changes.isEmpty()) {
        recordUndo(MutationKind::Add, total.changes);
        notifyChanged(ids);
    }
    TRY(result);
    if (total.changes.size() == ids.size())
        return total.toResult(ids.size());
    return Error{ErrorKind::Stale,
                 QStringLiteral("the record is not deleted, has been purged, or must be synced first")};
}

Result<void> RecordStore::revert(UndoHistory::Direction direction)
{
    const QList<RecordChange> changes = d->history.next(direction);
    if (changes.isEmpty())
        return Error{ErrorKind::Stale, QStringLiteral("there is nothing to undo or redo")};
    const MutationKind kind =
        *(direction == UndoHistory::Direction::Undo ? undoState().undo : undoState().redo);
    UndoResult total;
    qsizetype processed = 0;
    const auto result = inBatches(
        *d->context->connection, changes,
        [this, kind](Transaction &transaction, const QList<RecordChange> &batch) {
            return d->undoWriter.revert(transaction, kind, batch);
        },
        [&](const QList<RecordChange> &batch, const UndoResult &batchResult) {
            total += batchResult;
            processed += batch.size();
        },
        d->progress);

    QList<RecordId> changed;
    for (const RecordChange &change : std::as_const(total.changes))
        changed.append(change.id);
    modifyUndoHistory(*this,
                      [&] { d->history.markReverted(direction, total.changes, changes.mid(processed)); });
    if (!changed.isEmpty())
        notifyChanged(changed);
    return result ? total.toResult(changes.size()) : result;
}

void RecordStore::recordUndo(MutationKind kind, const QList<RecordChange> &changes)
{
    modifyUndoHistory(*this, [&] { d->history.record(kind, changes); });
}

UndoHistory RecordStore::takeUndoHistory()
{
    UndoHistory history;
    modifyUndoHistory(*this, [&] { history = std::exchange(d->history, {}); });
    return history;
}

void RecordStore::restoreUndoHistory(UndoHistory history)
{
    history.append(d->history);
    modifyUndoHistory(*this, [&] { d->history = std::move(history); });
}

void RecordStore::setProgress(Progress progress) { d->progress = std::move(progress); }

// --- Reading ---------------------------------------------------------------------------------------------

Result<Record> RecordStore::record(const RecordId &id) const
{
    TRY_ASSIGN(const auto stored, d->context->records.find(id));
    if (!stored)
        return Error{ErrorKind::NotFound, QStringLiteral("the record no longer exists")};
    return *stored;
}

Result<QList<InvalidRecord>> RecordStore::invalidRecords() const
{
    return ChangeApplier(*d->context).invalidRecords();
}

Result<QList<Attempt>> RecordStore::attempts(const Operation &operation) const
{
    return d->context->attempts.attemptsOf(operation);
}

Result<RecordDetails> RecordStore::details(const RecordId &id) const { return d->context->details(id); }

Result<QList<Revision>> RecordStore::revisions(const RecordId &id) const
{
    return d->context->revisions.revisionsOf(id, std::numeric_limits<int>::max());
}

/// Counts each table separately, because a union of the tables takes three times as long for a large backlog.
Result<RecordCounts> RecordStore::recordCounts() const
{
    // Without unlikely(), SQLite scans all unsynced records to find those in one state.
    static const QString sql =
        QStringLiteral("SELECT (%1), (%1 AND unlikely(sync_state = %2)), (%1 AND unlikely(sync_state = %3))")
            .arg(QStringLiteral("SELECT count(*) FROM \"%1\" WHERE account_id = @account "
                                "AND sync_state BETWEEN 1 AND 6"),
                 QString::number(int(SyncState::NeedsAttention)), QString::number(int(SyncState::Conflict)));
    const auto readCounts = [](const Statement &row) -> Result<RecordCounts> {
        return RecordCounts{row.number(0), row.number(1), row.number(2)};
    };
    RecordCounts total;
    for (const Collection &collection : schema().collections) {
        TRY_ASSIGN(const auto counts,
                   selectOne(*d->context->connection, sql.arg(collection.name), readCounts, account().id));
        total.notSynced += counts.notSynced;
        total.needAttention += counts.needAttention;
        total.conflicts += counts.conflicts;
    }
    return total;
}

Result<bool> RecordStore::hasPulled() const
{
    return selectOne(
        *d->context->connection,
        QStringLiteral("SELECT change_cursor <> '' FROM accounts WHERE account_id = ?"),
        [](const Statement &row) -> Result<bool> { return row.flag(0); }, account().id);
}

Result<QList<FailureGroup>> RecordStore::failureGroups() const
{
    // Without the unary plus, SQLite substitutes the parameter into BETWEEN and cannot use the partial
    // indexes.
    return selectAll(
        *d->context->connection,
        QStringLiteral(
            "SELECT sync_error, count(*) FROM %1 WHERE account_id = ? AND sync_state BETWEEN 1 AND 6 "
            "AND +sync_state = ? GROUP BY sync_error ORDER BY count(*) DESC, sync_error")
            .arg(allRecordsSql(schema(), QStringLiteral("account_id, sync_state, sync_error"))),
        [](const Statement &row) -> Result<FailureGroup> {
            return FailureGroup{row.text(0), row.number(1)};
        },
        account().id, SyncState::NeedsAttention);
}

Result<qint64> RecordStore::awaitingResponseCount() const
{
    return daybook::awaitingResponseCount(*d->context->connection, account().id);
}

Result<QueueMetrics> RecordStore::metrics() const
{
    return queueMetrics(*d->context->connection, account().id, d->context->clock.now());
}

Result<qint64> RecordStore::dataVersion() const
{
    return selectOne(*d->context->connection, QStringLiteral("PRAGMA data_version"), readNumber);
}

Result<void> RecordStore::pollQueue(const std::function<void(const OperationChange &)> &report)
{
    return d->queueWatcher.poll(report);
}

} // namespace daybook
