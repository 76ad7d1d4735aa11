#pragma once

#include "sync/storage/mutations/mutationwriter.h"

namespace daybook {

/// Retries, discards or replaces operations that are rejected, backing off, in conflict or quarantined.
///
/// The corresponding RecordStore functions document the behavior. Use this class only in the thread that owns
/// its StoreContext.
class FailedOperations
{
public:
    explicit FailedOperations(StoreContext &context) : m_context(context), m_writer(context) {}

    Result<void> retry(Transaction &transaction, const RecordId &id);
    /// Returns true if the record's first operation can be retried and its last error is \p errorCode.
    Result<bool> hasFailedWith(const RecordId &id, const QString &errorCode) const;
    Result<void> discard(Transaction &transaction, const RecordId &id);
    Result<void> sendAsNew(Transaction &transaction, const RecordId &id);
    /// Returns true if the record's first operation may have been executed without the client receiving a
    /// response.
    Result<bool> mayHaveArrived(const RecordId &id) const;
    /// Finishes a canceled operation that the server did not execute. If later operations exist, one new
    /// operation supersedes all of them; otherwise the operation is discarded.
    Result<void> replaceCanceled(Transaction &transaction, const RecordId &id);
    /// Requests cancellation of the record's first operation if a successor is queued behind it. See
    /// queue.md.
    Result<void> cancelIfHasSuccessor(Transaction &transaction, const RecordId &id);
    /// Lets the later operations of a record replace its first operation, which is not in flight, as if the
    /// server had rejected it. Returns false if that operation cannot be skipped.
    Result<bool> skipHead(Transaction &transaction, const RecordId &id);
    /// Cancels the first of the \p pending operations without discarding its change, so that an unsent
    /// operation replaces it. Returns false if it cannot be canceled.
    Result<bool> cancelAndRepeat(Transaction &transaction, const PendingOperations &pending);
    /// Replaces the operations of a record with \p operations, each under a new id, without combining them.
    Result<void> renewOperations(Transaction &transaction, const QList<Operation> &operations);
    /// Queues the finished \p create as a cancellation request, because its record has appeared on the
    /// server.
    ///
    /// The database may be an older copy, in which the create was still unsent. If the server has a receipt
    /// for it, Reconciler deletes the record; otherwise the record comes from another device and is kept.
    Result<void> cancelAgain(Transaction &transaction, Operation create);
    /// Cancels the failed first operation of a record if a deletion is queued behind it. See queue.md.
    Result<void> unblockDeletion(Transaction &transaction, const RecordId &id);
    /// Requeues quarantined operations that have become readable, retries postponed merges, and unblocks
    /// deletions.
    /// Runs its own transactions, and takes the write lock only if it finds such operations.
    Result<void> recheckBlocked();
    /// Implements SyncStore::retryWithinLimits(). Runs its own transactions.
    Result<QList<RecordId>> retryWithinLimits(const QByteArray &limits);

private:
    Result<void> recheck(Transaction &transaction, const RecordId &id);
    Result<void> sendLocalState(Transaction &transaction, const PendingOperations &pending);
    Result<void> discardBehindUpload(Transaction &transaction, const QList<Operation> &operations,
                                     const Record &record);
    Result<void> discardPossiblyDelivered(Transaction &transaction, const Operation &head,
                                          const Record &record);

    StoreContext &m_context;
    MutationWriter m_writer;
};

} // namespace daybook
