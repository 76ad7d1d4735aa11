#include "app/server/storage/transactionexecutor.h"

#include "app/server/storage/migrations.h"
#include "app/server/storage/postgresdatabase.h"
#include "sync/internal/logging.h"

#include <algorithm>
#include <future>

namespace daybook::server {
namespace {

constexpr int sqliteReaderCount = 2;
/// PostgreSQL needs more connections to hide its latency, and groups their commits itself.
constexpr int postgresReaderCount = 4;
const int postgresWriterCount = std::clamp(2 * static_cast<int>(std::thread::hardware_concurrency()), 4, 32);
/// The number of readers and of writers with Citus, where one worker gets only half of them.
const int citusThreadCount = std::max(postgresWriterCount, 8);
/// Bounds the latency of the first task in a group, and the size of a commit.
constexpr std::size_t maxGroupSize = 256;
/// After this time, a group takes no further tasks, so that a busy account cannot delay the commit. A full
/// batch takes about as long, and the client can process its response while the server executes the next one.
constexpr std::chrono::milliseconds groupTimeSlice(4);
/// The maximum number of runs of a task that keeps failing with a retryable error.
constexpr int maxAttempts = 4;
/// After a timeout or a slow connection failure, tasks without a connection fail immediately for this long.
/// An attempt that is refused quickly does not trigger this, so that recovery is not delayed.
constexpr std::chrono::milliseconds failFastPeriod(500);
constexpr std::chrono::seconds slowConnectThreshold(1);
/// How long to keep reconnecting after the connection was lost during COMMIT.
constexpr std::chrono::seconds lostCommitTimeout(2);
constexpr std::chrono::milliseconds reconnectPause(50);

using SteadyClock = std::chrono::steady_clock;
using Outcome = TransactionExecutor::Outcome;
using Access = Transaction::Access;
using TaskQueue = FairQueue<TransactionExecutor::Task>;

QByteArray accountKey(qint64 actorId) { return "account " + QByteArray::number(actorId); }

/// Gives \p task the serial \p key. Returns Deferred unless the task was queued under that key or the key is
/// free.
std::optional<Failure> acquireKey(const QByteArray &key, TransactionExecutor::Task &task, TaskQueue &queue,
                                  QByteArrayList &heldKeys)
{
    if (std::exchange(task.serialKey, key) == key || queue.tryAcquire(key, heldKeys))
        return std::nullopt;
    return Failure::Deferred;
}

/// Moves the retained key of \p task, if any, to \p heldKeys.
void returnRetainedKey(TransactionExecutor::Task &task, QByteArrayList &heldKeys)
{
    if (task.retainedKey.isEmpty())
        return;
    task.serialKey = std::exchange(task.retainedKey, {});
    heldKeys.append(task.serialKey);
}

/// Runs \p task in its own transaction. Sets \p isCommitInDoubt if the COMMIT of a write failed but may have
/// taken effect.
std::optional<Failure> runTransaction(Database &database, const TransactionExecutor::Task &task,
                                      Transaction &transaction, bool &isCommitInDoubt)
{
    if (const auto failure = transaction.isWritable() ? database.beginWrite() : database.beginRead())
        return failure;
    task.run(transaction);
    if (const auto failure = transaction.failure()) {
        const bool isFinal =
            failure == Failure::NoResponse || database.run("ROLLBACK") || failure == Failure::Deferred;
        return isFinal ? failure : Failure::Retryable;
    }
    const auto failure = database.commit();
    isCommitInDoubt |=
        (failure == Failure::Retryable || failure == Failure::NoResponse) && transaction.isWritable();
    return failure;
}

/// Returns false if the enclosing group transaction has failed.
bool runInSavepoint(Database &database, const TransactionExecutor::Task &task, Transaction &transaction)
{
    if (!database.run("SAVEPOINT work"))
        return false;
    task.run(transaction);
    if (transaction.hasFailed() && !database.run("ROLLBACK TO work"))
        return false;
    return database.run("RELEASE work");
}

/// Runs \p group in one transaction, and appends an outcome for each task. Moves deferred tasks back to
/// \p queue, and extends the group by one task per held key while time remains.
bool commitGroup(Database &database, TaskQueue &queue, QByteArrayList &heldKeys,
                 std::vector<TransactionExecutor::Task> &group, std::vector<Outcome> &outcomes)
{
    if (!database.run("BEGIN IMMEDIATE"))
        return false;
    const QDeadlineTimer timeSlice(groupTimeSlice);
    while (outcomes.size() < group.size()) {
        const auto task = group.begin() + std::ssize(outcomes);
        Transaction transaction(database, Access::Write, [&](qint64 actorId, qint64) {
            return acquireKey(accountKey(actorId), *task, queue, heldKeys);
        });
        if (!runInSavepoint(database, *task, transaction))
            return false;
        if (transaction.failure() == Failure::Deferred) {
            queue.requeue(std::move(*task));
            group.erase(task);
        } else {
            outcomes.push_back(TransactionExecutor::toOutcome(transaction.failure()));
        }
        if (outcomes.size() == group.size() && group.size() < maxGroupSize && !timeSlice.hasExpired())
            std::ranges::move(queue.takeNext(heldKeys), std::back_inserter(group));
    }
    return database.run("COMMIT");
}

} // namespace

/// The database connection of one thread.
struct TransactionExecutor::Connection
{
    std::unique_ptr<Database> database; ///< null while disconnected
    SteadyClock::time_point openedAt;
};

TransactionExecutor::Outcome TransactionExecutor::toOutcome(std::optional<Failure> failure)
{
    if (!failure)
        return Outcome::Committed;
    switch (*failure) {
    case Failure::InternalError: return Outcome::InternalError;
    case Failure::ClaimTimeout: return Outcome::InProgress;
    case Failure::Unavailable:
    case Failure::LockTimeout:
    case Failure::NoResponse:
    case Failure::Deferred:
    case Failure::WorkerFailing:
    case Failure::Retryable: break;
    }
    return Outcome::Unavailable;
}

Result<std::unique_ptr<TransactionExecutor>> TransactionExecutor::open(const QString &location,
                                                                       TimeLimit timeLimit)
{
    TRY_ASSIGN(auto database, openAndMigrate(location));
    return std::unique_ptr<TransactionExecutor>(new TransactionExecutor(location, *database, timeLimit));
}

TransactionExecutor::TransactionExecutor(const QString &location, const Database &database,
                                         TimeLimit timeLimit)
    : m_location(location),
      m_timeLimit(timeLimit),
      m_isDistributed(database.isDistributed())
{
    const bool concurrentWriters = database.hasConcurrentWriters();
    int readerCount = concurrentWriters ? postgresReaderCount : sqliteReaderCount;
    if (m_isDistributed)
        readerCount = citusThreadCount;
    for (int i = 0; i < readerCount; ++i)
        m_readers.emplace_back([this] { runTasks(m_reads, Access::Read); });
    if (concurrentWriters) {
        const int writerCount = m_isDistributed ? citusThreadCount : postgresWriterCount;
        for (int i = 0; i < writerCount; ++i)
            m_writers.emplace_back([this] { runTasks(m_writes, Access::Write); });
    } else {
        m_writers.emplace_back([this] { runGroupCommit(); });
    }
}

TransactionExecutor::~TransactionExecutor()
{
    m_reads.close();
    m_readers.clear(); // Join the readers first, because a read may restart as a write.
    m_writes.close();
}

Database *TransactionExecutor::ensureConnected(Connection &connection,
                                               std::chrono::milliseconds timeout) const
{
    const auto deadline = SteadyClock::now() + timeout;
    while (connection.database == nullptr) {
        auto opened = Database::open(m_location);
        if (opened) {
            connection = {std::move(opened).value(), SteadyClock::now()};
            connection.database->setTimeLimit(m_timeLimit);
        } else if (SteadyClock::now() >= deadline) {
            qCWarning(lcServer, "%s", qUtf8Printable(opened.error().detail));
            break;
        } else {
            std::this_thread::sleep_for(reconnectPause);
        }
    }
    return connection.database.get();
}

void TransactionExecutor::runTasks(FairQueue<Task> &queue, Access access)
{
    Connection connection;
    for (;;) {
        QByteArrayList heldKeys;
        auto tasks = queue.take(1, heldKeys);
        if (tasks.empty())
            return;
        const auto outcome = runWithRetries(tasks.front(), access, connection, heldKeys);
        queue.release(heldKeys);
        if (access == Access::Write)
            m_lastGroupSize = 1;
        if (outcome)
            tasks.front().finished(*outcome);
    }
}

Transaction::Admission TransactionExecutor::admissionFor(Task &task, Access access, QByteArrayList &heldKeys)
{
    return [this, &task, access, &heldKeys](qint64 actorId, qint64 worker) -> std::optional<Failure> {
        TaskQueue &queue = access == Access::Read ? m_reads : m_writes;
        if (task.retainedKey.isEmpty()) {
            if (const auto failure = acquireKey(accountKey(actorId), task, queue, heldKeys);
                failure || worker == 0)
                return failure;
            task.retainedKey = task.serialKey;
            heldKeys.removeOne(task.retainedKey);
        }
        const QByteArray probeKey = "probe";
        const CircuitBreaker::State state = m_workers.state(worker);
        if (state == CircuitBreaker::State::Open ||
            (state == CircuitBreaker::State::HalfOpen && !heldKeys.contains(probeKey) &&
             !queue.tryAcquire(probeKey, heldKeys)))
            return Failure::WorkerFailing;
        const qint64 slot = actorId % (citusThreadCount / 2);
        return acquireKey("worker " + QByteArray::number(worker) + ' ' + QByteArray::number(slot), task,
                          queue, heldKeys);
    };
}

std::optional<TransactionExecutor::Outcome> TransactionExecutor::runWithRetries(Task &task, Access access,
                                                                                Connection &connection,
                                                                                QByteArrayList &heldKeys)
{
    // Otherwise, each connection to a hung host would cost another request the full timeout.
    if (connection.openedAt < m_lastNoResponseAt.load())
        connection.database.reset();
    FairQueue<Task> &queue = access == Access::Read ? m_reads : m_writes;
    std::optional<Failure> failure = Failure::Retryable;
    bool isCommitInDoubt = false;
    qint64 worker = 0; // of the last attempt
    for (int attempt = 0; attempt < maxAttempts && failure == Failure::Retryable; ++attempt) {
        worker = 0;
        if (connection.database == nullptr && !isCommitInDoubt &&
            SteadyClock::now() < m_unavailableUntil.load())
            break;
        const auto startedAt = SteadyClock::now();
        const auto reconnectTimeout = isCommitInDoubt ? lostCommitTimeout : std::chrono::seconds(0);
        Database *database = ensureConnected(connection, reconnectTimeout);
        if (database == nullptr) {
            if (!isCommitInDoubt && SteadyClock::now() - startedAt > slowConnectThreshold)
                m_unavailableUntil = SteadyClock::now() + failFastPeriod;
            break;
        }
        Transaction transaction(*database, access, admissionFor(task, access, heldKeys));
        if (isCommitInDoubt)
            transaction.setPreviousCommitInDoubt();
        failure = runTransaction(*database, task, transaction, isCommitInDoubt);
        worker = transaction.admittedWorker();
        if (failure == Failure::Deferred) {
            queue.requeue(std::move(task));
            return std::nullopt;
        }
        if (!failure && transaction.needsRestartAsWrite()) {
            returnRetainedKey(task, heldKeys);
            write(std::move(task));
            return std::nullopt;
        }
        if (failure == Failure::Retryable || failure == Failure::Unavailable ||
            failure == Failure::NoResponse)
            connection.database.reset();
    }
    returnRetainedKey(task, heldKeys);
    if (worker != 0 && !failure)
        m_workers.recordSuccess(worker);
    else if (worker != 0 && connection.database == nullptr)
        m_workers.recordFailure(worker);
    if (failure == Failure::NoResponse && !m_isDistributed) { // With Citus, only a worker may hang.
        m_lastNoResponseAt = SteadyClock::now();
        m_unavailableUntil = SteadyClock::now() + failFastPeriod;
    }
    const Outcome outcome = toOutcome(failure);
    if (isCommitInDoubt && outcome == Outcome::Unavailable)
        return Outcome::Unknown;
    return outcome;
}

// Callbacks run only after the whole group has committed or failed.
void TransactionExecutor::runGroupCommit()
{
    Connection connection;
    for (;;) {
        QByteArrayList heldKeys;
        auto group = m_writes.take(maxGroupSize, heldKeys);
        if (group.empty())
            return;
        std::vector<Outcome> outcomes;
        Database *database = ensureConnected(connection);
        m_lastCommitFailed =
            database == nullptr || !commitGroup(*database, m_writes, heldKeys, group, outcomes);
        if (m_lastCommitFailed) {
            // Fail the waiting tasks too. Otherwise, each of them would wait for the lock in its own group.
            for (auto next = m_writes.takeNext(heldKeys); !next.empty(); next = m_writes.takeNext(heldKeys))
                std::ranges::move(next, std::back_inserter(group));
            connection.database.reset(); // Closing the connection rolls back the transaction in any state.
            outcomes.assign(group.size(), Outcome::Unavailable);
        }
        m_writes.release(heldKeys);
        m_lastGroupSize = group.size();
        for (std::size_t i = 0; i < group.size(); ++i)
            group[i].finished(outcomes[i]);
    }
}

TransactionExecutor::Outcome TransactionExecutor::readBlocking(std::function<void(Transaction &)> run)
{
    std::promise<Outcome> result;
    read({std::move(run), [&result](Outcome outcome) { result.set_value(outcome); }});
    return result.get_future().get();
}

TransactionExecutor::Outcome TransactionExecutor::writeBlocking(std::function<void(Transaction &)> run)
{
    std::promise<Outcome> result;
    write({std::move(run), [&result](Outcome outcome) { result.set_value(outcome); }});
    return result.get_future().get();
}

} // namespace daybook::server
