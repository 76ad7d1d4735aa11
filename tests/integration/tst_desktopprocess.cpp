#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QFile>
#include <QImage>

namespace daybook::tst_desktopprocess {

/// Tests the desktop application as a separate process on the offscreen platform.
class TestDesktopProcess : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void scenarioLeavesProfileUntouched();
    void syncsEntriesAddedByCli();
    void recordsStartupTrigger();
    void followsAccountSwitchByCli();
    void secondInstanceExits();
    void exitsWithPendingOperations();
    void releasesLeasesOnSigterm();
    void rejectsInvalidInput_data();
    void rejectsInvalidInput();
};

namespace {

constexpr int timeoutMs = 30'000;

} // namespace

void TestDesktopProcess::scenarioLeavesProfileUntouched()
{
    const SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QString screenshot = fixture.path(QStringLiteral("pictures/scenario.png"));
    Installation client = fixture.client;
    client.unsetEnvironment(QStringLiteral("DISPLAY"));
    client.setEnvironment(QStringLiteral("DAYBOOK_SERVER_TLS_CERT"), QStringLiteral("/of/a/real/server"));
    client.setEnvironment(QStringLiteral("TMPDIR"), fixture.path(QStringLiteral("temporary")));
    QVERIFY(QDir().mkpath(fixture.path(QStringLiteral("temporary"))));
    const QString id = fixture.addEntry(QStringLiteral("1"));
    const QJsonObject session = client.storedSession();

    const auto app =
        client.startApp(QStringLiteral("--scenario lost-response --screenshot").split(u' ') << screenshot);
    QVERIFY(app->waitForFinished(timeoutMs));
    const QByteArray output = app->readAllStandardOutput();
    QVERIFY2(app->exitStatus() == QProcess::NormalExit && app->exitCode() == 0, output);
    QVERIFY2(output.endsWith(screenshot.toUtf8() + "\nPASS lost-response\n"), output);
    QCOMPARE(QImage(screenshot).size(), QSize(1280, 800));
    QCOMPARE(fixture.syncState(id), QStringLiteral("waiting"));
    QCOMPARE(client.storedSession(), session);
    QVERIFY(fixture.serverEntries().isEmpty());
    QCOMPARE(QDir(fixture.path(QStringLiteral("temporary"))).entryList({QStringLiteral("daybook*")}),
             QStringList());
}

