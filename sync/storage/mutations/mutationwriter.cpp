#include "sync/storage/mutations/mutationwriter.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/transaction.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <span>

namespace daybook {

using namespace Qt::StringLiterals;

Result<void> checkDescribed(const Collection &collection, const Fields &fields, const Fields &source)
{
    for (const auto &[name, value] : fields)
        if (!collection.field(name) && value != source.value(name))
            return Error{ErrorKind::InvalidArgument,
                         u"the collection \"%1\" has no field \"%2\""_s.arg(collection.name, name)};
    return {};
}

Result<void> checkResolvable(const Operation &head)
{
    if (!isMergePostponed(head))
        return {};
    return Error{
        ErrorKind::InvalidArgument,
        errorDetail(QT_TRANSLATE_NOOP("Error", "the record has a newer version that this application "
                                               "cannot read; update the application first"))};
}

std::optional<qint64> serverVersion(const Record &record)
{
    return record.server ? std::optional(record.server->version) : std::nullopt;
}

QList<RecordId> idsOf(const QList<RecordChange> &changes)
{
    QList<RecordId> ids(changes.size());
    std::ranges::transform(changes, ids.begin(), &RecordChange::id);
    return ids;
}

IdState stateOfUsedId(const std::optional<Record> &stored)
{
    return stored && (!stored->deleted || stored->sync.state == SyncState::Conflict) ? IdState::Present
                                                                                     : IdState::Deleted;
}

namespace {

/// Returns the \p fields whose local value equals the server's value and was therefore not written by a
/// pending local change. After a rollback, the pending upload has the server's former values.
QStringList remotelyWrittenFields(const QStringList &fields, const Record &record, const Operation *head)
{
    const bool isUpload = head != nullptr && head->mayExistOnServer && head->fields;
    if (!isUpload && !existsOnServer(record.server))
        return {};
    const QStringList localChanges =
        differingFields(record.fields, isUpload ? *head->fields : record.server->fields);
    QStringList remoteFields;
    std::copy_if(fields.begin(), fields.end(), std::back_inserter(remoteFields),
                 [&](const QString &field) { return !localChanges.contains(field); });
    return remoteFields;
}

/// Returns true if \p reason, from the last revision of a removed record, shows that this device deleted it.
bool isOwnDeletion(RevisionReason reason)
{
    return reason == RevisionReason::Deleted || reason == RevisionReason::BulkInsertUndone ||
           reason == RevisionReason::ConflictResolved;
}

/// Returns why \p mutation replaces the local state.
RevisionReason revisionReasonOf(const Mutation &mutation)
{
    if (mutation.revertsBulkInsert)
        return RevisionReason::BulkInsertUndone;
    if (mutation.isDeletion())
        return RevisionReason::Deleted;
    return mutation.resolvesConflict ? RevisionReason::ConflictResolved : RevisionReason::Edited;
}

/// Returns the operations in \p pending that \p plan does not supersede.
std::span<const Operation> keptOperations(const PendingOperations &pending, const CoalescingPlan &plan)
{
    using enum CoalescingPlan::Supersedes;
    const qsizetype count = pending.operations.size() - (plan.supersedes == LastOperation ? 1 : 0);
    return {pending.operations.constData(), size_t(plan.supersedes == AllOperations ? 0 : count)};
}

} // namespace

// --- Mutations -------------------------------------------------------------------------------------------

Result<void> MutationWriter::add(Transaction &transaction, const Collection &collection, const RecordId &id,
                                 const Fields &fields, RecordOrigin origin)
{
    Record record{collection, id, fields, false, {}, deriveSyncStatus({}, true)};
    if (m_context.account.isLocalOnly())
        return m_context.records.insert(transaction, record, origin == RecordOrigin::New);
    Operation operation = makeOperation(collection, OperationType::Create, id, fields, std::nullopt,
                                        std::nullopt, m_context.random, m_context.clock.now());
    operation.mayExistOnServer = origin != RecordOrigin::New;
    operation.yieldsToServer = origin == RecordOrigin::Derived;
    operation.isShared = origin == RecordOrigin::Shared;
    record.sync = deriveSyncStatus(std::span(&operation, 1), false);
    TRY(m_context.records.insert(transaction, record, origin == RecordOrigin::New));
    failpoint(Failpoint::RecordInserted);
    const auto appended = m_context.queue.append(transaction, operation, true);
    failpoint(Failpoint::OperationInserted);
    return appended;
}

Result<RecordChange> MutationWriter::create(Transaction &transaction, const Collection &collection,
                                            const RecordId &id, const Fields &fields)
{
    TRY_ASSIGN(const Fields prepared, prepareFields(collection, fields));
    TRY(add(transaction, collection, id, prepared));
    return RecordChange{id, std::nullopt, prepared, collection.name};
}

Result<MutationWriter::Insertion> MutationWriter::insert(Transaction &transaction,
                                                         const Collection &collection,
                                                         const NewRecord &record, bool isUsed,
                                                         const InsertPolicy &policy)
{
    TRY_ASSIGN(const Fields fields, prepareFields(collection, record.fields));
    const RecordChange addition{record.id, std::nullopt, fields, collection.name};
    if (isUsed) {
        TRY_ASSIGN(const auto stored, m_context.records.find(record.id));
        if (stored && stored->collection.name != collection.name)
            return Error{ErrorKind::InvalidArgument, u"the id %1 is in use in the collection \"%2\""_s.arg(
                                                         record.id.toString(), stored->collection.name)};
        const bool isPresent = stateOfUsedId(stored) == IdState::Present;
        if (isPresent && policy.ifPresent == InsertPolicy::IfPresent::Keep)
            return Insertion{InsertOutcome::Kept};
        if (!isPresent && policy.ifDeleted == InsertPolicy::IfDeleted::Skip)
            return Insertion{InsertOutcome::Skipped};
        if (stored && !stored->deleted) {
            TRY_ASSIGN(const auto change,
                       edit(transaction, {record.id, stored->fields, serverVersion(*stored), fields}));
            return Insertion{InsertOutcome::Overwritten, change};
        }
        TRY_ASSIGN(const bool isRestored, restore(transaction, collection, {record.id, fields}, stored,
                                                  policy.ifDeleted == InsertPolicy::IfDeleted::RestoreOwn));
        if (isRestored)
            return Insertion{InsertOutcome::Restored, addition};
    }
    const RecordOrigin origin = policy.ifOnServer == InsertPolicy::IfOnServer::Adopt   ? RecordOrigin::Derived
                                : policy.ifOnServer == InsertPolicy::IfOnServer::Share ? RecordOrigin::Shared
                                                                                       : RecordOrigin::Copied;
    TRY(add(transaction, collection, record.id, fields, origin));
    const bool canUndo =
        policy.ifOnServer != InsertPolicy::IfOnServer::Conflict || m_context.account.isLocalOnly();
    return Insertion{InsertOutcome::Created, canUndo ? UndoableChange(addition) : std::nullopt};
}

/// Restores \p record from its row \p deleted or from its tombstone. Returns false if it has neither, or if
/// the tombstone is from another device and \p isOwnDeletionRequired is true.
Result<bool> MutationWriter::restore(Transaction &transaction, const Collection &collection,
                                     const NewRecord &record, std::optional<Record> deleted,
                                     bool isOwnDeletionRequired)
{
    Fields base = record.fields;
    if (!deleted && isOwnDeletionRequired) {
        TRY_ASSIGN(const auto revisions, m_context.revisions.revisionsOf(record.id, 1));
        if (revisions.isEmpty() || !isOwnDeletion(revisions.first().reason))
            return false;
        base = revisions.first().fields;
    }
    if (!deleted) {
        TRY_ASSIGN(deleted, m_context.records.insertFromTombstone(transaction, collection, record.id, base));
    }
    if (!deleted)
        return false;
    TRY_ASSIGN(const auto pending, pendingOperations(record.id));
    TRY(write(transaction, *deleted, {record.fields, deleted->fields, serverVersion(*deleted), true},
              pending));
    return true;
}

Result<MutationWriter::UndoableChange> MutationWriter::replayEdit(Transaction &transaction,
                                                                  const RecordId &id, const Fields &fields,
                                                                  qint64 baseVersion)
{
    TRY_ASSIGN(const auto stored, m_context.records.find(id));
    if (!stored)
        return missingRecordError();
    TRY_ASSIGN(const Fields prepared, prepareFields(stored->collection, fields));
    const Instant now = m_context.clock.now();
    if (stored->sync.state == SyncState::Conflict) { // A conflict has only one local side.
        TRY(m_context.revisions.append(transaction, {stored->collection, id, prepared},
                                       RevisionReason::Merged, now));
        return UndoableChange();
    }
    if (stored->sync.state != SyncState::Synced || serverVersion(*stored) == baseVersion)
        return edit(transaction, {id, stored->fields, serverVersion(*stored), prepared});
    // The server responds to a create with a conflict, so the user sees both sides.
    TRY(m_context.updateLocalState(transaction, *stored, prepared, RevisionReason::Edited));
    Operation operation = makeOperation(stored->collection, OperationType::Create, id, prepared, std::nullopt,
                                        std::nullopt, m_context.random, now);
    operation.mayExistOnServer = true;
    TRY(m_context.queue.append(transaction, operation));
    TRY(m_context.updateSyncStatus(transaction, id, RevisionReason::Edited));
    return UndoableChange();
}

Result<MutationWriter::UndoableChange> MutationWriter::edit(Transaction &transaction, const RecordEdit &edit)
{
    TRY_ASSIGN(const auto before, visibleRecord(edit.id));
    TRY_ASSIGN(const auto pending, pendingOperations(edit.id));
    return this->edit(transaction, edit, before, pending);
}

Result<MutationWriter::UndoableChange> MutationWriter::edit(Transaction &transaction, const RecordEdit &edit,
                                                            const Record &before,
                                                            const PendingOperations &pending)
{
    const Collection &collection = before.collection;
    TRY(checkDescribed(collection, edit.fields, edit.base));
    const Fields initial = collection.withUnknownFields(edit.base, before.fields);
    TRY_ASSIGN(const Fields edited,
               prepareFields(collection, collection.withUnknownFields(edit.fields, before.fields)));

    // The record may have changed while the editor was open. Fields that the user did not touch keep their
    // current values.
    MergeResult merged = mergeFields(collection, initial, edited, before.fields);
    // The server's adjustment of the initial values is not a concurrent change.
    if (!merged.isConflictFree()) {
        TRY_ASSIGN(const Fields adjusted, m_context.revisions.adjustedState(before, edit.base));
        if (adjusted == before.fields)
            merged.conflicts.clear();
    }
    if (merged.fields != edited)
        TRY(prepareFields(collection, merged.fields));
    // Saving unchanged values resends a rejected operation. It does not resolve a conflict, because the
    // editor does not show the server's side.
    const bool isUnchanged = merged.fields == before.fields;
    const bool shouldResend =
        isUnchanged && pending.isRejected() && edit.baseVersion == serverVersion(before);
    if ((isUnchanged || edited == initial) && !shouldResend)
        return UndoableChange();
    // For fields that both sides changed, the base is the editor's initial value. For all others, it is the
    // current value.
    const Fields base = merged.isConflictFree()
                            ? before.fields
                            : mergeFields(collection, edited, initial, before.fields).fields;
    Mutation mutation{merged.fields, base, edit.baseVersion};
    mutation.unseenFields = remotelyWrittenFields(merged.conflicts, before, pending.head());
    TRY(write(transaction, before, mutation, pending));
    return isUnchanged ? UndoableChange()
                       : RecordChange{edit.id, before.fields, merged.fields, collection.name};
}

Result<MutationWriter::UndoableChange>
MutationWriter::apply(Transaction &transaction, const RecordChange &change, const MutationTarget &target)
{
    const auto &[stored, pending] = target;
    if (target.isVisible() && change.after)
        return edit(transaction, {change.id, *change.before, serverVersion(*stored), *change.after}, *stored,
                    pending);
    if (target.isVisible()) {
        TRY(write(transaction, *stored, {std::nullopt, stored->fields, serverVersion(*stored)}, pending));
        return UndoableChange({change.id, stored->fields, std::nullopt, stored->collection.name});
    }
    const Collection *collection = m_context.schema.find(change.collection);
    if (!change.after || !collection || !collection->implicitState)
        return missingRecordError();

    TRY(checkDescribed(*collection, *change.after, *change.before));
    TRY_ASSIGN(const Fields fields, prepareFields(*collection, *change.after));
    TRY_ASSIGN(const bool isRestored, restore(transaction, *collection, {change.id, fields}, stored, false));
    if (!isRestored)
        TRY(add(transaction, *collection, change.id, fields, RecordOrigin::Derived));
    return UndoableChange({change.id, change.before, fields, collection->name});
}

Result<void> MutationWriter::resolveConflict(Transaction &transaction, const ConflictResolution &resolution,
                                             const RecordId &copyId)
{
    TRY_ASSIGN(const auto stored, m_context.records.find(resolution.id));
    TRY_ASSIGN(const auto pending, pendingOperations(resolution.id));
    if (!stored || !pending.hasConflict())
        return staleError(errorDetail(QT_TRANSLATE_NOOP("Error", "the record is no longer in conflict")));
    const Record &before = *stored;
    if (serverVersion(before) != resolution.serverVersion)
        return staleError(errorDetail(
            QT_TRANSLATE_NOOP("Error", "the record has changed on the server since it was displayed")));
    if (resolution.fields)
        TRY(checkResolvable(*pending.head()));
    const Fields base = existsOnServer(before.server) ? before.server->fields : before.fields;
    const auto prepare = [&before](const Fields &chosen) -> Result<Fields> {
        return prepareFields(before.collection, before.collection.withUnknownFields(chosen, before.fields));
    };
    if (resolution.duplicate) {
        TRY_ASSIGN(const Fields copy, prepare(*resolution.duplicate));
        TRY(add(transaction, before.collection, copyId, copy));
    }
    std::optional<Fields> fields;
    if (resolution.fields) {
        TRY_ASSIGN(fields, prepare(*resolution.fields));
    }
    return write(transaction, before, {fields, base, resolution.serverVersion, false, true}, pending);
}

// --- Writing ---------------------------------------------------------------------------------------------

Result<Record> MutationWriter::visibleRecord(const RecordId &id) const
{
    TRY_ASSIGN(const auto stored, m_context.records.find(id));
    if (!stored || stored->deleted)
        return missingRecordError();
    return *stored;
}

Result<void> MutationWriter::write(Transaction &transaction, const Record &before, Mutation mutation,
                                   const PendingOperations &pending)
{
    // The user cannot see undescribed fields, so overriding the server's side must not change them.
    if (mutation.fields && existsOnServer(before.server) && mutation.resolvesConflict)
        mutation.fields = before.collection.withUnknownFields(*mutation.fields, before.server->fields);

    if (mutation.fields)
        mutation.fields = withKeptKeys(before.collection, *mutation.fields, before.fields);
    if (mutation.fields && existsOnServer(before.server) && mutation.resolvesConflict)
        mutation.fields = withKeptKeys(before.collection, *mutation.fields, before.server->fields);

    TRY(saveRevisions(transaction, before, mutation));
    const bool localOnly = m_context.account.isLocalOnly();
    // The tombstone prevents another insertion from adding the record again.
    if (localOnly && mutation.isDeletion())
        return before.id.isDerived() ? m_context.records.replaceWithTombstone(transaction, before)
                                     : m_context.records.remove(transaction, before);
    const Fields &fields = mutation.fields ? *mutation.fields : before.fields;
    if (localOnly)
        return m_context.records.updateLocalState(transaction, before, fields, false, before.sync);

    // If no operation has been sent, the plan determines the queue, which then need not be read again.
    const CoalescingPlan plan = coalesce(mutation, before.server, pending);
    const bool isQueueKnown = std::ranges::all_of(pending.operations, isUnsent);
    const auto kept = keptOperations(pending, plan);
    SyncStatus status = before.sync;
    if (isQueueKnown)
        status = kept.empty() ? SyncStatus{SyncState::Pending, {}, {}} : deriveSyncStatus(kept, false);
    TRY(m_context.records.updateLocalState(transaction, before, fields, mutation.isDeletion(), status));
    failpoint(Failpoint::RecordInserted);
    TRY(enqueue(transaction, before, mutation, pending, plan));
    failpoint(Failpoint::OperationInserted);
    if (!isQueueKnown)
        return m_context.updateSyncStatus(transaction, before.id, RevisionReason::Edited);
    failpoint(Failpoint::OperationsMoved);
    if (plan.operationType || !kept.empty())
        return {};
    const Record after{before.collection, before.id, fields, mutation.isDeletion(), before.server, status};
    return m_context.applyServerState(transaction, after, RevisionReason::Edited);
}

/// Saves the overwritten local state. If the mutation resolves a conflict, also saves the server's side, so
/// that the user can restore either.
Result<void> MutationWriter::saveRevisions(Transaction &transaction, const Record &before,
                                           const Mutation &mutation)
{
    const Instant now = m_context.clock.now();
    const bool isResolution = mutation.resolvesConflict;
    if (isResolution && existsOnServer(before.server) && before.server->fields != mutation.fields) {
        const Record remote{before.collection, before.id, before.server->fields, false, before.server, {}};
        TRY(m_context.revisions.append(transaction, remote, RevisionReason::ConflictResolved, now));
    }
    if (before.deleted || mutation.fields == before.fields)
        return {};
    return m_context.revisions.append(transaction, before, revisionReasonOf(mutation), now);
}

Result<void> MutationWriter::enqueue(Transaction &transaction, const Record &before, const Mutation &mutation,
                                     const PendingOperations &pending, const CoalescingPlan &plan)
{
    const Instant now = m_context.clock.now();
    std::optional<Operation> operation;
    if (plan.operationType)
        operation = makeOperation(before.collection, *plan.operationType, before.id, mutation.fields,
                                  plan.baseVersion, plan.base, m_context.random, now);
    const bool replacesHead =
        plan.supersedes == CoalescingPlan::Supersedes::AllOperations && !mutation.resolvesConflict;
    if (operation && pending.head() != nullptr && (operation->type == OperationType::Create || replacesHead))
        operation->mayExistOnServer =
            pending.head()->mayExistOnServer || (operation->type == OperationType::Create && before.server);
    // An operation that inherits an unreliable merge base must not be merged either.
    if (operation && plan.supersedes == CoalescingPlan::Supersedes::LastOperation &&
        pending.operations.last().mayExistOnServer)
        operation->mayExistOnServer = true;
    // A tombstone has no fields, so it is no merge base if another device restores the record first.
    if (operation && mutation.resolvesConflict && before.server && before.server->deleted)
        operation->mayExistOnServer = true;
    // A merge would adopt the rejected state if another device uploads it first.
    if (operation && confirmsServerState(mutation, before.server, pending))
        operation->mayExistOnServer = true;
    if (plan.supersedes == CoalescingPlan::Supersedes::AllOperations)
        return m_context.replaceOperations(transaction, before.id, operation ? &*operation : nullptr);
    if (operation && (pending.isRejected() || isBlockedByHead(mutation, pending)))
        TRY(requestCancel(transaction, *pending.head()));
    if (plan.supersedes == CoalescingPlan::Supersedes::LastOperation) {
        const OperationId successorId = operation ? operation->id : OperationId();
        TRY_ASSIGN(const auto superseded,
                   m_context.queue.supersedeUnsent(transaction, pending.operations.last(), successorId, now));
        if (!superseded)
            return staleError(u"the operation has already been sent"_s);
        failpoint(Failpoint::OperationsSuperseded);
    }
    return operation ? m_context.queue.append(transaction, *operation, keptOperations(pending, plan).empty())
                     : Result<void>();
}

Result<void> MutationWriter::requeue(Transaction &transaction, const Operation &operation)
{
    Operation requeued = withState(operation, OperationState::Pending);
    // Clear the error only after a rejection. In other states, the code may show that a response is missing.
    if (operation.state == OperationState::PermanentFailed) {
        requeued.lastErrorCode.clear();
        requeued.lastErrorDetail.clear();
    }
    TRY_ASSIGN(const auto moved, m_context.queue.transition(transaction, operation, requeued));
    return moved ? Result<void>() : staleError(u"the record has no change to retry"_s);
}

Result<void> MutationWriter::requestCancel(Transaction &transaction, const Operation &head)
{
    TRY(m_context.queue.setCancelRequested(transaction, head));
    if (head.state != OperationState::PermanentFailed && head.state != OperationState::RetryWaiting)
        return {};
    Operation canceled = head;
    canceled.cancelRequested = true;
    return requeue(transaction, canceled);
}

Result<PendingOperations> MutationWriter::pendingOperations(const RecordId &id) const
{
    PendingOperations pending;
    TRY_ASSIGN(pending.operations, m_context.queue.unfinishedOperations(id));
    TRY(examineAttempts(pending));
    return pending;
}

/// Sets PendingOperations::mayHaveArrived. Only the first operation can have been sent.
Result<void> MutationWriter::examineAttempts(PendingOperations &pending) const
{
    if (pending.head() != nullptr && pending.head()->attemptCount > 0 && !pending.hasConflict()) {
        TRY_ASSIGN(pending.mayHaveArrived, m_context.attempts.mayHaveArrived(*pending.head()));
    }
    return {};
}

Result<void> MutationWriter::forEachTarget(
    Transaction &, const QList<RecordId> &ids,
    const std::function<Result<void>(qsizetype, const MutationTarget &)> &visit) const
{
    for (qsizetype index = 0, end = 0; index < ids.size();) {
        // A group ends before a repeated id, because the first visit changes that record.
        std::map<RecordId, MutationTarget> targets;
        while (end < std::min(index + recordsPerTransaction, ids.size()) &&
               targets.try_emplace(ids[end]).second)
            ++end;
        const QList<RecordId> group = ids.mid(index, end - index);
        TRY_ASSIGN(auto operations, m_context.queue.unfinishedOperationsOfAll(group));
        for (Operation &operation : operations)
            targets[operation.recordId].pending.operations.append(std::move(operation));
        TRY_ASSIGN(auto records, m_context.records.findAll(group));
        for (Record &record : records)
            targets[record.id].record.emplace(std::move(record));
        for (; index < end; ++index) {
            MutationTarget &target = targets[ids[index]];
            TRY(examineAttempts(target.pending));
            TRY(visit(index, target));
        }
    }
    return {};
}

} // namespace daybook
