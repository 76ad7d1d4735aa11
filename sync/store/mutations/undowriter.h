#pragma once

#include "sync/store/mutations/mutationwriter.h"
#include "sync/store/mutations/undohistory.h"

#include <utility>

namespace daybook {

/// What became of changes that were to be taken back. The others are left alone, since what is shown is not
/// what they made of it.
struct UndoResult
{
    QList<EntryChange> changes;                             ///< what took them back
    QList<std::pair<ClientEntryId, ClientEntryId>> renamed; ///< came back as a new entry
    bool hasConflict = false; ///< one is left alone since a person has to decide about it first

    void operator+=(const UndoResult &other);
    /// Stale unless all of the \p wanted changes were taken back.
    Result<void> toResult(qsizetype requestedCount) const;
};

/// Takes intents back: each as an intent of its own, provided that nobody changed the entry since.
/// **Thread:** that of the tables.
class UndoWriter
{
public:
    UndoWriter(StoreContext &context, MutationWriter &writer) : m_context(context), m_writer(writer) {}

    Result<UndoResult> revert(Transaction &transaction, const QList<EntryChange> &changes);
    /// Undoes the pending deletion of entry \p id. Fails with Stale if there is none.
    Result<UndoResult> undoDeletion(Transaction &transaction, const ClientEntryId &id);

private:
    Result<void> revert(Transaction &transaction, const EntryChange &change, UndoResult &result);
    Result<void> acceptServerState(Transaction &transaction, const EntryChange &change, const Entry &entry,
                                   const PendingOperations &pending, UndoResult &result);
    Result<void> restoreDeleted(Transaction &transaction, const EntryChange &deletion, const Entry &entry,
                                UndoResult &result);
    Result<void> recreate(Transaction &transaction, const EntryChange &deletion, UndoResult &result);
    Result<bool> mayBeKnownToServer(const ClientEntryId &id) const;

    StoreContext &m_context;
    MutationWriter &m_writer;
};

} // namespace daybook
