#include "sync/testhooks/failpoint.h"
#include "tests/integration/servercluster.h"
#include "tests/support/testing.h"

#include <future>

namespace daybook::tst_servercluster {

/// Two processes over one PostgreSQL keep the promises of one.
class TestServerProcesses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { QVERIFY(m_servers.isSound()); }

    void anEmptyDatabaseIsMadeOnce();
    void whoFollowsTheChangesMissesNothing();
    void whoWaitsHearsWhatAnotherProcessDid();
    void aLivingProcessAnswersForADeadOne_data();
    void aLivingProcessAnswersForADeadOne();
    void whoDiesWhileForgettingHasForgottenNothing();

private:
    TwoServers m_servers;
};

namespace {

using Entries = TwoServers::Entries;

constexpr int patience = 30'000; // milliseconds; only a failing test waits so long
const QString crashAt = QStringLiteral("DAYBOOK_CRASH_AT");
constexpr int writers = 50;
const int operationsEach = testSize(3, 12);

/// What it wrote, and what went wrong.
struct Written
{
    Entries entries;
    QByteArray complaint;
};

/// New entries and changes of the first one, each through the other process than the one before; the values
/// of one writer only grow.
Written writeInOrder(const TwoServers &servers, const Somebody &person, int writer)
{
    Written written;
    const QByteArray first = newId();
    for (int i = 0; i < operationsEach; ++i) {
        const bool isNew = i % 3 != 2;
        const QByteArray entry = i == 0 || !isNew ? first : newId();
        const qint64 version = written.entries.value(QString::fromLatin1(entry)).first;
        const int value = writer * operationsEach + i;
        const QByteArray number = QByteArray::number(value);
        const Reply reply =
            servers.ask(writer + i, person,
                        isNew ? postEntry(entry, newId(), number)
                              : putEntry(entry, newId(), QByteArray::number(version), number));
        if (reply.status != (isNew ? 201 : 200))
            written.complaint += reply.head + reply.body;
        written.entries.insert(QString::fromLatin1(entry), {version + 1, value * 1000});
    }
    return written;
}

} // namespace

/// Programs that start at the same moment, as on the first day behind a load balancer.
void TestServerProcesses::anEmptyDatabaseIsMadeOnce()
{
    const QString empty = m_servers.postgresql.newDatabase();
    std::array<QProcess, 4> programs;
    int number = 0;
    for (QProcess &program : programs)
        program.start(QStringLiteral(DAYBOOK_SERVER_PROGRAM),
                      {QStringLiteral("account"), QStringLiteral("add"), QStringLiteral("--username"),
                       QStringLiteral("user%1").arg(++number), QStringLiteral("--database"), empty});
    for (QProcess &program : programs) {
        program.write("a long password\n");
        QVERIFY(program.waitForBytesWritten(patience));
    }
    for (QProcess &program : programs) {
        QVERIFY(program.waitForFinished(patience));
        QVERIFY2(program.exitCode() == 0, program.readAllStandardError());
    }
    QCOMPARE(ServerProcess(empty).run({QStringLiteral("check")}), 0);
}

/// Page by page, each from the other process, while fifty others write: nothing is left out, and nothing
/// comes behind what was confirmed later.
void TestServerProcesses::whoFollowsTheChangesMissesNothing()
{
    const Somebody ann(m_servers.url(0));
    std::array<std::future<Written>, writers> running;
    for (int writer = 0; writer < writers; ++writer)
        running[static_cast<std::size_t>(writer)] =
            std::async(std::launch::async, [&, writer] { return writeInOrder(m_servers, ann, writer); });

    Entries seen;
    std::array<qint64, writers> latest{};
    latest.fill(-1);
    ChangePage page;
    const auto isTheLast = [](qint64 value) { return value % operationsEach == operationsEach - 1; };
    for (int turn = 0; !std::all_of(latest.begin(), latest.end(), isTheLast); ++turn) {
        page = m_servers.changes(turn, ann, QStringLiteral("limit=20&wait=30&cursor=") + page.nextCursor);
        QVERIFY2(!page.changes.empty(), "there is more, and nobody says so in time");
        for (const auto &[entry, deleted] : page.changes) {
            const qint64 value = entry.fields.value.thousandths() / 1000;
            qint64 &before = latest[static_cast<std::size_t>(value / operationsEach)];
            QVERIFY2(value > before, qPrintable(QStringLiteral("%1 after %2").arg(value).arg(before)));
            before = value;
            seen.insert(entry.clientEntryId.toString(), {entry.version, value * 1000});
        }
    }

    Entries expected;
    for (std::future<Written> &writer : running) {
        const Written written = writer.get();
        QCOMPARE(written.complaint, QByteArray());
        expected.insert(written.entries);
    }
    QCOMPARE(seen, expected);
    QCOMPARE(m_servers.entriesOf(ann), expected);
}

