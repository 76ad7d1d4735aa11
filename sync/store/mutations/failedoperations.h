#pragma once

#include "sync/store/mutations/mutationwriter.h"

namespace daybook {

/// Retries, discards or replaces operations that are rejected, backing off, in conflict or quarantined.
///
/// The corresponding EntryStore functions document the behavior. Use this class only in the thread that owns
/// its StoreContext.
class FailedOperations
{
public:
    explicit FailedOperations(StoreContext &context) : m_context(context), m_writer(context) {}

    Result<void> retry(Transaction &transaction, const ClientEntryId &id);
    /// Retries the entry's operation if its last error is still \p errorCode; otherwise returns false.
    Result<bool> retryIfErrorIs(Transaction &transaction, const ClientEntryId &id, const QString &errorCode);
    Result<void> discard(Transaction &transaction, const ClientEntryId &id);
    Result<void> sendAsNew(Transaction &transaction, const ClientEntryId &id);
    /// Returns true if the entry's first operation may have been executed without the client receiving a
    /// response.
    Result<bool> mayHaveArrived(const ClientEntryId &id) const;
    /// Finishes a canceled operation that the server did not execute. If later operations exist, one new
    /// operation supersedes all of them; otherwise the operation is discarded.
    Result<void> replaceCanceled(Transaction &transaction, const ClientEntryId &id);
    /// Requests cancellation of the entry's first operation if a successor is queued behind it. See queue.md.
    Result<void> cancelIfHasSuccessor(Transaction &transaction, const ClientEntryId &id);
    /// Cancels the failed first operation of an entry if a deletion is queued behind it. See queue.md.
    Result<void> unblockDeletion(Transaction &transaction, const ClientEntryId &id);
    /// Requeues quarantined operations that have become readable, and unblocks deletions.
    /// Runs its own transactions, and takes the write lock only if it finds such operations.
    Result<void> recheckBlocked();

private:
    Result<void> recheck(Transaction &transaction, const ClientEntryId &id);
    Result<void> discardPossiblyDelivered(Transaction &transaction, const Operation &head,
                                          const Entry &entry);

    StoreContext &m_context;
    MutationWriter m_writer;
};

} // namespace daybook
