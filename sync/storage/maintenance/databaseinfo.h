#pragma once

#include <DaybookSync/Attempt>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Result>

namespace daybook {

/// Information about a database file for support reports.
struct DatabaseInfo
{
    qint64 schemaVersion = 0;
    QString sqliteVersion;       ///< of the library in use
    qint64 accounts = 0;         ///< excluding the local-only account
    QList<Attempt> lastAttempts; ///< of the requested account, newest first
};

constexpr int maxReportedAttempts = 20;

/// Returns information about the database, with up to maxReportedAttempts attempts of its account.
DAYBOOKSYNC_EXPORT Result<DatabaseInfo> readDatabaseInfo(const DatabaseHandle &database);

} // namespace daybook
