#include "tests/bench/capidatabase.h"

#include <QFile>

#include <sqlite3.h>

namespace daybook {

Result<std::unique_ptr<CApiDatabase>> CApiDatabase::open(const QString &path, const char *setupSql,
                                                         std::initializer_list<const char *> statements)
{
    std::unique_ptr<CApiDatabase> database(new CApiDatabase);
    if (sqlite3_open_v2(QFile::encodeName(path).constData(), &database->m_database,
                        SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, nullptr) != SQLITE_OK)
        return database->lastError();
    constexpr const char *pragmas = "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL";
    for (const char *sql : {pragmas, setupSql})
        if (sqlite3_exec(database->m_database, sql, nullptr, nullptr, nullptr) != SQLITE_OK)
            return database->lastError();
    database->m_statements.resize(statements.size());
    auto statement = database->m_statements.begin();
    for (const char *sql : statements)
        TRY(database->prepare(sql, *statement++));
    TRY(database->prepare("BEGIN IMMEDIATE", database->m_begin));
    TRY(database->prepare("COMMIT", database->m_commit));
    return database;
}

CApiDatabase::~CApiDatabase()
{
    for (sqlite3_stmt *statement : m_statements)
        sqlite3_finalize(statement);
    sqlite3_finalize(m_begin);
    sqlite3_finalize(m_commit);
    sqlite3_close(m_database);
}

void CApiDatabase::bind(sqlite3_stmt *statement, int position, qint64 number)
{
    sqlite3_bind_int64(statement, position, number);
}

// SQLITE_STATIC is safe because run() keeps the values alive until the statement has finished.
void CApiDatabase::bind(sqlite3_stmt *statement, int position, const QByteArray &blob)
{
    sqlite3_bind_blob(statement, position, blob.constData(), static_cast<int>(blob.size()), SQLITE_STATIC);
}

void CApiDatabase::bind(sqlite3_stmt *statement, int position, const Utf8 &text)
{
    sqlite3_bind_text(statement, position, text.bytes.constData(), static_cast<int>(text.bytes.size()),
                      SQLITE_STATIC);
}

Result<void> CApiDatabase::prepare(const char *sql, sqlite3_stmt *&statement)
{
    if (sqlite3_prepare_v2(m_database, sql, -1, &statement, nullptr) != SQLITE_OK)
        return lastError();
    return {};
}

Result<void> CApiDatabase::step(sqlite3_stmt *statement)
{
    const bool isDone = sqlite3_step(statement) == SQLITE_DONE;
    if (sqlite3_reset(statement) != SQLITE_OK || !isDone)
        return lastError();
    return {};
}

Error CApiDatabase::lastError() const
{
    return {ErrorKind::StoreUnavailable, QString::fromUtf8(sqlite3_errmsg(m_database))};
}

} // namespace daybook
