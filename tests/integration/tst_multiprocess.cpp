#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QRandomGenerator>

#include <array>
#include <csignal>

namespace daybook::tst_multiprocess {

/// Tests leases and concurrent edits with several processes that share one database.
class TestMultiProcess : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void r25_concurrentProcessesSendOnce();
    void r25_concurrentStartsLeaveOneInstance();
    void reclaimsLeaseOfStoppedProcess();
    void stoppedProcessKeepsUnclaimedLease();
    void lastMutationWinsDuringConcurrentSync();

private:
    ProcessResult run(const char *command, const QString &id, const QStringList &options = {}) const
    {
        return m_system->client.runCli(QStringList{QString::fromLatin1(command), id} + options);
    }

    std::unique_ptr<SystemFixture> m_system;
};

namespace {

constexpr int timeoutMs = 30'000;
constexpr std::chrono::seconds afterLeaseExpiry{100};

const QString faultOption = QStringLiteral("--fault");

void sendSignal(const QProcess &process, int signal)
{
    ::kill(static_cast<pid_t>(process.processId()), signal);
}

} // namespace

void TestMultiProcess::init()
{
    m_system = std::make_unique<SystemFixture>();
    QVERIFY(m_system->isReady());
}

void TestMultiProcess::cleanup()
{
    const ProcessResult verifyResult = m_system->client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
    m_system.reset();
}

void TestMultiProcess::r25_concurrentProcessesSendOnce()
{
    const int rounds = testSize(3, 20);
    const QStringList add = {QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("1")};
    const QStringList sync = {QStringLiteral("sync")};
    for (int round = 0; round < rounds; ++round) {
        std::vector<std::unique_ptr<QProcess>> programs;
        for (const QStringList &command : {add, sync, add, sync})
            programs.push_back(m_system->client.startCli(command));
        for (const auto &program : programs) {
            QVERIFY(program->waitForFinished(timeoutMs));
            const QByteArray output = program->readAllStandardError();
            QVERIFY2(!output.contains("store") && !output.contains("database"), output);
            const bool isSync = program->arguments().contains(sync.first());
            QVERIFY2(program->exitCode() == 0 || (isSync && program->exitCode() == 3), output);
        }
    }
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->serverEntries().size(), 2 * rounds);
    const QByteArray metrics = m_system->client.runCli({QStringLiteral("metrics")}).output;
    QCOMPARE(metrics.count("\noffline_attempts_total{"), 1);
    QVERIFY2(metrics.contains("offline_attempts_total{result=\"confirmed\"} " +
                              QByteArray::number(2 * rounds) + '\n'),
             metrics);
}

/// Of two applications that start simultaneously, one exits and the other syncs.
void TestMultiProcess::r25_concurrentStartsLeaveOneInstance()
{
    for (int round = 1; round <= testSize(2, 20); ++round) {
        const std::array windows = {m_system->client.startApp(), m_system->client.startApp()};
        const auto exitedCount = [&windows] {
            return std::count_if(windows.begin(), windows.end(), [](const auto &window) {
                return window->waitForFinished(0) || window->state() == QProcess::NotRunning;
            });
        };
        QTRY_COMPARE_WITH_TIMEOUT(exitedCount(), 1, timeoutMs);
        m_system->addEntry(QStringLiteral("1"));
        QTRY_COMPARE_WITH_TIMEOUT(m_system->serverEntries().size(), round, timeoutMs);
        for (const auto &window : windows) {
            window->terminate();
            QVERIFY(window->state() == QProcess::NotRunning || window->waitForFinished(timeoutMs));
            QCOMPARE(window->exitCode(), 0);
        }
    }
}

