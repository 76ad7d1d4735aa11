#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "sync/core/random.h"
#include "sync/queue/operationqueue.h"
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

constexpr double pushBaselineGoal = 1.5;   ///< Two thirds of the baseline's throughput.
constexpr double pushScalingGoal = 1.25;   ///< 80% of the throughput with an empty store.
constexpr double clientMemoryGoal = 1.2;   ///< Memory must not grow with the queue.
constexpr double maxSaveDuringPushMs = 16; ///< One frame.
constexpr int pushRounds = 3;
constexpr qsizetype pushBatchSize = 100;
constexpr int saveIntervalMs = 20;
constexpr int pushTimeoutMs = 300'000;

/// The duration and the client's peak memory for each push.
struct PushMeasurements
{
    Durations milliseconds;
    Durations megabytes;
};

/// Reads up to \p maxOperations ready operations as input for the baseline writers.
Result<QList<SampleCreate>> readPendingSamples(const QString &databasePath, AccountId account,
                                               qint64 maxOperations)
{
    TRY_ASSIGN(const auto connection, Connection::open(databasePath));
    TRY_ASSIGN(
        const auto ready,
        OperationQueue(*connection, account).ready(SystemClock().now(), static_cast<int>(maxOperations)));
    QList<SampleCreate> samples;
    for (const Operation &operation : ready)
        samples.append(sampleCreate(operation));
    return samples;
}

/// A data folder and the server that it syncs with.
class PushFixture
{
public:
    explicit PushFixture(const QString &folder)
        : m_folder(folder),
          m_serverPath(folder + QStringLiteral("/server.sqlite")),
          m_server(m_serverPath)
    {
    }
    ~PushFixture()
    {
        m_server.kill();
        QDir(m_folder).removeRecursively();
    }

    /// Creates \p synced entries on both the client and the server, and enqueues \p pending operations.
    Result<void> fill(qint64 synced, qint64 pending)
    {
        TRY_ASSIGN(const auto connection, Connection::open(databasePath()));
        TRY_ASSIGN(const auto account, benchmarkAccount(*connection));
        m_account = account;
        if (!m_server.addAccount(sampleUsername, samplePassword))
            return Error{ErrorKind::Internal, QStringLiteral("cannot create the server account")};
        TRY(fillEntries(*connection, m_account.id, synced));
        TRY(fillServer(synced));
        return enqueue(pending);
    }

    Result<void> enqueue(qint64 operations)
    {
        const auto connection = Connection::open(databasePath());
        return connection ? fillQueue(**connection, m_account.id, operations) : connection.error();
    }

    /// Sends about \p operations operations from a child process. If \p saves is not null, also saves entries
    /// concurrently and records the save times.
    Result<void> push(qint64 operations, PushMeasurements &measurements, Durations *saves = nullptr)
    {
        if (m_server.url().isEmpty() && !m_server.start())
            return Error{ErrorKind::Internal, QStringLiteral("cannot start the server")};
        QProcess client;
        client.start(QCoreApplication::applicationFilePath(),
                     {QStringLiteral("drain"), QStringLiteral("--data"), m_folder, QStringLiteral("--n"),
                      QString::number(operations), QStringLiteral("--server"), m_server.url().toString(),
                      QStringLiteral("--username"), sampleUsername});
        client.write(samplePassword.toUtf8() + '\n');
        client.closeWriteChannel();
        if (saves != nullptr)
            TRY(saveUntilFinished(client, *saves));
        client.waitForFinished(pushTimeoutMs);
        const QJsonObject line = QJsonDocument::fromJson(client.readAllStandardOutput()).object();
        const double count = line.value(QLatin1String("count")).toDouble();
        if (count <= 0)
            return Error{ErrorKind::Internal, QString::fromLocal8Bit(client.readAllStandardError())};
        measurements.milliseconds.add(line.value(QLatin1String("milliseconds")).toDouble() *
                                      static_cast<double>(operations) / count);
        measurements.megabytes.add(line.value(QLatin1String("peakMemoryBytes")).toDouble() / 1e6);
        return {};
    }

    /// Measures the baseline: writes the rows that push() would produce directly to both databases.
    Result<void> writeRows(Durations &milliseconds, qint64 operations)
    {
        const auto samples = readPendingSamples(databasePath(), m_account.id, operations);
        auto client = ClientBaselineWriter::open(databasePath(), m_account.id);
        auto server = ServerBaselineWriter::open(m_serverPath);
        if (!samples || !client || !server)
            return !samples ? samples.error() : !client ? client.error() : server.error();
        QElapsedTimer timer;
        timer.start();
        for (qsizetype first = 0; first < samples->size(); first += pushBatchSize) {
            const QList<SampleCreate> batch = samples->mid(first, pushBatchSize);
            TRY(server->write(batch));
            TRY(client->write(batch));
        }
        milliseconds.add(elapsedMs(timer));
        return {};
    }

private:
    QString databasePath() const { return ProfilePaths(m_folder).databasePath(); }

