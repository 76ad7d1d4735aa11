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
/// **Thread:** that of its connection. **Owner:** AccountStore or SyncJournal.
struct AccountTables
{
    /// NotFound where the store has no such account.
    static Result<std::unique_ptr<AccountTables>> open(const QString &databasePath, AccountId account,
                                                       Clock &clock, Random &random);
    ~AccountTables();
    Q_DISABLE_COPY_MOVE(AccountTables)

    /// After any change of an entry's operations: gives the turn to its first unfinished one and writes the
    /// badge. Where none is unfinished, the server's state becomes what is shown; what that takes away is
    /// kept for \p reason.
    Result<void> settle(Transaction &transaction, const ClientEntryId &id, HistoryReason reason);
    /// The same where \p head is known to be the first unfinished one: writes the badge.
    Result<void> settle(Transaction &transaction, const Operation &head);
    /// Shows an entry as the server has it, since nothing about it is unfinished; where that has none, it
    /// goes. What that takes away is kept for \p reason.
    Result<void> showServerState(Transaction &transaction, const Entry &entry, HistoryReason reason);
    /// Shows \p fields of an entry, or nothing; what that takes away is kept for \p reason. The badge stays.
    Result<void> show(Transaction &transaction, const Entry &entry, const std::optional<EntryFields> &fields,
                      HistoryReason reason);
    /// Shows what would be there without a change that was given up, until it is known whether the server has
    /// it. The entry and its badge stay.
    Result<void> showWithout(Transaction &transaction, const Operation &givenUp, const Entry &entry,
                             HistoryReason reason);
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
    EntryRepository entries;
    OperationQueue queue;
    AttemptLog attempts;
    EntryHistory history;

private:
    AccountTables(std::unique_ptr<Connection> opened, Account owner, Clock &clock, Random &random);
};

} // namespace daybook
