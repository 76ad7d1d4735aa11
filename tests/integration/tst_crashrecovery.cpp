#include "sync/testhooks/failpoint.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_crashrecovery {

/// A process that ends itself at each named point between two effects, and what the next start makes of it.
/// From Save to its confirmation the client ends twenty times at each.
class TestCrash : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void r04_whileSaving_data();
    void r04_whileSaving();
    void r04_whileSending_data();
    void r04_whileSending();
    void whileEditing();
    void whileReading_data();
    void whileReading();
    void whileForgetting();
    void whileRenewingTheSession_data();
    void whileRenewingTheSession();
    void whileTheAccountChanges_data();
    void whileTheAccountChanges();
    void onTheServer_data();
    void onTheServer();
    void whileTheServerForgets();
    void everyPointIsTested();
};

namespace {

const int repetitions = testSize(2, 20);
const QString crashAt = QStringLiteral("DAYBOOK_CRASH_AT");

template<typename Fact>
using Points = std::vector<std::pair<CrashPoint, Fact>>;

/// Points of the client while it saves, and whether the entry is there afterwards.
const Points<bool> savingPoints = {
    {CrashPoint::EntryInserted, false},
    {CrashPoint::OperationInserted, false},
    {CrashPoint::SaveCommitted, true},
};

/// Points of the client while it sends, and whether the server has acted by then.
const Points<bool> sendingPoints = {
    {CrashPoint::OperationsMoved, false},  {CrashPoint::LeaseCommitted, false},
    {CrashPoint::ReplyReceived, true},     {CrashPoint::AttemptClosed, true},
    {CrashPoint::ReconcileHalfDone, true}, {CrashPoint::ReconcileCommitted, true},
};

/// Points of the client while it reads what another computer wrote, and whether it has that by then.
const Points<bool> readingPoints = {
    {CrashPoint::PullHalfDone, false},
    {CrashPoint::PullCommitted, true},
};

constexpr CrashPoint replacingPoint = CrashPoint::OperationsReplaced;
constexpr CrashPoint forgettingPoint = CrashPoint::HalfForgotten;
constexpr CrashPoint purgingPoint = CrashPoint::ServerHalfPurged;

/// Points while the session gets other tokens, and whether it is the server that ends there.
const Points<bool> renewingPoints = {
    {CrashPoint::ServerCommitted, true},
    {CrashPoint::TokensRenewed, false},
    {CrashPoint::TokensStored, false},
};

/// Points of the client while somebody comes or goes, and what they do.
const Points<QString> accountPoints = {
    {CrashPoint::AccountMade, QStringLiteral("sign-up")},
    {CrashPoint::SessionStarted, QStringLiteral("sign-in")},
    {CrashPoint::SessionKept, QStringLiteral("sign-in")},
    {CrashPoint::AccountLeft, QStringLiteral("sign-out")},
};

/// Points of the server, and whether its change is durable by then.
const Points<bool> serverPoints = {
    {CrashPoint::ServerClaimed, false},
    {CrashPoint::ServerEntryWritten, false},
    {CrashPoint::ServerBeforeCommit, false},
    {CrashPoint::ServerCommitted, true},
};

template<typename Fact>
void addRows(const Points<Fact> &points, const char *fact)
{
    QTest::addColumn<CrashPoint>("point");
    QTest::addColumn<Fact>(fact);
    for (const auto &[point, value] : points)
        QTest::newRow(crashPointName(point)) << point << value;
}

/// Runs a command that ends at \p point.
void crash(SignedIn &m, CrashPoint point, const QStringList &command, const QByteArray &input = {})
{
    m.here.setEnvironment(crashAt, QString::fromLatin1(crashPointName(point)));
    const ProgramEnd crashed = m.here.cli(command, input);
    QVERIFY2(crashed.exitCode == crashPointExitCode, crashed.description());
    m.here.unsetEnvironment(crashAt);
}

void restartServer(SignedIn &m, const QString &variable, const QString &value)
{
    m.server.setVariable(variable, value);
    QVERIFY(m.server.start());
}

void verify(const SignedIn &m)
{
    const ProgramEnd verified = m.here.cli({QStringLiteral("verify")});
    QVERIFY2(verified.exitCode == 0, verified.description());
}

void syncAll(const SignedIn &m)
{
    const ProgramEnd synced = m.sync();
    QVERIFY2(synced.exitCode == 0, synced.description());
    verify(m);
}

const QStringList syncCommand = {QStringLiteral("sync")};

} // namespace

