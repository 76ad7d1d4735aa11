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

constexpr double baselineGoal = 1.5;         ///< two thirds of its speed
constexpr double caseGoal = 1.25;            ///< 0.8 of the first case's
constexpr double memoryGoal = 1.2;           ///< flat
constexpr double worstSaveMilliseconds = 16; ///< one frame
constexpr int rounds = 3;
constexpr qsizetype groupSize = 100;
constexpr int saveIntervalMilliseconds = 20;
constexpr int patienceMilliseconds = 300'000;

/// What \p operations took of those that a drain sent, and the most memory the client had.
struct Drained
{
    Durations milliseconds;
    Durations megabytes;
};

/// The next \p most operations of a queue as their rows are written for the baseline.
Result<QList<SampleCreate>> samplesOf(const QString &databasePath, AccountId account, qint64 most)
{
    const auto connection = Connection::open(databasePath);
    if (!connection)
        return connection.error();
    const auto ready =
        OperationQueue(**connection, account).ready(SystemClock().now(), static_cast<int>(most));
    if (!ready)
        return ready.error();
    QList<SampleCreate> samples;
    for (const Operation &operation : *ready)
        samples.append(sampleCreate(operation));
    return samples;
}

/// A data folder, and the server that its queue goes to.
class Stage
{
public:
    explicit Stage(const QString &folder)
        : m_folder(folder),
          m_serverPath(folder + QStringLiteral("/server.sqlite")),
          m_server(m_serverPath)
    {
    }
    ~Stage()
    {
        m_server.kill();
        QDir(m_folder).removeRecursively();
    }

    /// With \p synced entries on both sides, and \p waiting operations.
    Result<void> fill(qint64 synced, qint64 waiting)
    {
        const auto connection = Connection::open(databasePath());
        if (!connection)
            return connection.error();
        const auto account = measuredAccount(**connection);
        if (!account)
            return account.error();
        m_account = *account;
        if (!m_server.addAccount(sampleUsername, samplePassword))
            return Error{ErrorKind::Internal, QStringLiteral("the server makes no account")};
        if (const auto filled = fillEntries(**connection, m_account.id, synced); !filled)
            return filled.error();
        if (const auto filled = fillServer(synced); !filled)
            return filled;
        return queue(waiting);
    }

    Result<void> queue(qint64 operations)
    {
        const auto connection = Connection::open(databasePath());
        return connection ? fillQueue(**connection, m_account.id, operations) : connection.error();
    }

    /// Sends about \p operations in a process of its own, and saves now and then where there is something to
    /// add the durations to.
    Result<void> drain(qint64 operations, Drained &drained, Durations *saves = nullptr)
    {
        if (m_server.url().isEmpty() && !m_server.start())
            return Error{ErrorKind::Internal, QStringLiteral("the server does not start")};
        QProcess client;
        client.start(QCoreApplication::applicationFilePath(),
                     {QStringLiteral("drain"), QStringLiteral("--data"), m_folder, QStringLiteral("--n"),
                      QString::number(operations), QStringLiteral("--server"), m_server.url().toString(),
                      QStringLiteral("--username"), sampleUsername});
        client.write(samplePassword.toUtf8() + '\n');
        client.closeWriteChannel();
        if (saves != nullptr)
            if (const auto saved = saveWhile(client, *saves); !saved)
                return saved;
        client.waitForFinished(patienceMilliseconds);
        const QJsonObject line = QJsonDocument::fromJson(client.readAllStandardOutput()).object();
        const double count = line.value(QLatin1String("count")).toDouble();
        if (count <= 0)
            return Error{ErrorKind::Internal, QString::fromLocal8Bit(client.readAllStandardError())};
        drained.milliseconds.add(line.value(QLatin1String("milliseconds")).toDouble() *
                                 static_cast<double>(operations) / count);
        drained.megabytes.add(line.value(QLatin1String("peakMemoryBytes")).toDouble() / 1e6);
        return {};
    }

    /// What drain() leaves in both databases, written without a client or a server.
    Result<void> writeRows(Durations &milliseconds, qint64 operations)
    {
        const auto samples = samplesOf(databasePath(), m_account.id, operations);
        auto client = ClientRows::open(databasePath(), m_account.id);
        auto server = ServerRows::open(m_serverPath);
        if (!samples || !client || !server)
            return !samples ? samples.error() : !client ? client.error() : server.error();
        QElapsedTimer timer;
        timer.start();
        for (qsizetype first = 0; first < samples->size(); first += groupSize) {
            const QList<SampleCreate> group = samples->mid(first, groupSize);
            if (const auto written = server->write(group); !written)
                return written;
            if (const auto written = client->write(group); !written)
                return written;
        }
        milliseconds.add(millisecondsOf(timer));
        return {};
    }

private:
    QString databasePath() const { return DataFolder(m_folder).databasePath(); }

