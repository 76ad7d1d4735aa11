#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"

#include <limits>

namespace daybook {

/// All entries of an account as they were when the walk began, the oldest first, page by page. Nobody who
/// writes meanwhile waits. **Thread:** the one that made it.
class EntryWalk
{
public:
    static Result<std::unique_ptr<EntryWalk>> begin(const QString &databasePath, AccountId account);

    /// Empty once all were given.
    Result<QList<Entry>> next();

private:
    EntryWalk(std::unique_ptr<Connection> connection, ReadTransaction moment, AccountId account);

    std::unique_ptr<Connection> m_connection;
    ReadTransaction m_moment; ///< goes first
    AccountId m_account;
    qint64 m_last = std::numeric_limits<qint64>::min(); ///< position
};

} // namespace daybook
