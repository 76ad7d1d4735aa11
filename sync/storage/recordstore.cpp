#include "sync/storage/recordstore.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/logging.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/merge.h"
#include "sync/storage/mutations/changeapplier.h"
#include "sync/storage/mutations/failedoperations.h"
#include "sync/storage/mutations/referencecheck.h"
#include "sync/storage/mutations/undowriter.h"
#include "sync/storage/queue/queuemetrics.h"
#include "sync/storage/queue/queuewatcher.h"
#include "sync/storage/sql/connection.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/downloadstate.h"
#include "sync/storage/tables/referencereader.h"
#include "sync/storage/tables/storecontext.h"

#include <QScopeGuard>

#include <algorithm>
#include <limits>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Result<const Collection *> findCollection(const Schema &schema, const QString &name)
{
    if (const Collection *collection = schema.find(name))
        return collection;
    return Error{ErrorKind::InvalidArgument, u"the schema has no collection \"%1\""_s.arg(name)};
}

Error unseenChangeError()
{
    return {ErrorKind::Stale, errorDetail(QT_TRANSLATE_NOOP(
                                  "Error", "the record has changed on the server since it was displayed"))};
}

/// Returns true if only edits on this device have changed the field \p name from \p seen to \p current.
/// \p revisions are ordered newest first.
bool isEditedOnlyHere(const QString &name, const Fields &seen, Fields current,
                      const QList<Revision> &revisions)
{
    for (const Revision &revision : revisions) {
        if (!differingFields(revision.fields, current).contains(name))
            continue;
        if (revision.reason != RevisionReason::Edited)
            return false;
        if (!differingFields(revision.fields, seen).contains(name))
            return true;
        current = revision.fields;
    }
    return false;
}

/// Returns the fields of \p seen with the edits that this device has saved since. The result differs from the
/// fields of \p current only by changes that the user has not seen.
Result<Fields> withOwnEdits(const StoreContext &context, const Record &seen, const Record &current)
{
    Fields fields = seen.fields;
    const QStringList changed = differingFields(seen.fields, current.fields);
    if (changed.isEmpty())
        return fields;
    TRY_ASSIGN(const auto revisions, context.revisions.revisionsOf(seen.id, std::numeric_limits<int>::max()));
    for (const QString &name : changed)
        if (context.account.isLocalOnly() || isEditedOnlyHere(name, seen.fields, current.fields, revisions))
            fields.set(name, current.fields.value(name));
    return fields;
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

/// The effects of changes on the undo history and the signals. They take place after the commit.
struct WriteEffects
{
    QList<RecordId> ids;
    QList<RecordChange> undoable;
    QList<RecordId> irreversibleIds = {}; ///< the additions that `undoable` lacks
    std::optional<MutationKind> kind;     ///< Edit if the changes have different kinds
    bool clearsHistory = false; ///< a change cannot be undone, and Undo must not skip to an earlier one
    bool isTransaction = false; ///< the changes come from RecordStore::transaction()

    UndoHistory::Dependency dependency() const
    {
        if (isTransaction)
            return UndoHistory::Dependency::Transaction;
        const bool repeatsIds =
            undoable.size() > 1 && QSet<RecordId>(ids.begin(), ids.end()).size() < ids.size();
        return repeatsIds ? UndoHistory::Dependency::Sequence : UndoHistory::Dependency::None;
    }

    QList<RecordChange> savedChanges() const
    {
        QList<RecordChange> changes;
        for (const RecordId &id : irreversibleIds)
            changes.append({id, {}, {}, {}});
        return changes + undoable;
    }

    void add(const RecordId &id, MutationKind changeKind, const std::optional<RecordChange> &change)
    {
        ids += id;
        if (!change && changeKind == MutationKind::Add)
            irreversibleIds += id;
        if (!change)
            return;
        undoable += *change;
        kind = kind.value_or(changeKind) == changeKind ? changeKind : MutationKind::Edit;
    }

    void operator+=(const WriteEffects &later)
    {
        ids += later.ids;
        undoable += later.undoable;
        kind = later.kind ? later.kind : kind;
        clearsHistory = clearsHistory || later.clearsHistory;
        isTransaction = isTransaction || later.isTransaction;
    }
};

/// A transaction of a RecordStore.
struct StoreTransaction
{
    Transaction &sql;
    WriteEffects effects = {};
    Result<void> status = {}; ///< the first error of a change
};

} // namespace

