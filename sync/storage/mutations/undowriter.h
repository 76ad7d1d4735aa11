#pragma once

#include "sync/record/history/undohistory.h"
#include "sync/storage/mutations/mutationwriter.h"

#include <utility>

namespace daybook {

/// The result of reverting changes. A change is skipped if its record has been modified since.
struct UndoResult
{
    QList<RecordChange> changes; ///< the inverse changes that were applied

    void operator+=(const UndoResult &other);
    /// Returns a Stale error unless all \p requestedCount changes were reverted.
    Result<void> toResult(qsizetype requestedCount) const;
};

/// Reverts changes by writing their inverse as a new mutation. See "Undo and redo" in queue.md.
///
/// Use it only in the thread that owns its StoreContext.
class UndoWriter
{
public:
    UndoWriter(StoreContext &context, MutationWriter &writer) : m_context(context), m_writer(writer) {}

    /// Reverts each of the \p changes that can still be reverted, and skips the others. They belong to one
    /// mutation of \p kind.
    Result<UndoResult> revert(Transaction &transaction, MutationKind kind,
                              const QList<RecordChange> &changes);
    /// Restores the record \p id and adds the change to \p result. Skips a record that is not deleted.
    Result<void> undoDeletion(Transaction &transaction, const RecordId &id, const MutationTarget &target,
                              UndoResult &result);

private:
    Result<void> revert(Transaction &transaction, MutationKind kind, const RecordChange &change,
                        const MutationTarget &target, UndoResult &result);
    Result<void> restoreDeleted(Transaction &transaction, const RecordChange &deletion,
                                const MutationTarget &target, UndoResult &result);
    Result<void> recreate(Transaction &transaction, const RecordChange &deletion, UndoResult &result);

    StoreContext &m_context;
    MutationWriter &m_writer;
};

} // namespace daybook