void TestCrash::r04_whileSaving_data() { addRows(savingPoints, "saved"); }

void TestCrash::r04_whileSaving()
{
    QFETCH(CrashPoint, point);
    QFETCH(bool, saved);
    SignedIn m;
    QVERIFY(m.ready());
    for (int i = 0; i < repetitions; ++i)
        crash(m, point, {QStringLiteral("add"), QStringLiteral("1")});
    verify(m);
    syncAll(m);
    QCOMPARE(m.serverEntries().size(), saved ? repetitions : 0);
}

void TestCrash::r04_whileSending_data() { addRows(sendingPoints, "acted"); }

void TestCrash::r04_whileSending()
{
    QFETCH(CrashPoint, point);
    QFETCH(bool, acted);
    SignedIn m;
    QVERIFY(m.ready());
    QHash<QString, SignedIn::ServerEntry> expected;
    for (int i = 1; i <= repetitions; ++i) {
        const QString id = m.addedId(QString::number(i));
        crash(m, point, syncCommand);
        QVERIFY(!m.stateOf(id).isEmpty());
        expected.insert(id, {i * 1000, 1, false});
        QCOMPARE(m.serverEntries().size(), acted ? i : i - 1);
        verify(m);
        syncAll(m); // Reclaims the lease of the crashed process without waiting for its expiry.
        QCOMPARE(m.serverEntries(), expected);
    }
}

/// An edit takes over from what never left.
void TestCrash::whileEditing()
{
    SignedIn m;
    QVERIFY(m.ready());
    const QString id = m.addedId(QStringLiteral("1"));
    crash(m, replacingPoint, {QStringLiteral("edit"), id, QStringLiteral("--value"), QStringLiteral("2")});
    verify(m);
    syncAll(m);
    const QHash<QString, SignedIn::ServerEntry> expected = {{id, {1000, 1, false}}};
    QCOMPARE(m.serverEntries(), expected);
}

void TestCrash::whileReading_data() { addRows(readingPoints, "isTaken"); }

void TestCrash::whileReading()
{
    QFETCH(CrashPoint, point);
    QFETCH(bool, isTaken);
    SignedIn m;
    QVERIFY(m.ready());
    const QString id = m.addedId(QStringLiteral("1"));
    syncAll(m);
    Installation laptop(m.path(QStringLiteral("laptop")));
    QVERIFY(m.signInOn(laptop));
    laptop.setEnvironment(crashAt, QString::fromLatin1(crashPointName(point)));
    QCOMPARE(laptop.cli(syncCommand).exitCode, crashPointExitCode);
    laptop.unsetEnvironment(crashAt);
    const QStringList show = {QStringLiteral("show"), id};
    QCOMPARE(laptop.cli(show).exitCode == 0, isTaken);
    QCOMPARE(laptop.cli(syncCommand).exitCode, 0);
    QCOMPARE(laptop.cli(show).exitCode, 0);
    QCOMPARE(laptop.cli({QStringLiteral("verify")}).exitCode, 0);
}

void TestCrash::whileForgetting()
{
    SignedIn m;
    QVERIFY(m.ready());
    const QStringList ids = {m.addedId(QStringLiteral("1")), m.addedId(QStringLiteral("2"))};
    syncAll(m);
    m.here.setClockOffset(std::chrono::hours(8 * 24));
    crash(m, forgettingPoint, syncCommand); // there is nothing to send
    syncAll(m);
    for (const QString &id : ids)
        QCOMPARE(m.stateOf(id), QStringLiteral("synced"));
}

void TestCrash::whileRenewingTheSession_data() { addRows(renewingPoints, "isOnServer"); }

/// Whoever ends there, nobody has to sign in again.
void TestCrash::whileRenewingTheSession()
{
    QFETCH(CrashPoint, point);
    QFETCH(bool, isOnServer);
    SignedIn m;
    QVERIFY(m.ready());
    const QString id = m.addedId(QStringLiteral("1"));
    const QStringList refused = {QStringLiteral("--fault"), QStringLiteral("status=401,times=1")};
    if (isOnServer) {
        QCOMPARE(m.server.terminate(), 0);
        restartServer(m, crashAt, QString::fromLatin1(crashPointName(point)));
        QCOMPARE(m.sync(refused).exitCode, 3);
        QCOMPARE(m.server.waitForExit(), crashPointExitCode);
        restartServer(m, crashAt, {});
    } else {
        crash(m, point, syncCommand + refused);
    }
    syncAll(m);
    QCOMPARE(m.serverEntries().keys(), QStringList{id});
}