struct RecordStore::Private
{
    using Write = std::function<Result<void>(Transaction &, WriteEffects &)>;
    using WriteRecord =
        std::function<Result<void>(Transaction &, WriteEffects &, qsizetype index, const MutationTarget &)>;

    Private(RecordStore &store, std::unique_ptr<StoreContext> storeContext)
        : q(store),
          context(std::move(storeContext)),
          writer(*context),
          failedOperations(*context),
          undoWriter(*context, writer),
          queueWatcher(*context->connection, context->schema, context->account.id)
    {
    }

    /// Runs \p work in the current transaction, or commits it and publishes its effects.
    Result<void> write(const Write &work);
    /// Calls \p work for each of \p ids like write(). Commits each batch by itself unless there is a current
    /// transaction, and publishes the effects once.
    Result<void> writeInBatches(const QList<RecordId> &ids, const WriteRecord &work);
    /// Calls \p commitBatch with the offset of each batch among \p count records, and reports the progress.
    /// Waits for the disk only once, at the end.
    Result<void> forEachBatch(qsizetype count, qsizetype batchSize,
                              const std::function<Result<void>(qsizetype)> &commitBatch);
    Result<void> commit(const Write &work, WriteEffects &committed);
    Result<void> join(const Write &work) const;
    void publish(const WriteEffects &effects);
    /// Returns \p error, and makes the current transaction fail if there is one.
    Result<void> fail(const Error &error) const;

    Result<RecordId> create(const QString &collection,
                            const std::function<Result<Fields>(const Collection &)> &makeFields);
    Result<void> insert(Transaction &transaction, WriteEffects &effects, const Collection &collection,
                        const QList<NewRecord> &records, const InsertPolicy &policy,
                        QList<InsertResult> &results);
    Result<void> edit(Transaction &transaction, WriteEffects &effects, const RecordEdit &edit);
    Result<void> apply(Transaction &transaction, WriteEffects &effects, MutationKind kind,
                       const RecordChange &change, const MutationTarget &target, bool skipsMissing);
    Result<void> resolve(Transaction &transaction, WriteEffects &effects,
                         const ConflictResolution &resolution);
    Result<std::optional<RecordConflict>> conflictOf(const RecordId &id) const;
    Result<void> retry(Transaction &transaction, WriteEffects &effects, const RecordId &id);
    Result<void> discard(Transaction &transaction, WriteEffects &effects, const RecordId &id);
    Result<qint64> forEachRejected(const QString &errorCode, decltype(&Private::retry) work);

    RecordStore &q;
    std::unique_ptr<StoreContext> context;
    MutationWriter writer;
    FailedOperations failedOperations;
    UndoWriter undoWriter;
    QueueWatcher queueWatcher;
    UndoHistory history;
    Progress progress;
    StoreTransaction *current = nullptr;
    QList<std::function<void()>> rollbackHandlers = {}; ///< latest first
    bool flushesEachCommit = true;
    bool isUndoEnabled = true;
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
    d = std::make_unique<Private>(*this, std::move(context));
    setContext(*d->context);
    // A full disk or a busy database must not prevent reading. The next start checks again.
    if (const auto rechecked = d->failedOperations.recheckBlocked(); !rechecked)
        qCWarning(lcStore) << "cannot recheck blocked operations:" << rechecked.error().detail;
    return {};
}

RecordStore::~RecordStore() = default;

const Account &RecordStore::account() const { return d->context->account; }

DatabaseHandle RecordStore::handle() const { return d->context->handle(); }

Result<void> RecordStore::checkWritable() const { return context().connection->checkWritable(); }

const Schema &RecordStore::schema() const { return d->context->schema; }

// --- Transactions ----------------------------------------------------------------------------------------

Result<void> RecordStore::Private::join(const Write &work) const
{
    if (current->status)
        current->status = current->sql.status();
    TRY(current->status);
    const Result<void> result = work(current->sql, current->effects);
    // A nested call may have failed, although work() has succeeded.
    if (current->status)
        current->status = result ? current->sql.status() : result;
    return current->status;
}

Result<void> RecordStore::Private::fail(const Error &error) const
{
    return current ? join([&error](Transaction &, WriteEffects &) { return error; }) : error;
}

