#pragma once

#include "sync/core/account/account.h"
#include "sync/record/databasehandle.h"
#include "sync/record/history/conflict.h"
#include "sync/record/history/recorddetails.h"
#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/queue/operationqueue.h"
#include "sync/storage/tables/checkpointlog.h"
#include "sync/storage/tables/recordtable.h"
#include "sync/storage/tables/revisionlog.h"

#include <memory>

namespace daybook {

class Connection;
class ReferenceReader;

/// Returns the NotFound error for a record.
Error missingRecordError();

/// Bundles the connection and the tables of one account, and implements the updates that span several tables.
///
/// Owned by a facade such as RecordStore or SyncStore. Use it only in the thread that opened it.
struct StoreContext
{
    /// Opens \p database. Fails with NotFound if its account does not exist.
    static Result<std::unique_ptr<StoreContext>> open(const DatabaseHandle &database);
    /// Takes ownership of \p connection, which must be the result of openDatabase() for \p database.
    static Result<std::unique_ptr<StoreContext>> open(std::unique_ptr<Connection> connection,
                                                      const DatabaseHandle &database);
    ~StoreContext();
    Q_DISABLE_COPY_MOVE(StoreContext)

    DatabaseHandle handle() const { return {path, schema, account.id, &clock, &random}; }
    /// Returns an id that sorts after the earlier results, even within one millisecond.
    RecordId newRecordId();

    /// Promotes the record's first unfinished operation to head and updates the sync status. Call this after
    /// every change to the operations of a record.
    ///
    /// If no operation is unfinished, calls applyServerState() with \p reason.
    Result<void> updateSyncStatus(Transaction &transaction, const RecordId &id, RevisionReason reason);
    /// Updates the sync status of the record whose first unfinished operation is \p head.
    Result<void> updateSyncStatus(Transaction &transaction, const Operation &head);
    /// Replaces the local state of \p record with its server state and marks it as synced. Removes the record
    /// if it does not exist on the server. Overwritten values are saved as a revision with \p reason.
    ///
    /// \p record must be the current content of its row, and must have no unfinished operation.
    Result<void> applyServerState(Transaction &transaction, const Record &record, RevisionReason reason);
    /// Sets the local state of \p record to \p fields, or to deleted if \p fields is empty. Overwritten
    /// values are saved as a revision with \p reason. The sync status does not change.
    Result<void> updateLocalState(Transaction &transaction, const Record &record,
                                  const std::optional<Fields> &fields, RevisionReason reason);
    /// Removes the effect of the \p canceled operation from the local state while its outcome on the server
    /// is unknown. The sync status does not change.
    Result<void> revertLocalState(Transaction &transaction, const Operation &canceled, const Record &record,
                                  RevisionReason reason);
    /// Supersedes all unfinished operations of the record and queues \p successor, which may be null.
    Result<void> replaceOperations(Transaction &transaction, const RecordId &id, const Operation *successor);

    /// Returns the finished and unfinished operations of the record \p id for display, in queue order.
    Result<QList<Operation>> operationsOf(const RecordId &id) const;
    /// Returns the conflict of \p record, or no value if it has none.
    Result<std::optional<RecordConflict>> conflictOf(const Record &record) const;
    /// Returns \p record with its conflicting fields, rejection reason, account and references, which
    /// readRecord() omits. Use the same \p references for all records of one query.
    Result<Record> completeRecord(Record record, const ReferenceReader &references) const;

    /// Returns a consistent snapshot of a record with its operations, attempts and revisions. Fails with
    /// NotFound if the record does not exist.
    Result<RecordDetails> details(const RecordId &id) const;

    std::unique_ptr<Connection> connection;
    const QString path;
    const Schema schema;
    const bool hasReferences; ///< if false, all code for references is skipped
    Account account;
    Clock &clock;
    Random &random;
    RecordTable records;
    OperationQueue queue;
    FinishedOperations finished;
    AttemptLog attempts;
    RevisionLog revisions;
    CheckpointLog checkpoints;

private:
    StoreContext(std::unique_ptr<Connection> sqlConnection, const DatabaseHandle &database, Account owner);

    RecordId m_lastRecordId;
};

} // namespace daybook
