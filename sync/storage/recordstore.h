#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Operation>
#include <DaybookSync/Progress>
#include <DaybookSync/QueueMetrics>
#include <DaybookSync/Record>
#include <DaybookSync/RecordChange>
#include <DaybookSync/RecordConflict>
#include <DaybookSync/RecordCounts>
#include <DaybookSync/RecordDetails>
#include <DaybookSync/RecordReader>
#include <DaybookSync/Result>
#include <DaybookSync/Snapshot>
#include <DaybookSync/UndoHistory>

#include <QObject>

#include <concepts>
#include <functional>
#include <memory>

namespace daybook {

/// Reads and changes the records of one account, in all collections of a Schema.
///
/// Each mutation writes the record and its queued operation in one durable transaction. The local-only
/// account has records but no operations. See queue.md for the rules, and RecordReader for queries.
///
/// The store owns an SQLite connection and must be used only in the thread that created it.
class DAYBOOKSYNC_EXPORT RecordStore : public QObject, public RecordReader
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

    /// Fails with the cause, such as DiskFull or StoreReadOnly, if the file could be opened only for reading.
    Result<void> checkWritable() const;
    /// Fails with InvalidArgument if \p record is from another account, which can have the same ids.
    Result<void> checkOwner(const Record &record) const;

    /// Runs \p work, which returns void or Result<void>, so that its changes are stored together or not at
    /// all.
    ///
    /// The changes form one undo step, and the signals follow the commit. Reads inside \p work see its
    /// changes. Other devices receive the changes one by one. Other connections cannot write during it, so
    /// \p work must be short and must not run an event loop.
    ///
    /// If a change inside \p work fails, so do all later changes and the transaction, even if \p work ignores
    /// the error. A nested transaction is a part of the outer one, and fails with it. undo() and redo() fail.
    template<std::invocable Work>
    Result<void> transaction(Work &&work)
    {
        return runTransaction([&work]() -> Result<void> {
            if constexpr (std::is_void_v<std::invoke_result_t<Work &>>)
                return work(), Result<void>();
            else
                return work();
        });
    }

    /// Calls \p handler if the running transaction() fails, after its rollback. Does nothing outside of one.
    void onRollback(const std::function<void()> &handler);

    /// Adds a record and returns its id. The record survives a power failure once the function has returned.
    ///
    /// See Field for the types of \p values. Fails if \p collection is unknown. If a value is invalid or too
    /// large, or its field is not described, the error names the field. Nothing is written on failure.
    Result<RecordId> create(const QString &collection, const QVariantMap &values);
    /// Adds a record with exact Fields. This is a template, so that a list in braces is always a QVariantMap.
    template<std::convertible_to<Fields> ExactValues>
    Result<RecordId> create(const QString &collection, const ExactValues &fields)
    {
        return createExact(collection, fields);
    }
    /// Adds a record with the given \p id, which other devices may use too. See insert().
    Result<InsertOutcome> create(const QString &collection, const RecordId &id, const QVariantMap &values,
                                 const InsertPolicy &policy = {});
    /// Adds all \p records or none, and returns a result for each. \p policy applies to the given ids.
    ///
    /// Unlike create(), accepts fields that \p collection does not describe, because the records may come
    /// from a newer version. Fails with InvalidArgument if another collection has one of the ids. Uses one
    /// transaction, so pass a large number of records in batches; see setFlushesEachCommit().
    Result<QList<InsertResult>> insert(const QString &collection, const QList<NewRecord> &records,
                                       const InsertPolicy &policy = {});