Result<void> RecordStore::Private::commit(const Write &work, WriteEffects &committed)
{
    if (current)
        return join(work);
    TRY_ASSIGN(auto sql, Transaction::begin(*context->connection));
    StoreTransaction transaction{sql};
    current = &transaction;
    const auto reset = qScopeGuard([this] { current = nullptr; });
    TRY(join(work));
    if (context->hasReferences)
        TRY(checkSavedReferences(*context, transaction.effects.savedChanges()));
    TRY(sql.commit());
    if (!isUndoEnabled)
        transaction.effects = {
            .ids = transaction.effects.ids, .undoable = {}, .kind = {}, .clearsHistory = true};
    committed += transaction.effects;
    return {};
}

void RecordStore::Private::publish(const WriteEffects &effects)
{
    if (effects.ids.isEmpty())
        return;
    if (effects.clearsHistory)
        q.takeUndoHistory();
    else if (effects.kind)
        modifyUndoHistory(q, [&] { history.record(*effects.kind, effects.undoable, effects.dependency()); });
    failpoint(Failpoint::SaveCommitted);
    Q_EMIT q.recordsChanged(effects.ids);
    if (!context->account.isLocalOnly())
        Q_EMIT q.operationQueued();
}

Result<void> RecordStore::Private::write(const Write &work)
{
    WriteEffects committed;
    TRY(commit(work, committed));
    publish(committed);
    return {};
}

Result<void> RecordStore::Private::forEachBatch(qsizetype count, qsizetype batchSize,
                                                const std::function<Result<void>(qsizetype)> &commitBatch)
{
    const bool defersFlush = flushesEachCommit && count > batchSize;
    Result<void> result = defersFlush ? q.setFlushesEachCommit(false) : Result<void>();
    for (qsizetype offset = 0; result && offset < count; offset += batchSize) {
        if (offset > 0)
            context->connection->yieldWriteLock();
        if (!current)
            result = progress.report({offset, double(offset) / double(count)});
        if (result)
            result = commitBatch(offset);
    }
    if (!defersFlush)
        return result;
    const Result<void> flushed = q.flush();
    TRY(q.setFlushesEachCommit(true));
    return result ? flushed : result;
}

Result<void> RecordStore::Private::writeInBatches(const QList<RecordId> &ids, const WriteRecord &work)
{
    const qsizetype batchSize = current ? ids.size() : recordsPerTransaction;
    WriteEffects committed;
    const Result<void> result = forEachBatch(ids.size(), batchSize, [&](qsizetype offset) {
        const auto writeBatch = [&](Transaction &transaction, WriteEffects &effects) {
            return writer.forEachTarget(transaction, ids.mid(offset, batchSize),
                                        [&](qsizetype index, const MutationTarget &target) {
                                            return work(transaction, effects, offset + index, target);
                                        });
        };
        return commit(writeBatch, committed);
    });
    publish(committed);
    return result;
}

Result<void> RecordStore::runTransaction(const std::function<Result<void>()> &work)
{
    const bool isOutermost = !d->current;
    const Result<void> result = d->write([&work](Transaction &, WriteEffects &effects) {
        effects.isTransaction = true;
        return work();
    });
    if (isOutermost) {
        for (const auto handlers = std::exchange(d->rollbackHandlers, {}); const auto &handler : handlers) {
            if (!result)
                handler();
        }
    }
    return result;
}

void RecordStore::onRollback(const std::function<void()> &handler)
{
    if (d->current)
        d->rollbackHandlers.prepend(handler);
}

Result<void> RecordStore::setFlushesEachCommit(bool enabled)
{
    TRY(execute(*d->context->connection,
                enabled ? u"PRAGMA synchronous = FULL"_s : u"PRAGMA synchronous = NORMAL"_s));
    d->flushesEachCommit = enabled;
    return {};
}

Result<void> RecordStore::flush()
{
    if (d->flushesEachCommit)
        return {};
    // Any write with synchronous = FULL syncs the whole WAL, even if it stores an unchanged value.
    TRY(setFlushesEachCommit(true));
    const auto written =
        execute(*d->context->connection, u"PRAGMA application_id = %1"_s.arg(storeApplicationId));
    TRY(setFlushesEachCommit(false));
    return written;
}

// --- Mutations -------------------------------------------------------------------------------------------

