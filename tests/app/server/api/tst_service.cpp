#include "sync/internal/protocol/sessionmessages.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/fulldisk.h"
#include "tests/support/testing.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <sys/stat.h>

namespace daybook::server::tst_service {

using namespace std::chrono_literals;

namespace {

ServerRequest signInRequest(const QString &username = QStringLiteral("ann"),
                            const QString &password = QStringLiteral("another secret"))
{
    return jsonRequest("POST", "/v1/sessions", encodeSignIn({username, password, {}}));
}

} // namespace

/// Tests health checks, routing, overload and storage failures of the whole service.
class TestService : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { m_service.reset(); } // Skips the integrity check, because some tests stop the service.

    void lockedDatabaseReturns503WithoutRecord();
    void fullDiskReturns503WithoutRecord();
    void rejectsSignInWhenQueueIsFull();
    void signInFloodDoesNotBlockOtherAddresses();
    void shutdownRejectsQueuedSignIns();
    void accountsTakeTurnsWriting();
    void endlessStatementReturns503();
    void duplicateTimesOutAsInProgress();
    void rateLimitsRequestsPerAccount();
    void reportsLivenessAndReadiness();
    void reportsConfiguration();
    void rejectsInvalidDescriptor();
    void routesByMethodAndPath_data();
    void routesByMethodAndPath();
    void databaseFilesAreOwnerOnly();
    void storesOnlyHashesOfSecrets();

private:
    /// Blocks the password worker until \p release is fulfilled.
    void blockPasswordWorker(std::promise<void> &release);
};

void TestService::lockedDatabaseReturns503WithoutRecord()
{
    m_service->runSteps({read(entryTwo).expect(404, "ENTRY_NOT_FOUND")});
    {
        const auto locker = Database::open(m_service->databasePath()).value();
        QVERIFY(locker->run("BEGIN IMMEDIATE"));
        const ServerResponse response = m_service->send(m_service->request(create("k1", "1.5")));
        QCOMPARE(response.status, 503);
        QCOMPARE(problemCode(response), QStringLiteral("STORAGE_UNAVAILABLE"));
        QVERIFY(headerValue(response, "Retry-After").toInt() > 0);
        QCOMPARE(m_service->send({"GET", "/readyz", {}, {}, {}}).status, 503);
        QVERIFY(locker->run("ROLLBACK"));
    }
    QCOMPARE(m_service->send({"GET", "/readyz", {}, {}, {}}).status, 503); // The failure is cached.
    m_service->clock.advance(1s);
    QCOMPARE(m_service->send({"GET", "/readyz", {}, {}, {}}).status, 200);
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false")});
}

void TestService::fullDiskReturns503WithoutRecord()
{
    const QList<Step> steps = {create("k1", "1.5"), create("k2", "2.5", entryTwo)};
    m_service->runSteps({read().expect(404, "ENTRY_NOT_FOUND")}); // Records the first use of the token.
    QList<ServerResponse> responses;
    {
        const FullDisk fullDisk;
        std::vector<std::future<ServerResponse>> futures;
        for (const Step &step : steps)
            futures.push_back(m_service->sendAsync(m_service->request(step)));
        for (auto &future : futures)
            responses.append(future.get());
    }
    for (const ServerResponse &response : responses) {
        QCOMPARE(response.status, 503);
        QCOMPARE(problemCode(response), QStringLiteral("STORAGE_UNAVAILABLE"));
        QVERIFY(headerValue(response, "Retry-After").toInt() > 0);
    }
    m_service->runSteps({receipt("k1").expect(404, "OPERATION_UNKNOWN"),
                         receipt("k2").expect(404, "OPERATION_UNKNOWN"),
                         read().expect(404, "ENTRY_NOT_FOUND")});
    for (const Step &step : steps)
        m_service->runSteps({step.expect(201, "\"1\"", "false"), step.expect(201, "\"1\"", "true")});
}

void TestService::blockPasswordWorker(std::promise<void> &release)
{
    std::promise<void> startPromise;
    m_service->service().handle(signInRequest(),
                                [&startPromise, held = release.get_future().share()](ServerResponse) {
                                    startPromise.set_value();
                                    held.wait();
                                });
    startPromise.get_future().wait();
}

