#include "models/store/entrystore.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/reference.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/bench/testbed.h"
#include "tests/support/files.h"

#include <QCoreApplication>

namespace daybook {

namespace {

constexpr double pushGoal = 1.75;
constexpr double pushScalingGoal = 1.25;
constexpr double clientMemoryGoal = 1.2;   ///< Memory must not grow with the queue.
constexpr double maxSaveDuringPushMs = 16; ///< One frame.
constexpr double maxWrittenKilobytes = 8;  ///< Per entry, on each side.
constexpr int pushRounds = 7;

/// The duration and the client's peak memory for each push.
struct PushMeasurements
{
    Durations milliseconds;
    Durations megabytes;

    /// Scales the duration to \p operations, because a push from a backlog stops only after a whole batch.
    void add(const SyncMeasurement &push, qint64 operations)
    {
        milliseconds.add(push.milliseconds * static_cast<double>(operations) / push.operations);
        megabytes.add(push.peakMegabytes);
    }
};

/// Returns the kilobytes that \p process and its finished child processes have passed to write calls.
Result<double> writtenKilobytes(qint64 process)
{
    const QString path = QStringLiteral("/proc/%1/io").arg(process);
    for (const QByteArray &line : fileContents(path).split('\n'))
        if (line.startsWith("wchar:"))
            return line.mid(6).toDouble() / 1e3;
    return Error{ErrorKind::Internal, QStringLiteral("cannot read %1").arg(path)};
}

/// Imports and syncs \p count rows, and reports the amount of data that the sync writes.
Result<QList<ReportRow>> measureWrites(Testbed &testbed, qint64 count)
{
    TRY(testbed.importRows(count));
    TRY_ASSIGN(const double clientBefore, writtenKilobytes(QCoreApplication::applicationPid()));
    TRY_ASSIGN(const double serverBefore, writtenKilobytes(testbed.server().processId()));
    TRY(testbed.sync());
    TRY_ASSIGN(const double clientAfter, writtenKilobytes(QCoreApplication::applicationPid()));
    TRY_ASSIGN(const double serverAfter, writtenKilobytes(testbed.server().processId()));
    const auto row = [count](const QString &side, double kilobytes) {
        return limitRow("P2",
                        QStringLiteral("%1 writes per entry, syncing %L2 imported rows").arg(side).arg(count),
                        "kB", kilobytes / static_cast<double>(count), maxWrittenKilobytes);
    };
    return QList<ReportRow>{row(QStringLiteral("client"), clientAfter - clientBefore),
                            row(QStringLiteral("server"), serverAfter - serverBefore)};
}

/// Enqueues \p operations operations and syncs until the client is idle.
Result<void> enqueueAndSync(Testbed &testbed, qint64 operations, PushMeasurements &measurements)
{
    TRY(fillQueue(testbed.databasePath(), operations));
    TRY_ASSIGN(const auto push, testbed.sync());
    measurements.add(push, operations);
    return {};
}

Result<Durations> timeSavesDuringPush(Testbed &testbed, qint64 operations)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const Account account, benchmarkAccount(testbed.databasePath()));
    TRY_ASSIGN(const auto store,
               EntryStore::open({testbed.databasePath(), daybookSchema(), account.id, &clock, &random}));
    Durations saves;
    TRY(testbed.sync(operations, [&]() -> Result<void> {
        QElapsedTimer timer;
        timer.start();
        TRY(store->addEntry(sampleEntry(saves.count(), clock.now())));
        saves.add(elapsedMs(timer));
        return {};
    }));
    if (saves.count() == 0)
        return Error{ErrorKind::Internal, QStringLiteral("the push ended before the first save")};
    return saves;
}

} // namespace

// The cases are interleaved, so that background load affects them equally.
Result<QList<ReportRow>> measurePush(const QDir &folder, const Scale &scale)
{
    const qint64 operations = scale.pushedOperations;
    const qint64 backlogSize = scale.operations.first();
    TRY_ASSIGN(const auto backlog, Testbed::create(folder));
    TRY(fillQueue(backlog->databasePath(), backlogSize + pushRounds * operations));
    TRY_ASSIGN(const auto synced, Testbed::create(folder));
    TRY_ASSIGN(const auto writeRows, measureWrites(*synced, backlogSize));
    TRY(synced->purgeFinishedOperations());

    Durations referencePushes;
    PushMeasurements fromEmpty;
    PushMeasurements fromBacklog;
    PushMeasurements ontoSynced;
    for (int round = 0; round < pushRounds; ++round) {
        TRY_ASSIGN(const auto reference, Reference::create(folder));
        TRY(reference->importEntries(operations));
        TRY_ASSIGN(const double referenceMs, reference->push());
        referencePushes.add(referenceMs);
        TRY_ASSIGN(const auto empty, Testbed::create(folder));
        TRY(enqueueAndSync(*empty, operations, fromEmpty));
        TRY_ASSIGN(const auto push, backlog->sync(operations));
        fromBacklog.add(push, operations);
        TRY(enqueueAndSync(*synced, operations, ontoSynced));
    }
    TRY_ASSIGN(const Durations saves, timeSavesDuringPush(*backlog, backlogSize / 2));

    const double emptyMs = fromEmpty.milliseconds.median();
    return QList<ReportRow>{
               comparisonRow(
                   "P2", QStringLiteral("sync %L1 operations until idle vs. the reference").arg(operations),
                   "ms", fromEmpty.milliseconds, referencePushes.median(), pushGoal),
               comparisonRow("P2",
                             QStringLiteral("push from a backlog of %L1 vs. empty store").arg(backlogSize),
                             "ms", fromBacklog.milliseconds, emptyMs, pushScalingGoal),
               comparisonRow("P2",
                             QStringLiteral("sync with %L1 synced entries vs. empty store").arg(backlogSize),
                             "ms", ontoSynced.milliseconds, emptyMs, pushScalingGoal),
               comparisonRow(
                   "P2",
                   QStringLiteral("client memory with a backlog of %L1 vs. no backlog").arg(backlogSize),
                   "MB", fromBacklog.megabytes, fromEmpty.megabytes.median(), clientMemoryGoal),
               latencyRow("P2", "p99 save time during a push vs. one frame", saves.percentile(99),
                          maxSaveDuringPushMs),
           } +
           writeRows;
}

} // namespace daybook
