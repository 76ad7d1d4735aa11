#include "sync/storage/mutations/failedoperations.h"

#include "sync/internal/protocol/configmessages.h"
#include "sync/record/merge.h"
#include "sync/storage/mutations/reconciler.h"
#include "sync/storage/queue/lease.h"
#include "sync/storage/queue/payload.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/transaction.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns true if the record's only unfinished operation is already being canceled.
bool isOnlyCancellationPending(const PendingOperations &pending)
{
    return pending.operations.size() == 1 && pending.head()->cancelRequested;
}

/// Returns the local fields, merged with the fields that only the server changed if the record is in
/// conflict.
Fields fieldsToResend(const Record &record, const PendingOperations &pending)
{
    const Operation &head = *pending.head();
    const bool isServerNewer = existsOnServer(record.server) && record.server->version > head.baseVersion;
    if (!isServerNewer || !pending.hasConflict() || !head.base)
        return record.fields;
    const Fields merged =
        mergeFields(record.collection, *head.base, record.fields, record.server->fields).fields;
    return record.collection.check(merged) ? merged : record.fields;
}

bool isRetryable(const Operation &head)
{
    return head.state == OperationState::PermanentFailed || head.state == OperationState::RetryWaiting;
}

Result<void> checkDiscardable(const PendingOperations &pending)
{
    if (pending.head() == nullptr || (isOnlyCancellationPending(pending) && !pending.isQuarantined()))
        return staleError(u"the record has no change to discard"_s);
    return {};
}

} // namespace

Result<void> FailedOperations::retry(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto head, m_context.queue.head(id));
    if (!head || !isRetryable(*head))
        return staleError(u"the record has no change to retry"_s);
    TRY(m_writer.requeue(transaction, *head));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Edited);
}

Result<bool> FailedOperations::hasFailedWith(const RecordId &id, const QString &errorCode) const
{
    TRY_ASSIGN(const auto head, m_context.queue.head(id));
    return head && isRetryable(*head) && head->lastErrorCode == errorCode;
}

Result<void> FailedOperations::discard(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    TRY(checkDiscardable(pending));
    TRY_ASSIGN(const auto record, m_context.records.find(id));
    if (!record)
        return corruptRowError(u"an operation refers to a missing record"_s);
    const Operation &head = *pending.head();
    if (conflictsWithUpload(pending.operations, head) && head.fields && !pending.hasConflict() &&
        !pending.isQuarantined())
        return discardBehindUpload(transaction, pending.operations, *record);
    // A quarantined operation cannot be leased for cancellation. If the server executed it, the next pull
    // delivers the change.
    if (pending.mayHaveArrived && !pending.isQuarantined())
        return discardPossiblyDelivered(transaction, head, *record);
    TRY(m_context.queue.finishAll(transaction, id, OperationState::Discarded, {}, m_context.clock.now()));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Discarded);
}

Result<bool> FailedOperations::mayHaveArrived(const RecordId &id) const
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    return pending.mayHaveArrived;
}

/// Keeps the upload that is the first of \p operations, because the user has not seen its state.
Result<void> FailedOperations::discardBehindUpload(Transaction &transaction,
                                                   const QList<Operation> &operations, const Record &record)
{
    for (const Operation &operation : operations.sliced(1))
        TRY(m_context.queue.supersedeUnsent(transaction, operation, {}, m_context.clock.now()));
    TRY(m_context.updateLocalState(transaction, record, operations.first().fields,
                                   RevisionReason::Discarded));
    return m_context.updateSyncStatus(transaction, record.id, RevisionReason::Discarded);
}

/// Reverts the local state immediately and requests cancellation. If the server has executed the operation,
/// Reconciler later queues a compensating operation.
Result<void> FailedOperations::discardPossiblyDelivered(Transaction &transaction, const Operation &head,
                                                        const Record &record)
{
    TRY(m_context.revertLocalState(transaction, head, record, RevisionReason::Discarded));
    TRY(m_context.queue.discardUnsent(transaction, head.recordId, m_context.clock.now()));
    TRY(m_writer.requestCancel(transaction, head));
    return m_context.updateSyncStatus(transaction, head.recordId, RevisionReason::Discarded);
}

