#include "sync/server/storage/transactionexecutor.h"

#include "sync/core/logging.h"
#include "sync/server/storage/migrations.h"
#include "sync/server/storage/postgresdatabase.h"

#include <future>

namespace daybook::server {
namespace {

constexpr int sqliteReaderCount = 2;
/// PostgreSQL needs more connections to hide its latency, and groups their commits itself.
constexpr int postgresReaderCount = 4;
const int postgresWriterCount = std::clamp(2 * static_cast<int>(std::thread::hardware_concurrency()), 4, 32);
/// Bounds the latency of the first task in a group, and the size of a commit.
constexpr std::size_t maxGroupSize = 256;
/// The maximum number of runs of a task that keeps failing with a retryable error.
constexpr int maxAttempts = 4;
/// After a connection attempt fails slowly, tasks without a connection fail immediately for this long. An
/// attempt that is refused quickly does not trigger this, so that recovery is not delayed.
constexpr std::chrono::milliseconds failFastPeriod(500);
constexpr std::chrono::seconds slowConnectThreshold(1);
/// How long to keep reconnecting after the connection was lost during COMMIT.
constexpr std::chrono::seconds lostCommitTimeout(2);

using SteadyClock = std::chrono::steady_clock;
using Outcome = TransactionExecutor::Outcome;
using Access = Transaction::Access;

/// Opens \p database if it is null, retrying for up to \p timeout. Returns null on failure.
Database *ensureConnected(std::unique_ptr<Database> &database, const QString &location,
                          std::chrono::milliseconds timeout = {})
{
    const auto deadline = SteadyClock::now() + timeout;
    while (database == nullptr) {
        auto opened = Database::open(location);
        if (opened) {
            database = std::move(opened).value();
        } else if (SteadyClock::now() >= deadline) {
            qCWarning(lcServer, "%s", qUtf8Printable(opened.error().detail));
            break;
        } else {
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
        }
    }
    return database.get();
}

/// Runs \p task in its own transaction. Sets \p isCommitInDoubt if the COMMIT of a write failed but may have
/// taken effect.
std::optional<Failure> runTransaction(Database &database, const TransactionExecutor::Task &task,
                                      Transaction &transaction, bool &isCommitInDoubt)
{
    if (const auto failure = transaction.isWritable() ? database.beginWrite() : database.beginRead())
        return failure;
    task.run(transaction);
    if (transaction.hasFailed())
        return database.run("ROLLBACK") ? transaction.failure() : Failure::Retryable;
    const auto failure = database.execute("COMMIT");
    isCommitInDoubt |= failure == Failure::Retryable && transaction.isWritable();
    return failure;
}

/// Returns false if the enclosing group transaction has failed.
bool runInSavepoint(Database &database, const TransactionExecutor::Task &task, Outcome &outcome)
{
    if (!database.run("SAVEPOINT work"))
        return false;
    Transaction transaction(database, Transaction::Access::Write);
    task.run(transaction);
    outcome = TransactionExecutor::toOutcome(transaction.failure());
    if (outcome != Outcome::Committed && !database.run("ROLLBACK TO work"))
        return false;
    return database.run("RELEASE work");
}

bool commitGroup(Database &database, const std::vector<TransactionExecutor::Task> &group,
                 std::vector<Outcome> &outcomes)
{
    if (!database.run("BEGIN IMMEDIATE"))
        return false;
    for (std::size_t i = 0; i < group.size(); ++i) {
        if (!runInSavepoint(database, group[i], outcomes[i]))
            return false;
    }
    return database.run("COMMIT");
}

} // namespace

TransactionExecutor::Outcome TransactionExecutor::toOutcome(std::optional<Failure> failure)
{
    if (!failure)
        return Outcome::Committed;
    switch (*failure) {
    case Failure::InternalError: return Outcome::InternalError;
    case Failure::ClaimTimeout: return Outcome::InProgress;
    case Failure::Unavailable:
    case Failure::LockTimeout:
    case Failure::Retryable: break;
    }
    return Outcome::Unavailable;
}

Result<std::unique_ptr<TransactionExecutor>> TransactionExecutor::open(const QString &location,
                                                                       const Schema &schema)
{
    TRY_ASSIGN(auto database, Database::open(location));
    TRY(migrate(*database, location, schema));
    return std::unique_ptr<TransactionExecutor>(
        new TransactionExecutor(location, database->hasConcurrentWriters()));
}

TransactionExecutor::TransactionExecutor(const QString &location, bool concurrentWriters)
    : m_location(location)
{
    for (int i = 0; i < (concurrentWriters ? postgresReaderCount : sqliteReaderCount); ++i)
        m_readers.emplace_back([this] { runReader(); });
    for (int i = 0; concurrentWriters && i < postgresWriterCount; ++i)
        m_writers.emplace_back([this] { runWriter(); });
    if (!concurrentWriters)
        m_writers.emplace_back([this] { runGroupCommit(); });
}

TransactionExecutor::~TransactionExecutor()
{
    m_reads.close();
    m_readers.clear(); // Join the readers first, because a read may restart as a write.
    m_writes.close();
}

void TransactionExecutor::runReader()
{
    std::unique_ptr<Database> connection;
    for (auto tasks = m_reads.take(1); !tasks.empty(); tasks = m_reads.take(1)) {
        Task &task = tasks.front();
        if (const auto outcome = runWithRetries(task, Access::Read, connection))
            task.finished(*outcome);
        else
            write(std::move(task));
    }
}

void TransactionExecutor::runWriter()
{
    std::unique_ptr<Database> connection;
    for (auto tasks = m_writes.take(1); !tasks.empty(); tasks = m_writes.take(1)) {
        auto task = m_serialQueue.enqueue(std::move(tasks.front()));
        while (task) {
            const Outcome outcome = runWithRetries(*task, Access::Write, connection).value();
            m_lastGroupSize = 1;
            task->finished(outcome);
            task = m_serialQueue.takeNext(task->serialKey);
        }
    }
}

std::optional<TransactionExecutor::Outcome>
TransactionExecutor::runWithRetries(const Task &task, Access access, std::unique_ptr<Database> &connection)
{
    std::optional<Failure> failure = Failure::Retryable;
    bool isCommitInDoubt = false;
    for (int attempt = 0; attempt < maxAttempts && failure == Failure::Retryable; ++attempt) {
        if (connection == nullptr && !isCommitInDoubt && SteadyClock::now() < m_unavailableUntil.load())
            break;
        const auto startedAt = SteadyClock::now();
        Database *database = ensureConnected(connection, m_location,
                                             isCommitInDoubt ? lostCommitTimeout : lostCommitTimeout.zero());
        if (database == nullptr) {
            if (!isCommitInDoubt && SteadyClock::now() - startedAt > slowConnectThreshold)
                m_unavailableUntil = SteadyClock::now() + failFastPeriod;
            break;
        }
        Transaction transaction(*database, access);
        if (isCommitInDoubt)
            transaction.setPreviousCommitInDoubt();
        failure = runTransaction(*database, task, transaction, isCommitInDoubt);
        if (!failure && transaction.needsRestartAsWrite())
            return std::nullopt;
        if (failure == Failure::Retryable || failure == Failure::Unavailable)
            connection.reset();
    }
    const Outcome outcome = toOutcome(failure);
    return isCommitInDoubt && outcome == Outcome::Unavailable ? Outcome::Unknown : outcome;
}

// Callbacks run only after the whole group has committed or failed.
void TransactionExecutor::runGroupCommit()
{
    std::unique_ptr<Database> connection;
    for (auto group = m_writes.take(maxGroupSize); !group.empty(); group = m_writes.take(maxGroupSize)) {
        std::vector<Outcome> outcomes(group.size(), Outcome::Unavailable);
        Database *database = ensureConnected(connection, m_location);
        m_lastCommitFailed = database == nullptr || !commitGroup(*database, group, outcomes);
        if (m_lastCommitFailed) {
            connection.reset(); // Closing the connection rolls back the transaction in any state.
            outcomes.assign(group.size(), Outcome::Unavailable);
        }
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
