#pragma once

#include "sync/core/account.h"
#include "sync/core/progress.h"
#include "sync/record/attempt.h"
#include "sync/record/conflict.h"
#include "sync/record/operation.h"
#include "sync/record/queuediagnostics.h"
#include "sync/record/recorddetails.h"
#include "sync/store/databasehandle.h"
#include "sync/store/mutations/undohistory.h"
#include "sync/store/recordreader.h"

#include <QObject>

#include <functional>
#include <memory>

namespace daybook {

/// Reads and changes the records of one account, in all collections of a Schema.
///
/// Each mutation writes the record and its queued operation in one durable transaction. The local-only
/// account has records but no operations. See queue.md for the rules, and RecordReader for queries.
///
/// The store owns an SQLite connection and must be used only in the thread that created it.
class RecordStore : public QObject, public RecordReader
{
    Q_OBJECT

public:
    /// Opens the account of \p database, creating or migrating the file if necessary.
    ///
    /// Fails with NotFound if the account does not exist. See openDatabase() for the other errors.
    static Result<std::unique_ptr<RecordStore>> open(const DatabaseHandle &database);
    ~RecordStore() override;

    const Account &account() const;
    const Schema &schema() const;
    DatabaseHandle handle() const; ///< opens the same account in another thread

    /// Adds a record and returns its id. The record survives a power failure once the function has returned.
    ///
    /// Fails if \p collection is unknown, or if \p fields is invalid or has a field that is not described.
    /// Nothing is written on failure.
    Result<RecordId> create(const QString &collection, const Fields &fields);
    /// Applies \p edit. If the record's last operation is unsent, the edit is coalesced with it; otherwise a
    /// new operation is queued. An edit that changes nothing queues nothing. If the record is in conflict,
    /// only the local side changes; this also applies to remove(), apply() and undo().
    ///
    /// Fails with NotFound if the record has been deleted.
    Result<void> update(const RecordEdit &edit);
    /// Deletes the records \p ids. Deleting a record whose create is unsent sends nothing to the server.
    ///
    /// Missing records are skipped, unless \p ids has only one element; then the function fails with
    /// NotFound. The records are deleted in batches, so some may have been deleted when an error is returned.
    Result<void> remove(const QList<RecordId> &ids);
    /// Edits and deletes several records, in any collections, as one undo step of \p kind.
    ///
    /// RecordChange::before is the merge base and must be set, and an empty RecordChange::after deletes the
    /// record. Changes to missing records are skipped, unless the collection has
    /// Collection::mergeCreates. The ids of such a collection are derived from a natural key, so the record
    /// is created with its id, and `before` is the default state to which undo() returns it.
    ///
    /// Works in batches, so some changes may have been applied when an error is returned.
    Result<void> apply(MutationKind kind, const QList<RecordChange> &changes);

    /// Resolves a conflict in one transaction and clears the undo history.
    ///
    /// One new operation supersedes all unfinished operations of the record; none is queued if the server
    /// already has the chosen state. The values that were not chosen are saved as revisions.
    ///
    /// Fails with Stale if the conflict no longer exists or the server version has changed since it was
    /// displayed.
    Result<void> resolveConflict(const ConflictResolution &resolution);
    /// Resolves the conflicts of all collections like resolveConflict(), and returns their number. Skips a
    /// conflict if makeResolution() has no resolution for \p kept.
    ///
    /// Works in batches, so some conflicts may have been resolved when an error is returned.
    Result<qint64> resolveAllConflicts(KeptVersion kept);

    /// Makes the record's rejected or backing-off operation pending again.
    ///
    /// The operation keeps its id, because a request that the server rejects as invalid does not consume its
    /// idempotency key. A backoff that the server imposed on the whole account still applies. Fails with
    /// Stale if the record has no such operation.
    Result<void> retryChange(const RecordId &id);
    /// Discards all unfinished operations of the record, resets it to the server state and clears the undo
    /// history.
    ///
    /// A record that the server never had is removed and saved as a revision. An operation that may have
    /// reached the server is canceled there, or reverted if the server has executed it.
    Result<void> discardChange(const RecordId &id);
    /// Supersedes the record's rejected or conflicting operation and all later operations with one new
    /// operation that sends the local state. No operation is queued if the server already has that state.
    ///
    /// Fails with Stale if the record is neither rejected nor in conflict.
    Result<void> sendAsNew(const RecordId &id);
    /// Calls retryChange() for every record that needs attention because of \p errorCode, and returns their
    /// number.
    ///
    /// Works in batches, so some records may have been retried when an error is returned.
    Result<qint64> retryRejectedChanges(const QString &errorCode);
    /// Works like retryRejectedChanges(), but calls discardChange().
    Result<qint64> discardRejectedChanges(const QString &errorCode);
    /// Makes the next sync compare all records with the server and repair the differences, as it does after a
    /// server rollback. No operation is sent until then.
    Result<void> requestRepair();

