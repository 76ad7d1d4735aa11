#include "sync/core/random.h"
#include "sync/queue/operationqueue.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/store/recordtable.h"
#include "sync/store/syncstore.h"
#include "tests/bench/baselinewriters.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/storesetup.h"
#include "tests/support/fakeclock.h"

#include <QFileInfo>

namespace daybook {

namespace {

constexpr double queuedBytesGoal = 640;
constexpr double retainedGoal = 1.5;
constexpr int diskUsageBatchSize = 1'000;
constexpr std::chrono::hours pastRetention(8 * 24);

/// Checkpoints the WAL and returns the size of the database file in bytes.
Result<double> checkpointedSize(Connection &connection, const QString &path)
{
    const auto checkpointResult = execute(connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"));
    return checkpointResult ? Result<double>(static_cast<double>(QFileInfo(path).size()))
                            : checkpointResult.error();
}

/// Rewrites all pending operations as if the server had acknowledged them.
Result<void> acknowledgeAll(Connection &connection, AccountId account, const QString &path)
{
    TRY_ASSIGN(auto rows, ClientBaselineWriter::open(path, account));
    for (;;) {
        TRY_ASSIGN(const auto ready,
                   OperationQueue(connection, account).ready(SystemClock().now(), diskUsageBatchSize));
        if (ready.isEmpty())
            return {};
        QList<SampleCreate> batch;
        for (const Operation &operation : ready)
            batch.append(sampleCreate(operation));
        TRY(rows.write(batch));
    }
}

Result<void> purgeExpiredOperations(AccountId account, const QString &path)
{
    FakeClock clock;
    clock.setNow(SystemClock().now() + pastRetention);
    SystemRandom random;
    TRY_ASSIGN(const auto syncStore, SyncStore::open(path, account, QStringLiteral("bench"), clock, random));
    for (;;) {
        const auto hasMore = syncStore->purge(diskUsageBatchSize);
        if (!hasMore || !*hasMore)
            return hasMore ? Result<void>() : hasMore.error();
    }
}

/// Copies the entries to a new database at \p path, without indexes or other tables, and returns its size in
/// bytes.
Result<double> entriesOnlySize(Connection &connection, const QString &path)
{
    for (const QString &sql :
         {QStringLiteral("ATTACH '%1' AS baseline").arg(path),
          QStringLiteral("CREATE TABLE baseline.entries AS SELECT account_id, %1 FROM main.entries")
              .arg(entryColumns()),
          QStringLiteral("DETACH baseline")})
        TRY(execute(connection, sql));
    return static_cast<double>(QFileInfo(path).size());
}

} // namespace

Result<QList<ReportRow>> measureDiskUsage(const QDir &folder, const Scale &scale)
{
    const QString path = folder.filePath(QStringLiteral("space.sqlite"));
    TRY_ASSIGN(const auto connection, Connection::open(path));
    TRY_ASSIGN(const auto account, benchmarkAccount(*connection));
    const auto count = static_cast<double>(scale.operations.first());
    TRY(fillQueue(*connection, account.id, scale.operations.first()));
    const auto queuedSize = checkpointedSize(*connection, path);
    TRY(acknowledgeAll(*connection, account.id, path));
    const auto syncedSize = checkpointedSize(*connection, path);
    TRY(purgeExpiredOperations(account.id, path));
    const auto sizeAfterPurge = checkpointedSize(*connection, path);
    const auto entriesOnly = entriesOnlySize(*connection, folder.filePath(QStringLiteral("baseline.sqlite")));
    for (const auto *bytes : {&queuedSize, &syncedSize, &sizeAfterPurge, &entriesOnly})
        if (!*bytes)
            return bytes->error();
    const auto row = [&](const QString &description, double bytes, double baseline, double goal) {
        return ReportRow{QStringLiteral("P8"),
                         description,
                         QStringLiteral("B"),
                         bytes / count,
                         bytes / count,
                         baseline,
                         goal};
    };
    const QString prefix = QStringLiteral("bytes per entry, %L1 ").arg(scale.operations.first());
    return QList<ReportRow>{
        row(prefix + QStringLiteral("pending entries vs. a fixed budget"), *queuedSize, queuedBytesGoal, 1),
        row(prefix + QStringLiteral("synced entries vs. entries alone"), *syncedSize, *entriesOnly / count,
            *syncedSize / *entriesOnly),
        row(QStringLiteral("the same after purging finished operations"), *sizeAfterPurge,
            *entriesOnly / count, retainedGoal),
    };
}

} // namespace daybook
