#include "sync/internal/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_crashrecovery {

/// Terminates a process at each failpoint and tests that the next start recovers. A full run repeats the save
/// and push failpoints 20 times.
class TestCrashRecovery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void r04_recoversFromCrashDuringSave_data();
    void r04_recoversFromCrashDuringSave();
    void r04_recoversFromCrashDuringPush_data();
    void r04_recoversFromCrashDuringPush();
    void recoversFromCrashDuringEdit();
    void recoversFromCrashDuringPull_data();
    void recoversFromCrashDuringPull();
    void recoversFromCrashDuringPurge();
    void recoversFromCrashDuringTokenRefresh_data();
    void recoversFromCrashDuringTokenRefresh();
    void recoversFromCrashDuringAccountChange_data();
    void recoversFromCrashDuringAccountChange();
    void recoversFromServerCrash_data();
    void recoversFromServerCrash();
    void recoversFromServerCrashDuringPurge();
    void coversEveryFailpoint();
};

namespace {

const int repetitions = testSize(2, 20);
const QString crashAt = QStringLiteral("DAYBOOK_CRASH_AT");

template<typename Expectation>
using FailpointCases = std::vector<std::pair<Failpoint, Expectation>>;

/// Failpoints during a save. The flag is true if the entry exists after the crash.
const FailpointCases<bool> saveFailpoints = {
    {Failpoint::RecordInserted, false},
    {Failpoint::OperationInserted, false},
    {Failpoint::SaveCommitted, true},
};

/// Failpoints during a push. The flag is true if the server has applied the operation.
const FailpointCases<bool> pushFailpoints = {
    {Failpoint::OperationsMoved, false},  {Failpoint::LeaseCommitted, false},
    {Failpoint::ReplyReceived, true},     {Failpoint::AttemptClosed, true},
    {Failpoint::ReconcileHalfDone, true}, {Failpoint::ReconcileCommitted, true},
};

/// Failpoints during a pull. The flag is true if the remote change is stored locally.
const FailpointCases<bool> pullFailpoints = {
    {Failpoint::PullHalfDone, false},
    {Failpoint::PullCommitted, true},
};

constexpr Failpoint supersedeFailpoint = Failpoint::OperationsSuperseded;
constexpr Failpoint purgeFailpoint = Failpoint::PurgeHalfDone;
constexpr Failpoint serverPurgeFailpoint = Failpoint::ServerHalfPurged;

/// Failpoints during a token refresh. The flag is true if the failpoint is in the server.
const FailpointCases<bool> refreshFailpoints = {
    {Failpoint::ServerCommitted, true},
    {Failpoint::TokensRefreshed, false},
    {Failpoint::TokensStored, false},
};

/// Failpoints during an account change, with the command that reaches them.
const FailpointCases<QString> accountFailpoints = {
    {Failpoint::AccountCreated, QStringLiteral("sign-up")},
    {Failpoint::SessionStarted, QStringLiteral("sign-in")},
    {Failpoint::SessionStored, QStringLiteral("sign-in")},
    {Failpoint::SignedOutLocally, QStringLiteral("sign-out")},
};

/// Failpoints in the server. The flag is true if the change is committed.
const FailpointCases<bool> serverFailpoints = {
    {Failpoint::ServerClaimed, false},
    {Failpoint::ServerRecordWritten, false},
    {Failpoint::ServerBeforeCommit, false},
    {Failpoint::ServerCommitted, true},
};

template<typename Expectation>
void addRows(const FailpointCases<Expectation> &points, const char *columnName)
{
    QTest::addColumn<Failpoint>("point");
    QTest::addColumn<Expectation>(columnName);
    for (const auto &[point, value] : points)
        QTest::newRow(failpointName(point)) << point << value;
}

/// Runs \p command and verifies that it terminates at \p point.
void crash(SystemFixture &fixture, Failpoint point, const QStringList &command, const QByteArray &input = {})
{
    fixture.client.setEnvironment(crashAt, QString::fromLatin1(failpointName(point)));
    const ProcessResult crashResult = fixture.client.runCli(command, input);
    QVERIFY2(crashResult.exitCode == failpointExitCode, crashResult.description());
    fixture.client.unsetEnvironment(crashAt);
}

void restartServer(SystemFixture &fixture, const QString &variable, const QString &value)
{
    fixture.server.setEnvironmentVariable(variable, value);
    QVERIFY(fixture.server.start());
}

void verify(const SystemFixture &fixture)
{
    const ProcessResult verifyResult = fixture.client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
}

void syncAll(const SystemFixture &fixture)
{
    const ProcessResult syncResult = fixture.sync();
    QVERIFY2(syncResult.exitCode == 0, syncResult.description());
    verify(fixture);
}

const QStringList syncCommand = {QStringLiteral("sync")};

} // namespace

