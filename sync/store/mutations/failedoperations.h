#pragma once

#include "sync/store/mutations/mutationwriter.h"

namespace daybook {

/// What a person does about a change that does not go on: refused, waiting or in conflict. **Thread:** that
/// of the tables.
class FailedOperations
{
public:
    explicit FailedOperations(StoreContext &context) : m_context(context), m_writer(context) {}

    Result<void> retry(Transaction &transaction, const ClientEntryId &id);
    /// False where it is not this code any more that holds the entry.
    Result<bool> retryRejected(Transaction &transaction, const ClientEntryId &id, const QString &errorCode);
    Result<void> discard(Transaction &transaction, const ClientEntryId &id);
    Result<void> sendAsNew(Transaction &transaction, const ClientEntryId &id);
    /// Whether the entry has a change that was sent without an answer.
    Result<bool> mayHaveArrived(const ClientEntryId &id) const;
    /// The server did not do what was given up: what the person wants by now takes over from it, if anything.
    Result<void> replaceCanceled(Transaction &transaction, const ClientEntryId &id);
    /// Marks the first operation of an entry for withdrawal if a successor is queued behind it. See queue.md.
    Result<void> cancelIfSuperseded(Transaction &transaction, const ClientEntryId &id);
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
