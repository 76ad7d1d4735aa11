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

/// The tables of one account on one connection, with what both facades do to several of them at once.
/// **Thread:** that of its connection. **Owner:** EntryStore or SyncStore.
struct StoreContext
{
    /// NotFound where the store has no such account.
    static Result<std::unique_ptr<StoreContext>> open(const QString &databasePath, AccountId account,
                                                      Clock &clock, Random &random);
    ~StoreContext();
    Q_DISABLE_COPY_MOVE(StoreContext)

    /// After any change of an entry's operations: gives the turn to its first unfinished one and writes the
    /// badge. Where none is unfinished, the server's state becomes what is shown; what that takes away is
    /// kept for \p reason.
    Result<void> updateSyncStatus(Transaction &transaction, const ClientEntryId &id, RevisionReason reason);
    /// The same where \p head is known to be the first unfinished one: writes the badge.
    Result<void> updateSyncStatus(Transaction &transaction, const Operation &head);
    /// Shows an entry as the server has it, since nothing about it is unfinished; where that has none, it
    /// goes. What that takes away is kept for \p reason.
    Result<void> applyServerState(Transaction &transaction, const Entry &entry, RevisionReason reason);
    /// Shows \p fields of an entry, or nothing; what that takes away is kept for \p reason. The badge stays.
    Result<void> updateLocalState(Transaction &transaction, const Entry &entry,
                                  const std::optional<EntryFields> &fields, RevisionReason reason);
    /// Shows what would be there without a change that was given up, until it is known whether the server has
    /// it. The entry and its badge stay.
    Result<void> revertLocalState(Transaction &transaction, const Operation &canceled, const Entry &entry,
                                  RevisionReason reason);
    /// Queues an operation of an entry, in place of all its unfinished ones; none takes over where it is
    /// null.
    Result<void> replaceOperations(Transaction &transaction, const ClientEntryId &id,
                                   const Operation *successor);

    /// An entry with its operations and their attempts as they were at one moment. NotFound where it is gone.
    Result<EntryDetails> details(const ClientEntryId &id) const;

    std::unique_ptr<Connection> connection;
    Account account;
    Clock &clock;
    Random &random;
    RecordTable entries;
    OperationQueue queue;
    AttemptLog attempts;
    RevisionLog history;

private:
    StoreContext(std::unique_ptr<Connection> sqlConnection, Account owner, Clock &clock, Random &random);
};

} // namespace daybook
