#include "sync/server/storage/database.h"

#include "sync/server/storage/postgresdatabase.h"
#include "sync/server/storage/sqlitedatabase.h"

#include <QUuid>

namespace daybook::server {

Database::Database(const char *driver, bool concurrentWriters)
    : m_database(QSqlDatabase::addDatabase(QString::fromLatin1(driver), QUuid::createUuid().toString())),
      m_hasConcurrentWriters(concurrentWriters)
{
}

// Destroys the driver before the statements, so that they are not deallocated on a server that may be
// unreachable.
Database::~Database()
{
    const QString name = m_database.connectionName();
    m_database = {};
    QSqlDatabase::removeDatabase(name);
}

Result<std::unique_ptr<Database>> Database::open(const QString &location, OpenMode mode)
{
    if (!isPostgres(location))
        return SqliteDatabase::open(location, mode);
    TRY_ASSIGN(std::unique_ptr<Database> database, PostgresDatabase::open(location));
    return database;
}

QSqlQuery *Database::prepared(const char *sql, QSqlError &error)
{
    if (const auto cached = m_statements.find(sql); cached != m_statements.end())
        return &cached->second;
    QSqlQuery query(m_database);
    // In forward-only mode, QPSQL drops the rows when another statement runs.
    query.setForwardOnly(!m_hasConcurrentWriters);
    if (!query.prepare(QLatin1StringView(sql))) {
        error = query.lastError();
        return nullptr;
    }
    return &m_statements.emplace(sql, std::move(query)).first->second;
}

QSqlError Database::executeUncached(const QString &sql) const
{
    if (!isOpen()) // QSqlQuery::exec() would fail without setting an error.
        return QSqlError(QStringLiteral("The connection is closed"), {}, QSqlError::ConnectionError);
    QSqlQuery query(m_database);
    return query.exec(sql) ? QSqlError() : query.lastError();
}

std::optional<int> Database::queryInt(const char *sql) const
{
    QSqlQuery query(m_database);
    if (query.exec(QLatin1StringView(sql)) && query.next())
        return query.value(0).toInt();
    classifyError(sql, query.lastError());
    return std::nullopt;
}

} // namespace daybook::server