    /// Sets the fields in \p changes, and keeps all others. A null QVariant removes a value.
    ///
    /// \p record is the merge base: pass the state that the user has edited. If another device has changed
    /// one of the same fields since, the record gets a conflict. Earlier saves of this device are
    /// overwritten, so the same \p record can be passed again.
    ///
    /// Fails with Stale if \p changes repeats a value of \p record that another device has replaced, and with
    /// InvalidArgument if \p record is from another account. Also fails like create() and the other overload.
    Result<void> update(const Record &record, const QVariantMap &changes);
    /// Applies \p edit. If the record's last operation is unsent, the edit is coalesced with it; otherwise a
    /// new operation is queued. An edit that changes nothing queues nothing. If the record is in conflict,
    /// only the local side changes; this also applies to remove(), apply() and undo().
    ///
    /// Fails with NotFound if the record has been deleted.
    Result<void> update(const RecordEdit &edit);
    /// Applies an edit whose merge base is known only by its server version, such as an exported unsynced
    /// edit.
    ///
    /// If the record is synced and has another version than \p baseVersion, the edit becomes a conflict. If
    /// the record is in conflict already, \p fields is only saved as a revision. Undo ignores both cases.
    Result<void> replayEdit(const RecordId &id, const Fields &fields, qint64 baseVersion);
    /// Deletes \p record. A template for the same reason as create().
    ///
    /// Fails with Stale if a change of another device has arrived since \p record was read, with NotFound if
    /// it has been deleted, and with InvalidArgument if it is from another account.
    template<std::same_as<Record> Snapshot>
    Result<void> remove(const Snapshot &record)
    {
        return removeRecord(record);
    }
    /// Deletes the records \p ids. Deleting a record whose create is unsent sends nothing to the server.
    ///
    /// Missing records are skipped, unless \p ids has only one element; then the function fails with
    /// NotFound. Outside a transaction(), the records are deleted in batches, so some may have been deleted
    /// when an error is returned.
    Result<void> remove(const QList<RecordId> &ids);
    /// Makes all \p changes or none, in any collections, as one undo step of \p kind.
    ///
    /// RecordChange::before is the merge base. If it is empty, the record is created; its id must be null or
    /// unused. An empty RecordChange::after deletes the record.
    ///
    /// Fails with NotFound if a record is missing, unless its collection has Collection::implicitState. The
    /// ids of such a collection are derived from a natural key, so the record is created with its id, and
    /// `before` is the default state to which undo() returns it.
    Result<void> apply(MutationKind kind, const QList<RecordChange> &changes);
    /// Returns the new fields of a record, or no value to delete it. Must not use the store.
    using Transform = std::function<Result<std::optional<Fields>>(const Record &)>;
    /// Works like apply() for any number of \p changes, and lets other connections write between its batches.
    /// Then applies \p transform to the current state of the records \p ids, and finally
    /// \p lastChanges, all in the same undo step.
    ///
    /// Skips missing records. If an error is returned, the earlier batches stay applied, and can be undone.
    Result<void> applyInBatches(MutationKind kind, const QList<RecordChange> &changes,
                                const QList<RecordId> &ids = {}, const Transform &transform = {},
                                const QList<RecordChange> &lastChanges = {});

    /// If \p enabled is false, a commit does not wait for the disk, which makes a series of bulk changes
    /// faster. A power failure can then lose the commits since the last flush(), but cannot damage the
    /// database.
    Result<void> setFlushesEachCommit(bool enabled);
    Result<void> flush(); ///< writes all commits to disk

