#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/queue/attemptlog.h"
#include "sync/queue/operationqueue.h"
#include "sync/record/recorddetails.h"
#include "sync/store/recordtable.h"
#include "sync/store/revisionlog.h"

#include <memory>

namespace daybook {

class Connection;

/// Bundles the connection and the tables of one account, and implements the updates that span several tables.
///
/// Owned by a facade such as EntryStore or SyncStore. Use it only in the thread that opened it.
struct StoreContext
{
    /// Opens the database at \p databasePath. Fails with NotFound if \p account does not exist.
    static Result<std::unique_ptr<StoreContext>> open(const QString &databasePath, AccountId account,
                                                      Clock &clock, Random &random);
    ~StoreContext();
    Q_DISABLE_COPY_MOVE(StoreContext)

    /// Promotes the entry's first unfinished operation to head and updates the sync status. Call this after
    /// every change to the operations of an entry.
    ///
    /// If no operation is unfinished, calls applyServerState() with \p reason.
    Result<void> updateSyncStatus(Transaction &transaction, const ClientEntryId &id, RevisionReason reason);
    /// Updates the sync status of the entry whose first unfinished operation is \p head.
    Result<void> updateSyncStatus(Transaction &transaction, const Operation &head);
    /// Replaces the local state of \p entry with its server state and marks it as synced. Removes the entry
    /// if it does not exist on the server. Overwritten values are saved as a revision with \p reason.
    Result<void> applyServerState(Transaction &transaction, const Entry &entry, RevisionReason reason);
    /// Sets the local state of \p entry to \p fields, or to deleted if \p fields is empty. Overwritten values
    /// are saved as a revision with \p reason. The sync status does not change.
    Result<void> updateLocalState(Transaction &transaction, const Entry &entry,
                                  const std::optional<EntryFields> &fields, RevisionReason reason);
    /// Removes the effect of the \p canceled operation from the local state while its outcome on the server
    /// is unknown. The sync status does not change.
    Result<void> revertLocalState(Transaction &transaction, const Operation &canceled, const Entry &entry,
                                  RevisionReason reason);
    /// Supersedes all unfinished operations of the entry and queues \p successor, which may be null.
    Result<void> replaceOperations(Transaction &transaction, const ClientEntryId &id,
                                   const Operation *successor);

    /// Returns a consistent snapshot of an entry with its operations, attempts and revisions. Fails with
    /// NotFound if the entry does not exist.
    Result<EntryDetails> details(const ClientEntryId &id) const;

    std::unique_ptr<Connection> connection;
    Account account;
    Clock &clock;
    Random &random;
    RecordTable entries;
    OperationQueue queue;
    AttemptLog attempts;
    RevisionLog revisions;

private:
    StoreContext(std::unique_ptr<Connection> sqlConnection, Account owner, Clock &clock, Random &random);
};

} // namespace daybook