    /// Reverts the last mutation made through this object.
    ///
    /// An operation that cannot have reached the server is superseded; any other operation is followed by its
    /// inverse. Later changes to other fields are kept. A later change to the same field becomes a conflict
    /// if it came from the server. Otherwise the function fails with Stale and drops the mutation from the
    /// history, because undo never overwrites the change of another process.
    ///
    /// If the mutation affected several records, as many as possible are reverted. After a database error,
    /// the remaining records stay in the history. See "Undo and redo" in queue.md.
    Result<void> undo();
    Result<void> redo(); ///< reverts the last undo() by the same rules
    const UndoState &undoState() const;
    /// Returns the changes that the next undo() or redo() reverts.
    QList<RecordChange> changesToRevert(UndoHistory::Direction direction) const;
    /// Returns the deleted records of \p collection whose revisions have not been purged, latest deletion
    /// first. Includes pending deletions and deletions by other devices. Scans all revisions of the account.
    Result<QList<DeletedRecord>> deletedRecords(const QString &collection) const;
    /// Restores the deleted records \p ids under their ids, including unsent edits. Restores as many as
    /// possible, and fails with Stale if a record is not deleted or cannot be restored.
    ///
    /// Follows the rules of undo() but needs no undo history, so it also works after a restart. The history
    /// records the restored records as one addition.
    Result<void> undoDeletions(const QList<RecordId> &ids);
    Result<void> undoDeletion(const RecordId &id) { return undoDeletions({id}); } ///< see undoDeletions()

    /// Adds \p changes, which another object made to this account, to the undo history.
    void recordUndo(MutationKind kind, const QList<RecordChange> &changes);
    /// Removes and returns the undo history, so that another store of this account can use it in a worker
    /// thread.
    UndoHistory takeUndoHistory();
    /// Inserts \p history before the mutations that were recorded since takeUndoHistory().
    void restoreUndoHistory(UndoHistory history);
    /// Sets the object that bulk changes report to before each batch. Its callback may sleep to let other
    /// connections write.
    void setProgress(Progress progress);

    Result<Record> record(const RecordId &id) const; ///< includes records whose deletion is pending
    /// Returns the changes from the server that were set aside because they are invalid.
    Result<QList<InvalidRecord>> invalidRecords() const;
    Result<QList<Attempt>> attempts(const Operation &operation) const; ///< oldest first
    Result<RecordDetails> details(const RecordId &id) const;
    /// Returns all earlier revisions of record \p id, newest first. The record may have been deleted.
    Result<QList<Revision>> revisions(const RecordId &id) const;
    Result<RecordCounts> recordCounts() const;
    Result<bool> hasPulled() const;                    ///< true once a page of changes has been applied
    Result<QList<FailureGroup>> failureGroups() const; ///< most frequent first
    Result<qint64> awaitingResponseCount() const;      ///< operations sent without a response so far
    Result<QueueMetrics> metrics() const;              ///< scans all operations and attempts
    /// Returns a number that changes whenever another connection, in any process, has written to the
    /// database. Compare it only with earlier results of this object. It is fast enough for frequent polling.
    Result<qint64> dataVersion() const;
    /// Calls \p report, in queue order, for each operation that is new or has changed since the previous
    /// call. The first call reports all unfinished operations, without their attempts. \p report must not use
    /// the store.
    Result<void> pollQueue(const std::function<void(const OperationChange &)> &report);

Q_SIGNALS:
    void recordsChanged(const QList<daybook::RecordId> &ids);
    void operationQueued(); ///< there may be new work for the sync service
    void undoStateChanged();

protected:
    RecordStore();
    /// Opens \p database like open(). A subclass must call this function successfully before any other.
    Result<void> initialize(const DatabaseHandle &database);

private:
    struct Private;
    template<typename Work>
    Result<void> save(const RecordId &id, const Work &work);
    template<typename Work>
    Result<qint64> forEachRejected(const QString &errorCode, const Work &work);
    Result<void> applyChanges(MutationKind kind, const QList<RecordChange> &changes, bool skipsMissing);
    void notifyChanged(const QList<RecordId> &ids);
    Result<void> revert(UndoHistory::Direction direction);

    std::unique_ptr<Private> d;
};

} // namespace daybook