    /// Resolves the conflict of \p record in favor of \p kept; see makeResolution() and resolveConflict().
    /// Fails with InvalidArgument if the collection does not allow KeptVersion::Both, or if \p record is from
    /// another account.
    Result<void> resolve(const Record &record, KeptVersion kept);
    /// Resolves a conflict in one transaction and clears the undo history.
    ///
    /// One new operation supersedes all unfinished operations of the record; none is queued if the server
    /// already has the chosen state. The values that were not chosen are saved as revisions.
    ///
    /// Fails with Stale if the conflict no longer exists or the server version has changed since it was
    /// displayed. Fails with InvalidArgument if the record has the error code `OUTDATED`, because only a
    /// newer version of the application can keep the server's change.
    Result<void> resolveConflict(const ConflictResolution &resolution);
    /// Resolves the conflicts of all collections like resolveConflict(), and returns their number. Skips a
    /// conflict if makeResolution() has no resolution for \p kept, or if its error code is `OUTDATED`.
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
    /// Fails with Stale if the record is neither rejected nor in conflict, and like resolveConflict() if it
    /// is outdated.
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
    /// A transaction() is reverted completely or not at all. Of any other mutation, as many records as
    /// possible are reverted; after a database error, the remaining records stay in the history. See "Undo
    /// and redo" in queue.md.
    Result<void> undo();
    Result<void> redo(); ///< reverts the last undo() by the same rules
    const UndoState &undoState() const;
    /// Returns the changes that the next undo() or redo() reverts.
    QList<RecordChange> changesToRevert(UndoHistory::Direction direction) const;
    /// Returns the deleted records of \p collection whose revisions have not been purged, latest deletion
    /// first. Includes pending deletions and deletions by other devices. Scans all revisions of the account.
    Result<QList<DeletedRecord>> deletedRecords(const QString &collection,
                                                const Progress &progress = {}) const;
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
    /// If \p enabled is false, a change clears the undo history. A bulk change then needs much less memory.
    void setUndoEnabled(bool enabled);
    /// Sets the object that bulk changes report to before each batch. If it cancels, they fail with Canceled.
    void setProgress(Progress progress);
    const Progress &progress() const;

    Result<Record> record(const RecordId &id) const; ///< includes records whose deletion is pending
    /// Returns the state of each of \p ids, in all collections.
    Result<QList<IdState>> idStates(const QList<RecordId> &ids) const;
    /// Returns true if the record \p id is known to originate from this device, and not from another device
    /// that used the same id. For a given id, this is known once the server has acknowledged the creation.
    /// The result is stored with the record, and is lost when a deletion of the record is acknowledged.
    Result<bool> isCreatedHere(const RecordId &id) const;
    /// Returns the changes from the server that were set aside because they are invalid.
    Result<QList<InvalidRecord>> invalidRecords() const;
    Result<QList<Attempt>> attempts(const Operation &operation) const; ///< oldest first
    Result<RecordDetails> details(const RecordId &id) const;
    /// Returns all earlier revisions of record \p id, newest first. The record may have been deleted.
    Result<QList<Revision>> revisions(const RecordId &id) const;
    /// Calls \p visit for each revision of each record of \p collection that is not deleted.
    Result<void> forEachRevision(const QString &collection,
                                 const std::function<void(const Record &, const Revision &)> &visit) const;
    Result<RecordCounts> recordCounts() const;
    /// Counts the unfinished operations up to \p limit. The time does not depend on the remaining operations.
    Result<qint64> queueLength(int limit) const;
    Result<bool> hasPulled() const;                    ///< true if all pages were read since the sign-in
    Result<QList<FailureGroup>> failureGroups() const; ///< most frequent first
    Result<qint64> awaitingResponseCount() const;      ///< operations sent without a response so far
    Result<QueueMetrics> metrics() const;              ///< scans all operations and attempts
    /// Returns a number that changes whenever another connection, in any process, has written to the
    /// database. Compare it only with earlier results of this object. It is fast enough for frequent polling.
    Result<qint64> dataVersion() const;
    /// Calls \p report, in queue order, for each operation that is new or has changed since the previous
    /// call. The first call reports all unfinished operations, without their attempts. \p report must not use
    /// the store.
    ///
    /// If more than 2,000 operations are acknowledged between two calls, the earlier ones are reported
    /// without their payload and attempts, and with the lowest possible attempt count.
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
    Result<void> runTransaction(const std::function<Result<void>()> &work);
    Result<RecordId> createExact(const QString &collection, const Fields &fields);
    Result<void> removeRecord(const Record &record);
    Result<void> revert(UndoHistory::Direction direction);

    std::unique_ptr<Private> d;
};

} // namespace daybook
