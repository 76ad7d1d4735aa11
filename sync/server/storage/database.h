#pragma once

#include "sync/core/result.h"

#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>

#include <memory>
#include <optional>
#include <unordered_map>

namespace daybook::server {

/// Classifies a failed statement by how the caller should react.
enum class Failure {
    InternalError, ///< a bug or corrupt data; a retry will not help
    Unavailable,   ///< a disk, memory or lock error; a later retry may succeed
    LockTimeout,   ///< another transaction held a row lock for too long
    ClaimTimeout,  ///< a lock timeout on an idempotency record: the operation is running elsewhere
    Retryable,     ///< a deadlock or a lost connection; an immediate retry may succeed
};

/// A database connection with a cache of prepared statements. Subclasses implement the differences between
/// SQLite and PostgreSQL.
///
/// Must be used only in the thread that opened it.
class Database
{
public:
    enum class OpenMode { ReadWrite, ReadOnly };

    /// Opens \p location, which is a `postgresql://` URL or the path of an SQLite file. A missing file is
    /// created.
    ///
    /// With ReadOnly, an SQLite file is neither created nor modified. PostgreSQL ignores \p mode, because
    /// connecting writes nothing and beginRead() starts a read-only transaction.
    static Result<std::unique_ptr<Database>> open(const QString &location,
                                                  OpenMode mode = OpenMode::ReadWrite);
    virtual ~Database();
    Q_DISABLE_COPY_MOVE(Database)

    bool isOpen() const { return m_database.isOpen(); }
    /// Returns whether write transactions run concurrently. If so, they must lock the rows that they depend
    /// on.
    bool hasConcurrentWriters() const { return m_hasConcurrentWriters; }

    /// Begins a transaction that reads from one snapshot.
    virtual std::optional<Failure> beginRead() = 0;
    virtual std::optional<Failure> beginWrite() = 0;
    /// Executes a statement without parameters. Logs and returns the failure, if any.
    virtual std::optional<Failure> execute(const char *sql) = 0;
    /// Calls execute() and returns true on success.
    bool run(const char *sql) { return !execute(sql); }

    /// Returns the cached prepared statement for \p sql, or null with \p error set. \p sql must be a string
    /// literal, because its address is the cache key.
    QSqlQuery *prepared(const char *sql, QSqlError &error);
    /// Converts \p value so that the driver stores it unchanged.
    virtual QVariant toBindValue(const QVariant &value) const = 0;
    /// Logs \p error, without any bound values, and classifies it.
    virtual Failure classifyError(const char *sql, const QSqlError &error) const = 0;

    /// Returns the schema version without writing: 0 if there is no server schema, or nothing on failure.
    virtual std::optional<int> schemaVersion() const = 0;
    /// Begins a transaction that excludes other migrations. Returns the schema version, which is 0 for a new
    /// database, or nothing on failure.
    virtual std::optional<int> beginMigration() = 0;
    /// Executes a migration statement, which is written in the SQLite dialect.
    virtual bool executeSchemaStatement(const char *sql) = 0;
    /// Stores the schema \p version and commits.
    virtual bool endMigration(int version) = 0;

protected:
    Database(const char *driver, bool concurrentWriters);

    /// Executes \p sql without caching the statement. Returns an invalid QSqlError on success.
    QSqlError executeUncached(const QString &sql) const;
    /// Returns the first column of the first row, or nothing on failure.
    std::optional<int> queryInt(const char *sql) const;

    QSqlDatabase m_database;

private:
    const bool m_hasConcurrentWriters;
    std::unordered_map<const char *, QSqlQuery> m_statements;
};

} // namespace daybook::server