void TestService::rejectsSignInWhenQueueIsFull()
{
    std::promise<void> release;
    blockPasswordWorker(release);
    std::vector<std::future<ServerResponse>> queuedSignIns;
    for (int i = 0; i < 64; ++i)
        queuedSignIns.push_back(m_service->sendAsync(signInRequest()));
    auto excess = m_service->sendAsync(signInRequest());
    const bool respondedImmediately = excess.wait_for(0s) == std::future_status::ready;
    release.set_value();
    QVERIFY(respondedImmediately);
    const ServerResponse response = excess.get();
    QCOMPARE(response.status, 429);
    QCOMPARE(problemCode(response), QStringLiteral("RATE_LIMITED"));
    QVERIFY(headerValue(response, "Retry-After").toInt() > 0);
    QCOMPARE(queuedSignIns.front().get().status, 401);
}

/// Five addresses fill their queues. The user's request waits for one check of each.
void TestService::signInFloodDoesNotBlockOtherAddresses()
{
    std::promise<void> release;
    blockPasswordWorker(release);
    std::atomic<int> checkedGuessCount = 0;
    for (int i = 0; i < 100; ++i) {
        ServerRequest guess = signInRequest(QStringLiteral("nobody%1").arg(i));
        guess.clientKey = QStringLiteral("192.0.2.%1").arg(i % 5);
        m_service->service().handle(guess, [&checkedGuessCount](const ServerResponse &response) {
            checkedGuessCount += response.status == 401 ? 1 : 0;
        });
    }
    std::promise<std::pair<int, int>> outcome;
    m_service->service().handle(signInRequest(QStringLiteral("ann"), QStringLiteral("a long secret")),
                                [&](const ServerResponse &response) {
                                    outcome.set_value({response.status, checkedGuessCount});
                                });
    release.set_value();
    const auto [status, precedingGuessCount] = outcome.get_future().get();
    m_service->stop();
    QCOMPARE(status, 201);
    QCOMPARE(precedingGuessCount, 5);
}

void TestService::shutdownRejectsQueuedSignIns()
{
    std::promise<void> release;
    blockPasswordWorker(release);
    auto queuedSignIn = m_service->sendAsync(signInRequest());
    auto shutdown = std::async(std::launch::async, [this] { m_service->stop(); });
    const bool respondedImmediately =
        queuedSignIn.wait_for(Milliseconds(testTimeoutMs)) == std::future_status::ready;
    release.set_value();
    QVERIFY(respondedImmediately);
    const ServerResponse response = queuedSignIn.get();
    QCOMPARE(response.status, 503);
    QCOMPARE(problemCode(response), QStringLiteral("STORAGE_UNAVAILABLE"));
    QVERIFY(headerValue(response, "Retry-After").toInt() > 0);
}

void TestService::accountsTakeTurnsWriting()
{
    QList<TestAccount> devices;
    for (int i = 0; i < 4; ++i)
        devices.append(signIn(*m_service, QStringLiteral("ann"), QStringLiteral("a long secret")));
    std::promise<void> startPromise;
    std::promise<void> release;
    m_service->service().handle(m_service->request(receipt("k")), [&](const ServerResponse &) {
        startPromise.set_value();
        release.get_future().wait();
    });
    startPromise.get_future().wait();
    QByteArray order; // The single writer calls all callbacks.
    const auto submit = [&](const TestAccount &account, char initial) {
        const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        m_service->service().handle(makeRequest(create(id, "1", id), account),
                                    [&order, initial](const ServerResponse &response) {
                                        order += response.status == 201 ? initial : '!';
                                    });
    };
    for (int i = 0; i < 40; ++i)
        submit(devices.at(i % 4), 'a');
    submit(m_seed.accounts.at(Bob), 'b');
    release.set_value();
    m_service->stop();
    QCOMPARE(order, QByteArray("ab" + QByteArray(39, 'a')));
}

void TestService::endlessStatementReturns503()
{
    m_service->executeSql(QStringLiteral("CREATE VIEW endless AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL "
                                         "SELECT i FROM n) SELECT i FROM n"));
    m_service->executeSql(QStringLiteral(
        "CREATE TRIGGER delay AFTER INSERT ON records BEGIN SELECT count(*) FROM endless; END"));
    m_service->runSteps({create("k1", "1").expect(503, "STORAGE_UNAVAILABLE")});
    m_service->executeSql(QStringLiteral("DROP TRIGGER delay"));
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
}

