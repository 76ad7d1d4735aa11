#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/collectiontable.h"

namespace daybook {

/// Iterates over a snapshot of an account's entries in pages, oldest first.
///
/// The cursor has its own connection and does not block writers. Use it only in the thread that created it.
class EntryCursor
{
public:
    static Result<std::unique_ptr<EntryCursor>> open(const QString &databasePath, AccountId account);

    /// Returns the next page, or an empty list at the end.
    Result<QList<Record>> next();
    /// Returns true if any entry in the snapshot has a value in \p field. Can scan all entries.
    Result<bool> hasValues(const FieldSpec &field);

private:
    EntryCursor(std::unique_ptr<Connection> connection, ReadTransaction snapshot, AccountId account);

    std::unique_ptr<Connection> m_connection;
    ReadTransaction m_snapshot; ///< must be destroyed before m_connection
    AccountId m_account;
    CollectionTable m_table{entryCollection()};
    Statement m_rows;
    bool m_isAtEnd = false;
};

} // namespace daybook
