#pragma once

#include "sync/core/result.h"

#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>

#include <memory>
#include <optional>
#include <unordered_map>

namespace daybook::server {

/// What a failed statement means for the work it belongs to.
enum class Failure {
    InternalError, ///< of this program
    Unavailable,   ///< disk or memory: later it may work
    LockTimeout,   ///< somebody else did not let go of a row in time
    ClaimTimeout,  ///< the same, of the row that says who does this work
    Retryable,     ///< in the way of others, or the connection is gone: run again, it may work at once
};

/// One connection to a database and the statements prepared on it. What SQLite and PostgreSQL need
/// differently is in a class for each. **Thread:** the one that opened it.
class Database
{
public:
    enum class OpenMode { ReadWrite, ReadOnly };

    /// \p where: the path of an SQLite file (made when missing), or an address that isPostgres() knows.
    /// With ReadOnly, an SQLite file is neither created nor modified. PostgreSQL ignores \p mode, because
    /// connecting writes nothing and beginRead() starts a read-only transaction.
    static Result<std::unique_ptr<Database>> open(const QString &location,
                                                  OpenMode mode = OpenMode::ReadWrite);
    virtual ~Database();
    Q_DISABLE_COPY_MOVE(Database)

    bool isOpen() const { return m_database.isOpen(); }
    /// Whether others write at the same time: a row that is relied on must be locked first.
    bool hasConcurrentWriters() const { return m_hasConcurrentWriters; }

    /// Begins a transaction that sees the database as it is at one moment.
    virtual std::optional<Failure> beginRead() = 0;
    virtual std::optional<Failure> beginWrite() = 0;
    /// Runs a statement without values; a failure is logged.
    virtual std::optional<Failure> execute(const char *sql) = 0;
    bool run(const char *sql) { return !execute(sql); }

    /// The statement, prepared once per connection; \p sql must be a literal, since its address is the key.
    /// Null: it cannot be prepared, and \p error says why.
    QSqlQuery *prepared(const char *sql, QSqlError &error);
    /// \p value as the driver must be given it.
    virtual QVariant toBindValue(const QVariant &value) const = 0;
    /// Logs it, without the values that \p sql had.
    virtual Failure classifyError(const char *sql, const QSqlError &error) const = 0;

    /// Returns the schema version without writing: 0 if there is no server schema, or nothing on failure.
    virtual std::optional<int> schemaVersion() const = 0;
    /// Keeps other processes from doing the same, and returns the version of the schema; 0 in a new database.
    virtual std::optional<int> beginMigration() = 0;
    /// Runs a statement of `schema.cpp`, where they are spelled as SQLite wants them.
    virtual bool executeSchemaStatement(const char *sql) = 0;
    virtual bool endMigration(int version) = 0;

protected:
    Database(const char *driver, bool concurrentWriters);

    /// Executes \p sql without caching the statement. Returns an invalid QSqlError on success.
    QSqlError executeUncached(const QString &sql) const;
    /// The first value of the first row.
    std::optional<int> queryInt(const char *sql) const;

    QSqlDatabase m_database;

private:
    const bool m_hasConcurrentWriters;
    std::unordered_map<const char *, QSqlQuery> m_statements;
};

} // namespace daybook::server
