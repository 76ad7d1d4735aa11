#include "sync/server/storage/transactionexecutor.h"

#include "sync/core/logging.h"
#include "sync/server/storage/migrations.h"
#include "sync/server/storage/postgresdatabase.h"

#include <future>

namespace daybook {
namespace {

constexpr int readerCount = 2;
/// Of PostgreSQL, whose answers take longer to come and which commits together what many connections hand it.
constexpr int sharedReaderCount = 4;
const int sharedWriterCount = std::clamp(2 * static_cast<int>(std::thread::hardware_concurrency()), 4, 32);
/// Bounds how long the first of a group waits for the last, and how much one COMMIT writes.
constexpr std::size_t maximumGroup = 256;
/// Of one work that is in the way of others.
constexpr int mostRuns = 4;
/// Where a server does not even refuse, each attempt takes seconds: for so long behind such a one all are
/// told at once. A server that refuses is asked again, so that it is missed no longer than it is away.
constexpr std::chrono::milliseconds outTime(500);
constexpr std::chrono::seconds longAttempt(1);
/// For a database that went without a word about a COMMIT.
constexpr std::chrono::seconds commitPatience(2);

using SteadyClock = std::chrono::steady_clock;
using Outcome = Storage::Outcome;
using Access = StorageTransaction::Access;

/// The thread's connection, opened when it is first needed and again as long as it could not be: once, or for
/// as long as \p patience wants.
Database *connected(std::unique_ptr<Database> &database, const QString &where,
                    std::chrono::milliseconds patience = {})
{
    const auto until = SteadyClock::now() + patience;
    while (database == nullptr) {
        auto opened = Database::open(where);
        if (opened) {
            database = std::move(opened).value();
        } else if (SteadyClock::now() >= until) {
            qCWarning(lcServer, "%s", qUtf8Printable(opened.error().detail));
            break;
        } else {
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
        }
    }
    return database.get();
}

/// \p isUnknown: it failed at COMMIT, and may be done all the same.
std::optional<Failure> runOnce(Database &database, const Storage::Work &work, StorageTransaction &transaction,
                               bool &isUnknown)
{
    if (const auto failure = transaction.mayWrite() ? database.beginWriting() : database.beginReading())
        return failure;
    work.run(transaction);
    if (transaction.isSpoiled())
        return database.run("ROLLBACK") ? transaction.failure() : Failure::Again;
    const auto failure = database.execute("COMMIT");
    isUnknown |= failure == Failure::Again && transaction.mayWrite();
    return failure;
}

/// False: the whole group's transaction is gone.
bool runInSavepoint(Database &database, const Storage::Work &work, Outcome &outcome)
{
    if (!database.run("SAVEPOINT work"))
        return false;
    StorageTransaction transaction(database, StorageTransaction::Access::Write);
    work.run(transaction);
    outcome = Storage::outcomeOf(transaction.failure());
    if (outcome != Outcome::Durable && !database.run("ROLLBACK TO work"))
        return false;
    return database.run("RELEASE work");
}

bool commitTogether(Database &database, const std::vector<Storage::Work> &group,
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

Storage::Outcome Storage::outcomeOf(std::optional<Failure> failure)
{
    if (!failure)
        return Outcome::Durable;
    switch (*failure) {
    case Failure::Fault: return Outcome::Fault;
    case Failure::Claimed: return Outcome::Claimed;
    case Failure::StorageOut:
    case Failure::Locked:
    case Failure::Again: break;
    }
    return Outcome::Unavailable;
}

Result<std::unique_ptr<Storage>> Storage::open(const QString &where)
{
    auto database = Database::open(where);
    if (!database)
        return database.error();
    if (const auto migrated = migrate(**database); !migrated)
        return migrated.error();
    return std::unique_ptr<Storage>(new Storage(where, (*database)->isShared()));
}

Storage::Storage(const QString &where, bool isShared) : m_where(where)
{
    for (int i = 0; i < (isShared ? sharedReaderCount : readerCount); ++i)
        m_readers.emplace_back([this] { readAll(); });
    for (int i = 0; isShared && i < sharedWriterCount; ++i)
        m_writers.emplace_back([this] { writeAlone(); });
    if (!isShared)
        m_writers.emplace_back([this] { writeTogether(); });
}

Storage::~Storage()
{
    m_reads.close();
    m_readers.clear(); // before the writes are closed: a read may become one
    m_writes.close();
}

void Storage::readAll()
{
    std::unique_ptr<Database> connection;
    for (auto taken = m_reads.take(1); !taken.empty(); taken = m_reads.take(1)) {
        Work &work = taken.front();
        if (const auto outcome = run(work, Access::Read, connection))
            work.finished(*outcome);
        else
            write(std::move(work));
    }
}

void Storage::writeAlone()
{
    std::unique_ptr<Database> connection;
    for (auto taken = m_writes.take(1); !taken.empty(); taken = m_writes.take(1)) {
        auto work = m_lanes.enter(std::move(taken.front()));
        while (work) {
            const Outcome outcome = run(*work, Access::Write, connection).value();
            m_lastGroup = 1;
            work->finished(outcome);
            work = m_lanes.leave(work->lane);
        }
    }
}

std::optional<Storage::Outcome> Storage::run(const Work &work, Access access,
                                             std::unique_ptr<Database> &connection)
{
    std::optional<Failure> failure = Failure::Again;
    bool isUnknown = false;
    for (int runs = 0; runs < mostRuns && failure == Failure::Again; ++runs) {
        if (connection == nullptr && !isUnknown && SteadyClock::now() < m_outUntil.load())
            break;
        const auto begunAt = SteadyClock::now();
        Database *database =
            connected(connection, m_where, isUnknown ? commitPatience : commitPatience.zero());
        if (database == nullptr) {
            if (!isUnknown && SteadyClock::now() - begunAt > longAttempt)
                m_outUntil = SteadyClock::now() + outTime;
            break;
        }
        StorageTransaction transaction(*database, access);
        if (isUnknown)
            transaction.followLostCommit();
        failure = runOnce(*database, work, transaction, isUnknown);
        if (!failure && transaction.isToBeRepeatedAsWrite())
            return std::nullopt;
        if (failure == Failure::Again || failure == Failure::StorageOut)
            connection.reset();
    }
    const Outcome outcome = outcomeOf(failure);
    return isUnknown && outcome == Outcome::Unavailable ? Outcome::Unknown : outcome;
}

/// Nobody is told anything before the COMMIT that holds everybody's work has succeeded.
void Storage::writeTogether()
{
    std::unique_ptr<Database> connection;
    for (auto group = m_writes.take(maximumGroup); !group.empty(); group = m_writes.take(maximumGroup)) {
        std::vector<Outcome> outcomes(group.size(), Outcome::Unavailable);
        Database *database = connected(connection, m_where);
        m_hasFailed = database == nullptr || !commitTogether(*database, group, outcomes);
        if (m_hasFailed) {
            connection.reset(); // which undoes what was begun, whatever state it is in
            outcomes.assign(group.size(), Outcome::Unavailable);
        }
        m_lastGroup = group.size();
        for (std::size_t i = 0; i < group.size(); ++i)
            group[i].finished(outcomes[i]);
    }
}

Storage::Outcome Storage::readNow(std::function<void(StorageTransaction &)> run)
{
    std::promise<Outcome> end;
    read({std::move(run), [&end](Outcome outcome) { end.set_value(outcome); }});
    return end.get_future().get();
}

Storage::Outcome Storage::writeNow(std::function<void(StorageTransaction &)> run)
{
    std::promise<Outcome> end;
    write({std::move(run), [&end](Outcome outcome) { end.set_value(outcome); }});
    return end.get_future().get();
}

} // namespace daybook
