#include "tests/bench/testbed.h"

#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/syncstore.h"
#include "tests/bench/report.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/support/fakeclock.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QJsonDocument>
#include <QTimer>

namespace daybook {

namespace {

constexpr int processTimeoutMs = 600'000;
constexpr int callbackIntervalMs = 20;
constexpr std::chrono::days pastRetention(8);

Result<void> waitForSuccess(QProcess &process)
{
    process.waitForFinished(processTimeoutMs);
    if (process.error() == QProcess::FailedToStart || process.state() != QProcess::NotRunning ||
        process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        return Error{ErrorKind::Internal,
                     QStringLiteral("%1 failed: %2")
                         .arg(process.program(), QString::fromLocal8Bit(process.readAllStandardError()))};
    return {};
}

} // namespace

Testbed::Testbed(const QDir &folder)
    : m_folder(folder.absoluteFilePath(QStringLiteral("testbed-XXXXXX"))),
      // A snapshot would count as writes of the sync.
      m_server(m_folder.filePath(QStringLiteral("server.sqlite")), {QStringLiteral("--snapshots=0")})
{
}

Result<std::unique_ptr<Testbed>> Testbed::create(const QDir &folder)
{
    std::unique_ptr<Testbed> testbed(new Testbed(folder));
    if (!testbed->m_folder.isValid() || !testbed->m_server.addAccount(sampleUsername, samplePassword) ||
        !testbed->m_server.start())
        return Error{ErrorKind::Internal, QStringLiteral("cannot start the server")};
    testbed->setServerUrl(testbed->m_server.url());
    return testbed;
}

QString Testbed::databasePath() const { return ProfilePaths(dataFolder()).databasePath(); }

Result<SyncMeasurement> Testbed::sync(qint64 maxOperations, const std::function<Result<void>()> &whileRunning)
{
    QProcess client;
    client.start(QCoreApplication::applicationFilePath(),
                 {QStringLiteral("drain"), QStringLiteral("--data"), dataFolder(), QStringLiteral("--n"),
                  QString::number(maxOperations), QStringLiteral("--server"), m_serverUrl.toString(),
                  QStringLiteral("--username"), sampleUsername});
    client.write(samplePassword.toUtf8() + '\n');
    client.closeWriteChannel();
    QEventLoop loop;
    QTimer timer;
    timer.callOnTimeout(&loop, &QEventLoop::quit);
    timer.start(callbackIntervalMs);
    for (loop.exec(); client.state() != QProcess::NotRunning; loop.exec())
        TRY(whileRunning ? whileRunning() : Result<void>());
    TRY(waitForSuccess(client));
    const QJsonObject line = QJsonDocument::fromJson(client.readAllStandardOutput()).object();
    return SyncMeasurement{line.value(u"milliseconds").toDouble(), line.value(u"count").toDouble(),
                           line.value(u"peakMemoryBytes").toDouble() / 1e6};
}

Result<void> Testbed::fillServer(qint64 count)
{
    TRY(fillQueue(databasePath(), count));
    TRY(sync());
    resetDevice();
    return {};
}

void Testbed::resetDevice() { QDir(dataFolder()).removeRecursively(); }

Result<double> Testbed::importRows(qint64 count)
{
    const QString path = m_folder.filePath(QStringLiteral("rows.csv"));
    TRY(benchmarkAccount(databasePath()));
    // Otherwise, the CLI would write a snapshot during the measurement.
    TRY(createDailySnapshot({databasePath(), daybookSchema()}, SystemClock().now()));
    TRY(writeSampleCsv(path, count));
    QProcess cli;
    QElapsedTimer timer;
    timer.start();
    cli.start(QCoreApplication::applicationDirPath() + QLatin1String("/daybook-cli"),
              {QStringLiteral("import"), path, QStringLiteral("--accept"), QStringLiteral("--no-sync"),
               QStringLiteral("--data"), dataFolder()});
    TRY(waitForSuccess(cli));
    return elapsedMs(timer);
}

Result<void> Testbed::purgeFinishedOperations()
{
    FakeClock clock;
    clock.setNow(SystemClock().now() + pastRetention);
    SystemRandom random;
    TRY_ASSIGN(const Account account, benchmarkAccount(databasePath()));
    TRY_ASSIGN(const auto store,
               SyncStore::open({databasePath(), daybookSchema(), account.id, &clock, &random},
                               QStringLiteral("bench")));
    for (bool hasMore = true; hasMore;) {
        TRY_ASSIGN(hasMore, store->purge(1'000));
    }
    return {};
}

} // namespace daybook
