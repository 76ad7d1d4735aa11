#pragma once

#include "sync/storage/sql/insertbuffer.h"

#include <QList>

#include <functional>
#include <type_traits>
#include <utility>

namespace daybook {

class Connection;

/// A write transaction that is rolled back on destruction unless commit() has succeeded.
///
/// Functions that write take a Transaction argument as proof that a transaction is active. Use it only in the
/// thread of its connection.
class Transaction
{
public:
    /// Acquires the write lock immediately, so that data read inside the transaction cannot change. Fails
    /// with StoreBusy if the lock is not available within the connection's busy timeout.
    static Result<Transaction> begin(Connection &connection);
    ~Transaction();
    Transaction(Transaction &&other) noexcept;
    Transaction(const Transaction &) = delete;
    Transaction &operator=(const Transaction &) = delete;
    Transaction &operator=(Transaction &&) = delete;

    /// Fails if a statement has failed since begin(). SQLite may then have rolled back, and would commit each
    /// further statement by itself.
    Result<void> status() const;
    /// Inserts a row through the InsertBuffer of the connection.
    Result<void> insert(const InsertSql &sql, const QVariantList &values);
    /// Commits durably. On failure, none of the changes are stored.
    Result<void> commit();

    bool hasRecordedDayOfUse = false;   ///< spares a bulk change one query per revision; see recordDayOfUse()
    std::optional<qint64> lastSequence; ///< of the newest operation; see OperationQueue::append()

private:
    explicit Transaction(Connection &connection) : m_connection(&connection) {}

    Connection *m_connection; ///< null once committed or moved from
};

/// Provides a consistent snapshot for several reads without blocking writers. It has no effect inside a
/// Transaction. Use it only in the thread of its connection.
class ReadTransaction
{
public:
    static Result<ReadTransaction> begin(Connection &connection);
    ~ReadTransaction();
    ReadTransaction(ReadTransaction &&other) noexcept;
    ReadTransaction(const ReadTransaction &) = delete;
    ReadTransaction &operator=(const ReadTransaction &) = delete;
    ReadTransaction &operator=(ReadTransaction &&) = delete;

private:
    explicit ReadTransaction(Connection *connection) : m_connection(connection) {}

    Connection *m_connection; ///< null inside a Transaction, and once moved from
};

/// Calls `Result<T> work(Transaction &)` in a transaction and returns its result. Commits on success and
/// rolls back on failure.
template<typename Work>
std::invoke_result_t<const Work &, Transaction &> runInTransaction(Connection &connection, const Work &work)
{
    TRY_ASSIGN(auto transaction, Transaction::begin(connection));
    auto result = work(transaction);
    if (result)
        TRY(transaction.commit());
    return result;
}

/// A batch of this size holds the write lock for a few milliseconds.
inline constexpr qsizetype recordsPerTransaction = 50;

/// Processes \p items in batches, each in its own transaction.
///
/// Calls `work(transaction, batch)` and, after the commit, `onCommitted(batch, result)`. Stops at the first
/// error.
template<typename Item, typename Work, typename OnCommitted>
Result<void> inBatches(Connection &connection, const QList<Item> &items, const Work &work,
                       const OnCommitted &onCommitted)
{
    for (qsizetype offset = 0; offset < items.size(); offset += recordsPerTransaction) {
        const QList<Item> batch = items.mid(offset, recordsPerTransaction);
        TRY_ASSIGN(const auto outcome, runInTransaction(connection, [&](Transaction &transaction) {
                       return work(transaction, batch);
                   }));
        onCommitted(batch, outcome);
    }
    return {};
}

} // namespace daybook