/// The writer is blocked for more than two seconds. The original request keeps waiting, while duplicates get
/// 409.
void TestService::duplicateTimesOutAsInProgress()
{
    std::promise<void> startPromise;
    std::promise<void> release;
    m_service->service().handle(m_service->request(create("k0", "9", entryTwo)),
                                [&startPromise, held = release.get_future().share()](ServerResponse) {
                                    startPromise.set_value();
                                    held.wait();
                                });
    startPromise.get_future().wait();
    const Step step = create("k1", "1.5");
    const Step otherStep = create("k2", "2", QUuid::createUuid().toByteArray(QUuid::WithoutBraces));
    const TestAccount &ann = m_seed.accounts[Ann];
    auto first = m_service->sendAsync(m_service->request(step));
    auto mixedBatchResponse = m_service->sendAsync(makeBatchRequest({step, otherStep}, ann));
    auto duplicate = m_service->sendAsync(m_service->request(step));
    auto unauthenticatedResponse = m_service->sendAsync(makeRequest(step, {ann.accountId, "nonsense", {}}));
    auto batch = m_service->sendAsync(makeBatchRequest({step}, ann));

    QCOMPARE(duplicate.wait_for(100ms), std::future_status::timeout); // the duplicate waits for the original
    const ServerResponse timedOut = duplicate.get();
    QCOMPARE(problemCode(timedOut), QStringLiteral("OPERATION_IN_PROGRESS"));
    QVERIFY(headerValue(timedOut, "Retry-After").toInt() > 0);
    QVERIFY(headerValue(timedOut, "Idempotent-Replayed").isEmpty());
    QCOMPARE(unauthenticatedResponse.get().status, 401);
    QCOMPARE(problemCode(batchResponses(batch.get()).at(0)), QStringLiteral("OPERATION_IN_PROGRESS"));
    QVERIFY(first.wait_for(0s) != std::future_status::ready);

    release.set_value();
    QCOMPARE(headerValue(first.get(), "Idempotent-Replayed"), QByteArray("false"));
    const auto responses = batchResponses(mixedBatchResponse.get());
    QCOMPARE(headerValue(responses.at(0), "Idempotent-Replayed"), QByteArray("true"));
    QCOMPARE(headerValue(responses.at(1), "Idempotent-Replayed"), QByteArray("false"));
    m_service->runSteps({step.expect(201, "\"1\"", "true")});
}

void TestService::rateLimitsRequestsPerAccount()
{
    m_service->stop();
    m_service->options.requestsPerMinute = 6;
    m_service->start();
    const QString rateLimitedCode = QStringLiteral("RATE_LIMITED");
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false"), read().expect(200, "\"1\""),
                         create("k 1", "1.5").expect(400, "IDEMPOTENCY_KEY_INVALID")});
    m_service->runBatch({create("k2", "2", entryTwo).expect(201, "\"1\"", "false"),
                         update("k3", "\"1\"", "3").expect(200, "\"2\"", "false"),
                         update("k4", "\"2\"", "4").expect(200, "\"3\"", "false"),
                         update("k5", "\"3\"", "5").expect(429, "RATE_LIMITED")});
    const ServerResponse response = m_service->send(m_service->request(create("k 1", "nonsense")));
    QCOMPARE(problemCode(response), rateLimitedCode);
    QCOMPARE(headerValue(response, "Retry-After"), QByteArray("10"));
    m_service->runSteps({read().by(Bob).expect(404, "ENTRY_NOT_FOUND"),
                         update("k4", "\"2\"", "4").expect(429, "RATE_LIMITED")});
    m_service->clock.advance(10s);
    m_service->runSteps(
        {update("k4", "\"2\"", "4").expect(200, "\"3\"", "true"), read().expect(429, "RATE_LIMITED")});
}

void TestService::reportsLivenessAndReadiness()
{
    QCOMPARE(m_service->send({"GET", "/livez", {}, {}, {}}).status, 200);
    QCOMPARE(m_service->send({"GET", "/readyz", {}, {}, {}}).status, 200);
    m_service->service().beginShutdown();
    QCOMPARE(m_service->send({"GET", "/livez", {}, {}, {}}).status, 200);
    QCOMPARE(m_service->send({"GET", "/readyz", {}, {}, {}}).status, 503);
    m_service->runSteps(
        {create("k1", "1.5").expect(201, "\"1\"", "false")}); // Requests are still served during shutdown.
}

