#include "app/server/storage/database.h"

#include "app/server/storage/postgresdatabase.h"
#include "app/server/storage/sqlitedatabase.h"

namespace daybook::server {

Result<std::unique_ptr<Database>> Database::open(const QString &location, OpenMode mode)
{
    if (!isPostgres(location))
        return SqliteDatabase::open(location, mode);
    TRY_ASSIGN(std::unique_ptr<Database> database, PostgresDatabase::open(location));
    return database;
}

std::optional<int> Database::queryInt(const char *sql)
{
    const auto rows = query(sql, {});
    return rows->next() ? std::optional(static_cast<int>(rows->integer(0))) : std::nullopt;
}

QDeadlineTimer Database::statementDeadline() const
{
    if (m_timeLimit == TimeLimit::None)
        return QDeadlineTimer(QDeadlineTimer::Forever);
    return QDeadlineTimer(statementTimeout);
}

} // namespace daybook::server
