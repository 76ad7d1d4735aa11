#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/core/result.h"

#include <QSet>

namespace daybook {

class Connection;
class Statement;
class Transaction;
struct Acknowledgment;
struct Operation;

/// The entries of one account, one by one. **Thread:** that of its connection.
class RecordTable
{
public:
    RecordTable(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// Nothing where there is no such entry; also one that is shown as deleted.
    Result<std::optional<Entry>> find(const ClientEntryId &id) const;
    /// Those that need the person because of this code.
    Result<QList<ClientEntryId>> rejectedWith(const QString &errorCode) const;

    Result<void> insert(Transaction &, const Entry &entry);
    /// An entry that is new here and shown as the server has it. False where there is one with that id.
    Result<bool> insertSynced(Transaction &, const ClientEntryId &id, const ServerState &server);
    Result<void> remove(Transaction &, const ClientEntryId &id);
    /// Changes what the person sees.
    Result<void> updateLocalState(Transaction &, const ClientEntryId &id, const EntryFields &fields,
                                  bool deleted);
    /// Takes what the server has, if it is newer than what is known; whether it was.
    Result<bool> updateServerState(Transaction &, const ClientEntryId &id, const ServerState &server);
    /// The same and shows the entry as synced, where the operation still is as it was leased, and the only
    /// unfinished one: then the server has what is shown. The entries of which that is true.
    Result<QSet<ClientEntryId>> markSynced(Transaction &, const QList<Acknowledgment> &acknowledgments);
    /// The server has no such entry, whatever it had before.
    Result<void> clearServerState(Transaction &, const ClientEntryId &id);
    Result<void> setStatus(Transaction &, const ClientEntryId &id, const SyncStatus &status);
    /// What an earlier attempt failed with stays in the status.
    Result<void> setSending(Transaction &, const QList<Operation> &operations);

private:
    Connection &m_connection;
    AccountId m_account;
};

/// The columns readEntry() reads, in its order.
QString entryColumns();
Result<Entry> readEntry(const Statement &row);
/// Value, time, offset, category and note from \p column on.
Result<EntryFields> readFields(const Statement &row, int column);

} // namespace daybook