Result<RecordId>
RecordStore::Private::create(const QString &collection,
                             const std::function<Result<Fields>(const Collection &)> &makeFields)
{
    RecordId id;
    TRY(write([&](Transaction &transaction, WriteEffects &effects) -> Result<void> {
        TRY_ASSIGN(const Collection *descriptor, findCollection(context->schema, collection));
        TRY_ASSIGN(const Fields fields, makeFields(*descriptor));
        id = context->newRecordId();
        TRY_ASSIGN(const RecordChange change, writer.create(transaction, *descriptor, id, fields));
        effects.add(id, MutationKind::Add, change);
        return {};
    }));
    return id;
}

Result<RecordId> RecordStore::create(const QString &collection, const QVariantMap &values)
{
    return d->create(collection,
                     [&values](const Collection &descriptor) { return descriptor.toFields(values); });
}

Result<RecordId> RecordStore::createExact(const QString &collection, const Fields &fields)
{
    return d->create(collection, [&fields](const Collection &descriptor) -> Result<Fields> {
        TRY(checkDescribed(descriptor, fields));
        return fields;
    });
}

Result<InsertOutcome> RecordStore::create(const QString &collection, const RecordId &id,
                                          const QVariantMap &values, const InsertPolicy &policy)
{
    QList<InsertResult> results;
    TRY(d->write([&](Transaction &transaction, WriteEffects &effects) -> Result<void> {
        if (id.isNull())
            return Error{ErrorKind::InvalidArgument, u"the id must not be null"_s};
        TRY_ASSIGN(const Collection *descriptor, findCollection(schema(), collection));
        TRY_ASSIGN(const Fields fields, descriptor->toFields(values));
        return d->insert(transaction, effects, *descriptor, {{id, fields}}, policy, results);
    }));
    return results.constFirst().outcome;
}

Result<void> RecordStore::Private::insert(Transaction &transaction, WriteEffects &effects,
                                          const Collection &collection, const QList<NewRecord> &records,
                                          const InsertPolicy &policy, QList<InsertResult> &results)
{
    QList<RecordId> givenIds;
    for (const NewRecord &record : records)
        if (!record.id.isNull())
            givenIds += record.id;
    TRY_ASSIGN(QSet<RecordId> usedIds, context->records.usedIds(givenIds));
    for (const NewRecord &record : records) {
        if (record.id.isNull()) {
            const RecordId id = context->newRecordId();
            TRY_ASSIGN(const RecordChange change, writer.create(transaction, collection, id, record.fields));
            effects.add(id, MutationKind::Add, change);
            results.append({id, InsertOutcome::Created});
            continue;
        }
        TRY_ASSIGN(const auto insertion,
                   writer.insert(transaction, collection, record, usedIds.contains(record.id), policy));
        usedIds += record.id;
        results.append({record.id, insertion.outcome});
        if (insertion.outcome == InsertOutcome::Overwritten)
            effects.add(record.id, MutationKind::Edit, insertion.change);
        else if (insertion.outcome != InsertOutcome::Kept && insertion.outcome != InsertOutcome::Skipped)
            effects.add(record.id, MutationKind::Add, insertion.change);
    }
    return {};
}

Result<QList<InsertResult>> RecordStore::insert(const QString &collection, const QList<NewRecord> &records,
                                                const InsertPolicy &policy)
{
    QList<InsertResult> results;
    TRY(d->write([&](Transaction &transaction, WriteEffects &effects) -> Result<void> {
        TRY_ASSIGN(const Collection *descriptor, findCollection(schema(), collection));
        return d->insert(transaction, effects, *descriptor, records, policy, results);
    }));
    return results;
}

Result<void> RecordStore::Private::edit(Transaction &transaction, WriteEffects &effects,
                                        const RecordEdit &edit)
{
    TRY_ASSIGN(const auto change, writer.edit(transaction, edit));
    effects.add(edit.id, MutationKind::Edit, change);
    return {};
}

Result<void> RecordStore::checkOwner(const Record &record) const
{
    if (record.account == account().id || record.account == AccountId())
        return {};
    return Error{ErrorKind::InvalidArgument,
                 errorDetail(QT_TRANSLATE_NOOP("Error", "the record belongs to another account"))};
}