void TestDesktopProcess::syncsEntriesAddedByCli()
{
    const SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const auto app = fixture.client.startApp();
    QVERIFY(app->waitForStarted());
    const QString id = fixture.addEntry(QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.serverEntries().contains(id), timeoutMs);
    const QString secondEntryId =
        // The application is running now, so this entry requires a notification.
        fixture.addEntry(QStringLiteral("2"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.serverEntries().contains(secondEntryId), timeoutMs);
    app->terminate();
    app->waitForFinished(timeoutMs);
}

void TestDesktopProcess::recordsStartupTrigger()
{
    const SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QString id = fixture.addEntry(QStringLiteral("1"));
    const auto app = fixture.client.startApp();
    QTRY_VERIFY_WITH_TIMEOUT(fixture.serverEntries().contains(id), timeoutMs);
    QCOMPARE(stringField(operationAttempts(fixture.operations(id), 0).first(), "trigger"),
             QStringLiteral("start"));
    app->terminate();
    app->waitForFinished(timeoutMs);
}

void TestDesktopProcess::followsAccountSwitchByCli()
{
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const QString bob = QStringLiteral("bob");
    QVERIFY(fixture.server.addAccount(bob, QStringLiteral("correct horse battery")));
    const auto app = fixture.client.startApp();
    const QString anaEntry = fixture.addEntry(QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.serverEntries().contains(anaEntry), timeoutMs);
    QCOMPARE(fixture.client.runCli({QStringLiteral("sign-out")}).exitCode, 0);
    const QString local = fixture.addEntry(QStringLiteral("2"));
    QCOMPARE(fixture.signIn(bob, "correct horse battery").exitCode, 0);
    const QString bobEntry = fixture.addEntry(QStringLiteral("3"));
    // This test never runs `sync`, so the application must have switched accounts.
    QTRY_VERIFY_WITH_TIMEOUT(fixture.serverEntries(bob).contains(bobEntry), timeoutMs);
    QCOMPARE(fixture.serverEntries(bob).size(), 1);
    QCOMPARE(fixture.serverEntries().size(), 1);
    QVERIFY(!fixture.serverEntries(bob).contains(local));
    app->terminate();
    app->waitForFinished(timeoutMs);
}

void TestDesktopProcess::secondInstanceExits()
{
    const SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const auto first = fixture.client.startApp();
    const QString id = fixture.addEntry(QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.serverEntries().contains(id), timeoutMs); // The application is running.
    const auto secondInstance = fixture.client.startApp();
    QVERIFY(secondInstance->waitForFinished(timeoutMs));
    QCOMPARE(secondInstance->exitCode(), 0);
    WAIT_COMPARE(first->state(), QProcess::Running); // QProcess may still report Starting.
    first->terminate();
    first->waitForFinished(timeoutMs);
}

void TestDesktopProcess::exitsWithPendingOperations()
{
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    fixture.server.kill();
    const QString first = fixture.addEntry(QStringLiteral("1"));
    for (int i = 0; i < 5; ++i)
        fixture.addEntry(QString::number(i));
    const auto app = fixture.client.startApp();
    // The application is running.
    QTRY_VERIFY_WITH_TIMEOUT(!operationAttempts(fixture.operations(first), 0).isEmpty(), timeoutMs);
    app->terminate();
    QVERIFY(app->waitForFinished(testTimeoutMs)); // Shutdown does not wait for the network.
    const ProcessResult verifyResult = fixture.client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
}

void TestDesktopProcess::releasesLeasesOnSigterm()
{
    SystemFixture fixture;
    QVERIFY(fixture.isReady());
    const auto app = fixture.client.startApp();
    const QString syncedEntryId = fixture.addEntry(QStringLiteral("1"));
    QTRY_VERIFY_WITH_TIMEOUT(fixture.serverEntries().contains(syncedEntryId), timeoutMs);
    fixture.server.suspend();
    const QString id = fixture.addEntry(QStringLiteral("2"));
    QTRY_COMPARE_WITH_TIMEOUT(fixture.syncState(id), QStringLiteral("sending"), timeoutMs);
    app->terminate();
    QVERIFY(app->waitForFinished(testTimeoutMs));
    QCOMPARE(app->exitStatus(), QProcess::NormalExit);
    QCOMPARE(stringField(operationAttempts(fixture.operations(id), 0).at(0), "result"),
             QStringLiteral("aborted"));
    fixture.server.resume();
    // The lease was released, so the next sync can retry immediately with the same idempotency key.
    QCOMPARE(fixture.syncState(id), QStringLiteral("awaiting_confirmation"));
    const ProcessResult result = fixture.sync();
    QVERIFY2(result.exitCode == 0, result.description());
    QCOMPARE(fixture.serverEntries().size(), 2);
}

void TestDesktopProcess::rejectsInvalidInput_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<bool>("blockFolder");
    QTest::addColumn<int>("exitCode");
    QTest::addColumn<QByteArray>("expectedText");
    QTest::newRow("unknown option") << QStringList{QStringLiteral("--frobnicate")} << false << 2
                                    << QByteArray("frobnicate");
    QTest::newRow("unknown scenario") << QStringList{QStringLiteral("--scenario=meteor")} << false << 2
                                      << QByteArray("offline, lost-response");
    QTest::newRow("operand") << QStringList{QStringLiteral("frobnicate")} << false << 2
                             << QByteArray("frobnicate");
    QTest::newRow("folder cannot be created") << QStringList() << true << 1 << QByteArray("data");
}

void TestDesktopProcess::rejectsInvalidInput()
{
    QFETCH(QStringList, arguments);
    QFETCH(bool, blockFolder);
    QFETCH(int, exitCode);
    QFETCH(QByteArray, expectedText);
    QTemporaryDir folder;
    const Installation client(folder.filePath(QStringLiteral("client")));
    QVERIFY(QDir().mkpath(folder.filePath(QStringLiteral("client"))));
    QFile blockingFile(client.dataFolder());
    if (blockFolder)
        QVERIFY(blockingFile.open(QIODevice::WriteOnly));
    const auto app = client.startApp(arguments);
    QVERIFY(app->waitForFinished(timeoutMs));
    QCOMPARE(app->exitCode(), exitCode);
    const QByteArray output = app->readAllStandardError();
    QVERIFY2(output.contains("daybook: ") && output.contains(expectedText), output);
}

DAYBOOK_TEST(TestDesktopProcess)

} // namespace daybook::tst_desktopprocess

#include "tst_desktopprocess.moc"
