#include "app/profile/profilepaths.h"
#include "sync/sql/connection.h"
#include "tests/bench/baselinewriters.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/support/serverprocess.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace daybook {

namespace {

constexpr double pullGoal = 1.5; ///< Two thirds of the baseline's throughput.
constexpr int pullRounds = 3;
constexpr int pullPageSize = 200; ///< The page size of the change feed.
constexpr qint64 pullPositionsPerMs = 32768;
constexpr int pullTimeoutMs = 300'000;

/// Returns the milliseconds that the SQLite C API takes to write the rows that a full pull produces.
Result<double> timePullBaseline(const QString &folder, int entries)
{
    const QString path = ProfilePaths(folder).databasePath();
    const auto connection = Connection::open(path);
    TRY_ASSIGN(const auto account, connection ? benchmarkAccount(**connection) : connection.error());
    TRY_ASSIGN(
        const auto rows,
        CApiDatabase::open(
            path, "",
            {R"(INSERT INTO entries (position, account_id, local_id, value, recorded_at, recorded_offset, category,
    note, deleted, server_id, version, sync_state, sync_error)
VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, ?, 1, 0, ''))"}));
    double milliseconds = 0;
    for (int first = 0; first < entries; first += pullPageSize) {
        const QList<SampleCreate> batch = sampleCreates(first, pullPageSize);
        QElapsedTimer timer;
        timer.start();
        TRY(rows->begin());
        for (const auto &[operation, fields, response] : batch) {
            const qint64 recordedAt = toEpochMilliseconds(fields.recordedAt.instant);
            TRY(rows->run(0, recordedAt * pullPositionsPerMs, account.id.key(),
                          operation.entryId.uuid().toRfc4122(), fields.value.thousandths(), recordedAt,
                          fields.recordedAt.utcOffset.count(), Utf8{fields.category.toUtf8()},
                          Utf8{fields.note.toUtf8()}, Utf8{operation.id.toString().toUtf8()}));
        }
        TRY(rows->commit());
        milliseconds += elapsedMs(timer);
    }
    return milliseconds;
}

/// Returns the milliseconds that a child process takes to pull all entries into a new data folder.
Result<double> timePull(const QString &folder, const ServerProcess &server)
{
    QProcess client;
    client.start(QCoreApplication::applicationFilePath(),
                 {QStringLiteral("drain"), QStringLiteral("--data"), folder, QStringLiteral("--server"),
                  server.url().toString(), QStringLiteral("--username"), sampleUsername});
    client.write(samplePassword.toUtf8() + '\n');
    client.closeWriteChannel();
    client.waitForFinished(pullTimeoutMs);
    const QJsonObject line = QJsonDocument::fromJson(client.readAllStandardOutput()).object();
    const double milliseconds = line.value(QLatin1String("milliseconds")).toDouble();
    return milliseconds > 0
               ? Result<double>(milliseconds)
               : Result<double>({ErrorKind::Internal, QString::fromLocal8Bit(client.readAllStandardError())});
}

} // namespace

// The baseline and the pull are interleaved, so that background load affects them equally.
Result<QList<ReportRow>> measurePull(const QDir &folder, const Scale &scale)
{
    const int entries = static_cast<int>(scale.operations.first());
    const QString path = folder.filePath(QStringLiteral("pulled.sqlite"));
    ServerProcess server(path);
    if (!server.addAccount(sampleUsername, samplePassword))
        return Error{ErrorKind::Internal, QStringLiteral("cannot create the server account")};
    TRY(fillServer(path, entries));
    if (!server.start())
        return Error{ErrorKind::Internal, QStringLiteral("cannot start the server")};
    Durations pullDurations;
    Durations rows;
    for (int round = 0; round < pullRounds; ++round) {
        for (const bool isBaseline : {true, false}) {
            const QString deviceFolder = folder.filePath(QStringLiteral("computer"));
            TRY_ASSIGN(const auto result,
                       isBaseline ? timePullBaseline(deviceFolder, entries) : timePull(deviceFolder, server));
            (isBaseline ? rows : pullDurations).add(result);
            QDir(deviceFolder).removeRecursively();
        }
    }
    return QList<ReportRow>{{QStringLiteral("P10"),
                             QStringLiteral("pull %L1 entries to a new device vs. C API writes").arg(entries),
                             QStringLiteral("ms"), pullDurations.median(), pullDurations.percentile(99),
                             rows.median(), pullGoal}};
}

} // namespace daybook
