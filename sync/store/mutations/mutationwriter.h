#pragma once

#include "sync/record/conflict.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/store/mutations/undohistory.h"
#include "sync/store/storecontext.h"

namespace daybook {

/// Returns the version of the entry's server state, or an empty value if there is none.
std::optional<qint64> serverVersion(const Entry &entry);

/// Writes a mutation to the entry, its revisions and its operation queue. The local-only account has no
/// operations.
///
/// Use it only in the thread that owns its StoreContext.
class MutationWriter
{
public:
    explicit MutationWriter(StoreContext &context) : m_context(context) {}

    /// The change to record for undo. It is empty if nothing changed, or if the entry was in conflict,
    /// because undo could then overwrite the server's side.
    using UndoableChange = std::optional<EntryChange>;
    /// Inserts a new entry and queues its create. See Operation::mayExistOnServer for \p mayExistOnServer.
    Result<void> add(Transaction &transaction, const ClientEntryId &id, const EntryFields &fields,
                     bool mayExistOnServer = false);
    Result<UndoableChange> edit(Transaction &transaction, const EntryEdit &edit);
    Result<UndoableChange> remove(Transaction &transaction, const ClientEntryId &id);
    /// Applies \p resolution. If it keeps both versions, the copy is added as entry \p copyId.
    ///
    /// Fails with Stale if the conflict no longer exists or the server version has changed.
    Result<void> resolveConflict(Transaction &transaction, const ConflictResolution &resolution,
                                 const ClientEntryId &copyId);

    Result<PendingOperations> pendingOperations(const ClientEntryId &id) const;
    /// Applies \p mutation to the entry \p before, which may be locally deleted, and queues the resulting
    /// operation.
    Result<void> write(Transaction &transaction, const Entry &before, const Mutation &mutation,
                       const PendingOperations &pending);
    /// Makes \p operation pending again. It keeps its id, because the server replays executed operations and
    /// does not store rejections.
    Result<void> requeue(Transaction &transaction, const Operation &operation);
    /// Marks \p head for cancellation on the server and makes it ready immediately, because later operations
    /// depend on the outcome.
    Result<void> requestCancel(Transaction &transaction, const Operation &head);

private:
    Result<Entry> visibleEntry(const ClientEntryId &id) const;
    Result<void> saveRevisions(Transaction &transaction, const Entry &before, const Mutation &mutation,
                               const PendingOperations &pending);
    Result<void> enqueue(Transaction &transaction, const Entry &before, const Mutation &mutation,
                         const PendingOperations &pending);

    StoreContext &m_context;
};

} // namespace daybook
