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

constexpr double goal = 1.5; ///< two thirds of its speed
constexpr int rounds = 3;
constexpr int groupSize = 200; ///< as many changes as a page has
constexpr qint64 placesInAMillisecond = 32768;
constexpr int patienceMilliseconds = 300'000;

/// What reading all changes leaves in the client's store, written through the SQLite C API.
Result<double> writeRows(const QString &folder, int entries)
{
    const QString path = DataFolder(folder).databasePath();
    const auto connection = Connection::open(path);
    const auto account = connection ? measuredAccount(**connection) : connection.error();
    if (!account)
        return account.error();
    const auto rows = CApiDatabase::open(
        path, "",
        {R"(INSERT INTO entries (position, account_id, local_id, value, recorded_at, recorded_offset, category,
    note, deleted, server_id, version, sync_state, sync_error)
VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, ?, 1, 0, ''))"});
    if (!rows)
        return rows.error();
    double milliseconds = 0;
    for (int first = 0; first < entries; first += groupSize) {
        const QList<SampleCreate> group = sampleCreates(first, groupSize);
        QElapsedTimer timer;
        timer.start();
        if (const auto begun = (*rows)->begin(); !begun)
            return begun.error();
        for (const auto &[operation, fields, response] : group) {
            const qint64 recordedAt = toEpochMilliseconds(fields.recordedAt.instant);
            const auto written =
                (*rows)->run(0, recordedAt * placesInAMillisecond, account->id.key(),
                             operation.entryId.uuid().toRfc4122(), fields.value.thousandths(), recordedAt,
                             fields.recordedAt.utcOffset.count(), Utf8{fields.category.toUtf8()},
                             Utf8{fields.note.toUtf8()}, Utf8{operation.id.toString().toUtf8()});
            if (!written)
                return written.error();
        }
        if (const auto committed = (*rows)->commit(); !committed)
            return committed.error();
        milliseconds += millisecondsOf(timer);
    }
    return milliseconds;
}

/// A client in a process of its own, which signs in on a new computer.
Result<double> pull(const QString &folder, const ServerProcess &server)
{
    QProcess client;
    client.start(QCoreApplication::applicationFilePath(),
                 {QStringLiteral("drain"), QStringLiteral("--data"), folder, QStringLiteral("--server"),
                  server.url().toString(), QStringLiteral("--username"), sampleUsername});
    client.write(samplePassword.toUtf8() + '\n');
    client.closeWriteChannel();
    client.waitForFinished(patienceMilliseconds);
    const QJsonObject line = QJsonDocument::fromJson(client.readAllStandardOutput()).object();
    const double milliseconds = line.value(QLatin1String("milliseconds")).toDouble();
    return milliseconds > 0
               ? Result<double>(milliseconds)
               : Result<double>({ErrorKind::Internal, QString::fromLocal8Bit(client.readAllStandardError())});
}

} // namespace

/// In turns, so that a noisy machine meets both alike.
Result<QList<TableRow>> measurePulls(const QDir &folder, const Scale &scale)
{
    const int entries = static_cast<int>(scale.operations.first());
    const QString path = folder.filePath(QStringLiteral("pulled.sqlite"));
    ServerProcess server(path);
    if (!server.addAccount(sampleUsername, samplePassword))
        return Error{ErrorKind::Internal, QStringLiteral("the server makes no account")};
    if (const auto filled = fillServer(path, entries); !filled)
        return filled.error();
    if (!server.start())
        return Error{ErrorKind::Internal, QStringLiteral("the server does not start")};
    Durations pulled;
    Durations rows;
    for (int round = 0; round < rounds; ++round) {
        for (const bool isBaseline : {true, false}) {
            const QString computer = folder.filePath(QStringLiteral("computer"));
            const auto taken = isBaseline ? writeRows(computer, entries) : pull(computer, server);
            if (!taken)
                return taken.error();
            (isBaseline ? rows : pulled).add(*taken);
            QDir(computer).removeRecursively();
        }
    }
    return QList<TableRow>{
        {QStringLiteral("P10"),
         QStringLiteral("a new computer reads %L1 entries, against their rows by the C API").arg(entries),
         QStringLiteral("ms"), pulled.median(), pulled.percentile(99), rows.median(), goal}};
}

} // namespace daybook
