#pragma once

#include "sync/record/record.h"
#include "sync/record/recordchange.h"
#include "sync/storage/queue/coalescing.h"
#include "sync/storage/tables/storecontext.h"

namespace daybook {

/// Returns the version of the record's server state, or an empty value if there is none.
std::optional<qint64> serverVersion(const Record &record);

/// Returns the id of each of \p changes.
QList<RecordId> idsOf(const QList<RecordChange> &changes);

/// Returns the state of a used id whose record is \p stored, or has been removed.
IdState stateOfUsedId(const std::optional<Record> &stored);

/// Fails with InvalidArgument if \p fields has a field that \p collection does not describe, unless it comes
/// from \p source.
Result<void> checkDescribed(const Collection &collection, const Fields &fields, const Fields &source = {});
/// Fails with InvalidArgument if isMergePostponed() is true for \p head.
Result<void> checkResolvable(const Operation &head);

/// Describes whether another device can have a record with the same id.
enum class RecordOrigin {
    New,     ///< the id was generated for this record
    Copied,  ///< see Operation::mayExistOnServer
    Shared,  ///< see Operation::isShared
    Derived, ///< see Operation::yieldsToServer
};

/// A record as a mutation finds it.
struct MutationTarget
{
    std::optional<Record> record; ///< empty if it does not exist
    PendingOperations pending;

    bool isVisible() const { return record && !record->deleted; }
};

/// Writes a mutation to the record, its revisions and its operation queue. The local-only account has no
/// operations.
///
/// Use it only in the thread that owns its StoreContext.
class MutationWriter
{
public:
    explicit MutationWriter(StoreContext &context) : m_context(context) {}

    /// The change to record for undo. It is empty if nothing changed.
    using UndoableChange = std::optional<RecordChange>;
    /// Inserts a new record and queues its create.
    Result<void> add(Transaction &transaction, const Collection &collection, const RecordId &id,
                     const Fields &fields, RecordOrigin origin = RecordOrigin::New);
    /// Validates \p fields, and adds them under an id that no other device can have.
    Result<RecordChange> create(Transaction &transaction, const Collection &collection, const RecordId &id,
                                const Fields &fields);
    /// The result of insert().
    struct Insertion
    {
        InsertOutcome outcome;
        UndoableChange change = {};
    };
    /// Writes one \p record of RecordStore::insert(), which has an id. \p isUsed is its entry in
    /// RecordTable::usedIds().
    Result<Insertion> insert(Transaction &transaction, const Collection &collection, const NewRecord &record,
                             bool isUsed, const InsertPolicy &policy);
    /// Implements RecordStore::replayEdit().
    Result<UndoableChange> replayEdit(Transaction &transaction, const RecordId &id, const Fields &fields,
                                      qint64 baseVersion);
    Result<UndoableChange> edit(Transaction &transaction, const RecordEdit &edit);
    /// Writes one \p change of RecordStore::apply() that has a merge base.
    Result<UndoableChange> apply(Transaction &transaction, const RecordChange &change,
                                 const MutationTarget &target);
    /// Applies \p resolution. If it keeps both versions, the copy is added as record \p copyId.
    ///
    /// Fails with Stale if the conflict no longer exists or the server version has changed.
    Result<void> resolveConflict(Transaction &transaction, const ConflictResolution &resolution,
                                 const RecordId &copyId);

    /// Returns the record \p id. Fails with NotFound if it is missing or deleted.
    Result<Record> visibleRecord(const RecordId &id) const;
    Result<PendingOperations> pendingOperations(const RecordId &id) const;
    /// Calls \p visit with the index and the current state of each of \p ids, and stops at the first error.
    /// Reads many records per statement, so \p visit must change only the record that it receives.
    Result<void>
    forEachTarget(Transaction &, const QList<RecordId> &ids,
                  const std::function<Result<void>(qsizetype, const MutationTarget &)> &visit) const;
    /// Applies \p mutation to the record \p before, which may be locally deleted, and queues the resulting
    /// operation. \p before must be the current content of its row.
    Result<void> write(Transaction &transaction, const Record &before, Mutation mutation,
                       const PendingOperations &pending);
    /// Makes \p operation pending again. It keeps its id, because the server replays executed operations and
    /// does not store rejections.
    Result<void> requeue(Transaction &transaction, const Operation &operation);
    /// Marks \p head for cancellation on the server and makes it ready immediately, because later operations
    /// depend on the outcome.
    Result<void> requestCancel(Transaction &transaction, const Operation &head);

private:
    Result<bool> restore(Transaction &transaction, const Collection &collection, const NewRecord &record,
                         std::optional<Record> deleted, bool isOwnDeletionRequired);
    Result<void> saveRevisions(Transaction &transaction, const Record &before, const Mutation &mutation);
    Result<UndoableChange> edit(Transaction &transaction, const RecordEdit &edit, const Record &before,
                                const PendingOperations &pending);
    Result<void> enqueue(Transaction &transaction, const Record &before, const Mutation &mutation,
                         const PendingOperations &pending, const CoalescingPlan &plan);
    Result<void> examineAttempts(PendingOperations &pending) const;

    StoreContext &m_context;
};

} // namespace daybook