Result<void> RecordStore::update(const Record &record, const QVariantMap &changes)
{
    return d->write([&](Transaction &transaction, WriteEffects &effects) -> Result<void> {
        TRY(checkOwner(record));
        TRY_ASSIGN(const Record current, d->writer.visibleRecord(record.id));
        TRY_ASSIGN(const Fields base, withOwnEdits(*d->context, record, current));
        TRY_ASSIGN(const Fields fields, record.collection.toFields(changes, base));
        // A merge would treat a value that equals its base as no change, and drop it.
        const QStringList edited = differingFields(base, fields);
        for (const QStringList unseen = differingFields(base, current.fields); const QString &name : unseen)
            if (changes.contains(name) && !edited.contains(name))
                return unseenChangeError();
        return d->edit(transaction, effects, {record.id, base, serverVersion(record), fields});
    });
}

Result<void> RecordStore::update(const RecordEdit &edit)
{
    return d->write(
        [&](Transaction &transaction, WriteEffects &effects) { return d->edit(transaction, effects, edit); });
}

Result<void> RecordStore::replayEdit(const RecordId &id, const Fields &fields, qint64 baseVersion)
{
    return d->write([&](Transaction &transaction, WriteEffects &effects) -> Result<void> {
        TRY_ASSIGN(const auto change, d->writer.replayEdit(transaction, id, fields, baseVersion));
        effects.add(id, MutationKind::Edit, change);
        return {};
    });
}

Result<void> RecordStore::removeRecord(const Record &record)
{
    return d->write([&](Transaction &, WriteEffects &) -> Result<void> {
        TRY(checkOwner(record));
        TRY_ASSIGN(const Record current, d->writer.visibleRecord(record.id));
        TRY_ASSIGN(const Fields seen, withOwnEdits(*d->context, record, current));
        if (!differingFields(seen, current.fields).isEmpty())
            return unseenChangeError();
        return remove(QList<RecordId>{record.id});
    });
}

Result<void> RecordStore::remove(const QList<RecordId> &ids)
{
    return d->writeInBatches(ids, [&](Transaction &transaction, WriteEffects &effects, qsizetype index,
                                      const MutationTarget &target) {
        return d->apply(transaction, effects, MutationKind::Delete, {ids[index], Fields(), std::nullopt, {}},
                        target, ids.size() > 1);
    });
}

Result<void> RecordStore::Private::apply(Transaction &transaction, WriteEffects &effects, MutationKind kind,
                                         const RecordChange &change, const MutationTarget &target,
                                         bool skipsMissing)
{
    if (change.before || !change.after) {
        const auto written = writer.apply(transaction, change, target);
        if (!written && !(skipsMissing && written.error().kind == ErrorKind::NotFound))
            return written.error();
        effects.add(change.id, kind, written ? *written : std::nullopt);
        return {};
    }
    TRY_ASSIGN(const Collection *collection, findCollection(context->schema, change.collection));
    TRY(checkDescribed(*collection, *change.after));
    WriteEffects creation;
    QList<InsertResult> results;
    TRY(insert(transaction, creation, *collection, {{change.id, *change.after}}, {}, results));
    if (results.constFirst().outcome != InsertOutcome::Created)
        return Error{ErrorKind::InvalidArgument, u"the id %1 is in use"_s.arg(change.id.toString())};
    effects.add(results.constFirst().id, kind,
                creation.kind ? std::optional(creation.undoable.constFirst()) : std::nullopt);
    return {};
}

Result<void> RecordStore::apply(MutationKind kind, const QList<RecordChange> &changes)
{
    if (changes.isEmpty())
        return {};
    return d->write([&](Transaction &transaction, WriteEffects &effects) {
        return d->writer.forEachTarget(
            transaction, idsOf(changes), [&](qsizetype index, const MutationTarget &target) {
                return d->apply(transaction, effects, kind, changes[index], target, false);
            });
    });
}

