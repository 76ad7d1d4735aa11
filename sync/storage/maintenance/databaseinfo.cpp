#include "sync/storage/maintenance/databaseinfo.h"

#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"

namespace daybook {

using namespace Qt::StringLiterals;

Result<DatabaseInfo> readDatabaseInfo(const DatabaseHandle &database)
{
    TRY_ASSIGN(const auto connection, openDatabase(database.path, database.schema));
    TRY_ASSIGN(const auto schemaVersion, selectOne(*connection, u"PRAGMA user_version"_s, readNumber));
    TRY_ASSIGN(const auto sqliteVersion, selectOne(*connection, u"SELECT sqlite_version()"_s, readText));
    TRY_ASSIGN(
        const auto accounts,
        selectOne(*connection, u"SELECT count(*) FROM accounts WHERE server_origin <> ''"_s, readNumber));
    TRY_ASSIGN(const auto attempts, AttemptLog(*connection, database.account).latest(maxReportedAttempts));
    return DatabaseInfo{schemaVersion, sqliteVersion, accounts, attempts};
}

} // namespace daybook
