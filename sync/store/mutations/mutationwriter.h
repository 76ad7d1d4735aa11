#pragma once

#include "sync/record/conflict.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/store/mutations/undohistory.h"
#include "sync/store/storecontext.h"

namespace daybook {

/// The server's version of what is shown; empty where it has none.
std::optional<qint64> serverVersion(const Entry &entry);

/// Writes what a person wants of an entry: the entry, its past and its operations. In the local-only account
/// there are no operations. **Thread:** that of the tables.
class MutationWriter
{
public:
    explicit MutationWriter(StoreContext &context) : m_context(context) {}

    /// What an intent changed, as far as it can be taken back: nothing where it changed nothing, or what was
    /// in conflict, since that could write over the other side.
    using UndoableChange = std::optional<EntryChange>;
    Result<void> add(Transaction &transaction, const ClientEntryId &id, const EntryFields &fields,
                     bool mayExistOnServer = false);
    Result<UndoableChange> edit(Transaction &transaction, const EntryEdit &edit);
    Result<UndoableChange> remove(Transaction &transaction, const ClientEntryId &id);
    /// What is kept apart becomes the entry \p apart. Stale where the entry is not in conflict any more, or
    /// with another version than was decided about.
    Result<void> resolveConflict(Transaction &transaction, const ConflictResolution &resolution,
                                 const ClientEntryId &copyId);

    /// What stands between the entry and the server.
    Result<PendingOperations> pendingOperations(const ClientEntryId &id) const;
    /// An edit or a deletion, also of what is shown as deleted: that comes back or stays so.
    Result<void> write(Transaction &transaction, const Entry &before, const Mutation &mutation,
                       const PendingOperations &pending);
    /// With the same id: the server replays what it did, and does not remember that it refused.
    Result<void> requeue(Transaction &transaction, const Operation &operation);
    /// Whether the server has it decides how things go on, so it is asked soon.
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