Result<void> FailedOperations::sendAsNew(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    if (!pending.isRejected() && !pending.hasConflict())
        return staleError(u"the record is not rejected or in conflict"_s);
    if (pending.isRejected() && !pending.mayHaveArrived &&
        conflictsWithUpload(pending.operations, *pending.head()))
        return renewOperations(transaction, pending.operations);
    return sendLocalState(transaction, pending);
}

Result<bool> FailedOperations::skipHead(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(auto pending, m_writer.pendingOperations(id));
    if (pending.operations.size() < 2 || conflictsWithUpload(pending.operations, *pending.head()))
        return false;
    if (pending.mayHaveArrived) {
        TRY(cancelIfHasSuccessor(transaction, id));
    } else {
        pending.operations.first().state = OperationState::PermanentFailed; // Selects the rule of coalesce().
        TRY(sendLocalState(transaction, pending));
    }
    return true;
}

Result<bool> FailedOperations::cancelAndRepeat(Transaction &transaction, const PendingOperations &pending)
{
    const Operation &head = *pending.head();
    if (conflictsWithUpload(pending.operations, head))
        return false;
    if (pending.operations.size() == 1) { // A cancellation without a successor discards the change.
        const Operation repetition =
            makeOperation(head.collection, head.fields ? OperationType::Update : OperationType::Delete,
                          head.recordId, head.fields, std::nullopt, head.fields ? head.fields : head.base,
                          m_context.random, m_context.clock.now());
        TRY(m_context.queue.append(transaction, repetition));
    }
    TRY(cancelIfHasSuccessor(transaction, head.recordId));
    return true;
}

/// Supersedes the \p pending operations, whose first has failed, with one that sends the local state.
Result<void> FailedOperations::sendLocalState(Transaction &transaction, const PendingOperations &pending)
{
    TRY_ASSIGN(const auto stored, m_context.records.find(pending.head()->recordId));
    if (!stored)
        return corruptRowError(u"an operation refers to a missing record"_s);
    const Record &record = *stored;
    if (!record.deleted)
        TRY(checkResolvable(*pending.head()));
    Mutation mutation{record.deleted ? std::nullopt : std::optional(fieldsToResend(record, pending)),
                      record.fields, serverVersion(record), false, pending.hasConflict()};
    // If the server already has an inserted record, edits queued behind its create need a merge base.
    if (!record.deleted && pending.head()->type == OperationType::Create)
        mutation.base = pending.head()->fields.value_or(mutation.base);
    return m_writer.write(transaction, record, mutation, pending);
}

Result<void> FailedOperations::renewOperations(Transaction &transaction, const QList<Operation> &operations)
{
    const RecordId &id = operations.first().recordId;
    for (const Operation &previous : operations) {
        Operation renewed =
            makeOperation(previous.collection, previous.type, id, previous.fields, previous.baseVersion,
                          previous.base, m_context.random, m_context.clock.now());
        renewed.mayExistOnServer = previous.mayExistOnServer;
        renewed.yieldsToServer = previous.yieldsToServer;
        renewed.isShared = previous.isShared;
        TRY(&previous == &operations.first() ? m_context.replaceOperations(transaction, id, &renewed)
                                             : m_context.queue.append(transaction, renewed));
    }
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Edited);
}

Result<void> FailedOperations::replaceCanceled(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    return pending.operations.size() > 1 ? sendAsNew(transaction, id) : discard(transaction, id);
}

Result<void> FailedOperations::cancelIfHasSuccessor(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto operations, m_context.queue.unfinishedOperations(id));
    if (operations.size() < 2 || operations.first().cancelRequested)
        return {};
    if (conflictsWithUpload(operations, operations.first()))
        return {};
    TRY(m_writer.requestCancel(transaction, operations.first()));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Edited);
}

