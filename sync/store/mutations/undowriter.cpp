#include "sync/store/mutations/undowriter.h"

#include "sync/record/merge.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/transaction.h"

#include <algorithm>

namespace daybook {

namespace {

/// A deletion that the server may have by now.
bool isDeletionInFlight(const Mutation &mutation, const PendingOperations &pending)
{
    const Operation &last = pending.operations.last();
    return last.state != OperationState::Quarantined && !isUnsent(last) &&
           !canSupersedeHead(mutation, pending);
}

Mutation undoMutation(const std::optional<EntryFields> &fields, const Entry &entry)
{
    return {fields, entry.fields, serverVersion(entry), true};
}

/// Where others changed the same since, it starts from before that, and no version fits: the server's refusal
/// leads to a conflict.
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
        return Error{ErrorKind::Stale, QStringLiteral("the entry is in conflict; decide about that first"),
                     QStringLiteral("IN_CONFLICT")};
    if (changes.isEmpty())
        return Error{ErrorKind::Stale, QStringLiteral("the entry has changed since"),
                     QStringLiteral("CHANGED_SINCE")};
    if (changes.size() < requestedCount)
        return Error{ErrorKind::Stale, QStringLiteral("some of the entries have changed since"),
                     QStringLiteral("SOME_CHANGED_SINCE")};
    return {};
}

Result<UndoResult> UndoWriter::revert(Transaction &transaction, const QList<EntryChange> &changes)
{
    UndoResult result;
    for (const EntryChange &change : changes)
        if (const auto done = revert(transaction, change, result); !done)
            return done.error();
    return result;
}

Result<UndoResult> UndoWriter::undoDeletion(Transaction &transaction, const ClientEntryId &id)
{
    const auto entry = m_context.entries.find(id);
    if (!entry)
        return entry.error();
    const auto operations = m_context.queue.unfinishedOperations(id);
    if (!operations)
        return operations.error();
    if (!*entry || operations->isEmpty() || !isPendingDeletion(operations->last()))
        return staleError(QStringLiteral("the entry has no pending deletion"));
    return revert(transaction, {EntryChange{id, (*entry)->fields, std::nullopt}});
}

Result<void> UndoWriter::revert(Transaction &transaction, const EntryChange &change, UndoResult &result)
{
    const auto stored = m_context.entries.find(change.id);
    if (!stored)
        return stored.error();
    if (!change.after)
        return *stored ? restoreDeleted(transaction, change, **stored, result)
                       : recreate(transaction, change, result);
    if (!*stored || (*stored)->deleted)
        return {};
    const Entry &entry = **stored;
    // What others made of other fields since stays; what they made of the same ones is in conflict with it.
    const MergeResult merged =
        mergeFields(*change.after, change.before.value_or(*change.after), entry.fields);
    const std::optional<EntryFields> restored = change.before ? std::optional(merged.fields) : std::nullopt;
    const bool isChangedSince = !merged.isConflictFree() || (!restored && entry.fields != change.after);
    const auto pending = m_writer.pendingOperations(change.id);
    if (!pending)
        return pending.error();
    const bool isSynced = entry.server && pending->operations.isEmpty();
    if (restored == entry.fields || (isChangedSince && !isSynced))
        return {};
    const Mutation mutation =
        isChangedSince ? conflictingUndoMutation(restored, change, entry) : undoMutation(restored, entry);
    if (pending->hasConflict() && !cancelsLastOperation(mutation, entry.server, *pending))
        return acceptServerState(transaction, change, entry, *pending, result);
    if (const auto written = m_writer.write(transaction, entry, mutation, *pending); !written)
        return written;
    result.changes.append({change.id, entry.fields, restored});
    return {};
}

/// Without a change that is in conflict the other side stays. Where more stands here than that change, or
/// nothing there, the person decides.
Result<void> UndoWriter::acceptServerState(Transaction &transaction, const EntryChange &change,
                                           const Entry &entry, const PendingOperations &pending,
                                           UndoResult &result)
{
    result.hasConflict = !existsOnServer(entry.server) || pending.operations.size() > 1 ||
                         change.before != pending.head()->base;
    if (result.hasConflict)
        return {};
    if (const auto replaced = m_context.replaceOperations(transaction, change.id, nullptr); !replaced)
        return replaced;
    result.changes.append({change.id, change.after, change.before});
    return m_context.updateSyncStatus(transaction, change.id, RevisionReason::Edited);
}

/// What is shown as deleted, since the server has not said yet that it is.
Result<void> UndoWriter::restoreDeleted(Transaction &transaction, const EntryChange &deletion,
                                        const Entry &entry, UndoResult &result)
{
    const auto pending = m_writer.pendingOperations(deletion.id);
    if (!pending)
        return pending.error();
    if (!entry.deleted || entry.fields != *deletion.before || pending->operations.isEmpty())
        return {};
    const Mutation mutation = undoMutation(deletion.before, entry);
    if (!cancelsLastOperation(mutation, entry.server, *pending)) {
        if (pending->hasConflict())
            return acceptServerState(transaction, deletion, entry, *pending, result);
        if (isDeletionInFlight(mutation, *pending) && !pending->isRejected()) // which any change gives up
            if (const auto canceled = m_writer.requestCancel(transaction, pending->operations.last());
                !canceled)
                return canceled;
    }
    if (const auto written = m_writer.write(transaction, entry, mutation, *pending); !written)
        return written;
    result.changes.append({deletion.id, std::nullopt, deletion.before});
    return {};
}

/// What is gone. Where the server had it, that keeps a tombstone: only who knows its version may bring the
/// entry back, else the id is spent.
Result<void> UndoWriter::recreate(Transaction &transaction, const EntryChange &deletion, UndoResult &result)
{
    const auto operations = m_context.queue.operationsOf(deletion.id);
    if (!operations)
        return operations.error();
    if (const auto tombstone = tombstoneOf(*operations)) {
        const Entry deleted{deletion.id, *deletion.before, true, tombstone, {}};
        if (const auto inserted = m_context.entries.insert(transaction, deleted); !inserted)
            return inserted;
        result.changes.append({deletion.id, std::nullopt, deletion.before});
        return m_writer.write(transaction, deleted, undoMutation(deletion.before, deleted), {});
    }
    const auto needsNewId = mayBeKnownToServer(deletion.id);
    if (!needsNewId)
        return needsNewId.error();
    const ClientEntryId id = *needsNewId ? ClientEntryId::random(m_context.random) : deletion.id;
    if (const auto added = m_writer.add(transaction, id, *deletion.before); !added)
        return added;
    result.changes.append({id, std::nullopt, deletion.before});
    if (id != deletion.id)
        result.renamed.append({deletion.id, id});
    return {};
}

Result<bool> UndoWriter::mayBeKnownToServer(const ClientEntryId &id) const
{
    if (m_context.account.isLocalOnly())
        return false;
    const auto operations = m_context.queue.operationsOf(id);
    if (!operations)
        return operations.error();
    for (const Operation &operation : *operations) {
        const auto delivery = m_context.attempts.deliveryStatus(operation.id);
        if (!delivery)
            return delivery.error();
        if (delivery->hasFinalResponse || delivery->mayHaveArrived)
            return true;
    }
    // Otherwise what the entry began with is forgotten by now.
    return operations->isEmpty() || operations->first().type != OperationType::CreateEntry;
}

} // namespace daybook