    Result<void> fillServer(qint64 entries)
    {
        TRY_ASSIGN(auto rows, ServerBaselineWriter::open(m_serverPath));
        SystemRandom random;
        const Instant now = SystemClock().now();
        for (int number = 0; number < entries;) {
            QList<SampleCreate> batch;
            for (; number < entries && batch.size() < fillBatchSize; ++number)
                batch.append(sampleCreate(sampleOperation(number, random, now)));
            TRY(rows.write(batch));
        }
        return {};
    }

    Result<void> saveUntilFinished(QProcess &client, Durations &saves)
    {
        SystemClock clock;
        SystemRandom random;
        TRY_ASSIGN(const auto store, EntryStore::open(databasePath(), m_account.id, clock, random));
        while (!client.waitForFinished(saveIntervalMs) && client.state() == QProcess::Running) {
            QElapsedTimer timer;
            timer.start();
            TRY(store->addEntry(sampleFields(saves.count(), clock.now())));
            saves.add(elapsedMs(timer));
        }
        return {};
    }

    QString m_folder;
    QString m_serverPath;
    ServerProcess m_server;
    Account m_account;
};

/// Measures the baseline and a real push, each starting from an empty store.
Result<void> compareFromEmpty(const QDir &folder, qint64 operations, PushMeasurements &measurements,
                              Durations &rows)
{
    for (const bool isBaseline : {true, false}) {
        PushFixture fixture(folder.filePath(QStringLiteral("drain")));
        TRY(fixture.fill(0, operations));
        TRY(isBaseline ? fixture.writeRows(rows, operations) : fixture.push(operations, measurements));
    }
    return {};
}

ReportRow pushRow(const QString &description, const char *unit, const Durations &measured, double baseline,
                  double goal)
{
    return {QStringLiteral("P2"),
            description,
            QLatin1StringView(unit),
            measured.median(),
            measured.percentile(99),
            baseline,
            goal};
}

} // namespace

// The cases are interleaved, so that background load affects them equally.
Result<QList<ReportRow>> measurePush(const QDir &folder, const Scale &scale)
{
    const qint64 operations = scale.pushedOperations;
    const qint64 backlogSize = scale.operations.first();
    PushFixture backlog(folder.filePath(QStringLiteral("drain-backlog")));
    PushFixture syncedFixture(folder.filePath(QStringLiteral("drain-synced")));
    TRY(backlog.fill(0, backlogSize + (pushRounds + 1) * operations));
    TRY(syncedFixture.fill(backlogSize, 0));
    Durations rows;
    PushMeasurements fromEmpty;
    PushMeasurements fromBacklog;
    PushMeasurements ontoSynced;
    for (int round = 0; round < pushRounds; ++round) {
        TRY(compareFromEmpty(folder, operations, fromEmpty, rows));
        TRY(backlog.push(operations, fromBacklog));
        TRY(syncedFixture.enqueue(operations));
        TRY(syncedFixture.push(operations, ontoSynced));
    }
    PushMeasurements withSaves;
    Durations saves;
    TRY(backlog.push(operations, withSaves, &saves));

    const double referenceMs = fromEmpty.milliseconds.median();
    const double referenceMb = fromEmpty.megabytes.median();
    return QList<ReportRow>{
        pushRow(QStringLiteral("push %L1 operations from an empty store vs. C API writes").arg(operations),
                "ms", fromEmpty.milliseconds, rows.median(), pushBaselineGoal),
        pushRow(QStringLiteral("push from a backlog of %L1 vs. empty store").arg(backlogSize), "ms",
                fromBacklog.milliseconds, referenceMs, pushScalingGoal),
        pushRow(QStringLiteral("push with %L1 synced entries vs. empty store").arg(backlogSize), "ms",
                ontoSynced.milliseconds, referenceMs, pushScalingGoal),
        pushRow(QStringLiteral("client memory with a backlog of %L1 vs. no backlog").arg(backlogSize), "MB",
                fromBacklog.megabytes, referenceMb, clientMemoryGoal),
        ReportRow{QStringLiteral("P2"), QStringLiteral("p99 save time during a push vs. one frame"),
                  QStringLiteral("ms"), saves.percentile(99), saves.percentile(100), maxSaveDuringPushMs, 1},
    };
}

} // namespace daybook
