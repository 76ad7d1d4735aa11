#pragma once

#include "sync/core/result.h"
#include "sync/record/attempt.h"

#include <QList>

namespace daybook {

class Connection;

/// Information about a database file for support reports.
struct DatabaseInfo
{
    qint64 schemaVersion = 0;
    QString sqliteVersion;       ///< of the library in use
    qint64 accounts = 0;         ///< excluding the local-only account
    QList<Attempt> lastAttempts; ///< of the requested account, newest first
};

constexpr int maxReportedAttempts = 20;

/// Returns information about the database, with up to maxReportedAttempts attempts of \p account.
Result<DatabaseInfo> readDatabaseInfo(Connection &connection, AccountId account);

} // namespace daybook
