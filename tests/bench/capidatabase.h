#pragma once

#include "sync/core/result.h"

#include <QByteArray>

#include <initializer_list>
#include <memory>
#include <vector>

struct sqlite3;
struct sqlite3_stmt;

namespace daybook {

/// UTF-8 data that is bound as TEXT. A plain QByteArray is bound as a BLOB.
struct Utf8
{
    QByteArray bytes;
};

/// Accesses an SQLite database through the C API, in WAL mode and with `synchronous = FULL`. Prepares each
/// statement once.
class CApiDatabase
{
public:
    /// Creates the file at \p path, executes \p setupSql and prepares \p statements. run() identifies
    /// a statement by its index.
    static Result<std::unique_ptr<CApiDatabase>> open(const QString &path, const char *setupSql,
                                                      std::initializer_list<const char *> statements);
    ~CApiDatabase();
    Q_DISABLE_COPY_MOVE(CApiDatabase)

    template<typename... Values>
    Result<void> run(std::size_t statement, const Values &...values)
    {
        int position = 0;
        (bind(m_statements[statement], ++position, values), ...);
        return step(m_statements[statement]);
    }
    Result<void> begin() { return step(m_begin); }
    Result<void> commit() { return step(m_commit); }

private:
    CApiDatabase() = default;
    static void bind(sqlite3_stmt *statement, int position, qint64 number);
    static void bind(sqlite3_stmt *statement, int position, const QByteArray &blob);
    static void bind(sqlite3_stmt *statement, int position, const Utf8 &text);
    Result<void> prepare(const char *sql, sqlite3_stmt *&statement);
    Result<void> step(sqlite3_stmt *statement);
    Error lastError() const;

    sqlite3 *m_database = nullptr;
    sqlite3_stmt *m_begin = nullptr;
    sqlite3_stmt *m_commit = nullptr;
    std::vector<sqlite3_stmt *> m_statements;
};

} // namespace daybook
