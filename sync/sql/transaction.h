#pragma once

#include "sync/core/result.h"

#include <QList>

#include <functional>
#include <utility>

namespace daybook {

class Connection;

/// A write transaction. Passed to whatever writes, it says "you are inside one". Undone at the end of its
/// scope unless commit() succeeded. **Thread:** that of its connection.
class Transaction
{
public:
    /// Takes the write lock at once, so that what is read inside is what is decided upon. Waits for another
    /// writer as long as the connection's busy timeout, then StoreBusy.
    static Result<Transaction> begin(Connection &connection);
    ~Transaction();
    Transaction(Transaction &&other) noexcept;
    Transaction(const Transaction &) = delete;
    Transaction &operator=(const Transaction &) = delete;
    Transaction &operator=(Transaction &&) = delete;

    /// On success everything is on the disk; on failure nothing is.
    Result<void> commit();

private:
    explicit Transaction(Connection &connection) : m_connection(&connection) {}

    Connection *m_connection; ///< null once committed or moved from
};

/// One view of the whole file for several reads, which agree with each other. Blocks nobody. **Thread:** that
/// of its connection.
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
    explicit ReadTransaction(Connection &connection) : m_connection(&connection) {}

    Connection *m_connection; ///< null once moved from
};

/// What `Result<T> work(Transaction &)` makes of a transaction, committed where it succeeds and undone where
/// it fails.
template<typename Work>
auto runInTransaction(Connection &connection, const Work &work)
{
    using Outcome = decltype(work(std::declval<Transaction &>()));
    auto transaction = Transaction::begin(connection);
    if (!transaction)
        return Outcome(transaction.error());
    Outcome outcome = work(*transaction);
    if (!outcome)
        return outcome;
    const Result<void> committed = transaction->commit();
    return committed ? outcome : Outcome(committed.error());
}

/// So many entries take a few milliseconds, for which another writer has to wait.
inline constexpr qsizetype entriesPerTransaction = 50;

/// Hands \p all to `work(transaction, some)` piece by piece, each in a transaction of its own, and what came
/// of a piece to `keep(some, outcome)` once it is committed; up to the first error, or until \p goesOn, asked
/// before each, says no.
template<typename Item, typename Work, typename Keep>
Result<void> inBatches(Connection &connection, const QList<Item> &items, const Work &work,
                       const Keep &onCommitted, const std::function<bool()> &shouldContinue = {})
{
    for (qsizetype offset = 0; offset < items.size(); offset += entriesPerTransaction) {
        if (shouldContinue && !shouldContinue())
            return Error{ErrorKind::Stale, QStringLiteral("somebody stopped it")};
        const QList<Item> batch = items.mid(offset, entriesPerTransaction);
        const auto outcome =
            runInTransaction(connection, [&](Transaction &transaction) { return work(transaction, batch); });
        if (!outcome)
            return outcome.error();
        onCommitted(batch, *outcome);
    }
    return {};
}

} // namespace daybook