void TestServerProcesses::whoWaitsHearsWhatAnotherProcessDid()
{
    const int rounds = testSize(2, 10);
    const Somebody ann(m_servers.url(0));
    QByteArray cursor = m_servers.changes(0, ann, {}).nextCursor.toLatin1();
    for (int round = 0; round < rounds; ++round) {
        RawClient reader(m_servers.url(round));
        reader.send(ann.bytes({.method = "GET", .target = "/v1/changes?wait=30&cursor=" + cursor}));
        QVERIFY(!reader.waitForInput(300)); // it has looked, and found nothing
        QCOMPARE(m_servers.ask(round + 1, ann, postEntry(newId(), newId(), "1")).status, 201);
        QVERIFY(reader.waitForInput(beforeExpiryTimeoutMs));
        const auto page = decodeChangePage(reader.receive().body);
        QVERIFY(page && page->changes.size() == 1);
        cursor = page->nextCursor.toLatin1();
    }
}

void TestServerProcesses::aLivingProcessAnswersForADeadOne_data()
{
    QTest::addColumn<CrashPoint>("point");
    QTest::addColumn<QByteArray>("replayed");
    const auto row = [](CrashPoint point, const char *replayed) {
        QTest::newRow(crashPointName(point)) << point << QByteArray(replayed);
    };
    row(CrashPoint::ServerClaimed, "false");
    row(CrashPoint::ServerEntryWritten, "false");
    row(CrashPoint::ServerBeforeCommit, "false");
    row(CrashPoint::ServerCommitted, "true");
}

/// At once: what the dead one had claimed is free when its connection ends.
void TestServerProcesses::aLivingProcessAnswersForADeadOne()
{
    QFETCH(CrashPoint, point);
    QFETCH(QByteArray, replayed);
    const Somebody ann(m_servers.url(0));
    ServerProcess dying(m_servers.database);
    dying.setVariable(crashAt, QString::fromLatin1(crashPointName(point)));
    QVERIFY(dying.start());
    const QByteArray entry = newId();
    const Request request = postEntry(entry, newId(), "1");
    RawClient unanswered(dying.url());
    unanswered.send(ann.bytes(request));
    QCOMPARE(unanswered.receive().status, 0);
    for (int turn = 0; turn < 2; ++turn) {
        const Reply reply = m_servers.ask(turn, ann, request);
        QVERIFY2(reply.status == 201, reply.body);
        QCOMPARE(reply.header("Idempotent-Replayed"), turn == 0 ? replayed : "true");
    }
    QCOMPARE(dying.waitForExit(), crashPointExitCode);
    QCOMPARE(m_servers.entriesOf(ann), (Entries{{QString::fromLatin1(entry), {1, 1000}}}));
}

void TestServerProcesses::whoDiesWhileForgettingHasForgottenNothing()
{
    const Somebody ann(m_servers.url(0));
    ServerProcess forgetful(m_servers.database,
                            {QStringLiteral("--response-retention"), QStringLiteral("1s"),
                             QStringLiteral("--tombstone-retention"), QStringLiteral("1s")});
    QVERIFY(forgetful.start());
    const Request request = postEntry(newId(), newId(), "1");
    RawClient client(forgetful.url());
    client.send(ann.bytes(request));
    QCOMPARE(client.receive().status, 201);
    WAIT_VERIFY(m_servers.ask(0, ann, request).header("Idempotency-Expires").isEmpty()); // its time is over

    const Request receipt{.method = "GET", .target = "/v1/receipts", .key = request.key};
    forgetful.setVariable(crashAt, QString::fromLatin1(crashPointName(CrashPoint::ServerHalfPurged)));
    QCOMPARE(forgetful.run({QStringLiteral("purge")}), crashPointExitCode);
    QCOMPARE(m_servers.ask(0, ann, receipt).status, 200);
    forgetful.setVariable(crashAt, {});
    QCOMPARE(forgetful.run({QStringLiteral("purge")}), 0);
    QCOMPARE(m_servers.ask(0, ann, receipt).status, 404);
}

DAYBOOK_TEST(TestServerProcesses)

} // namespace daybook::tst_servercluster

#include "tst_servercluster.moc"
