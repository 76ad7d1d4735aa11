#pragma once

#include "models/entry/entry.h"
#include "sync/core/account.h"
#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"

#include <limits>

namespace daybook {

/// All entries of an account as they were when the walk began, the oldest first, page by page. Nobody who
/// writes meanwhile waits. **Thread:** the one that made it.
class EntryCursor
{
public:
    static Result<std::unique_ptr<EntryCursor>> open(const QString &databasePath, AccountId account);

    /// Empty once all were given.
    Result<QList<Entry>> next();

private:
    EntryCursor(std::unique_ptr<Connection> connection, ReadTransaction snapshot, AccountId account);

    std::unique_ptr<Connection> m_connection;
    ReadTransaction m_snapshot; ///< goes first
    AccountId m_account;
    qint64 m_lastPosition = std::numeric_limits<qint64>::min(); ///< position
};

} // namespace daybook