    Result<void> fillServer(qint64 entries)
    {
        auto rows = ServerRows::open(m_serverPath);
        if (!rows)
            return rows.error();
        SystemRandom random;
        const Instant now = SystemClock().now();
        for (int number = 0; number < entries;) {
            QList<SampleCreate> group;
            for (; number < entries && group.size() < entriesFilledAtOnce; ++number)
                group.append(sampleCreate(sampleOperation(number, random, now)));
            if (const auto written = rows->write(group); !written)
                return written;
        }
        return {};
    }

    Result<void> saveWhile(QProcess &client, Durations &saves)
    {
        SystemClock clock;
        SystemRandom random;
        const auto store = AccountStore::open(databasePath(), m_account.id, clock, random);
        if (!store)
            return store.error();
        while (!client.waitForFinished(saveIntervalMilliseconds) && client.state() == QProcess::Running) {
            QElapsedTimer timer;
            timer.start();
            if (const auto added = (*store)->addEntry(sampleFields(saves.count(), clock.now())); !added)
                return added.error();
            saves.add(millisecondsOf(timer));
        }
        return {};
    }

    QString m_folder;
    QString m_serverPath;
    ServerProcess m_server;
    Account m_account;
};

/// The same queue drained, and written without anything in between.
Result<void> compareFromEmpty(const QDir &folder, qint64 operations, Drained &drained, Durations &rows)
{
    for (const bool isBaseline : {true, false}) {
        Stage stage(folder.filePath(QStringLiteral("drain")));
        if (const auto filled = stage.fill(0, operations); !filled)
            return filled;
        if (const auto done =
                isBaseline ? stage.writeRows(rows, operations) : stage.drain(operations, drained);
            !done)
            return done;
    }
    return {};
}

TableRow row(const QString &work, const char *unit, const Durations &measured, double baseline, double goal)
{
    return {QStringLiteral("P2"),
            work,
            QLatin1StringView(unit),
            measured.median(),
            measured.percentile(99),
            baseline,
            goal};
}

} // namespace

/// In turns, so that a noisy machine meets all alike.
Result<QList<TableRow>> measureDrains(const QDir &folder, const Scale &scale)
{
    const qint64 sent = scale.sent;
    const qint64 many = scale.operations.first();
    Stage backlog(folder.filePath(QStringLiteral("drain-backlog")));
    Stage synced(folder.filePath(QStringLiteral("drain-synced")));
    if (const auto filled = backlog.fill(0, many + (rounds + 1) * sent); !filled)
        return filled.error();
    if (const auto filled = synced.fill(many, 0); !filled)
        return filled.error();
    Durations rows;
    Drained fromEmpty;
    Drained fromBacklog;
    Drained ontoSynced;
    for (int round = 0; round < rounds; ++round) {
        if (const auto compared = compareFromEmpty(folder, sent, fromEmpty, rows); !compared)
            return compared.error();
        if (const auto drained = backlog.drain(sent, fromBacklog); !drained)
            return drained.error();
        if (const auto queued = synced.queue(sent); !queued)
            return queued.error();
        if (const auto drained = synced.drain(sent, ontoSynced); !drained)
            return drained.error();
    }
    Drained disturbed;
    Durations saves;
    if (const auto drained = backlog.drain(sent, disturbed, &saves); !drained)
        return drained.error();

    const double first = fromEmpty.milliseconds.median();
    const double memory = fromEmpty.megabytes.median();
    return QList<TableRow>{
        row(QStringLiteral("send %L1 operations from an empty store, against their rows by the C API")
                .arg(sent),
            "ms", fromEmpty.milliseconds, rows.median(), baselineGoal),
        row(QStringLiteral("the same out of a backlog of %L1, against an empty store").arg(many), "ms",
            fromBacklog.milliseconds, first, caseGoal),
        row(QStringLiteral("the same on top of %L1 synced entries, against an empty store").arg(many), "ms",
            ontoSynced.milliseconds, first, caseGoal),
        row(QStringLiteral("memory of the client, %L1 operations more against none").arg(many), "MB",
            fromBacklog.megabytes, memory, memoryGoal),
        TableRow{QStringLiteral("P2"),
                 QStringLiteral("the slowest hundredth of saves meanwhile, against one frame"),
                 QStringLiteral("ms"), saves.percentile(99), saves.percentile(100), worstSaveMilliseconds, 1},
    };
}

} // namespace daybook
