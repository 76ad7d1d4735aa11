#include "sync/maintenance/maintenance.h"

#include "sync/schema/opendatabase.h"
#include "sync/sql/statement.h"
#include "sync/tables/attemptlog.h"

namespace daybook {

Result<DatabaseInfo> readDatabaseInfo(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    TRY_ASSIGN(const auto schemaVersion,
               selectOne(*connection, QStringLiteral("PRAGMA user_version"), readNumber));
    TRY_ASSIGN(const auto sqliteVersion,
               selectOne(*connection, QStringLiteral("SELECT sqlite_version()"), readText));
    TRY_ASSIGN(const auto accounts,
               selectOne(*connection,
                         QStringLiteral("SELECT count(*) FROM accounts WHERE server_origin <> ''"),
                         readNumber));
    TRY_ASSIGN(const auto attempts, AttemptLog(*connection, database.account).latest(maxReportedAttempts));
    return DatabaseInfo{schemaVersion, sqliteVersion, accounts, attempts};
}

} // namespace daybook
