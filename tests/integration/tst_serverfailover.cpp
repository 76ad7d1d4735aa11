#include "tests/integration/servercluster.h"
#include "tests/support/testing.h"

#include <QDeadlineTimer>

#include <future>

namespace daybook::tst_serverfailover {

/// Eight devices write to two server processes while one process or PostgreSQL fails. The server must contain
/// exactly the acknowledged entries, and must recover without intervention.
class TestServerFailover : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { QVERIFY(m_servers.checkIntegrity()); }

    void survivesDatabaseOutage_data();
    void survivesDatabaseOutage();
    void survivesProcessRestart();
    void survivesSuspendedProcess();

private:
    /// The entries that a device wrote, and its first error.
    struct WriteResult
    {
        ServerCluster::Entries entries;
        QByteArray error;
    };
    /// Returns true if the request should be retried after this response.
    using RetryPredicate = bool (*)(const server::RawResponse &);

    WriteResult writeUntil(const std::atomic_bool &shouldStop, const TestUser &user,
                           RetryPredicate shouldRetry);
    void writeDuring(const std::function<void()> &outage, RetryPredicate shouldRetry);

    ServerCluster m_servers;
    std::atomic_int m_acknowledgedCount = 0;
    std::atomic_int m_retryCount = 0;
};

namespace {

constexpr int timeoutMs = 60'000;
constexpr int deviceCount = 8;

bool hasRetryAfter(const server::RawResponse &reply) { return !reply.header("Retry-After").isEmpty(); }
/// Matches the responses of a process that lost its database connection, possibly during COMMIT.
bool isUnavailable(const server::RawResponse &reply)
{
    return (reply.status == 503 || server::problemCode(reply) == "OPERATION_IN_PROGRESS") &&
           hasRetryAfter(reply);
}
/// Matches a missing response, or a response that defers the request because another process holds a lock.
bool isUnansweredOrDeferred(const server::RawResponse &reply)
{
    return reply.status == 0 || hasRetryAfter(reply);
}

void waitForMore(const std::atomic_int &count, int increment)
{
    const int target = count + increment;
    QTRY_VERIFY_WITH_TIMEOUT(count >= target, timeoutMs);
}

} // namespace

/// Creates entries sequentially. Retries each request on alternating processes until it is acknowledged.
TestServerFailover::WriteResult TestServerFailover::writeUntil(const std::atomic_bool &shouldStop,
                                                               const TestUser &user,
                                                               RetryPredicate shouldRetry)
{
    WriteResult result;
    for (int serverIndex = 0; !shouldStop && result.error.isEmpty(); ++serverIndex, ++m_acknowledgedCount) {
        const QByteArray entry = newId();
        const Request request = postEntry(entry, newId(), "1");
        server::RawResponse reply = m_servers.send(serverIndex, user, request);
        for (const QDeadlineTimer deadline(timeoutMs); shouldRetry(reply) && !deadline.hasExpired();
             ++m_retryCount)
            reply = m_servers.send(++serverIndex, user, request);
        if (reply.status != 201)
            result.error = "unexpected response: " + reply.head + reply.body;
        result.entries.insert(QString::fromLatin1(entry), {1, 1000});
    }
    return result;
}

void TestServerFailover::writeDuring(const std::function<void()> &outage, RetryPredicate shouldRetry)
{
    const TestUser ann(m_servers.url(0));
    std::atomic_bool shouldStop = false;
    std::array<std::future<WriteResult>, deviceCount> futures;
    for (std::future<WriteResult> &device : futures)
        device = std::async(std::launch::async, [&] { return writeUntil(shouldStop, ann, shouldRetry); });
    waitForMore(m_acknowledgedCount, 30);
    outage();
    waitForMore(m_acknowledgedCount, 30);
    shouldStop = true;

    ServerCluster::Entries expected;
    for (std::future<WriteResult> &device : futures) {
        const WriteResult result = device.get();
        QCOMPARE(result.error, QByteArray());
        expected.insert(result.entries);
    }
    QCOMPARE(m_servers.fetchEntries(ann), expected);
}

void TestServerFailover::survivesDatabaseOutage_data()
{
    QTest::addColumn<bool>("crashes");
    QTest::addColumn<int>("minRetries"); // Number of retries to wait for during the outage.
    QTest::newRow("restarted") << false << 0;
    QTest::newRow("crashed") << true << 0;
    QTest::newRow("long outage") << false << 100;
}

void TestServerFailover::survivesDatabaseOutage()
{
    QFETCH(bool, crashes);
    QFETCH(int, minRetries);
    const auto readiness = [this](int serverIndex) {
        server::RawClient client(m_servers.url(serverIndex));
        client.send(server::get("/readyz"));
        return client.receive().status;
    };
    const auto causeOutage = [&] {
        for (int round = 0; round < testSize(1, 3); ++round) {
            crashes ? m_servers.postgresql.crash() : m_servers.postgresql.stop();
            waitForMore(m_retryCount, minRetries);
            for (const int serverIndex : {0, 1})
                WAIT_COMPARE(readiness(serverIndex), 503);
            m_servers.postgresql.start();
            for (const int serverIndex : {0, 1})
                WAIT_COMPARE(readiness(serverIndex), 200);
            waitForMore(m_acknowledgedCount, 30);
        }
    };
    writeDuring(causeOutage, isUnavailable);
}

void TestServerFailover::survivesProcessRestart()
{
    const auto causeOutage = [this] {
        for (int round = 0; round < testSize(1, 3); ++round) {
            m_servers.processes[1].kill();
            waitForMore(m_acknowledgedCount, 30);
            QVERIFY(m_servers.processes[1].start());
        }
    };
    writeDuring(causeOutage, isUnansweredOrDeferred);
}

/// The suspended process holds its row locks until PostgreSQL ends the transaction. Its clients time out and
/// retry on the other process.
void TestServerFailover::survivesSuspendedProcess()
{
    m_servers.timeoutMs = 2000;
    const auto causeOutage = [this] {
        m_servers.processes[1].suspend();
        waitForMore(m_acknowledgedCount, deviceCount);
        m_servers.processes[1].resume();
    };
    writeDuring(causeOutage, isUnansweredOrDeferred);
}

DAYBOOK_TEST(TestServerFailover)

} // namespace daybook::tst_serverfailover

#include "tst_serverfailover.moc"