Result<void> RecordStore::applyInBatches(MutationKind kind, const QList<RecordChange> &changes,
                                         const QList<RecordId> &ids, const Transform &transform,
                                         const QList<RecordChange> &lastChanges)
{
    if (!lastChanges.isEmpty() && !d->current) { // Reject invalid input before the first batch is committed.
        const auto dryRun = runTransaction([&]() -> Result<void> {
            TRY(applyInBatches(kind, lastChanges));
            return Progress::canceledError();
        });
        if (dryRun.error().kind != ErrorKind::Canceled)
            return dryRun.error();
    }
    return d->writeInBatches(
        idsOf(changes) + ids + idsOf(lastChanges),
        [&](Transaction &transaction, WriteEffects &effects, qsizetype index,
            const MutationTarget &target) -> Result<void> {
            if (index < changes.size())
                return d->apply(transaction, effects, kind, changes[index], target, true);
            if (const qsizetype lastIndex = index - changes.size() - ids.size(); lastIndex >= 0)
                return d->apply(transaction, effects, kind, lastChanges[lastIndex], target, true);
            if (!target.isVisible())
                return {};
            const Record &record = *target.record;
            TRY_ASSIGN(const auto fields, transform(record));
            return fields == record.fields ? Result<void>()
                                           : d->apply(transaction, effects, kind,
                                                      {record.id, record.fields, fields, {}}, target, true);
        });
}

// --- Conflicts and failures ------------------------------------------------------------------------------

/// Call this under the write lock, because a pull or another process can end the conflict.
Result<std::optional<RecordConflict>> RecordStore::Private::conflictOf(const RecordId &id) const
{
    TRY_ASSIGN(const auto stored, context->records.find(id));
    return stored ? context->conflictOf(*stored) : std::optional<RecordConflict>();
}

Result<void> RecordStore::Private::resolve(Transaction &transaction, WriteEffects &effects,
                                           const ConflictResolution &resolution)
{
    const RecordId copyId = context->newRecordId();
    effects.ids += resolution.duplicate ? QList{resolution.id, copyId} : QList{resolution.id};
    effects.clearsHistory = true;
    return writer.resolveConflict(transaction, resolution, copyId);
}

Result<void> RecordStore::resolve(const Record &record, KeptVersion kept)
{
    return d->write([&](Transaction &transaction, WriteEffects &effects) -> Result<void> {
        TRY(checkOwner(record));
        TRY_ASSIGN(const auto conflict, d->conflictOf(record.id));
        if (!conflict)
            return Error{ErrorKind::Stale,
                         errorDetail(QT_TRANSLATE_NOOP("Error", "the record is not in conflict"))};
        auto resolution = makeResolution(*conflict, kept);
        if (!resolution)
            return Error{ErrorKind::InvalidArgument, u"a record with a natural key cannot exist twice"_s};
        resolution->serverVersion = serverVersion(record);
        return d->resolve(transaction, effects, *resolution);
    });
}

Result<void> RecordStore::resolveConflict(const ConflictResolution &resolution)
{
    return d->write([&](Transaction &transaction, WriteEffects &effects) {
        return d->resolve(transaction, effects, resolution);
    });
}

Result<qint64> RecordStore::resolveAllConflicts(KeptVersion kept)
{
    TRY_ASSIGN(const auto ids, d->context->records.idsInState(SyncState::Conflict));
    qint64 count = 0;
    TRY(d->writeInBatches(ids,
                          [&](Transaction &transaction, WriteEffects &effects, qsizetype index,
                              const MutationTarget &target) -> Result<void> {
                              TRY_ASSIGN(const auto conflict, d->conflictOf(ids[index]));
                              const auto resolution =
                                  conflict ? makeResolution(*conflict, kept) : std::nullopt;
                              if (!resolution || isMergePostponed(*target.pending.head()))
                                  return {};
                              ++count;
                              return d->resolve(transaction, effects, *resolution);
                          }));
    return count;
}

Result<void> RecordStore::Private::retry(Transaction &transaction, WriteEffects &effects, const RecordId &id)
{
    effects.ids += id;
    return failedOperations.retry(transaction, id);
}

Result<void> RecordStore::Private::discard(Transaction &transaction, WriteEffects &effects,
                                           const RecordId &id)
{
    effects.ids += id;
    effects.clearsHistory = true;
    TRY_ASSIGN(const auto pending, writer.pendingOperations(id));
    if (pending.hasRepairConflict()) { // Other devices must receive this decision; see confirmsServerState().
        TRY_ASSIGN(const auto record, context->records.find(id));
        if (record && existsOnServer(record->server))
            return writer.resolveConflict(transaction,
                                          {id, record->server->version, record->server->fields, {}}, {});
    }
    return failedOperations.discard(transaction, id);
}

Result<void> RecordStore::retryChange(const RecordId &id)
{
    return d->write(
        [&](Transaction &transaction, WriteEffects &effects) { return d->retry(transaction, effects, id); });
}

