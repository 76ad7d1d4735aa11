#include "models/store/daybookschema.h"
#include "sync/internal/testhooks/failpoint.h"
#include "tests/integration/servercluster.h"
#include "tests/support/programs.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"

#include <future>

namespace daybook::tst_servercluster {

/// Tests that two server processes on one PostgreSQL database give the same guarantees as a single process.
class TestServerCluster : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { QVERIFY(m_servers.checkIntegrity()); }

    void concurrentStartsCreateSchemaOnce();
    void changeFeedIsCompleteAndOrdered();
    void longPollWakesAcrossInstances();
    void retrySucceedsOnSurvivingInstance_data();
    void retrySucceedsOnSurvivingInstance();
    void interruptedPurgeRollsBack();

private:
    ServerCluster m_servers;
};

namespace {

using Entries = ServerCluster::Entries;

constexpr int timeoutMs = 30'000;
const QString crashAt = QStringLiteral("DAYBOOK_CRASH_AT");
constexpr int writerCount = 50;
const int operationsPerWriter = testSize(3, 12);

/// The entries that a writer wrote, and its errors.
struct WriteResult
{
    Entries entries;
    QByteArray error;
};

/// Creates entries and updates the first of them, alternating between the processes. The values of one writer
/// increase strictly.
WriteResult writeInOrder(const ServerCluster &servers, const TestUser &user, int writer)
{
    WriteResult result;
    const QByteArray first = newId();
    for (int i = 0; i < operationsPerWriter; ++i) {
        const bool isNew = i % 3 != 2;
        const QByteArray entry = i == 0 || !isNew ? first : newId();
        const qint64 version = result.entries.value(QString::fromLatin1(entry)).first;
        const int value = writer * operationsPerWriter + i;
        const QByteArray number = QByteArray::number(value);
        const server::RawResponse reply =
            servers.send(writer + i, user,
                         isNew ? postEntry(entry, newId(), number)
                               : putEntry(entry, newId(), QByteArray::number(version), number));
        if (reply.status != (isNew ? 201 : 200))
            result.error += reply.head + reply.body;
        result.entries.insert(QString::fromLatin1(entry), {version + 1, value * 1000});
    }
    return result;
}

} // namespace

/// Several processes start simultaneously on an empty database, as in a first deployment.
void TestServerCluster::concurrentStartsCreateSchemaOnce()
{
    const QString emptyDatabase = m_servers.postgresql.createDatabase();
    std::array<QProcess, 4> programs;
    int number = 0;
    for (QProcess &program : programs)
        program.start(serverProgram(),
                      {QStringLiteral("account"), QStringLiteral("add"), QStringLiteral("--username"),
                       QStringLiteral("user%1").arg(++number), QStringLiteral("--database"), emptyDatabase});
    for (QProcess &program : programs) {
        program.write("a long password\n");
        QVERIFY(program.waitForBytesWritten(timeoutMs));
    }
    for (QProcess &program : programs) {
        QVERIFY(program.waitForFinished(timeoutMs));
        QVERIFY2(program.exitCode() == 0, program.readAllStandardError());
    }
    QCOMPARE(ServerProcess(emptyDatabase).run({QStringLiteral("check")}), 0);
}

/// Reads the change feed from alternating processes while 50 clients write. No change may be missing or out
/// of order.
void TestServerCluster::changeFeedIsCompleteAndOrdered()
{
    const TestUser ann(m_servers.url(0));
    std::array<std::future<WriteResult>, writerCount> futures;
    for (int writer = 0; writer < writerCount; ++writer)
        futures[static_cast<std::size_t>(writer)] =
            std::async(std::launch::async, [&, writer] { return writeInOrder(m_servers, ann, writer); });

    Entries seenEntries;
    std::array<qint64, writerCount> latestValues{};
    latestValues.fill(-1);
    ChangePage page;
    const auto isLastValue = [](qint64 value) {
        return value % operationsPerWriter == operationsPerWriter - 1;
    };
    for (int serverIndex = 0; !std::all_of(latestValues.begin(), latestValues.end(), isLastValue);
         ++serverIndex) {
        page =
            m_servers.changes(serverIndex, ann, QStringLiteral("limit=20&wait=30&cursor=") + page.nextCursor);
        QVERIFY2(!page.changes.empty(), "the long poll timed out although changes remain");
        for (const RemoteChange &change : page.changes) {
            const RecordResource &entry = change.record;
            const qint64 value = storedValue(entry.fields).thousandths() / 1000;
            qint64 &before = latestValues[static_cast<std::size_t>(value / operationsPerWriter)];
            QVERIFY2(value > before, qPrintable(QStringLiteral("%1 after %2").arg(value).arg(before)));
            before = value;
            seenEntries.insert(entry.id.toString(), {entry.version, value * 1000});
        }
    }

    Entries expected;
    for (std::future<WriteResult> &writer : futures) {
        const WriteResult result = writer.get();
        QCOMPARE(result.error, QByteArray());
        expected.insert(result.entries);
    }
    QCOMPARE(seenEntries, expected);
    QCOMPARE(m_servers.fetchEntries(ann), expected);
}

