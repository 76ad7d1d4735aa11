#include "sync/store/integrity/databaseinfo.h"

#include "sync/queue/attemptlog.h"
#include "sync/sql/statement.h"

namespace daybook {

Result<DatabaseInfo> readDatabaseInfo(Connection &connection, AccountId account)
{
    const auto schemaVersion = selectOne(connection, QStringLiteral("PRAGMA user_version"), readNumber);
    if (!schemaVersion)
        return schemaVersion.error();
    const auto sqliteVersion = selectOne(connection, QStringLiteral("SELECT sqlite_version()"), readText);
    if (!sqliteVersion)
        return sqliteVersion.error();
    const auto accounts = selectOne(
        connection, QStringLiteral("SELECT count(*) FROM accounts WHERE server_origin <> ''"), readNumber);
    if (!accounts)
        return accounts.error();
    const auto attempts = AttemptLog(connection, account).latest(maxReportedAttempts);
    if (!attempts)
        return attempts.error();
    return DatabaseInfo{*schemaVersion, *sqliteVersion, *accounts, *attempts};
}

} // namespace daybook
