#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QRandomGenerator>
#include <QSet>
#include <QThread>

#include <algorithm>
#include <utility>

namespace daybook::tst_kill {

/// Kills the CLI, the desktop application and the server with SIGKILL, during requests and at random times.
/// Each entry must reach the server exactly once.
class TestKill : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void entriesSurviveKillsDuringRequests();
    void entriesSurviveRandomKills();

private:
    void addWithKills(SystemFixture &fixture, int number);
    void syncWithKills(SystemFixture &fixture, QProcess &program);
    void killAfter(QProcess &program, int maxDelayMs);
    bool isListed(const SystemFixture &fixture, int number) const;
    QJsonArray listEntries(const SystemFixture &fixture) const;

    QRandomGenerator m_random;
    int m_kills = 0;
    bool m_hasKilledServer = false;
};

/// The server is suspended, so it receives the requests after their senders have been killed.
void TestKill::entriesSurviveKillsDuringRequests()
{
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    fixture.server.suspend();
    QHash<QString, SystemFixture::ServerEntry> expected;
    for (int number = 1; number <= testSize(3, 20); ++number) {
        const QString id = fixture.addEntry(QString::number(number));
        const auto sync = fixture.client.startCli({QStringLiteral("sync")});
        QTRY_COMPARE_WITH_TIMEOUT(fixture.syncState(id), QStringLiteral("sending"), 30'000);
        sync->kill();
        QVERIFY(sync->waitForFinished());
        QCOMPARE(sync->exitStatus(), QProcess::CrashExit);
        QCOMPARE(fixture.syncState(id), QStringLiteral("sending"));
        expected.insert(id, {number * 1000, 1, false});
    }
    fixture.server.resume();
    fixture.client.setClockOffset(std::chrono::seconds(100)); // Expire the leases of the killed processes.
    const ProcessResult syncResult = fixture.sync();
    QVERIFY2(syncResult.exitCode == 0, syncResult.description());
    QCOMPARE(fixture.serverEntries(), expected);
    const ProcessResult verifyResult = fixture.client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
}

void TestKill::killAfter(QProcess &program, int maxDelayMs)
{
    // Do not count a process that exits before the delay ends.
    if (program.waitForFinished(m_random.bounded(1, maxDelayMs)))
        return;
    program.kill();
    if (program.waitForFinished() && program.exitStatus() == QProcess::CrashExit)
        ++m_kills;
}

/// A killed `add` may already have committed, so check for the entry before each retry.
void TestKill::addWithKills(SystemFixture &fixture, int number)
{
    for (int attempts = 0; !isListed(fixture, number); ++attempts) {
        QVERIFY2(attempts < 10, "add failed although the process was not killed");
        const auto add = fixture.client.startCli(
            {QStringLiteral("add"), QStringLiteral("General"), QString::number(number)});
        if (attempts < 3)
            killAfter(*add, 60);
        else
            QVERIFY(add->waitForFinished());
        if (add->exitStatus() == QProcess::NormalExit && add->exitCode() == 0)
            QVERIFY(isListed(fixture, number)); // A reported success must be durable.
    }
}

bool TestKill::isListed(const SystemFixture &fixture, int number) const
{
    const QJsonArray entries = listEntries(fixture);
    return std::any_of(entries.begin(), entries.end(),
                       [number](const QJsonValue &entry) { return entryNumber(entry) == number; });
}

QJsonArray TestKill::listEntries(const SystemFixture &fixture) const
{
    return fixture.client
        .runCli({QStringLiteral("list"), QStringLiteral("--limit"), QStringLiteral("1000"),
                 QStringLiteral("--json")})
        .json()
        .value(QLatin1String("entries"))
        .toArray();
}

void TestKill::syncWithKills(SystemFixture &fixture, QProcess &program)
{
    // The first round always kills the server, so that a short run covers this case too.
    if (!std::exchange(m_hasKilledServer, true) || m_random.bounded(3) == 0) {
        QThread::msleep(static_cast<unsigned long>(m_random.bounded(1, 200)));
        fixture.server.kill();
        ++m_kills;
        killAfter(program, 200);
        QVERIFY(fixture.server.start());
    } else {
        killAfter(program, 400);
    }
    const ProcessResult verifyResult = fixture.client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
}

void TestKill::entriesSurviveRandomKills()
{
    quint32 seed = isFullRun() ? QRandomGenerator::system()->generate() : 1;
    if (qEnvironmentVariableIsSet("DAYBOOK_KILL_SEED"))
        seed = qEnvironmentVariable("DAYBOOK_KILL_SEED").toUInt();
    m_random.seed(seed);
    qInfo("DAYBOOK_KILL_SEED=%u", seed);
    const int entries = testSize(6, 50);
    const int minKills = testSize(15, 200);
    SystemFixture fixture;
    QVERIFY(fixture.isReady());

    std::chrono::seconds offset{};
    for (int number = 1; number <= entries || m_kills < minKills; ++number) {
        if (number <= entries)
            addWithKills(fixture, number);
        // Advance the clock by two minutes, so that the leases of the previous round expire.
        offset += std::chrono::seconds(120);
        fixture.client.setClockOffset(offset);
        const auto program =
            number % 2 == 0 ? fixture.client.startApp() : fixture.client.startCli({QStringLiteral("sync")});
        syncWithKills(fixture, *program);
        if (QTest::currentTestFailed())
            return;
    }

    fixture.client.setClockOffset(offset + std::chrono::seconds(120));
    const ProcessResult syncResult = fixture.sync();
    QVERIFY2(syncResult.exitCode == 0, syncResult.description());
    const ProcessResult verifyResult = fixture.client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
    QCOMPARE(listEntries(fixture).size(), entries);
    QSet<qint64> expected;
    for (int number = 1; number <= entries; ++number)
        expected.insert(number * 1000LL);
    QSet<qint64> onServer;
    for (const auto &entry : fixture.serverEntries()) {
        QCOMPARE(entry.version, 1);
        QVERIFY2(!onServer.contains(entry.thousandths), "duplicate entry on the server");
        onServer.insert(entry.thousandths);
    }
    QCOMPARE(onServer, expected);
    qInfo("%d kills", m_kills);
}

DAYBOOK_TEST(TestKill)

} // namespace daybook::tst_kill

#include "tst_kill.moc"
