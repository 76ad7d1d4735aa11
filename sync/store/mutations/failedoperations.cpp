#include "sync/store/mutations/failedoperations.h"

#include "sync/queue/payload.h"
#include "sync/record/merge.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/transaction.h"
#include "sync/store/mutations/changeapplier.h"
#include "sync/testhooks/mutant.h"

namespace daybook {

namespace {

/// Returns true if the entry's only unfinished operation is already being canceled.
bool isOnlyCancellationPending(const PendingOperations &pending)
{
    return pending.operations.size() == 1 && pending.head()->cancelRequested;
}

/// Returns the local fields, merged with the fields that only the server changed if the entry is in conflict.
/// A server version older than the merge base comes from a restored server and is not a change.
EntryFields fieldsToResend(const Entry &entry, const PendingOperations &pending)
{
    const Operation &head = *pending.head();
    const bool isServerNewer = existsOnServer(entry.server) && entry.server->version > head.baseVersion;
    if (!isServerNewer || !pending.hasConflict() || !head.base)
        return entry.fields;
    return mergeFields(*head.base, entry.fields, entry.server->fields).fields;
}

bool isRetryable(const Operation &head)
{
    return head.state == OperationState::PermanentFailed || head.state == OperationState::RetryWaiting;
}

/// Returns the merge base of \p head as an entry if a restored server has lost that state, so that only this
/// device has it. Returns an empty value in a conflict, where the user can choose the server state.
std::optional<Entry> lostMergeBase(const Operation &head, const Entry &entry)
{
    const bool isLost = !entry.server || entry.server->version < head.baseVersion;
    const bool isRestored = existsOnServer(entry.server) && entry.server->fields == head.base;
    if (!isLost || isRestored || !head.base || head.state == OperationState::Conflict)
        return {};
    return Entry{entry.id, *head.base, false, entry.server, {}};
}

Result<void> checkDiscardable(const PendingOperations &pending)
{
    if (pending.head() == nullptr || (isOnlyCancellationPending(pending) && !pending.isQuarantined()))
        return staleError(QStringLiteral("the entry has no change to discard"));
    return {};
}

} // namespace

Result<void> FailedOperations::retry(Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto head, m_context.queue.head(id));
    if (!head || !isRetryable(*head))
        return staleError(QStringLiteral("the entry has no change to retry"));
    TRY(m_writer.requeue(transaction, *head));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Edited);
}

Result<bool> FailedOperations::retryIfErrorIs(Transaction &transaction, const ClientEntryId &id,
                                              const QString &errorCode)
{
    TRY_ASSIGN(const auto head, m_context.queue.head(id));
    if (!head || !isRetryable(*head) || head->lastErrorCode != errorCode)
        return false;
    TRY(retry(transaction, id));
    return true;
}

Result<void> FailedOperations::discard(Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    TRY(checkDiscardable(pending));
    TRY_ASSIGN(const auto entry, m_context.entries.find(id));
    if (!entry)
        return corruptRowError(QStringLiteral("an operation refers to a missing entry"));
    const Operation &head = *pending.head();
    // A quarantined operation cannot be leased for cancellation. If the server executed it, the next pull
    // delivers the change.
    if (pending.mayHaveArrived && !pending.isQuarantined() && !isMutant(Mutant::DiscardWithoutReceipt))
        return discardPossiblyDelivered(transaction, head, *entry);
    TRY(m_context.queue.finishAll(transaction, id, OperationState::Discarded, {}, m_context.clock.now()));
    const auto lost = lostMergeBase(head, *entry);
    if (!lost)
        return m_context.updateSyncStatus(transaction, id, RevisionReason::Discarded);
    TRY(m_context.updateLocalState(transaction, *entry, lost->fields, RevisionReason::Discarded));
    return ChangeApplier(m_context).enqueueLostRecord(transaction, *lost);
}

Result<bool> FailedOperations::mayHaveArrived(const ClientEntryId &id) const
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    return pending.mayHaveArrived;
}

