#pragma once

#include "app/server/storage/circuitbreaker.h"
#include "app/server/storage/fairqueue.h"
#include "app/server/storage/transaction.h"

#include <DaybookSync/Result>

#include <atomic>
#include <functional>
#include <memory>
#include <thread>
#include <vector>

namespace daybook::server {

/// Runs database tasks on a pool of reader and writer threads, each with its own connection.
///
/// With SQLite, a single writer commits the queued writes in groups, one transaction per group. With
/// PostgreSQL, several writers run each task in its own transaction. Thread-safe. The destructor finishes all
/// queued tasks.
///
/// An account occupies at most one reader and one writer, and accounts are served in round-robin order. The
/// account of a task is known only after authentication; see Transaction::admit().
///
/// With Citus, the accounts of one worker occupy at most half of the threads, and those of all failing
/// workers one thread. A frozen worker therefore cannot block the accounts of other workers.
class TransactionExecutor
{
public:
    enum class Outcome {
        Committed,     ///< succeeded; any writes are durable
        Unavailable,   ///< rolled back because of a disk, lock or connection error; may succeed later
        Unknown,       ///< the connection was lost or timed out during COMMIT
        InProgress,    ///< rolled back because another transaction is running the operation
        InternalError, ///< rolled back because of a bug or corrupt data
    };
    /// Maps \p failure to an outcome. No failure means Committed.
    static Outcome toOutcome(std::optional<Failure> failure);

    /// A function to run in a transaction, and the callback that receives the outcome.
    struct Task
    {
        /// May run more than once, after a deadlock or a lost connection. Only the results of the last run
        /// are valid.
        std::function<void(Transaction &)> run;
        std::function<void(Outcome)> finished; ///< runs on an executor thread and must not block
        QByteArray serialKey = {};             ///< tasks with the same key run one at a time
        /// Set by the executor: the key of the account, which stays held while the task waits for its worker.
        QByteArray retainedKey = {};
    };

    /// Opens and migrates the database at \p location (see openAndMigrate()), and starts the
    /// threads. \p timeLimit applies to the tasks, but not to the migration.
    static Result<std::unique_ptr<TransactionExecutor>> open(const QString &location,
                                                             TimeLimit timeLimit = TimeLimit::PerStatement);
    ~TransactionExecutor();
    Q_DISABLE_COPY_MOVE(TransactionExecutor)

    const QString &location() const { return m_location; }
    bool isDistributed() const { return m_isDistributed; }
    /// Returns whether the last task on the Citus worker of \p actorId has failed.
    bool isWorkerFailing(Transaction &transaction, qint64 actorId) const
    {
        return m_workers.state(transaction.workerOf(actorId)) != CircuitBreaker::State::Closed;
    }

    void read(Task task) { submit(m_reads, std::move(task)); }
    void write(Task task) { submit(m_writes, std::move(task)); }

    std::size_t pendingWrites() const { return m_writes.size(); }
    /// Returns the number of tasks in the last commit.
    std::size_t lastGroupSize() const { return m_lastGroupSize; }
    /// Returns whether the last group commit failed. Always false for PostgreSQL.
    bool lastCommitFailed() const { return m_lastCommitFailed; }

    /// Like read() and write(), but block until the task has finished. Must not be called on an executor
    /// thread.
    Outcome readBlocking(std::function<void(Transaction &)> run);
    Outcome writeBlocking(std::function<void(Transaction &)> run);

private:
    using Access = Transaction::Access;

    struct Connection;

    TransactionExecutor(const QString &location, const Database &database, TimeLimit timeLimit);

    static void submit(FairQueue<Task> &queue, Task task)
    {
        if (const auto rejected = queue.push(std::move(task)))
            rejected->finished(Outcome::Unavailable);
    }
    /// Runs each task of \p queue in its own transaction, concurrently with other threads.
    void runTasks(FairQueue<Task> &queue, Access access);
    /// Runs the queued writes in groups. Each group is one transaction, with a savepoint for each write.
    void runGroupCommit();
    /// Returns nothing if \p task was moved to a queue, because it is deferred or must restart as a write.
    std::optional<Outcome> runWithRetries(Task &task, Access access, Connection &connection,
                                          QByteArrayList &heldKeys);
    /// Returns the admission for a \p task that runs in its own transaction.
    Transaction::Admission admissionFor(Task &task, Access access, QByteArrayList &heldKeys);
    /// Opens \p connection if it is closed, retrying for up to \p timeout. Returns null on failure.
    Database *ensureConnected(Connection &connection, std::chrono::milliseconds timeout = {}) const;

    const QString m_location;
    const TimeLimit m_timeLimit;
    const bool m_isDistributed;
    CircuitBreaker m_workers;
    FairQueue<Task> m_reads;
    FairQueue<Task> m_writes;
    std::atomic<std::size_t> m_lastGroupSize = 0;
    std::atomic<bool> m_lastCommitFailed = false;
    std::atomic<std::chrono::steady_clock::time_point> m_unavailableUntil{};
    std::atomic<std::chrono::steady_clock::time_point> m_lastNoResponseAt{};
    std::vector<std::jthread> m_readers;
    std::vector<std::jthread> m_writers;
};

} // namespace daybook::server