Result<void> RecordStore::discardChange(const RecordId &id)
{
    return d->write([&](Transaction &transaction, WriteEffects &effects) {
        return d->discard(transaction, effects, id);
    });
}

Result<void> RecordStore::sendAsNew(const RecordId &id)
{
    return d->write([&](Transaction &transaction, WriteEffects &effects) {
        effects.ids += id;
        return d->failedOperations.sendAsNew(transaction, id);
    });
}

Result<qint64> RecordStore::Private::forEachRejected(const QString &errorCode, decltype(&Private::retry) work)
{
    TRY_ASSIGN(const auto ids, context->records.idsInState(SyncState::NeedsAttention, errorCode));
    qint64 count = 0;
    TRY(writeInBatches(ids,
                       [&](Transaction &transaction, WriteEffects &effects, qsizetype index,
                           const MutationTarget &) -> Result<void> {
                           TRY_ASSIGN(const bool isStillRejected,
                                      failedOperations.hasFailedWith(ids[index], errorCode));
                           if (!isStillRejected)
                               return {};
                           ++count;
                           return (this->*work)(transaction, effects, ids[index]);
                       }));
    return count;
}

Result<qint64> RecordStore::retryRejectedChanges(const QString &errorCode)
{
    return d->forEachRejected(errorCode, &Private::retry);
}

Result<qint64> RecordStore::discardRejectedChanges(const QString &errorCode)
{
    return d->forEachRejected(errorCode, &Private::discard);
}

Result<void> RecordStore::requestRepair()
{
    CheckpointLog &checkpoints = d->context->checkpoints;
    TRY(d->write([&](Transaction &transaction, WriteEffects &) -> Result<void> {
        TRY_ASSIGN(const auto position, checkpoints.position());
        return checkpoints.beginRepair(transaction, position, CheckpointLog::Cause::Check);
    }));
    Q_EMIT operationQueued();
    return {};
}

// --- Undo ------------------------------------------------------------------------------------------------

Result<void> RecordStore::undo() { return revert(UndoHistory::Direction::Undo); }

Result<void> RecordStore::redo() { return revert(UndoHistory::Direction::Redo); }

const UndoState &RecordStore::undoState() const { return d->history.state(); }

QList<RecordChange> RecordStore::changesToRevert(UndoHistory::Direction direction) const
{
    return d->history.next(direction);
}

Result<QList<DeletedRecord>> RecordStore::deletedRecords(const QString &collection,
                                                         const Progress &progress) const
{
    TRY_ASSIGN(const Collection *descriptor, findCollection(schema(), collection));
    return d->context->revisions.deletedRecords(*descriptor, progress);
}

Result<void> RecordStore::undoDeletions(const QList<RecordId> &ids)
{
    UndoResult total;
    TRY(d->writeInBatches(ids,
                          [&](Transaction &transaction, WriteEffects &effects, qsizetype index,
                              const MutationTarget &target) -> Result<void> {
                              UndoResult restored;
                              TRY(d->undoWriter.undoDeletion(transaction, ids[index], target, restored));
                              for (const RecordChange &change : std::as_const(restored.changes))
                                  effects.add(change.id, MutationKind::Add, change);
                              total += restored;
                              return {};
                          }));
    if (total.changes.size() == ids.size())
        return total.toResult(ids.size());
    return d->fail(
        {ErrorKind::Stale, u"the record is not deleted, has been purged, or must be synced first"_s});
}

