#include "models/store/daybookschema.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/storesetup.h"
#include "tests/bench/testbed.h"

#include <QFileInfo>

namespace daybook {

namespace {

constexpr double maxQueuedBytes = 624;
constexpr double maxRetainedBytes = 300;

/// Checkpoints the WAL and returns the size of the database file, divided by \p entries.
Result<double> bytesPerEntry(const QString &path, qint64 entries)
{
    TRY_ASSIGN(const auto connection, openDatabase(path, daybookSchema()));
    TRY(execute(*connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)")));
    return static_cast<double>(QFileInfo(path).size()) / static_cast<double>(entries);
}

} // namespace

Result<QList<ReportRow>> measureDiskUsage(const QDir &folder, const Scale &scale)
{
    const qint64 count = scale.operations.first();
    TRY_ASSIGN(const auto testbed, Testbed::create(folder));
    const QString path = testbed->databasePath();
    TRY(fillQueue(path, count));
    TRY_ASSIGN(const double queued, bytesPerEntry(path, count));
    TRY(testbed->sync());
    TRY_ASSIGN(const double synced, bytesPerEntry(path, count));
    TRY(testbed->purgeFinishedOperations());
    TRY_ASSIGN(const double retained, bytesPerEntry(path, count));
    const QString prefix = QStringLiteral("bytes per entry, %L1 entries ").arg(count);
    return QList<ReportRow>{
        limitRow("P8", prefix + QStringLiteral("queued"), "B", queued, maxQueuedBytes),
        valueRow("P8", prefix + QStringLiteral("just synced"), "B", synced),
        limitRow("P8", prefix + QStringLiteral("after retention"), "B", retained, maxRetainedBytes),
    };
}

} // namespace daybook