/// A process that lost its lease records a late response only if it is an acknowledgment. The response never
/// reverts a newer state.
void TestMultiProcess::reclaimsLeaseOfStoppedProcess()
{
    const QStringList faults = {QStringLiteral("latency=1"), QStringLiteral("lose-reply"),
                                QStringLiteral("status=422"), QStringLiteral("status=500")};
    QStringList ids;
    std::vector<std::unique_ptr<QProcess>> stoppedProcesses;
    for (const QString &fault : faults) {
        ids += m_system->addEntry(QStringLiteral("70"));
        // Delay the response, so that the process is stopped before it arrives.
        stoppedProcesses.push_back(m_system->client.startCli(
            {QStringLiteral("sync"), faultOption, QStringLiteral("latency=%1").arg(testSize(4000, 8000)),
             faultOption, fault}));
        const bool reachesServer = !fault.startsWith(QLatin1String("status"));
        QTRY_COMPARE_WITH_TIMEOUT(m_system->syncState(ids.last()), QStringLiteral("sending"), timeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_system->serverEntries().contains(ids.last()), reachesServer, timeoutMs);
        sendSignal(*stoppedProcesses.back(), SIGSTOP);
    }
    QCOMPARE(m_system->sync().exitCode, 3); // The leases are still valid.
    for (const QString &id : ids) {
        QCOMPARE(operationAttempts(m_system->operations(id), 0).size(), 1);
        QCOMPARE(run("edit", id, {QStringLiteral("71")}).exitCode, 0);
    }
    m_system->client.setClockOffset(afterLeaseExpiry);
    const ProcessResult syncResult = m_system->sync();
    QVERIFY2(syncResult.exitCode == 0, syncResult.description());

    for (const auto &program : stoppedProcesses) {
        sendSignal(*program, SIGCONT);
        QVERIFY(program->waitForFinished(timeoutMs));
        QCOMPARE(program->exitCode(), 0);
    }
    const auto onServer = m_system->serverEntries();
    for (qsizetype i = 0; i < ids.size(); ++i) {
        const SystemFixture::ServerEntry expected{71'000, 2, false};
        QCOMPARE(onServer.value(ids[i]), expected);
        QCOMPARE(m_system->syncState(ids[i]), QStringLiteral("synced"));
        const QJsonArray attempts = operationAttempts(m_system->operations(ids[i]), 0);
        QCOMPARE(attempts.size(), 2);
        const char *first = i == 0 ? "confirmed" : "lease_expired";
        QCOMPARE(stringField(attempts[0], "result"), QString::fromLatin1(first));
        QCOMPARE(stringField(attempts[1], "result"), QStringLiteral("confirmed"));
    }
}

/// An expired lease remains usable if no other process has reclaimed it.
void TestMultiProcess::stoppedProcessKeepsUnclaimedLease()
{
    m_system->client.setClockOffset({});
    const QString id = m_system->addEntry(QStringLiteral("70"));
    const auto sync =
        m_system->client.startCli({QStringLiteral("sync"), faultOption,
                                   QStringLiteral("latency=%1,times=1").arg(testSize(2000, 8000))});
    QTRY_VERIFY_WITH_TIMEOUT(m_system->serverEntries().contains(id), timeoutMs);
    sendSignal(*sync, SIGSTOP);
    m_system->client.setClockOffset(afterLeaseExpiry);
    QCOMPARE(run("edit", id, {QStringLiteral("71")}).exitCode, 0);
    sendSignal(*sync, SIGCONT);
    QVERIFY(sync->waitForFinished(timeoutMs));
    QCOMPARE(sync->exitCode(), 0);
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {71'000, 2, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
    for (const QJsonValue &operation : m_system->operations(id))
        QCOMPARE(operation.toObject().value(QLatin1String("attempts")).toArray().size(), 1);
}

/// The desktop application and repeated `sync` commands run with injected faults while the user edits and
/// deletes entries.
void TestMultiProcess::lastMutationWinsDuringConcurrentSync()
{
    const auto app = m_system->client.startApp();
    std::unique_ptr<QProcess> sync;
    QRandomGenerator random(20260113);
    QHash<QString, int> expectedValues; // 0 means deleted.
    QStringList ids;
    for (int value = 1; value <= testSize(30, 80); ++value) {
        if (!sync || sync->waitForFinished(0))
            sync = m_system->client.startCli(
                {QStringLiteral("sync"), faultOption, QStringLiteral("mix,percent=60,seed=%1").arg(value)});
        if (expectedValues.size() < 6) {
            ids += m_system->addEntry(QString::number(value));
            expectedValues.insert(ids.last(), value);
            continue;
        }
        const QString id = ids.at(random.bounded(6));
        const int action = expectedValues.value(id) == 0 ? 0 : random.bounded(12);
        if (action == 0) {
            run("retry", id);
        } else if (action == 1) {
            QCOMPARE(run("delete", id).exitCode, 0);
            expectedValues[id] = 0;
        } else {
            const ProcessResult editResult = run("edit", id, {QString::number(value)});
            QVERIFY2(editResult.exitCode == 0, editResult.description());
            expectedValues[id] = value;
        }
    }
    app->terminate();
    QVERIFY(app->waitForFinished(timeoutMs) && (sync->waitForFinished(timeoutMs)));
    const ProcessResult syncResult = m_system->sync();
    QVERIFY2(syncResult.exitCode == 0, syncResult.description());
    const auto onServer = m_system->serverEntries();
    for (auto it = expectedValues.cbegin(); it != expectedValues.cend(); ++it) {
        const SystemFixture::ServerEntry entry = onServer.value(it.key());
        QVERIFY(it.value() == 0 ? entry.deleted || entry.version == 0
                                : !entry.deleted && entry.thousandths == it.value() * 1000);
    }
}

DAYBOOK_TEST(TestMultiProcess)

} // namespace daybook::tst_multiprocess

#include "tst_multiprocess.moc"