void TestServerCluster::longPollWakesAcrossInstances()
{
    const int rounds = testSize(2, 10);
    const TestUser ann(m_servers.url(0));
    QByteArray cursor = m_servers.changes(0, ann, {}).nextCursor.toLatin1();
    for (int round = 0; round < rounds; ++round) {
        server::RawClient reader(m_servers.url(round));
        reader.send(ann.serialize({.method = "GET", .target = "/v1/changes?wait=30&cursor=" + cursor}));
        QVERIFY(!reader.waitForInput(300)); // The long poll is waiting.
        QCOMPARE(m_servers.send(round + 1, ann, postEntry(newId(), newId(), "1")).status, 201);
        QVERIFY(reader.waitForInput(beforeExpiryTimeoutMs));
        const auto page = decodeChangePage(daybookSchema(), reader.receive().body);
        QVERIFY(page && page->changes.size() == 1);
        cursor = page->nextCursor.toLatin1();
    }
}

void TestServerCluster::retrySucceedsOnSurvivingInstance_data()
{
    QTest::addColumn<Failpoint>("point");
    QTest::addColumn<QByteArray>("replayed");
    const auto row = [](Failpoint point, const char *replayed) {
        QTest::newRow(failpointName(point)) << point << QByteArray(replayed);
    };
    row(Failpoint::ServerClaimed, "false");
    row(Failpoint::ServerRecordWritten, "false");
    row(Failpoint::ServerBeforeCommit, "false");
    row(Failpoint::ServerCommitted, "true");
}

/// The retry succeeds immediately, because PostgreSQL releases the claim when the connection closes.
void TestServerCluster::retrySucceedsOnSurvivingInstance()
{
    QFETCH(Failpoint, point);
    QFETCH(QByteArray, replayed);
    const TestUser ann(m_servers.url(0));
    ServerProcess crashingServer(m_servers.database);
    crashingServer.setEnvironmentVariable(crashAt, QString::fromLatin1(failpointName(point)));
    QVERIFY(crashingServer.start());
    const QByteArray entry = newId();
    const Request request = postEntry(entry, newId(), "1");
    server::RawClient interruptedClient(crashingServer.url());
    interruptedClient.send(ann.serialize(request));
    QCOMPARE(interruptedClient.receive().status, 0);
    for (int serverIndex = 0; serverIndex < 2; ++serverIndex) {
        const server::RawResponse reply = m_servers.send(serverIndex, ann, request);
        QVERIFY2(reply.status == 201, reply.body);
        QCOMPARE(reply.header("Idempotent-Replayed"), serverIndex == 0 ? replayed : "true");
    }
    QCOMPARE(crashingServer.waitForExit(), failpointExitCode);
    QCOMPARE(m_servers.fetchEntries(ann), (Entries{{QString::fromLatin1(entry), {1, 1000}}}));
}

void TestServerCluster::interruptedPurgeRollsBack()
{
    const TestUser ann(m_servers.url(0));
    ServerProcess purgingServer(m_servers.database,
                                {QStringLiteral("--response-retention"), QStringLiteral("1s"),
                                 QStringLiteral("--tombstone-retention"), QStringLiteral("1s")});
    QVERIFY(purgingServer.start());
    const Request request = postEntry(newId(), newId(), "1");
    server::RawClient client(purgingServer.url());
    client.send(ann.serialize(request));
    QCOMPARE(client.receive().status, 201);
    // The retention period has ended.
    WAIT_VERIFY(m_servers.send(0, ann, request).header("Idempotency-Expires").isEmpty());

    const Request receipt{.method = "GET", .target = "/v1/receipts", .key = request.key};
    purgingServer.setEnvironmentVariable(crashAt,
                                         QString::fromLatin1(failpointName(Failpoint::ServerHalfPurged)));
    QCOMPARE(purgingServer.run({QStringLiteral("purge")}), failpointExitCode);
    QCOMPARE(m_servers.send(0, ann, receipt).status, 200);
    purgingServer.setEnvironmentVariable(crashAt, {});
    QCOMPARE(purgingServer.run({QStringLiteral("purge")}), 0);
    QCOMPARE(m_servers.send(0, ann, receipt).status, 404);
}

DAYBOOK_TEST(TestServerCluster)

} // namespace daybook::tst_servercluster

#include "tst_servercluster.moc"
