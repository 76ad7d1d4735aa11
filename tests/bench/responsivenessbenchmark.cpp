#include "app/profile/profilepaths.h"
#include "sync/sql/connection.h"
#include "tests/bench/baselinewriters.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/support/serverprocess.h"

#include <QCoreApplication>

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
    const auto searchStalls = measureStalls({QStringLiteral("search"), folder});
    const auto scrollStalls = measureStalls({QStringLiteral("scroll"), folder});
    if (!searchStalls || !scrollStalls)
        return searchStalls ? scrollStalls.error() : searchStalls.error();
    return stallRows(QStringLiteral("search as you type in %L1 entries").arg(entries), *searchStalls) +
           stallRows(QStringLiteral("scroll through %L1 entries").arg(entries), *scrollStalls);
}

/// Measures stalls while a device with \p queued new entries syncs with a server that has \p serverEntries
/// entries.
Result<QList<ReportRow>> measureSync(const QString &description, const QString &folder, qint64 queued,
                                     int serverEntries)
{
    TRY(fillQueue(ProfilePaths(folder).databasePath(), queued));
    const QString path = folder + QStringLiteral("/server.sqlite");
    ServerProcess server(path);
    if (!server.addAccount(sampleUsername, samplePassword))
        return Error{ErrorKind::Internal, QStringLiteral("cannot create the server account")};
    TRY(fillServer(path, serverEntries));
    if (!server.start())
        return Error{ErrorKind::Internal, QStringLiteral("cannot start the server")};
    TRY_ASSIGN(const auto synced,
               measureStalls({QStringLiteral("drain"), folder, server.url().toString(), sampleUsername},
                             samplePassword));
    return stallRows(description, synced);
}

/// Measures stalls while importing a CSV file that resembles a bank statement, newest row first.
Result<QList<ReportRow>> measureImport(const QString &folder, qint64 rowCount)
{
    {
        const auto connection = Connection::open(ProfilePaths(folder).databasePath());
        TRY(connection ? benchmarkAccount(**connection) : connection.error());
    }
    const QString path = folder + QStringLiteral("/rows.csv");
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return Error{ErrorKind::Internal, file.errorString()};
    file.write("Date;Amount;Kind;Text\r\n");
    const QDateTime newestTime(QDate(2026, 1, 13), QTime(9, 10), utcZone);
    for (qint64 i = 0; i < rowCount; ++i)
        file.write(QStringLiteral("%1;%2,%3;category %4;number %5 of many\r\n")
                       .arg(newestTime.addSecs(-600 * i).toString(QStringLiteral("dd.MM.yyyy HH:mm")))
                       .arg(i)
                       .arg(i % 100, 2, 10, QLatin1Char('0'))
                       .arg(i % 20)
                       .arg(i)
                       .toUtf8());
    file.close();
    QElapsedTimer timer;
    timer.start();
    TRY_ASSIGN(const auto imported, measureStalls({QStringLiteral("import"), folder, path}));
    const QString description = QStringLiteral("import %L1 rows").arg(rowCount);
    const double seconds = static_cast<double>(timer.elapsed()) / 1000;
    return stallRows(description, imported) +
           QList<ReportRow>{{QStringLiteral("P5"), description, QStringLiteral("s"), seconds, seconds, 0, 0}};
}

} // namespace

Result<QList<ReportRow>> measureResponsiveness(const QDir &folder, const Scale &scale)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QString longList = folder.filePath(QStringLiteral("long-list"));
    const QString queue = folder.filePath(QStringLiteral("drain"));
    const QString device = folder.filePath(QStringLiteral("new-device"));
    const QString importFolder = folder.filePath(QStringLiteral("import"));
    auto listRows = measureLongList(longList, scale.entries.last());
    QDir(longList).removeRecursively();
    if (!listRows)
        return listRows;
    const auto pushMeasurement =
        measureSync(QStringLiteral("push %L1 operations").arg(scale.drainedOperations), queue,
                    scale.drainedOperations, 0);
    QDir(queue).removeRecursively();
    if (!pushMeasurement)
        return pushMeasurement;
    const auto pullMeasurement =
        measureSync(QStringLiteral("pull %L1 entries to a new device").arg(scale.pulledEntries), device, 0,
                    scale.pulledEntries);
    QDir(device).removeRecursively();
    if (!pullMeasurement)
        return pullMeasurement;
    const auto importMeasurement = measureImport(importFolder, scale.importedRows);
    QDir(importFolder).removeRecursively();
    return importMeasurement ? Result<QList<ReportRow>>(*listRows + *pushMeasurement + *pullMeasurement +
                                                        *importMeasurement)
                             : importMeasurement;
}

} // namespace daybook
