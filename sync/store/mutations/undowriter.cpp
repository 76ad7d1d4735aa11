#include "sync/store/mutations/undowriter.h"

#include "sync/record/merge.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/transaction.h"

#include <algorithm>

namespace daybook {

namespace {

/// Returns true if the queued deletion may have reached the server.
bool mayDeletionHaveArrived(const Mutation &mutation, const PendingOperations &pending)
{
    const Operation &last = pending.operations.last();
    return last.state != OperationState::Quarantined && !isUnsent(last) &&
           !canSupersedeHead(mutation, pending);
}

Mutation undoMutation(const std::optional<EntryFields> &fields, const Entry &entry)
{
    return {fields, entry.fields, serverVersion(entry), true};
}

/// Returns an undo mutation for fields that another device has changed since. It is based on the state before
/// the remote change, so the server responds with a conflict.
Mutation conflictingUndoMutation(const std::optional<EntryFields> &fields, const EntryChange &change,
                                 const Entry &entry)
{
    const EntryFields base =
        fields ? mergeFields(*change.before, *change.after, entry.fields).fields : *change.after;
    return {fields, base, std::nullopt, true};
}

} // namespace

void UndoResult::operator+=(const UndoResult &other)
{
    changes += other.changes;
    renamed += other.renamed;
    hasConflict = hasConflict || other.hasConflict;
}

Result<void> UndoResult::toResult(qsizetype requestedCount) const
{
    if (changes.isEmpty() && hasConflict)
        return Error{ErrorKind::Stale, QStringLiteral("the entry is in conflict; resolve the conflict first"),
                     QStringLiteral("IN_CONFLICT")};
    if (changes.isEmpty())
        return Error{ErrorKind::Stale, QStringLiteral("the entry has been changed in the meantime"),
                     QStringLiteral("CHANGED_SINCE")};
    if (changes.size() < requestedCount)
        return Error{ErrorKind::Stale,
                     QStringLiteral("some of the entries have been changed in the meantime"),
                     QStringLiteral("SOME_CHANGED_SINCE")};
    return {};
}

Result<UndoResult> UndoWriter::revert(Transaction &transaction, const QList<EntryChange> &changes)
{
    UndoResult result;
    for (const EntryChange &change : changes)
        TRY(revert(transaction, change, result));
    return result;
}

Result<UndoResult> UndoWriter::undoDeletion(Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto entry, m_context.entries.find(id));
    TRY_ASSIGN(const auto operations, m_context.queue.unfinishedOperations(id));
    if (!entry || operations.isEmpty() || !isPendingDeletion(operations.last()))
        return staleError(QStringLiteral("the entry has no pending deletion"));
    return revert(transaction, {EntryChange{id, entry->fields, std::nullopt}});
}

Result<void> UndoWriter::revert(Transaction &transaction, const EntryChange &change, UndoResult &result)
{
    TRY_ASSIGN(const auto stored, m_context.entries.find(change.id));
    if (!change.after)
        return stored ? restoreDeleted(transaction, change, *stored, result)
                      : recreate(transaction, change, result);
    if (!stored || stored->deleted)
        return {};
    const Entry &entry = *stored;
    // Later changes to other fields are kept. Later changes to the same fields conflict with the undo.
    const MergeResult merged =
        mergeFields(*change.after, change.before.value_or(*change.after), entry.fields);
    const std::optional<EntryFields> restored = change.before ? std::optional(merged.fields) : std::nullopt;
    const bool isChangedSince = !merged.isConflictFree() || (!restored && entry.fields != change.after);
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(change.id));
    const bool isSynced = entry.server && pending.operations.isEmpty();
    if (restored == entry.fields || (isChangedSince && !isSynced))
        return {};
    const Mutation mutation =
        isChangedSince ? conflictingUndoMutation(restored, change, entry) : undoMutation(restored, entry);
    if (pending.hasConflict() && !cancelsLastOperation(mutation, entry.server, pending))
        return acceptServerState(transaction, change, entry, pending, result);
    TRY(m_writer.write(transaction, entry, mutation, pending));
    result.changes.append({change.id, entry.fields, restored});
    return {};
}

/// Reverts a conflicting change by accepting the server state. If the entry has further local changes or is
/// deleted on the server, the user must resolve the conflict instead.
Result<void> UndoWriter::acceptServerState(Transaction &transaction, const EntryChange &change,
                                           const Entry &entry, const PendingOperations &pending,
                                           UndoResult &result)
{
    result.hasConflict = !existsOnServer(entry.server) || pending.operations.size() > 1 ||
                         change.before != pending.head()->base;
    if (result.hasConflict)
        return {};
    TRY(m_context.replaceOperations(transaction, change.id, nullptr));
    result.changes.append({change.id, change.after, change.before});
    return m_context.updateSyncStatus(transaction, change.id, RevisionReason::Edited);
}

/// Restores an entry whose deletion has not been acknowledged yet.
Result<void> UndoWriter::restoreDeleted(Transaction &transaction, const EntryChange &deletion,
                                        const Entry &entry, UndoResult &result)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(deletion.id));
    if (!entry.deleted || entry.fields != *deletion.before || pending.operations.isEmpty())
        return {};
    const Mutation mutation = undoMutation(deletion.before, entry);
    if (!cancelsLastOperation(mutation, entry.server, pending)) {
        if (pending.hasConflict())
            return acceptServerState(transaction, deletion, entry, pending, result);
        // If the first operation is rejected, MutationWriter::write() requests its cancellation.
        if (mayDeletionHaveArrived(mutation, pending) && !pending.isRejected())
            TRY(m_writer.requestCancel(transaction, pending.operations.last()));
    }
    TRY(m_writer.write(transaction, entry, mutation, pending));
    result.changes.append({deletion.id, std::nullopt, deletion.before});
    return {};
}

/// Restores an entry whose row has been removed. If the server has a tombstone, restoring the id requires the
/// tombstone's version. If that version is unknown, the entry gets a new id.
Result<void> UndoWriter::recreate(Transaction &transaction, const EntryChange &deletion, UndoResult &result)
{
    TRY_ASSIGN(const auto operations, m_context.queue.operationsOf(deletion.id));
    if (const auto tombstone = tombstoneOf(operations)) {
        const Entry deleted{deletion.id, *deletion.before, true, tombstone, {}};
        TRY(m_context.entries.insert(transaction, deleted));
        result.changes.append({deletion.id, std::nullopt, deletion.before});
        return m_writer.write(transaction, deleted, undoMutation(deletion.before, deleted), {});
    }
    TRY_ASSIGN(const auto needsNewId, mayBeKnownToServer(deletion.id));
    const ClientEntryId id = needsNewId ? ClientEntryId::random(m_context.random) : deletion.id;
    TRY(m_writer.add(transaction, id, *deletion.before));
    result.changes.append({id, std::nullopt, deletion.before});
    if (id != deletion.id)
        result.renamed.append({deletion.id, id});
    return {};
}

Result<bool> UndoWriter::mayBeKnownToServer(const ClientEntryId &id) const
{
    if (m_context.account.isLocalOnly())
        return false;
    TRY_ASSIGN(const auto operations, m_context.queue.operationsOf(id));
    for (const Operation &operation : operations) {
        TRY_ASSIGN(const auto delivery, m_context.attempts.deliveryStatus(operation.id));
        if (delivery.hasFinalResponse || delivery.mayHaveArrived)
            return true;
    }
    // If the create has been purged, the server may have acknowledged it.
    return operations.isEmpty() || operations.first().type != OperationType::CreateEntry;
}

} // namespace daybook