/// Reverts the local state immediately and requests cancellation. If the server has executed the operation,
/// Reconciler later queues a compensating operation.
Result<void> FailedOperations::discardPossiblyDelivered(Transaction &transaction, const Operation &head,
                                                        const Entry &entry)
{
    const auto lost = lostMergeBase(head, entry);
    TRY(lost ? m_context.updateLocalState(transaction, entry, lost->fields, RevisionReason::Discarded)
             : m_context.revertLocalState(transaction, head, entry, RevisionReason::Discarded));
    TRY(m_context.queue.discardUnsent(transaction, head.entryId, m_context.clock.now()));
    TRY(m_writer.requestCancel(transaction, head));
    if (lost) // Resend the lost state after the canceled operation.
        TRY(m_context.queue.append(transaction,
                                   makeOperation(*lost, m_context.random, m_context.clock.now())));
    return m_context.updateSyncStatus(transaction, head.entryId, RevisionReason::Discarded);
}

Result<void> FailedOperations::sendAsNew(Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    if (!pending.isRejected() && !pending.hasConflict())
        return staleError(QStringLiteral("the entry is not rejected or in conflict"));
    TRY_ASSIGN(const auto stored, m_context.entries.find(id));
    if (!stored)
        return corruptRowError(QStringLiteral("an operation refers to a missing entry"));
    const Entry &entry = *stored;
    Mutation mutation{entry.deleted ? std::nullopt : std::optional(fieldsToResend(entry, pending)),
                      entry.fields, serverVersion(entry), false, pending.hasConflict()};
    // If the server already has an imported entry, edits queued behind its create need a merge base.
    if (!entry.deleted && pending.head()->type == OperationType::CreateEntry)
        if (const auto created = payloadFields(*pending.head()))
            mutation.base = *created;
    return m_writer.write(transaction, entry, mutation, pending);
}

Result<void> FailedOperations::replaceCanceled(Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    return pending.operations.size() > 1 ? sendAsNew(transaction, id) : discard(transaction, id);
}

Result<void> FailedOperations::cancelIfHasSuccessor(Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto operations, m_context.queue.unfinishedOperations(id));
    if (operations.size() < 2 || operations.first().cancelRequested)
        return {};
    TRY(m_writer.requestCancel(transaction, operations.first()));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Edited);
}

Result<void> FailedOperations::unblockDeletion(Transaction &transaction, const ClientEntryId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    if (pending.operations.size() < 2 || pending.operations.last().type != OperationType::DeleteEntry)
        return {};
    if (pending.isRejected())
        return sendAsNew(transaction, id);
    // The deletion targets the server's entry, so only the user may discard it.
    if (pending.head()->mayExistOnServer)
        return {};
    const bool isFailedCreate = pending.head()->type == OperationType::CreateEntry &&
                                (pending.hasConflict() || pending.isQuarantined());
    // If the create may have been executed, discarding the deletion would bring the entry back.
    return isFailedCreate && !pending.mayHaveArrived ? discard(transaction, id) : Result<void>();
}

Result<void> FailedOperations::recheckBlocked()
{
    TRY_ASSIGN(const auto quarantined, m_context.queue.quarantined());
    TRY_ASSIGN(const auto blockers, m_context.queue.deletionBlockers());
    QList<ClientEntryId> ids;
    for (const Operation &operation : blockers)
        ids.append(operation.entryId);
    for (const Operation &operation : quarantined)
        if (isReadable(operation))
            ids.append(operation.entryId);
    const auto recheckBatch = [this](Transaction &transaction,
                                     const QList<ClientEntryId> &batch) -> Result<bool> {
        for (const ClientEntryId &id : batch)
            TRY(recheck(transaction, id));
        return true;
    };
    return inBatches(*m_context.connection, ids, recheckBatch, [](const QList<ClientEntryId> &, bool) {});
}

Result<void> FailedOperations::recheck(Transaction &transaction, const ClientEntryId &id)
{
    // Read again under the write lock, because another process may be starting at the same time.
    TRY_ASSIGN(const auto head, m_context.queue.head(id));
    if (!head || head->state != OperationState::Quarantined || !isReadable(*head))
        return unblockDeletion(transaction, id);
    TRY(m_writer.requeue(transaction, *head));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Edited);
}

} // namespace daybook
