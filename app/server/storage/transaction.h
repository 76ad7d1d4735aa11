#pragma once

#include "app/server/storage/database.h"

#include <functional>
#include <initializer_list>
#include <type_traits>

namespace daybook::server {

class Transaction;

/// The result set of a statement. The destructor resets the statement.
class Rows
{
public:
    /// \p results is null if the statement was skipped.
    Rows(Transaction &transaction, std::unique_ptr<ResultSet> results)
        : m_transaction(transaction),
          m_results(std::move(results))
    {
    }

    bool next();
    /// Returns whether the statement inserted, updated or deleted any rows.
    bool hasAffectedRows() const { return m_results != nullptr && m_results->hasAffectedRows(); }

    int columnCount() const { return m_results->columnCount(); }
    bool isNull(int column) const { return m_results->isNull(column); }
    bool flag(int column) const { return integer(column) != 0; }
    qint64 integer(int column) const { return m_results->integer(column); }
    std::optional<qint64> optionalInteger(int column) const
    {
        return isNull(column) ? std::nullopt : std::optional(integer(column));
    }
    QString text(int column) const { return m_results->text(column); }
    QByteArray bytes(int column) const { return m_results->bytes(column); }
    /// Unwraps \p value, which was parsed from a column. If it is empty, fails the transaction and returns a
    /// default value.
    template<typename Parsed>
    auto required(const Parsed &value) const;

private:
    Transaction &m_transaction;
    std::unique_ptr<ResultSet> m_results;
};

/// A statement with a part that repeats for each row, such as the `VALUES` of an `INSERT`.
struct MultiRowSql
{
    const char *prefix = "";
    const char *row = ""; ///< has all parameters
    const char *separator = ", ";
    const char *suffix = "";
};

/// The database access of one TransactionExecutor task.
///
/// After a statement fails, later statements are skipped and return no rows. The executor then rolls back and
/// discards the task's result, so tasks need no error handling.
///
/// To avoid deadlocks, lock rows in this order: session, idempotency record, account, all others.
class Transaction
{
public:
    enum class Access { Read, Write };

    /// Returns the reason why the task may not work for an account now, if any.
    using Admission = std::function<std::optional<Failure>(qint64 actorId, qint64 worker)>;

    Transaction(Database &database, Access access, Admission admission = {})
        : m_database(database),
          m_access(access),
          m_admission(std::move(admission))
    {
    }

    /// Assigns the task to the account \p actorId. Call this before locking any row.
    ///
    /// If the account has other tasks, fails the transaction and returns false. The executor then runs the
    /// task again after them.
    bool admit(qint64 actorId);
    /// Returns the group ID of the Citus worker that stores the account \p actorId, or 0 without Citus.
    qint64 workerOf(qint64 actorId);
    /// Returns the worker of the account that was passed to admit(), or 0.
    qint64 admittedWorker() const { return m_admittedWorker; }

    /// Executes \p sql with positional \p values. Only one Rows object per statement may exist at a time.
    Rows execute(const char *sql, std::initializer_list<SqlValue> values = {});
    using RowHandler = std::function<void(const Rows &)>;
    /// Executes \p sql for all rows in \p values, several per statement. Passes each result row to \p onRow.
    void executeForRows(const MultiRowSql &sql, std::span<const SqlValue> values,
                        const RowHandler &onRow = {});

    /// Returns whether other write transactions can run concurrently, which is true for PostgreSQL.
    bool hasConcurrentWriters() const { return m_database.hasConcurrentWriters(); }
    /// Executes a locking SELECT and returns whether it found a row. Data that was read earlier may be stale.
    /// With a single writer, does nothing and returns true.
    bool lock(const char *sql, std::initializer_list<SqlValue> values);
    /// Calls executeForRows() for an `INSERT ... ON CONFLICT DO NOTHING`. Fails the transaction with
    /// ClaimTimeout if an uncommitted transaction holds a row for too long.
    void claim(const MultiRowSql &sql, std::span<const SqlValue> values, const RowHandler &onRow);

    /// Runs \p body in a savepoint and returns its failure, if any. InternalError and ClaimTimeout roll back
    /// only the savepoint; other failures fail the whole transaction.
    std::optional<Failure> withSavepoint(const std::function<void()> &body);

    bool isWritable() const { return m_access == Access::Write; }
    /// Requests that this read task run again in a write transaction.
    void restartAsWrite() { m_needsRestartAsWrite = true; }
    bool needsRestartAsWrite() const { return m_needsRestartAsWrite; }

    /// Marks that an earlier attempt lost its connection during COMMIT. The task may already have taken
    /// effect, so its response must not claim otherwise.
    void setPreviousCommitInDoubt() { m_isPreviousCommitInDoubt = true; }
    bool isPreviousCommitInDoubt() const { return m_isPreviousCommitInDoubt; }

    bool hasFailed() const { return m_failure.has_value(); }
    std::optional<Failure> failure() const { return m_failure; }
    /// Marks the transaction as failed, unless it already has a failure.
    void fail(Failure failure);
    /// Logs that a stored value is invalid, and fails the transaction with InternalError.
    void failOnInvalidData();
    /// Fails the transaction so that the task is retried. Use when data that was read earlier has become
    /// stale.
    void requestRetry() { fail(Failure::Retryable); }

private:
    Rows query(const char *sql, std::span<const SqlValue> values);
    /// Executes a statement without parameters or results.
    void executeControl(const char *sql);

    Database &m_database;
    Access m_access;
    Admission m_admission;
    qint64 m_admittedWorker = 0;
    bool m_needsRestartAsWrite = false;
    bool m_isPreviousCommitInDoubt = false;
    bool m_hasClaimTimedOut = false; ///< shortens later claim waits, so that a batch waits only once
    std::optional<Failure> m_failure;
};

template<typename Parsed>
auto Rows::required(const Parsed &value) const
{
    if (value)
        return *value;
    m_transaction.failOnInvalidData();
    return std::decay_t<decltype(*value)>();
}

} // namespace daybook::server
