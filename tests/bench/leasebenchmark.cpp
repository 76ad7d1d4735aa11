#include "models/store/daybookschema.h"
#include "models/store/entrystore.h"
#include "sync/core/clock.h"
#include "sync/storage/syncstore.h"
#include "sync/storage/tables/opendatabase.h"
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
    TRY_ASSIGN(auto connection, openDatabase(path, daybookSchema()));
    TRY_ASSIGN(const auto account, benchmarkAccount(*connection));
    TRY_ASSIGN(const auto store, EntryStore::open({path, daybookSchema(), account.id, &clock, &random}));
    TRY(store->addEntry(sampleEntry(0, clock.now())));
    TRY(fillOperations(*connection, account.id, count, state));
    return SyncStore::open({path, daybookSchema(), account.id, &clock, &random}, QStringLiteral("bench"));
}

/// Acquires a lease, records the time taken in \p durations, and releases the lease.
Result<void> timeLease(SyncStore &syncStore, Durations &durations)
{
    QElapsedTimer timer;
    timer.start();
    const auto leaseResult = syncStore.lease(1, AttemptTrigger::Scheduled);
    durations.add(elapsedMs(timer));
    if (!leaseResult)
        return leaseResult.error();
    if (leaseResult->leases.size() != 1)
        return Error{ErrorKind::Internal, QStringLiteral("no operation is ready")};
    AttemptOutcome outcome;
    outcome.result = AttemptResult::NotReachable;
    outcome.countsTowardBackoff = false;
    const auto recordResult = syncStore.recordImmediateRetry(leaseResult->leases.first(), outcome);
    return recordResult ? Result<void>() : recordResult.error();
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
        const auto emptyStore = createQueue(emptyPath, 0, state, clock, random);
        if (!syncStore || !emptyStore)
            return syncStore ? emptyStore.error() : syncStore.error();
        for (int number = 0; number < scale.leases; ++number) {
            TRY(timeLease(**emptyStore, emptyLeases));
            TRY(timeLease(**syncStore, leases));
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
                                       OperationState::PermanentFailed, OperationState::Superseded})
        for (const qint64 count : scale.operations) {
            TRY_ASSIGN(const auto row, compareLeaseTimes(folder, scale, count, state));
            rows.append(row);
        }
    return rows;
}

} // namespace daybook
