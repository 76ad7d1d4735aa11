#include "models/store/entrystore.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/sql/connection.h"
#include "sync/store/syncstore.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"

#include <QFile>

namespace daybook {

namespace {

constexpr double leaseScalingGoal = 1.5;

/// Creates a queue that holds one ready operation, followed by \p count operations in \p state.
Result<std::unique_ptr<SyncStore>> createQueue(const QString &path, qint64 count, OperationState state,
                                               Clock &clock, Random &random)
{
    auto connection = Connection::open(path);
    if (!connection)
        return connection.error();
    const auto account = benchmarkAccount(**connection);
    if (!account)
        return account.error();
    const auto store = EntryStore::open(path, account->id, clock, random);
    if (!store)
        return store.error();
    if (const auto added = (*store)->addEntry(sampleFields(0, clock.now())); !added)
        return added.error();
    if (const auto filled = fillOperations(**connection, account->id, count, state); !filled)
        return filled.error();
    return SyncStore::open(path, account->id, QStringLiteral("bench"), clock, random);
}

/// Acquires a lease, records the time taken in \p durations, and releases the lease.
Result<void> timeLease(SyncStore &syncStore, Durations &durations)
{
    QElapsedTimer timer;
    timer.start();
    const auto leased = syncStore.lease(1, AttemptTrigger::Scheduled);
    durations.add(elapsedMs(timer));
    if (!leased)
        return leased.error();
    if (leased->leases.size() != 1)
        return Error{ErrorKind::Internal, QStringLiteral("no operation is ready")};
    AttemptOutcome outcome;
    outcome.result = AttemptResult::NotReachable;
    outcome.countsTowardBackoff = false;
    const auto recorded = syncStore.recordImmediateRetry(leased->leases.first(), outcome);
    return recorded ? Result<void>() : recorded.error();
}

/// Times leases alternately on a queue with \p count extra operations and on a queue with none.
Result<ReportRow> compareLeaseTimes(const QDir &folder, const Scale &scale, qint64 count,
                                    OperationState state)
{
    SystemClock clock;
    SystemRandom random;
    const QString path = folder.filePath(QStringLiteral("queue.sqlite"));
    const QString emptyPath = folder.filePath(QStringLiteral("queue-empty.sqlite"));
    Durations leases;
    Durations emptyLeases;
    {
        const auto syncStore = createQueue(path, count, state, clock, random);
        const auto empty = createQueue(emptyPath, 0, state, clock, random);
        if (!syncStore || !empty)
            return syncStore ? empty.error() : syncStore.error();
        for (int number = 0; number < scale.leases; ++number) {
            if (const auto result = timeLease(**empty, emptyLeases); !result)
                return result.error();
            if (const auto result = timeLease(**syncStore, leases); !result)
                return result.error();
        }
    }
    QFile::remove(path);
    QFile::remove(emptyPath);
    const QString description =
        QStringLiteral("lease with %L1 %2 operations vs. none").arg(count).arg(name(state));
    return ReportRow{QStringLiteral("P4"),  description,          QStringLiteral("ms"), leases.median(),
                     leases.percentile(99), emptyLeases.median(), leaseScalingGoal};
}

} // namespace

Result<QList<ReportRow>> measureLeases(const QDir &folder, const Scale &scale)
{
    QList<ReportRow> rows;
    for (const OperationState state : {OperationState::Pending, OperationState::RetryWaiting,
                                       OperationState::PermanentFailed, OperationState::Done})
        for (const qint64 count : scale.operations) {
            const auto row = compareLeaseTimes(folder, scale, count, state);
            if (!row)
                return row.error();
            rows.append(*row);
        }
    return rows;
}

} // namespace daybook