void TestService::reportsConfiguration()
{
    const auto config = QJsonDocument::fromJson(m_service->send({"GET", "/v1/config", {}, {}, {}}).body);
    QCOMPARE(config[u"responseRetentionSeconds"].toInt() * 1s, m_service->options.responseRetention);
    QCOMPARE(config[u"tombstoneRetentionSeconds"].toInt() * 1s, m_service->options.tombstoneRetention);
    QCOMPARE(config[u"maximumBodyBytes"].toInt(), 64 * 1024);
    QCOMPARE(config[u"maximumBatchOperations"].toInt(), 100);
    QCOMPARE(config[u"schemaVersions"].toArray(), QJsonArray{2});
    QCOMPARE(config[u"maximumCollections"].toInt(), 32);
    QCOMPARE(QDateTime::fromString(config[u"serverTime"].toString(), Qt::ISODateWithMs),
             toUtcDateTime(m_service->clock.now()));
    QVERIFY(config[u"registrationOpen"].toBool());
}

void TestService::rejectsInvalidDescriptor()
{
    ServiceOptions options = m_service->options;
    options.schema.collections.append({QStringLiteral("notes"), {{QStringLiteral("due date")}}});
    const auto service = Service::open(options, m_service->clock);
    QVERIFY(!service);
    QVERIFY2(service.error().detail.contains(QStringLiteral("due date")), qPrintable(service.error().detail));
}

void TestService::routesByMethodAndPath_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("target");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("allow");

    const QByteArray entryPath = "/v1/collections/entries/records/" + entryOne;
    QTest::newRow("unknown path") << QByteArray("GET") << QByteArray("/v2/entries") << 404 << QByteArray();
    QTest::newRow("root") << QByteArray("GET") << QByteArray("/") << 404 << QByteArray();
    QTest::newRow("trailing slash") << QByteArray("POST") << QByteArray("/v1/collections/entries/records/")
                                    << 404 << QByteArray();
    QTest::newRow("invalid ID") << QByteArray("GET") << QByteArray("/v1/collections/entries/records/abc")
                                << 404 << QByteArray();
    QTest::newRow("path below an ID") << QByteArray("GET") << entryPath + "/x" << 404 << QByteArray();
    QTest::newRow("entries") << QByteArray("GET") << QByteArray("/v1/collections/entries/records") << 405
                             << QByteArray("POST");
    QTest::newRow("entry") << QByteArray("POST") << entryPath << 405 << QByteArray("GET, HEAD, PUT, DELETE");
    QTest::newRow("lowercase method")
        << QByteArray("get") << QByteArray("/livez") << 405 << QByteArray("GET, HEAD");
    QTest::newRow("HEAD request") << QByteArray("HEAD") << QByteArray("/livez") << 200 << QByteArray();
    QTest::newRow("with a query") << QByteArray("GET") << QByteArray("/livez?x=1") << 200 << QByteArray();
}

void TestService::routesByMethodAndPath()
{
    QFETCH(const QByteArray, method);
    QFETCH(const QByteArray, target);
    QFETCH(const int, status);
    QFETCH(const QByteArray, allow);

    const ServerResponse response = m_service->send({method, target, {}, {}, {}});
    QCOMPARE(response.status, status);
    QCOMPARE(headerValue(response, "Allow"), allow);
    const QString code = status == 404   ? QStringLiteral("NOT_FOUND")
                         : status == 405 ? QStringLiteral("METHOD_NOT_ALLOWED")
                                         : QString();
    QCOMPARE(problemCode(response), code);
}

void TestService::databaseFilesAreOwnerOnly()
{
    ServiceFixture freshFixture;
    freshFixture.start();
    signUp(freshFixture, QStringLiteral("ann"));
    for (const char *suffix : {"", "-wal", "-shm"}) {
        struct stat file = {};
        QCOMPARE(stat(freshFixture.databasePath().toUtf8() + suffix, &file), 0);
        QCOMPARE(file.st_mode & 0777U, 0600U);
    }
}

void TestService::storesOnlyHashesOfSecrets()
{
    QVERIFY(m_seed.database.contains("$argon2id$v=19$m=65536,t=2,"));
    for (const QByteArray &secret :
         {QByteArray("a long secret"), m_seed.accounts[Ann].accessToken, m_seed.accounts[Ann].refreshToken})
        QVERIFY(!m_seed.database.contains(secret));
}

DAYBOOK_TEST(TestService)

} // namespace daybook::server::tst_service

#include "tst_service.moc"