void TestCrash::whileTheAccountChanges_data() { addRows(accountPoints, "command"); }

/// Signing in once more leads on, and what was recorded is still there.
void TestCrash::whileTheAccountChanges()
{
    QFETCH(CrashPoint, point);
    QFETCH(QString, command);
    SignedIn m;
    QVERIFY(m.ready());
    const QString id = m.addedId(QStringLiteral("1"));
    const QString ana = QStringLiteral("ana");
    const QByteArray password = "a long password";
    if (command == QLatin1String("sign-out")) {
        crash(m, point, {command});
    } else {
        QCOMPARE(m.here.cli({QStringLiteral("sign-out")}).exitCode, 0);
        QCOMPARE(m.server.terminate(), 0);
        restartServer(m, QStringLiteral("DAYBOOK_SERVER_REGISTRATION"), QStringLiteral("open"));
        crash(m, point,
              {command, QStringLiteral("--server"), m.server.url().toString(), QStringLiteral("--username"),
               ana, QStringLiteral("--keep-session-in-file")},
              password + '\n');
    }
    verify(m);
    QCOMPARE(m.sync().exitCode, 5);
    QCOMPARE(m.signIn(ana, password).exitCode, 0);
    syncAll(m);
    QCOMPARE(m.serverEntries().keys(), QStringList{id});
}

void TestCrash::onTheServer_data() { addRows(serverPoints, "durable"); }

void TestCrash::onTheServer()
{
    QFETCH(CrashPoint, point);
    QFETCH(bool, durable);
    SignedIn m;
    QVERIFY(m.ready());
    QCOMPARE(m.server.terminate(), 0);
    restartServer(m, crashAt, QString::fromLatin1(crashPointName(point)));
    const QString id = m.addedId(QStringLiteral("1"));
    const ProgramEnd unanswered = m.sync();
    QVERIFY2(unanswered.exitCode == 3, unanswered.description());
    QCOMPARE(m.server.waitForExit(), crashPointExitCode);
    restartServer(m, crashAt, {});
    QCOMPARE(m.serverEntries().size(), durable ? 1 : 0);
    syncAll(m);
    const QJsonObject attempt = attemptsOf(m.operationsOf(id), 0).last().toObject();
    QCOMPARE(attempt.value(QLatin1String("replayed")).toBool(), durable);
    QCOMPARE(m.serverEntries().size(), 1);
}

void TestCrash::whileTheServerForgets()
{
    SignedIn m;
    QVERIFY(m.ready());
    m.addedId(QStringLiteral("1"));
    syncAll(m);
    const QStringList purge = {QStringLiteral("purge")};
    const QStringList check = {QStringLiteral("check")};
    m.server.setVariable(QStringLiteral("LD_PRELOAD"), QStringLiteral(DAYBOOK_FAKETIME));
    m.server.setVariable(QStringLiteral("FAKETIME"), QStringLiteral("+500d"));
    m.server.setVariable(QStringLiteral("FAKETIME_DONT_FAKE_MONOTONIC"), QStringLiteral("1"));
    m.server.setVariable(crashAt, QString::fromLatin1(crashPointName(purgingPoint)));
    QCOMPARE(m.server.run(purge), crashPointExitCode);
    m.server.setVariable(crashAt, {});
    QCOMPARE(m.server.run(check), 0);
    QCOMPARE(m.server.run(purge), 0);
    QCOMPARE(m.server.run(check), 0);
    QCOMPARE(m.serverEntries().size(), 1);
}

void TestCrash::everyPointIsTested()
{
    std::vector<CrashPoint> tested = {replacingPoint, forgettingPoint, purgingPoint};
    const auto add = [&tested](const auto &points) {
        for (const auto &[point, fact] : points)
            tested.push_back(point);
    };
    add(savingPoints);
    add(sendingPoints);
    add(readingPoints);
    add(renewingPoints);
    add(accountPoints);
    add(serverPoints);
    for (int i = 0; crashPointName(static_cast<CrashPoint>(i)) != nullptr; ++i) {
        const auto point = static_cast<CrashPoint>(i);
        QVERIFY2(std::find(tested.begin(), tested.end(), point) != tested.end(), crashPointName(point));
    }
}

DAYBOOK_TEST(TestCrash)

} // namespace daybook::tst_crashrecovery

#include "tst_crashrecovery.moc"
