#include "app/profile/profilepaths.h"
#include "models/store/daybookschema.h"
#include "sync/storage/queue/attemptlog.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/samples.h"
#include "tests/bench/storesetup.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"

#include <QThread>

#include <unistd.h>

namespace daybook {

namespace {

constexpr std::chrono::seconds idleWarmUpTime(5);
constexpr std::chrono::seconds idleSampleTime(20);
constexpr double cpuPercentGoal = 1;
constexpr double wakeUpsGoal = 20; ///< Per second; allows for the cursor blink and a few timers.
constexpr double attemptsGoal = 8; ///< The backoff delays are at least 0.5, 1, 2, 4, ... seconds.

/// The cumulative CPU time and voluntary context switches of a process.
struct ProcessUsage
{
    double milliseconds = 0;
    double wakeUps = 0;
};

ProcessUsage readProcessUsage(qint64 process)
{
    const QString folder = QStringLiteral("/proc/%1/").arg(process);
    const QByteArray stat = fileContents(folder + QStringLiteral("stat"));
    const QList<QByteArray> fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');
    ProcessUsage usage;
    usage.milliseconds = (fields.value(11).toDouble() + fields.value(12).toDouble()) * 1000 /
                         static_cast<double>(::sysconf(_SC_CLK_TCK));
    for (const QString &thread :
         QDir(folder + QStringLiteral("task")).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        for (const QByteArray &line :
             fileContents(folder + QStringLiteral("task/%1/status").arg(thread)).split('\n'))
            if (line.startsWith("voluntary_ctxt_switches:"))
                usage.wakeUps += line.mid(line.indexOf(':') + 1).trimmed().toDouble();
    return usage;
}

Result<QList<ReportRow>> measureIdleProcess(const Installation &installation, const QString &description)
{
    const auto app = installation.startApp();
    if (!app->waitForStarted())
        return Error{ErrorKind::Internal, QStringLiteral("cannot start the app")};
    QThread::sleep(idleWarmUpTime.count());
    const ProcessUsage before = readProcessUsage(app->processId());
    QThread::sleep(idleSampleTime.count());
    const ProcessUsage after = readProcessUsage(app->processId());
    const bool isRunning = app->state() == QProcess::Running;
    app->terminate();
    app->waitForFinished();
    if (!isRunning)
        return Error{ErrorKind::Internal, QString::fromLocal8Bit(app->readAllStandardError())};
    constexpr double seconds = idleSampleTime.count();
    const double percent = (after.milliseconds - before.milliseconds) / (seconds * 10);
    const double wakeUps = (after.wakeUps - before.wakeUps) / seconds;
    const QString id = QStringLiteral("P9");
    return QList<ReportRow>{
        {id, description + QStringLiteral(": CPU time"), QStringLiteral("%"), percent, percent,
         cpuPercentGoal, 1},
        {id, description + QStringLiteral(": wake-ups per second"), {}, wakeUps, wakeUps, wakeUpsGoal, 1}};
}

Result<double> countAttempts(const QString &databasePath)
{
    TRY_ASSIGN(const auto connection, openDatabase(databasePath, daybookSchema()));
    const auto count =
        selectFirst(*connection, QStringLiteral("SELECT count(*) FROM ") + allAttemptsSql(), readNumber);
    return count ? Result<double>(static_cast<double>(count->value_or(0))) : Result<double>(count.error());
}

} // namespace

Result<QList<ReportRow>> measureIdle(const QDir &folder, const Scale &scale)
{
    Installation installation(folder.filePath(QStringLiteral("idle")));
    installation.setEnvironment(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
    ServerProcess server(folder.filePath(QStringLiteral("idle.sqlite")));
    if (!server.addAccount(sampleUsername, samplePassword) || !server.start())
        return Error{ErrorKind::Internal, QStringLiteral("cannot start the server")};
    const ProcessResult signedIn = installation.runCli(
        {QStringLiteral("sign-in"), QStringLiteral("--server"), server.url().toString(),
         QStringLiteral("--username"), sampleUsername, QStringLiteral("--keep-session-in-file")},
        samplePassword.toUtf8() + '\n');
    if (signedIn.exitCode != 0)
        return Error{ErrorKind::Internal, QString::fromLocal8Bit(signedIn.description())};
    TRY_ASSIGN(const auto empty,
               measureIdleProcess(installation, QStringLiteral("idle with an empty queue")));

    server.kill();
    const QString databasePath = ProfilePaths(installation.dataFolder()).databasePath();
    TRY(fillQueue(databasePath, scale.pendingOperations));
    const QString description =
        QStringLiteral("idle with %L1 operations and no server").arg(scale.pendingOperations);
    const auto withBacklog = measureIdleProcess(installation, description);
    const auto attempts = countAttempts(databasePath);
    if (!withBacklog || !attempts)
        return withBacklog ? attempts.error() : withBacklog.error();
    return empty + *withBacklog +
           QList<ReportRow>{{QStringLiteral("P9"),
                             description + QStringLiteral(": attempts"),
                             {},
                             *attempts,
                             *attempts,
                             attemptsGoal,
                             1}};
}

} // namespace daybook