Result<void> RecordStore::revert(UndoHistory::Direction direction)
{
    if (d->current)
        return d->fail({ErrorKind::InvalidArgument, u"a transaction cannot undo or redo"_s});
    const QList<RecordChange> changes = d->history.next(direction);
    if (changes.isEmpty())
        return Error{ErrorKind::Stale, u"there is nothing to undo or redo"_s};
    const MutationKind kind =
        *(direction == UndoHistory::Direction::Undo ? undoState().undo : undoState().redo);
    const bool isAtomic = d->history.nextDependency(direction) == UndoHistory::Dependency::Transaction;
    UndoResult total;
    qsizetype processed = 0;
    const qsizetype batchSize = isAtomic ? changes.size() : recordsPerTransaction;
    const auto result = d->forEachBatch(changes.size(), batchSize, [&](qsizetype offset) -> Result<void> {
        const QList<RecordChange> batch = changes.mid(offset, batchSize);
        TRY_ASSIGN(auto transaction, Transaction::begin(*d->context->connection));
        TRY_ASSIGN(const UndoResult reverted, d->undoWriter.revert(transaction, kind, batch));
        if (!isAtomic || reverted.changes.size() == batch.size()) { // Otherwise the history drops the batch.
            TRY(transaction.commit());
            total += reverted;
        }
        processed += batch.size();
        return {};
    });

    WriteEffects effects;
    effects.ids = idsOf(total.changes);
    modifyUndoHistory(*this,
                      [&] { d->history.markReverted(direction, total.changes, changes.mid(processed)); });
    d->publish(effects);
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

void RecordStore::setUndoEnabled(bool enabled) { d->isUndoEnabled = enabled; }

const Progress &RecordStore::progress() const { return d->progress; }

void RecordStore::setProgress(Progress progress) { d->progress = std::move(progress); }

// --- Reading ---------------------------------------------------------------------------------------------

Result<Record> RecordStore::record(const RecordId &id) const
{
    TRY_ASSIGN(const auto stored, d->context->records.find(id));
    if (!stored)
        return missingRecordError();
    return d->context->completeRecord(*stored, ReferenceReader(*d->context));
}

Result<QList<IdState>> RecordStore::idStates(const QList<RecordId> &ids) const
{
    constexpr qsizetype pageSize = 500; // Limits the number of records in memory.
    QList<IdState> states;
    for (qsizetype start = 0; start < ids.size(); start += pageSize) {
        const QList<RecordId> page = ids.mid(start, pageSize);
        TRY_ASSIGN(const QSet<RecordId> usedIds, d->context->records.usedIds(page));
        TRY_ASSIGN(const auto records, d->context->records.findAll(usedIds.values()));
        for (const RecordId &id : page) {
            if (const auto stored = records.constFind(id); stored != records.cend())
                states += stateOfUsedId(*stored);
            else
                states += usedIds.contains(id) ? IdState::Deleted : IdState::Unused;
        }
    }
    return states;
}

Result<bool> RecordStore::isCreatedHere(const RecordId &id) const
{
    TRY_ASSIGN(const auto isMarked, d->context->records.isCreatedHere(id));
    if (!isMarked)
        return missingRecordError();
    return *isMarked || account().isLocalOnly();
}

Result<void>
RecordStore::forEachRevision(const QString &collection,
                             const std::function<void(const Record &, const Revision &)> &visit) const
{
    TRY_ASSIGN(const Collection *descriptor, findCollection(schema(), collection));
    return d->context->revisions.forEach(d->context->records.table(*descriptor), visit);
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
        u"SELECT (%1), (%1 AND unlikely(sync_state = %2)), (%1 AND unlikely(sync_state = %3))"_s.arg(
            u"SELECT count(*) FROM \"%1\" WHERE account_id = @account "
            "AND sync_state BETWEEN 1 AND 6"_s,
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

Result<qint64> RecordStore::queueLength(int limit) const
{
    return selectOne(*d->context->connection,
                     QStringLiteral("SELECT count(*) FROM (SELECT 1 FROM offline_operations "
                                    "WHERE account_id = ? LIMIT ?)"),
                     readNumber, account().id, qint64(limit));
}

Result<bool> RecordStore::hasPulled() const
{
    return isDownloadComplete(*d->context->connection, account().id);
}

Result<QList<FailureGroup>> RecordStore::failureGroups() const
{
    // Without the unary plus, SQLite substitutes the parameter into BETWEEN and cannot use the partial
    // indexes.
    return selectAll(
        *d->context->connection,
        u"SELECT sync_error, count(*) FROM %1 WHERE account_id = ? AND sync_state BETWEEN 1 AND 6 "
        "AND +sync_state = ? GROUP BY sync_error ORDER BY count(*) DESC, sync_error"_s.arg(
            allRecordsSql(schema(), u"account_id, sync_state, sync_error"_s)),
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
    return selectOne(*d->context->connection, u"PRAGMA data_version"_s, readNumber);
}

Result<void> RecordStore::pollQueue(const std::function<void(const OperationChange &)> &report)
{
    return d->queueWatcher.poll(report);
}

} // namespace daybook