void TestCrashRecovery::r04_recoversFromCrashDuringSave_data() { addRows(saveFailpoints, "saved"); }

void TestCrashRecovery::r04_recoversFromCrashDuringSave()
{
    QFETCH(Failpoint, point);
    QFETCH(bool, saved);
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    for (int i = 0; i < repetitions; ++i)
        crash(fixture, point, {QStringLiteral("add"), QStringLiteral("General"), QStringLiteral("1")});
    verify(fixture);
    syncAll(fixture);
    QCOMPARE(fixture.serverEntries().size(), saved ? repetitions : 0);
}

void TestCrashRecovery::r04_recoversFromCrashDuringPush_data() { addRows(pushFailpoints, "isOnServer"); }

void TestCrashRecovery::r04_recoversFromCrashDuringPush()
{
    QFETCH(Failpoint, point);
    QFETCH(bool, isOnServer);
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    QHash<QString, SystemFixture::ServerEntry> expected;
    for (int i = 1; i <= repetitions; ++i) {
        const QString id = fixture.addEntry(QString::number(i));
        crash(fixture, point, syncCommand);
        QVERIFY(!fixture.syncState(id).isEmpty());
        expected.insert(id, {i * 1000, 1, false});
        QCOMPARE(fixture.serverEntries().size(), isOnServer ? i : i - 1);
        verify(fixture);
        syncAll(fixture); // Reclaims the lease of the crashed process without waiting for its expiry.
        QCOMPARE(fixture.serverEntries(), expected);
    }
}

/// The process crashes while an edit supersedes an unsent operation.
void TestCrashRecovery::recoversFromCrashDuringEdit()
{
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QString id = fixture.addEntry(QStringLiteral("1"));
    crash(fixture, supersedeFailpoint, {QStringLiteral("edit"), id, QStringLiteral("2")});
    verify(fixture);
    syncAll(fixture);
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {1000, 1, false}}};
    QCOMPARE(fixture.serverEntries(), expected);
}

void TestCrashRecovery::recoversFromCrashDuringPull_data() { addRows(pullFailpoints, "isApplied"); }

void TestCrashRecovery::recoversFromCrashDuringPull()
{
    QFETCH(Failpoint, point);
    QFETCH(bool, isApplied);
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QString id = fixture.addEntry(QStringLiteral("1"));
    syncAll(fixture);
    Installation laptop(fixture.path(QStringLiteral("laptop")));
    QVERIFY(fixture.signInOn(laptop));
    laptop.setEnvironment(crashAt, QString::fromLatin1(failpointName(point)));
    QCOMPARE(laptop.runCli(syncCommand).exitCode, failpointExitCode);
    laptop.unsetEnvironment(crashAt);
    const QStringList show = {QStringLiteral("show"), id};
    QCOMPARE(laptop.runCli(show).exitCode == 0, isApplied);
    QCOMPARE(laptop.runCli(syncCommand).exitCode, 0);
    QCOMPARE(laptop.runCli(show).exitCode, 0);
    QCOMPARE(laptop.runCli({QStringLiteral("verify")}).exitCode, 0);
}

void TestCrashRecovery::recoversFromCrashDuringPurge()
{
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QStringList ids = {fixture.addEntry(QStringLiteral("1")), fixture.addEntry(QStringLiteral("2"))};
    syncAll(fixture);
    fixture.client.setClockOffset(std::chrono::hours(8 * 24));
    crash(fixture, purgeFailpoint, syncCommand); // The queue is empty, so sync only purges.
    syncAll(fixture);
    for (const QString &id : ids)
        QCOMPARE(fixture.syncState(id), QStringLiteral("synced"));
}

void TestCrashRecovery::recoversFromCrashDuringTokenRefresh_data()
{
    addRows(refreshFailpoints, "isOnServer");
}

/// The session survives a crash of either the client or the server.
void TestCrashRecovery::recoversFromCrashDuringTokenRefresh()
{
    QFETCH(Failpoint, point);
    QFETCH(bool, isOnServer);
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QString id = fixture.addEntry(QStringLiteral("1"));
    const QStringList unauthorizedFault = {QStringLiteral("--fault"), QStringLiteral("status=401,times=1")};
    if (isOnServer) {
        QCOMPARE(fixture.server.terminate(), 0);
        restartServer(fixture, crashAt, QString::fromLatin1(failpointName(point)));
        QCOMPARE(fixture.sync(unauthorizedFault).exitCode, 3);
        QCOMPARE(fixture.server.waitForExit(), failpointExitCode);
        restartServer(fixture, crashAt, {});
    } else {
        crash(fixture, point, syncCommand + unauthorizedFault);
    }
    syncAll(fixture);
    QCOMPARE(fixture.serverEntries().keys(), QStringList{id});
}

