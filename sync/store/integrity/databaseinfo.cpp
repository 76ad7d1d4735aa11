#include "sync/store/integrity/databaseinfo.h"

#include "sync/queue/attemptlog.h"
#include "sync/sql/statement.h"

namespace daybook {

Result<StoreFacts> storeFacts(Connection &connection, AccountId account)
{
    const auto schemaVersion = selectOnly(connection, QStringLiteral("PRAGMA user_version"), readNumber);
    if (!schemaVersion)
        return schemaVersion.error();
    const auto sqliteVersion = selectOnly(connection, QStringLiteral("SELECT sqlite_version()"), readText);
    if (!sqliteVersion)
        return sqliteVersion.error();
    const auto accounts = selectOnly(
        connection, QStringLiteral("SELECT count(*) FROM accounts WHERE server_origin <> ''"), readNumber);
    if (!accounts)
        return accounts.error();
    const auto attempts = AttemptLog(connection, account).latest(reportedAttempts);
    if (!attempts)
        return attempts.error();
    return StoreFacts{*schemaVersion, *sqliteVersion, *accounts, *attempts};
}

} // namespace daybook
