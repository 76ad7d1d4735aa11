#include "app/profile/profilepaths.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/bench/testbed.h"

#include <QCoreApplication>
#include <QTextStream>

namespace daybook {

namespace {

constexpr double frameMs = 16;
constexpr double maxStallMs = 50;

/// The event loop stalls of the main window, in milliseconds.
struct Stalls
{
    double median = 0;
    double p99 = 0;
    double longest = 0;
};

Result<Stalls> measureStalls(const QStringList &arguments, const QString &input = {})
{
    QProcess window;
    window.start(QCoreApplication::applicationDirPath() + QLatin1String("/daybook-bench-stalls"), arguments);
    window.write(input.toUtf8() + '\n');
    window.closeWriteChannel();
    constexpr int timeoutMs = 600'000;
    const bool hasFinished = window.waitForFinished(timeoutMs);
    const QList<QByteArray> fields = window.readAllStandardOutput().trimmed().split(' ');
    if (!hasFinished || window.exitStatus() != QProcess::NormalExit || window.exitCode() != 0 ||
        fields.size() != 3)
        return Error{ErrorKind::Internal,
                     QStringLiteral("%1: %2").arg(arguments.join(QLatin1Char(' ')),
                                                  QString::fromLocal8Bit(window.readAllStandardError()))};
    if (fields[2].toDouble() > maxStallMs) // Shows which step has stalled.
        QTextStream(stderr) << window.readAllStandardError();
    return Stalls{fields[0].toDouble(), fields[1].toDouble(), fields[2].toDouble()};
}

QList<ReportRow> stallRows(const QString &description, const Stalls &stalls)
{
    const QString id = QStringLiteral("P5");
    const QString unit = QStringLiteral("ms");
    return {{id, description + QStringLiteral(": longest stall vs. 50 ms"), unit, stalls.longest,
             stalls.longest, maxStallMs, 1},
            {id, description + QStringLiteral(": p99 stall vs. one frame"), unit, stalls.p99, stalls.p99,
             frameMs, 1}};
}

Result<QList<ReportRow>> measureLongList(const QString &folder, qint64 entries)
{
    TRY(fillEntries(ProfilePaths(folder).databasePath(), entries));
    TRY_ASSIGN(const auto search, measureStalls({QStringLiteral("search"), folder}));
    TRY_ASSIGN(const auto sort, measureStalls({QStringLiteral("sort"), folder}));
    TRY_ASSIGN(const auto scroll, measureStalls({QStringLiteral("scroll"), folder}));
    return stallRows(QStringLiteral("search as you type in %L1 entries").arg(entries), search) +
           stallRows(QStringLiteral("sort %L1 entries by each column").arg(entries), sort) +
           stallRows(QStringLiteral("scroll through %L1 entries").arg(entries), scroll);
}

Result<QList<ReportRow>> measurePages(const QString &folder, qint64 entries, bool isPending)
{
    TRY(fillSensorTracker(ProfilePaths(folder).databasePath(), entries, isPending));
    TRY_ASSIGN(const auto stalls, measureStalls({QStringLiteral("pages"), folder}));
    QDir(folder).removeRecursively();
    return stallRows(QStringLiteral("open each page with %L1 %2 entries")
                         .arg(entries)
                         .arg(QLatin1String(isPending ? "pending" : "synced")),
                     stalls);
}

/// Measures stalls while a device with \p queued new entries syncs with a server that has \p serverEntries
/// entries.
Result<QList<ReportRow>> measureSync(const QString &description, const QDir &folder, qint64 queued,
                                     qint64 serverEntries)
{
    TRY_ASSIGN(const auto testbed, Testbed::create(folder));
    TRY(testbed->fillServer(serverEntries));
    TRY(fillQueue(testbed->databasePath(), queued));
    TRY_ASSIGN(const auto stalls, measureStalls({QStringLiteral("drain"), testbed->dataFolder(),
                                                 testbed->server().url().toString(), sampleUsername},
                                                samplePassword));
    return stallRows(description, stalls);
}

Result<QList<ReportRow>> measureInspector(const QDir &folder, qint64 queued)
{
    TRY_ASSIGN(const auto testbed, Testbed::create(folder));
    TRY(testbed->sync()); // Creates the account.
    TRY(fillQueue(testbed->databasePath(), queued));
    TRY_ASSIGN(const auto stalls, measureStalls({QStringLiteral("inspect"), testbed->dataFolder(),
                                                 testbed->server().url().toString(), sampleUsername},
                                                samplePassword));
    return stallRows(QStringLiteral("browse and push %L1 operations in the Sync Inspector").arg(queued),
                     stalls);
}

Result<QList<ReportRow>> measureImportStalls(const QString &folder, qint64 rowCount)
{
    const QString path = folder + QStringLiteral("/rows.csv");
    TRY(benchmarkAccount(ProfilePaths(folder).databasePath()));
    TRY(writeSampleCsv(path, rowCount));
    TRY_ASSIGN(const auto stalls, measureStalls({QStringLiteral("import"), folder, path}));
    return stallRows(QStringLiteral("import %L1 rows").arg(rowCount), stalls);
}

} // namespace

Result<QList<ReportRow>> measureResponsiveness(const QDir &folder, const Scale &scale)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QString dataFolder = folder.filePath(QStringLiteral("stalls"));
    TRY_ASSIGN(const auto listRows, measureLongList(dataFolder, scale.entries.last()));
    QDir(dataFolder).removeRecursively();
    TRY_ASSIGN(const auto syncedRows, measurePages(dataFolder, scale.entries.last(), false));
    TRY_ASSIGN(const auto pendingRows, measurePages(dataFolder, scale.entries.last(), true));
    TRY_ASSIGN(const auto pushRows,
               measureSync(QStringLiteral("push %L1 operations").arg(scale.drainedOperations), folder,
                           scale.drainedOperations, 0));
    TRY_ASSIGN(const auto pullRows,
               measureSync(QStringLiteral("pull %L1 entries to a new device").arg(scale.pulledEntries),
                           folder, 0, scale.pulledEntries));
    TRY_ASSIGN(const auto importRows, measureImportStalls(dataFolder, scale.importedRows));
    QDir(dataFolder).removeRecursively();
    TRY_ASSIGN(const auto inspectorRows, measureInspector(folder, scale.inspectedOperations));
    return listRows + syncedRows + pendingRows + pushRows + pullRows + importRows + inspectorRows;
}

} // namespace daybook