void TestCrashRecovery::recoversFromCrashDuringAccountChange_data() { addRows(accountFailpoints, "command"); }

/// The user can sign in again, and the unsynced entry is preserved.
void TestCrashRecovery::recoversFromCrashDuringAccountChange()
{
    QFETCH(Failpoint, point);
    QFETCH(QString, command);
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QString id = fixture.addEntry(QStringLiteral("1"));
    const QString ana = QStringLiteral("ana");
    const QByteArray password = "a long password";
    if (command == QLatin1String("sign-out")) {
        crash(fixture, point, {command});
    } else {
        QCOMPARE(fixture.client.runCli({QStringLiteral("sign-out")}).exitCode, 0);
        QCOMPARE(fixture.server.terminate(), 0);
        restartServer(fixture, QStringLiteral("DAYBOOK_SERVER_REGISTRATION"), QStringLiteral("open"));
        crash(fixture, point,
              {command, QStringLiteral("--server"), fixture.server.url().toString(),
               QStringLiteral("--username"), ana, QStringLiteral("--keep-session-in-file")},
              password + '\n');
    }
    verify(fixture);
    QCOMPARE(fixture.sync().exitCode, 5);
    QCOMPARE(fixture.signIn(ana, password).exitCode, 0);
    syncAll(fixture);
    QCOMPARE(fixture.serverEntries().keys(), QStringList{id});
}

void TestCrashRecovery::recoversFromServerCrash_data() { addRows(serverFailpoints, "durable"); }

void TestCrashRecovery::recoversFromServerCrash()
{
    QFETCH(Failpoint, point);
    QFETCH(bool, durable);
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    QCOMPARE(fixture.server.terminate(), 0);
    restartServer(fixture, crashAt, QString::fromLatin1(failpointName(point)));
    const QString id = fixture.addEntry(QStringLiteral("1"));
    const ProcessResult interruptedSync = fixture.sync();
    QVERIFY2(interruptedSync.exitCode == 3, interruptedSync.description());
    QCOMPARE(fixture.server.waitForExit(), failpointExitCode);
    restartServer(fixture, crashAt, {});
    QCOMPARE(fixture.serverEntries().size(), durable ? 1 : 0);
    syncAll(fixture);
    const QJsonObject attempt = operationAttempts(fixture.operations(id), 0).last().toObject();
    QCOMPARE(attempt.value(QLatin1String("replayed")).toBool(), durable);
    QCOMPARE(fixture.serverEntries().size(), 1);
}

void TestCrashRecovery::recoversFromServerCrashDuringPurge()
{
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    fixture.addEntry(QStringLiteral("1"));
    syncAll(fixture);
    const QStringList purge = {QStringLiteral("purge")};
    const QStringList check = {QStringLiteral("check")};
    fixture.server.setEnvironmentVariable(QStringLiteral("LD_PRELOAD"), QStringLiteral(DAYBOOK_FAKETIME));
    fixture.server.setEnvironmentVariable(QStringLiteral("FAKETIME"), QStringLiteral("+500d"));
    fixture.server.setEnvironmentVariable(QStringLiteral("FAKETIME_DONT_FAKE_MONOTONIC"),
                                          QStringLiteral("1"));
    fixture.server.setEnvironmentVariable(crashAt, QString::fromLatin1(failpointName(serverPurgeFailpoint)));
    QCOMPARE(fixture.server.run(purge), failpointExitCode);
    fixture.server.setEnvironmentVariable(crashAt, {});
    QCOMPARE(fixture.server.run(check), 0);
    QCOMPARE(fixture.server.run(purge), 0);
    QCOMPARE(fixture.server.run(check), 0);
    QCOMPARE(fixture.serverEntries().size(), 1);
}

void TestCrashRecovery::coversEveryFailpoint()
{
    std::vector<Failpoint> testedFailpoints = {supersedeFailpoint, purgeFailpoint, serverPurgeFailpoint};
    const auto add = [&testedFailpoints](const auto &points) {
        for (const auto &[point, expectation] : points)
            testedFailpoints.push_back(point);
    };
    add(saveFailpoints);
    add(pushFailpoints);
    add(pullFailpoints);
    add(refreshFailpoints);
    add(accountFailpoints);
    add(serverFailpoints);
    for (int i = 0; failpointName(static_cast<Failpoint>(i)) != nullptr; ++i) {
        const auto point = static_cast<Failpoint>(i);
        QVERIFY2(std::find(testedFailpoints.begin(), testedFailpoints.end(), point) != testedFailpoints.end(),
                 failpointName(point));
    }
}

DAYBOOK_TEST(TestCrashRecovery)

} // namespace daybook::tst_crashrecovery

#include "tst_crashrecovery.moc"
