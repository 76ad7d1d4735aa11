#include "sync/storage/mutations/undowriter.h"

#include "sync/internal/errordetail.h"
#include "sync/record/merge.h"
#include "sync/storage/sql/transaction.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns true if the queued deletion may have reached the server.
bool mayDeletionHaveArrived(const Mutation &mutation, const PendingOperations &pending)
{
    const Operation &last = pending.operations.last();
    return last.state != OperationState::Quarantined && !isUnsent(last) && !pending.hasConflict() &&
           !canSupersedeHead(mutation, pending);
}

Mutation undoMutation(const std::optional<Fields> &fields, const Record &record)
{
    return {fields, record.fields, serverVersion(record), true};
}

/// Returns an undo mutation for fields that another device has changed since. It is based on the state before
/// the remote change, so the server responds with a conflict.
Mutation conflictingUndoMutation(const std::optional<Fields> &fields, const RecordChange &change,
                                 const Record &record)
{
    const Fields base =
        fields ? mergeFields(record.collection, *change.before, *change.after, record.fields).fields
               : *change.after;
    return {fields, base, std::nullopt, true};
}

} // namespace

void UndoResult::operator+=(const UndoResult &other) { changes += other.changes; }

Result<void> UndoResult::toResult(qsizetype requestedCount) const
{
    if (changes.isEmpty())
        return Error{ErrorKind::Stale,
                     errorDetail(QT_TRANSLATE_NOOP("Error", "the record has been changed in the meantime")),
                     u"CHANGED_SINCE"_s};
    if (changes.size() < requestedCount)
        return Error{
            ErrorKind::Stale,
            errorDetail(QT_TRANSLATE_NOOP("Error", "some of the records have been changed in the meantime")),
            u"SOME_CHANGED_SINCE"_s};
    return {};
}

Result<UndoResult> UndoWriter::revert(Transaction &transaction, MutationKind kind,
                                      const QList<RecordChange> &changes)
{
    UndoResult result;
    TRY(m_writer.forEachTarget(transaction, idsOf(changes),
                               [&](qsizetype index, const MutationTarget &target) {
                                   return revert(transaction, kind, changes[index], target, result);
                               }));
    return result;
}

Result<void> UndoWriter::undoDeletion(Transaction &transaction, const RecordId &id,
                                      const MutationTarget &target, UndoResult &result)
{
    const auto &[record, pending] = target;
    if (!record) {
        TRY_ASSIGN(const auto deletion, m_context.revisions.deletionOf(id));
        return deletion ? recreate(transaction, *deletion, result) : Result<void>();
    }
    if (pending.operations.isEmpty() || !isPendingDeletion(pending.operations.last()))
        return {};
    return restoreDeleted(transaction, {id, record->fields, std::nullopt, record->collection.name}, target,
                          result);
}

Result<void> UndoWriter::revert(Transaction &transaction, MutationKind kind, const RecordChange &change,
                                const MutationTarget &target, UndoResult &result)
{
    const auto &[stored, pending] = target;
    if (!change.after)
        return stored ? restoreDeleted(transaction, change, target, result)
                      : recreate(transaction, change, result);
    if (!stored || stored->deleted)
        return {};
    const Record &record = *stored;
    if (!change.before && kind == MutationKind::BulkInsert && record.id.isDerived() && record.server) {
        TRY_ASSIGN(const auto isCreatedHere, m_context.records.isCreatedHere(record.id));
        // The insertion has adopted the record of another device. A restored record has a later version.
        if (isCreatedHere == false && record.server->version == 1)
            return {};
    }
    // The server's adjustment of the saved values belongs to the change.
    TRY_ASSIGN(const Fields after, m_context.revisions.adjustedState(record, *change.after));
    RecordChange adjusted{change.id, std::nullopt, after, change.collection};
    if (change.before)
        adjusted.before = mergeFields(record.collection, *change.after, *change.before, after).fields;
    // Later changes to other fields are kept. Later changes to the same fields conflict with the undo.
    const MergeResult merged =
        mergeFields(record.collection, after, adjusted.before.value_or(after), record.fields);
    const std::optional<Fields> restored =
        change.before ? std::optional(withKeptKeys(record.collection, merged.fields, record.fields))
                      : std::nullopt;
    const bool isChangedSince = !merged.isConflictFree() || (!restored && record.fields != after);
    const bool isSynced = record.server && pending.operations.isEmpty();
    const bool keepsChange = !isSynced || (kind == MutationKind::BulkInsert && !restored);
    if (restored == record.fields || (restored && !record.collection.check(*restored)) ||
        (isChangedSince && keepsChange))
        return {};
    Mutation mutation =
        isChangedSince ? conflictingUndoMutation(restored, adjusted, record) : undoMutation(restored, record);
    mutation.revertsBulkInsert = kind == MutationKind::BulkInsert && !restored && !isChangedSince;
    if ((kind == MutationKind::Add || mutation.revertsBulkInsert) && !restored && !record.server) {
        TRY_ASSIGN(const auto isCreatedHere, m_context.records.isCreatedHere(record.id));
        mutation.revertsSharedInsert = isCreatedHere == false;
    }
    TRY(m_writer.write(transaction, record, mutation, pending));
    result.changes.append({change.id, record.fields, restored, change.collection});
    return {};
}

/// Restores a record whose deletion has not been acknowledged yet.
Result<void> UndoWriter::restoreDeleted(Transaction &transaction, const RecordChange &deletion,
                                        const MutationTarget &target, UndoResult &result)
{
    const Record &record = *target.record;
    const PendingOperations &pending = target.pending;
    if (!record.deleted || record.fields != *deletion.before || pending.operations.isEmpty())
        return {};
    const Mutation mutation = undoMutation(deletion.before, record);
    // If the first operation is rejected, MutationWriter::write() requests its cancellation.
    if (mayDeletionHaveArrived(mutation, pending) && !pending.isRejected())
        TRY(m_writer.requestCancel(transaction, pending.operations.last()));
    TRY(m_writer.write(transaction, record, mutation, pending));
    result.changes.append({deletion.id, std::nullopt, deletion.before, deletion.collection});
    return {};
}

/// Restores a record whose row has been removed, under its former id.
Result<void> UndoWriter::recreate(Transaction &transaction, const RecordChange &deletion, UndoResult &result)
{
    const Collection *collection = m_context.schema.find(deletion.collection);
    if (!collection)
        return {};
    result.changes.append({deletion.id, std::nullopt, deletion.before, deletion.collection});
    TRY_ASSIGN(const auto deleted, m_context.records.insertFromTombstone(transaction, *collection,
                                                                         deletion.id, *deletion.before));
    if (deleted)
        return m_writer.write(transaction, *deleted, undoMutation(deletion.before, *deleted), {});
    // If the server has lost the deletion, another device may have uploaded the record again.
    TRY_ASSIGN(const auto tombstone, m_context.records.tombstone(deletion.id));
    const RecordOrigin origin = tombstone && tombstone->version != 0 ? RecordOrigin::Copied
                                : deletion.id.isDerived()            ? RecordOrigin::Derived
                                                                     : RecordOrigin::New;
    return m_writer.add(transaction, *collection, deletion.id, *deletion.before, origin);
}

} // namespace daybook
