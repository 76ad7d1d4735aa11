#pragma once

#include "app/server/storage/resultset.h"
#include "app/server/storage/sqlvalue.h"

#include <DaybookSync/Result>

#include <QDeadlineTimer>

#include <functional>
#include <memory>
#include <span>

namespace daybook::server {

/// The time within which a statement must finish under TimeLimit::PerStatement.
inline constexpr std::chrono::milliseconds statementTimeout(5000);

/// Whether statementTimeout applies. Migrations and operator commands can take much longer.
enum class TimeLimit { None, PerStatement };

/// Returns true to cancel a long operation.
using CancelCheck = std::function<bool()>;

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
    virtual ~Database() = default;
    Q_DISABLE_COPY_MOVE(Database)

    /// Returns whether write transactions run concurrently. If so, they must lock the rows that they depend
    /// on.
    bool hasConcurrentWriters() const { return m_hasConcurrentWriters; }
    /// Returns whether Citus had distributed the tables when the connection was opened.
    virtual bool isDistributed() const { return false; }

    /// Sets the limit for later statements. The default is TimeLimit::None.
    void setTimeLimit(TimeLimit limit) { m_timeLimit = limit; }
    /// Makes long SQLite statements call \p check regularly. If it returns true, the statement fails without
    /// a log message. PostgreSQL ignores \p check.
    void setCancelCheck(const CancelCheck &check) { m_cancelCheck = check; }
    bool isCanceled() const { return m_cancelCheck && m_cancelCheck(); }

    /// Begins a transaction that reads from one snapshot.
    virtual std::optional<Failure> beginRead() = 0;
    virtual std::optional<Failure> beginWrite() = 0;
    /// Commits the transaction. After Retryable and NoResponse, it may have taken effect.
    virtual std::optional<Failure> commit() { return execute("COMMIT"); }
    /// Executes a statement without parameters. Logs and returns the failure, if any.
    virtual std::optional<Failure> execute(const char *sql) = 0;
    /// Calls execute() and returns true on success.
    bool run(const char *sql) { return !execute(sql); }

    /// Executes one statement with \p values for its `?` placeholders. The statement stays prepared, so only
    /// one result set for the same \p sql may exist at a time. Never returns null.
    virtual std::unique_ptr<ResultSet> query(const char *sql, std::span<const SqlValue> values) = 0;

    /// Returns the schema version without writing: 0 if there is no server schema, or nothing on failure.
    virtual std::optional<int> schemaVersion() = 0;
    /// Begins a transaction that excludes other migrations. Returns the schema version, which is 0 for a new
    /// database, or nothing on failure.
    virtual std::optional<int> beginMigration() = 0;
    /// Executes a migration statement, which is written in the SQLite dialect.
    virtual bool executeSchemaStatement(const char *sql) = 0;
    /// Stores the schema \p version and commits.
    virtual bool endMigration(int version) = 0;

protected:
    enum class Writers { Single, Concurrent };

    explicit Database(Writers writers) : m_hasConcurrentWriters(writers == Writers::Concurrent) {}

    /// Returns the first column of the first row, or nothing on failure.
    std::optional<int> queryInt(const char *sql);
    /// Returns the deadline of a statement that starts now.
    QDeadlineTimer statementDeadline() const;

private:
    const bool m_hasConcurrentWriters;
    TimeLimit m_timeLimit = TimeLimit::None;
    CancelCheck m_cancelCheck;
};

} // namespace daybook::server