Result<void> FailedOperations::cancelAgain(Transaction &transaction, Operation create)
{
    TRY(m_context.finished.remove(transaction, create));
    create.state = OperationState::Pending;
    create.lastErrorCode.clear();
    TRY(m_context.queue.append(transaction, create));
    // Record the attempt that the lost copy of the database may have made.
    TRY_ASSIGN(const auto queued, m_context.queue.head(create.recordId));
    const Instant now = m_context.clock.now();
    Operation canceled = *queued;
    canceled.attemptCount = 1;
    canceled.firstAttemptAt = now;
    canceled.cancelRequested = true;
    TRY(m_context.queue.transition(transaction, *queued, canceled));
    TRY(m_context.attempts.addUnknownAttempt(transaction, canceled, now));
    return m_context.updateSyncStatus(transaction, canceled);
}

Result<void> FailedOperations::unblockDeletion(Transaction &transaction, const RecordId &id)
{
    TRY_ASSIGN(const auto pending, m_writer.pendingOperations(id));
    if (pending.operations.size() < 2 || pending.operations.last().type != OperationType::Delete)
        return {};
    if (pending.isRejected() && !conflictsWithUpload(pending.operations, *pending.head()))
        return sendAsNew(transaction, id);
    if (pending.isOverQuota())
        return cancelIfHasSuccessor(transaction, id);
    // The deletion targets the server's record, so only the user may discard it.
    if (pending.head()->mayExistOnServer)
        return {};
    const bool isUnreadableCreate = pending.head()->type == OperationType::Create && pending.isQuarantined();
    // If the create may have been executed, discarding the deletion would bring the record back.
    return isUnreadableCreate && !pending.mayHaveArrived ? discard(transaction, id) : Result<void>();
}

Result<void> FailedOperations::recheckBlocked()
{
    TRY_ASSIGN(const auto quarantined, m_context.queue.quarantined());
    TRY_ASSIGN(const auto blockers, m_context.queue.deletionBlockers());
    TRY_ASSIGN(const auto postponed, m_context.queue.failedWith(clientcode::outdated));
    QList<RecordId> ids;
    for (const QList<Operation> operations = blockers + postponed; const Operation &operation : operations)
        ids.append(operation.recordId);
    for (const Operation &operation : quarantined)
        if (isReadable(operation))
            ids.append(operation.recordId);
    const auto recheckBatch = [this](Transaction &transaction, const QList<RecordId> &batch) -> Result<bool> {
        for (const RecordId &id : batch)
            TRY(recheck(transaction, id));
        return true;
    };
    return inBatches(*m_context.connection, ids, recheckBatch, [](const QList<RecordId> &, bool) {});
}

Result<QList<RecordId>> FailedOperations::retryWithinLimits(const QByteArray &limits)
{
    TRY_ASSIGN(const auto rejected, m_context.queue.failedWith(clientcode::exceedsServerLimit));
    QList<RecordId> ids;
    for (const Operation &operation : rejected) {
        if (!exceedsRecordLimits(operation.collection, operation.fields.value_or(Fields()), limits))
            ids += operation.recordId;
    }
    const auto retryBatch = [this](Transaction &transaction, const QList<RecordId> &batch) -> Result<bool> {
        for (const RecordId &id : batch) {
            TRY_ASSIGN(const bool isUnchanged, hasFailedWith(id, clientcode::exceedsServerLimit));
            if (isUnchanged)
                TRY(retry(transaction, id));
        }
        return true;
    };
    TRY(inBatches(*m_context.connection, ids, retryBatch, [](const QList<RecordId> &, bool) {}));
    return ids;
}

Result<void> FailedOperations::recheck(Transaction &transaction, const RecordId &id)
{
    // Read again under the write lock, because another process may be starting at the same time.
    TRY_ASSIGN(const auto head, m_context.queue.head(id));
    if (head && isMergePostponed(*head))
        return Reconciler(m_context).retryPostponedMerge(transaction, *head);
    if (!head || head->state != OperationState::Quarantined || !isReadable(*head))
        return unblockDeletion(transaction, id);
    TRY(m_writer.requeue(transaction, *head));
    return m_context.updateSyncStatus(transaction, id, RevisionReason::Edited);
}

} // namespace daybook
