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

/// Reads and writes individual entries of one account. Use it only in the thread of its connection.
class RecordTable
{
public:
    RecordTable(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// Returns the entry, even if its deletion is pending, or an empty value if it does not exist.
    Result<std::optional<Entry>> find(const ClientEntryId &id) const;
    /// Returns the entries that need attention because of \p errorCode.
    Result<QList<ClientEntryId>> needingAttentionFor(const QString &errorCode) const;

    Result<void> insert(Transaction &, const Entry &entry);
    /// Inserts a synced entry with the state \p server. Returns false if the id already exists.
    Result<bool> insertSynced(Transaction &, const ClientEntryId &id, const ServerState &server);
    Result<void> remove(Transaction &, const ClientEntryId &id);
    /// Sets the state that the user sees and preserves the server state.
    Result<void> updateLocalState(Transaction &, const ClientEntryId &id, const EntryFields &fields,
                                  bool deleted);
    /// Stores \p server if it is newer than the known server state, and returns true if it was stored.
    Result<bool> updateServerState(Transaction &, const ClientEntryId &id, const ServerState &server);
    /// Marks entries as synced and adopts their local state as the server state.
    ///
    /// An entry qualifies if the acknowledged operation still holds its lease and is the entry's only
    /// unfinished operation.
    /// \returns the ids of the entries that qualified.
    Result<QSet<ClientEntryId>> markSynced(Transaction &, const QList<Acknowledgment> &acknowledgments);
    /// Records that the entry does not exist on the server.
    Result<void> clearServerState(Transaction &, const ClientEntryId &id);
    Result<void> setStatus(Transaction &, const ClientEntryId &id, const SyncStatus &status);
    /// Marks the entries of \p operations as being sent. Keeps the error code of the previous attempt.
    Result<void> setSending(Transaction &, const QList<Operation> &operations);

private:
    Connection &m_connection;
    AccountId m_account;
};

/// Returns the comma-separated columns that readEntry() expects.
QString entryColumns();
Result<Entry> readEntry(const Statement &row);
/// Reads the value, timestamp, UTC offset, category and note, starting at \p column.
Result<EntryFields> readFields(const Statement &row, int column);

} // namespace daybook
