#pragma once

#include "app/server/storage/database.h"

#include <QHash>

struct sqlite3;
struct sqlite3_stmt;

namespace daybook {
class DatabaseLock;
}

namespace daybook::server {

/// An SQLite connection with WAL, `synchronous=FULL` and foreign keys. Only one transaction can write at a
/// time. It holds the write lock of DatabaseLock, as does a checkpoint.
class SqliteDatabase final : public Database
{
public:
    /// Opens \p path. Creates a missing file with owner-only permissions, unless \p mode is ReadOnly.
    static Result<std::unique_ptr<Database>> open(const QString &path, OpenMode mode);
    ~SqliteDatabase() override;

    std::optional<Failure> beginRead() override { return execute("BEGIN"); }
    std::optional<Failure> beginWrite() override { return execute("BEGIN IMMEDIATE"); }
    std::optional<Failure> execute(const char *sql) override { return query(sql, {})->failure(); }
    std::unique_ptr<ResultSet> query(const char *sql, std::span<const SqlValue> values) override;

    std::optional<int> schemaVersion() override;
    std::optional<int> beginMigration() override;
    bool executeSchemaStatement(const char *sql) override;
    bool endMigration(int version) override;

private:
    explicit SqliteDatabase(std::unique_ptr<DatabaseLock> lock);

    /// Takes the write lock if \p statement needs it. Returns an SQLite result code.
    int lockForWriting(sqlite3_stmt *statement);
    /// Releases the write lock if the transaction has ended.
    void unlockIfFinished();

    /// The progress handler. Returns 1 to interrupt the current statement of \p database.
    static int shouldInterrupt(void *database);

    std::unique_ptr<DatabaseLock> m_lock;
    bool m_hasWriteLock = false;
    sqlite3 *m_connection = nullptr;
    QDeadlineTimer m_deadline{QDeadlineTimer::Forever}; ///< of the latest statement
    QHash<QByteArray, sqlite3_stmt *> m_statements;     ///< by SQL text
};

} // namespace daybook::server
