#pragma once

#include "sync/core/result.h"
#include "sync/server/common/blockingqueue.h"
#include "sync/server/storage/keyedserialqueue.h"
#include "sync/server/storage/transaction.h"

#include <atomic>
#include <functional>
#include <memory>
#include <thread>
#include <vector>

namespace daybook::server {

/// The database and its threads. SQLite has one writer, which commits all that has arrived as one group;
/// PostgreSQL has many, and each work its own transaction. Others read.
/// **Thread:** any; work runs on the storage's threads. **Ends:** the destructor finishes what was handed
/// over first.
class TransactionExecutor
{
public:
    enum class Outcome {
        Committed,     ///< done, and on the disk where it wrote
        Unavailable,   ///< the disk or a lock: nothing was done, later it may be
        Unknown,       ///< the database has gone without saying whether it was done
        InProgress,    ///< somebody else is doing it: nothing was done
        InternalError, ///< a fault of this program in this work: nothing of it was done
    };
    /// What a failed part of a work comes to.
    static Outcome toOutcome(std::optional<Failure> failure);

    struct Task
    {
        /// Run again where others were in the way, or where nobody knows whether it was done: only what the
        /// last run says counts.
        std::function<void(Transaction &)> run;
        std::function<void(Outcome)> finished; ///< on a thread of the storage; must not wait for it
        QByteArray serialKey = {};             ///< writes of one lane are done one after the other
    };

    /// \p where: the path of an SQLite file, made when missing, or a `postgresql://` address.
    static Result<std::unique_ptr<TransactionExecutor>> open(const QString &location);
    ~TransactionExecutor();
    Q_DISABLE_COPY_MOVE(TransactionExecutor)

    /// As open() got it.
    const QString &location() const { return m_location; }

    void read(Task task) { submit(m_reads, std::move(task)); }
    void write(Task task) { submit(m_writes, std::move(task)); }

    std::size_t pendingWrites() const { return m_writes.size() + m_serialQueue.size(); }
    /// How many writes the last COMMIT held.
    std::size_t lastGroupSize() const { return m_lastGroupSize; }
    /// Whether it failed; not told of PostgreSQL.
    bool lastCommitFailed() const { return m_lastCommitFailed; }

    /// The same and wait for the end. Never on a thread of the storage.
    Outcome readBlocking(std::function<void(Transaction &)> run);
    Outcome writeBlocking(std::function<void(Transaction &)> run);

private:
    using Access = Transaction::Access;

    TransactionExecutor(const QString &location, bool concurrentWriters);

    static void submit(BlockingQueue<Task> &queue, Task task)
    {
        if (const auto rejected = queue.push(std::move(task)))
            rejected->finished(Outcome::Unavailable);
    }
    void runReader();
    /// Each work in its own transaction, beside other threads that do the same.
    void runWriter();
    /// All that has arrived in one transaction.
    void runGroupCommit();
    /// Empty: it only read, and is to write.
    std::optional<Outcome> runWithRetries(const Task &task, Access access,
                                          std::unique_ptr<Database> &connection);

    const QString m_location;
    BlockingQueue<Task> m_reads;
    BlockingQueue<Task> m_writes;
    KeyedSerialQueue<Task> m_serialQueue;
    std::atomic<std::size_t> m_lastGroupSize = 0;
    std::atomic<bool> m_lastCommitFailed = false;
    std::atomic<std::chrono::steady_clock::time_point> m_unavailableUntil{};
    std::vector<std::jthread> m_readers;
    std::vector<std::jthread> m_writers;
};

} // namespace daybook::server
