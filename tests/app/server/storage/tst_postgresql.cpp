#include "app/server/auth/accountservice.h"
#include "app/server/storage/postgresdatabase.h"
#include "app/server/storage/transactionexecutor.h"
#include "sync/internal/protocol/changemessages.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/testing.h"

#include <latch>

namespace daybook::server::tst_postgresql {

using namespace std::chrono_literals;

/// Tests two service instances on one PostgreSQL database: locking, notifications and connection loss.
class TestPostgresql : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();

    void concurrentMigrationsSucceed();
    void heldClaimTimesOutAsInProgress();
    void lockedAccountReturns503WithoutRecord();
    void retriesAfterDeadlock();
    void busySessionDoesNotBlockWriters();
    void accountOccupiesOneWriter();
    void commitSurvivesCrashWithoutSynchronousCommit();
    void hungCommitReportsInProgress();
    void commitFailsOnClosedConnection();
    void lostCommitIsResolvedByRetry();
    void unresolvedCommitReportsInProgress();
    void concurrentPurgesSucceed();
    void recoversAfterDatabaseRestart();
    void longPollWakesAcrossInstances();
    void feedHasNoGapsUnderConcurrentWrites();
    void concurrentRefreshYieldsOneValidPair();
    void firstUseAndRefreshAreMutuallyExclusive();
    void rejectsWriteDuringAccountRemoval();
    void revocationAndTokenCreationAreMutuallyExclusive();
    void readinessIgnoresLocksOfOtherInstances();
    void writesSucceedBehindPgBouncer();
    void longPollWakesBehindPgBouncer_data();
    void longPollWakesBehindPgBouncer();
    void lockTimesOutBehindPgBouncer();

private:
    ServerRequest request(const Step &step) const { return makeRequest(step, m_ann); }
    ServerRequest changesRequest(const QString &query) const
    {
        return authenticated({"GET", "/v1/changes?" + query.toLatin1(), {}, {}, {}}, m_ann);
    }
    /// Returns a separate connection that has executed \p sql in an open transaction.
    std::unique_ptr<PostgresDatabase> openTransaction(const char *sql) const;
    ServerResponse sendWithLostCommit(const std::function<void()> &interrupt) const;
    void waitForLock() const;

    // The standby does not exist, so a COMMIT with synchronous_commit = on blocks forever.
    PostgresqlServer m_server{{QStringLiteral("deadlock_timeout=10ms"),
                               QStringLiteral("synchronous_commit=local"),
                               QStringLiteral("synchronous_standby_names=nobody")}};
    QString m_template;
    TestAccount m_ann;
    std::unique_ptr<ServiceFixture> m_first;
    std::unique_ptr<ServiceFixture> m_second;
};

namespace {

const QString waitingForStandbys =
    QStringLiteral("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");

std::unique_ptr<ServiceFixture> startService(const QString &address)
{
    auto fixture = std::make_unique<ServiceFixture>();
    fixture->options.databaseLocation = address;
    fixture->start();
    return fixture;
}

void verifyRetryable(const ServerResponse &response, const char *code)
{
    QCOMPARE(problemCode(response), QString::fromLatin1(code));
    QVERIFY(!headerValue(response, "Retry-After").isEmpty());
}

} // namespace

void TestPostgresql::initTestCase()
{
    m_template = m_server.createDatabase();
    m_ann = signUp(*startService(m_template), QStringLiteral("ann"));
}

void TestPostgresql::init()
{
    const QString address = m_server.createDatabase(m_template);
    m_first = startService(address);
    m_second = startService(address);
    QCOMPARE(m_first->send(request(read())).status, 404); // Records the first use of the token.
}

void TestPostgresql::cleanup()
{
    QCOMPARE(m_first->service().checkIntegrity().value(), QStringList());
    m_first.reset();
    m_second.reset();
}

std::unique_ptr<PostgresDatabase> TestPostgresql::openTransaction(const char *sql) const
{
    auto database = PostgresDatabase::open(m_first->options.databaseLocation).value();
    if (!database->run("BEGIN") || !database->run(sql))
        qFatal("Cannot open the blocking transaction.");
    return database;
}

/// Waits until one connection is blocked on a lock.
void TestPostgresql::waitForLock() const
{
    const QString waiting =
        QStringLiteral("SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
    WAIT_COMPARE(m_first->querySql(waiting), QStringLiteral("1"));
}

void TestPostgresql::concurrentMigrationsSucceed()
{
    const QString address = m_server.createDatabase();
    std::latch barrier(8);
    std::array<std::future<bool>, 8> processes;
    for (auto &process : processes)
        process = std::async(std::launch::async, [&] {
            barrier.arrive_and_wait();
            return TransactionExecutor::open(address).has_value();
        });
    for (auto &process : processes)
        QVERIFY(process.get());
}

void TestPostgresql::heldClaimTimesOutAsInProgress()
{
    const auto blocker = openTransaction(
        "INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint,"
        " record_id, created_at, response_expires_at, tombstone_expires_at)"
        " SELECT actor_id, 'k1', 1, '', '', 0, 0, 0 FROM accounts");
    auto standalone = m_first->sendAsync(request(create("k1", "1")));
    auto receiptResponse = m_first->sendAsync(request(receipt("k1")));
    auto withoutVersion = m_second->sendAsync(request(update("k1", "", "1")));
    auto batch = m_second->sendAsync(makeBatchRequest(
        {create("k1", "1"), create("k2", "2", entryTwo), update("k1", "\"1\"", "1")}, m_ann));
    verifyRetryable(standalone.get(), "OPERATION_IN_PROGRESS");
    verifyRetryable(receiptResponse.get(), "OPERATION_IN_PROGRESS");
    verifyRetryable(withoutVersion.get(), "OPERATION_IN_PROGRESS");
    const std::vector<ServerResponse> responses = batchResponses(batch.get());
    QCOMPARE(responses.size(), std::size_t(3));
    verifyRetryable(responses[0], "OPERATION_IN_PROGRESS");
    QCOMPARE(responses[1].status, 201);
    verifyRetryable(responses[2], "OPERATION_IN_PROGRESS"); // takes precedence over 424

    QVERIFY(blocker->run("ROLLBACK"));
    QCOMPARE(problemCode(m_first->send(request(receipt("k1")))), QStringLiteral("OPERATION_UNKNOWN"));
    const ServerResponse executedResponse = m_first->send(request(create("k1", "1")));
    QCOMPARE(executedResponse.status, 201);
    QCOMPARE(headerValue(executedResponse, "Idempotent-Replayed"), QByteArray("false"));
}

void TestPostgresql::lockedAccountReturns503WithoutRecord()
{
    const auto blocker = openTransaction("SELECT 1 FROM account_state FOR UPDATE");
    verifyRetryable(m_first->send(request(create("k1", "1"))), "STORAGE_UNAVAILABLE");
    QVERIFY(blocker->run("ROLLBACK"));
    QCOMPARE(problemCode(m_second->send(request(receipt("k1")))), QStringLiteral("OPERATION_UNKNOWN"));
}

void TestPostgresql::retriesAfterDeadlock()
{
    const auto executor = TransactionExecutor::open(m_first->options.databaseLocation).value();
    std::latch firstLocksHeld(2);
    std::atomic<int> runs = 0;
    const auto lockInOrder = [&](const QString &first, const QString &second) {
        return [&, first, second](Transaction &transaction) {
            const auto touch = [&transaction](const QString &name) {
                transaction.execute(
                    "INSERT INTO meta VALUES (?, '') ON CONFLICT (name) DO UPDATE SET value = 'x'", {name});
            };
            touch(first);
            if (++runs <= 2)
                firstLocksHeld.arrive_and_wait();
            touch(second);
        };
    };
    std::promise<TransactionExecutor::Outcome> result;
    executor->write({lockInOrder(QStringLiteral("a"), QStringLiteral("b")),
                     [&result](TransactionExecutor::Outcome outcome) { result.set_value(outcome); }});
    QCOMPARE(executor->writeBlocking(lockInOrder(QStringLiteral("b"), QStringLiteral("a"))),
             TransactionExecutor::Outcome::Committed);
    QCOMPARE(result.get_future().get(), TransactionExecutor::Outcome::Committed);
    QVERIFY(runs >= 3);
}

void TestPostgresql::busySessionDoesNotBlockWriters()
{
    const auto executor = TransactionExecutor::open(m_first->options.databaseLocation).value();
    std::promise<void> releasePromise;
    const auto wait = [release = releasePromise.get_future().share()](Transaction &) { release.wait(); };
    std::atomic<int> finishedCount = 0;
    for (int i = 0; i < 50; ++i)
        executor->write({wait, [&finishedCount](TransactionExecutor::Outcome) { ++finishedCount; }, "ann"});
    QCOMPARE(executor->writeBlocking([](Transaction &) {}), TransactionExecutor::Outcome::Committed);
    QCOMPARE(finishedCount.load(), 0);
    releasePromise.set_value();
    WAIT_COMPARE(finishedCount.load(), 50);
}

/// Ann has more sessions than there are writers, and all of her writes wait for a lock.
void TestPostgresql::accountOccupiesOneWriter()
{
    const TestAccount bob = signUp(*m_first, QStringLiteral("bob"));
    QList<ServerRequest> requests;
    for (int i = 0; i < 36; ++i) {
        const TestAccount ann = signIn(*m_first, QStringLiteral("ann"), QStringLiteral("a long secret"));
        requests << makeRequest(create(QByteArray::number(i), "1"), ann)
                 << makeRequest(read(), ann) // The first use of a token is a write.
                 << jsonRequest("POST", "/v1/sessions/refresh",
                                encodeRefresh(QString::fromLatin1(ann.refreshToken)))
                 << authenticated(jsonRequest("DELETE", "/v1/sessions/current", {}), ann);
    }
    const auto blocker = openTransaction(
        "SELECT 1 FROM sessions JOIN accounts USING (actor_id) WHERE username = 'ann' FOR UPDATE");
    std::vector<std::future<ServerResponse>> responses;
    for (const ServerRequest &blocked : std::as_const(requests))
        responses.push_back(m_first->sendAsync(blocked));
    auto bobsWrite = m_first->sendAsync(makeRequest(create("k1", "1"), bob));
    QCOMPARE(bobsWrite.wait_for(Milliseconds(testTimeoutMs)), std::future_status::ready);
    QCOMPARE(bobsWrite.get().status, 201);
    waitForLock();
    QVERIFY(blocker->run("ROLLBACK"));
    const auto timedOutCount =
        std::ranges::count_if(responses, [](auto &response) { return response.get().status == 503; });
    QVERIFY(timedOutCount < 30);
}

void TestPostgresql::commitSurvivesCrashWithoutSynchronousCommit()
{
    PostgresqlServer server(
        {QStringLiteral("synchronous_commit=off"), QStringLiteral("wal_writer_delay=10s")});
    const auto service = startService(server.createDatabase());
    const TestAccount ann = signUp(*service, QStringLiteral("ann"));
    server.query(QStringLiteral("CHECKPOINT"));
    QCOMPARE(service->send(makeRequest(create("k1", "1"), ann)).status, 201);
    QCOMPARE(service->send(makeRequest(create("k2", "2", entryTwo), ann)).status, 201);
    server.crash();
    server.start();
    QCOMPARE(service->records().size(), std::size_t(2));
}

/// The commit is neither confirmed by the standby nor rolled back, so both 201 and 503 would be wrong.
void TestPostgresql::hungCommitReportsInProgress()
{
    verifyRetryable(sendWithLostCommit([] {}), "OPERATION_IN_PROGRESS");
    m_first->querySql(QString(waitingForStandbys).replace(u'*', QStringLiteral("pg_terminate_backend(pid)")));
    WAIT_COMPARE(headerValue(m_first->send(request(create("k1", "1"))), "Idempotent-Replayed"),
                 QByteArray("true"));
    QCOMPARE(m_first->records().size(), std::size_t(1));
}

void TestPostgresql::concurrentPurgesSucceed()
{
    for (int i = 0; i < 20; ++i)
        QCOMPARE(m_first->send(request(create("k" + QByteArray::number(i), "1"))).status, i == 0 ? 201 : 200);
    m_first->querySql(
        QStringLiteral("UPDATE idempotency_records SET response_expires_at = 0, tombstone_expires_at = 0"
                       " RETURNING 1"));
    auto secondPurge =
        std::async(std::launch::async, [this] { return m_second->service().purge().has_value(); });
    QVERIFY(m_first->service().purge());
    QVERIFY(secondPurge.get());
    QCOMPARE(m_first->querySql(QStringLiteral("SELECT count(*) FROM idempotency_records")),
             QStringLiteral("0"));
}

/// Sends a create, and calls \p interrupt after its COMMIT has taken effect but before PostgreSQL confirms
/// it. Returns the response.
ServerResponse TestPostgresql::sendWithLostCommit(const std::function<void()> &interrupt) const
{
    const auto admin = openTransaction("COMMIT");
    const QString address = m_first->options.databaseLocation;
    const auto alterDatabase = [&](const char *clause) {
        const QByteArray name = address.section(QLatin1Char('/'), -1).toLatin1();
        return admin->run(("ALTER DATABASE " + name + clause).constData());
    };
    if (!alterDatabase(" SET synchronous_commit = on")) // COMMIT now waits for the missing standby.
        qFatal("Cannot enable synchronous_commit.");
    const auto service = startService(address);
    auto future = service->sendAsync(request(create("k1", "1")));
    if (!QTest::qWaitFor([this] { return m_first->querySql(waitingForStandbys) == QStringLiteral("1"); },
                         testTimeoutMs) ||
        !alterDatabase(" RESET synchronous_commit"))
        qFatal("The COMMIT did not block.");
    interrupt();
    return future.get();
}

void TestPostgresql::commitFailsOnClosedConnection()
{
    const auto database = openTransaction("SELECT 1");
    QVERIFY(!database->run("SELECT pg_terminate_backend(pg_backend_pid())"));
    QVERIFY(!database->isOpen());
    QVERIFY(database->execute("COMMIT") == Failure::Retryable);
}

void TestPostgresql::lostCommitIsResolvedByRetry()
{
    const ServerResponse response = sendWithLostCommit([this] {
        m_first->querySql(QString(waitingForStandbys)
                              .replace(QLatin1Char('*'), QStringLiteral("pg_terminate_backend(pid)")));
    });
    QCOMPARE(response.status, 201);
    QCOMPARE(headerValue(response, "Idempotent-Replayed"), QByteArray("true"));
    QCOMPARE(m_first->querySql(QStringLiteral("SELECT count(*) FROM records")), QStringLiteral("1"));
}

/// A 503 would make the client assume that the operation was not executed.
void TestPostgresql::unresolvedCommitReportsInProgress()
{
    verifyRetryable(sendWithLostCommit([this] { m_server.stop(); }), "OPERATION_IN_PROGRESS");
    m_server.start();
    const ServerResponse response = m_first->send(request(create("k1", "1")));
    QCOMPARE(response.status, 201);
    QCOMPARE(headerValue(response, "Idempotent-Replayed"), QByteArray("true"));
}

void TestPostgresql::recoversAfterDatabaseRestart()
{
    const ServerRequest ready{"GET", "/readyz", {}, {}, {}};
    QCOMPARE(m_first->send(ready).status, 200);
    m_server.stop();
    verifyRetryable(m_first->send(request(create("k1", "1"))), "STORAGE_UNAVAILABLE");
    m_first->clock.advance(1s); // Expires the cached readiness.
    verifyRetryable(m_first->send(ready), "STORAGE_UNAVAILABLE");
    m_server.start();
    m_first->clock.advance(1s);
    QCOMPARE(m_first->send(ready).status, 200);
    const ServerResponse executedResponse = m_first->send(request(create("k1", "1")));
    QCOMPARE(executedResponse.status, 201);
    QCOMPARE(headerValue(executedResponse, "Idempotent-Replayed"), QByteArray("false"));
    longPollWakesAcrossInstances();
}

void TestPostgresql::longPollWakesAcrossInstances()
{
    const ChangePage before =
        decodeChangePage(m_first->options.schema, m_first->send(changesRequest({})).body).value();
    auto longPoll = m_first->sendAsync(changesRequest(QStringLiteral("wait=30&cursor=") + before.nextCursor));
    QCOMPARE(longPoll.wait_for(1s), std::future_status::timeout); // The first check found no changes.
    QCOMPARE(m_second->send(request(create("k9", "1", entryTwo))).status, 201);
    QCOMPARE(longPoll.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    QCOMPARE(decodeChangePage(m_first->options.schema, longPoll.get().body)->changes.size(), std::size_t(1));
}

/// Every change creates an entry, so the change number in the cursor must equal the number of entries read.
void TestPostgresql::feedHasNoGapsUnderConcurrentWrites()
{
    constexpr std::size_t count = 300;
    std::vector<std::future<ServerResponse>> writes;
    for (std::size_t i = 0; i < count; ++i) {
        const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        writes.push_back((i % 2 == 0 ? m_first : m_second)->sendAsync(request(create(id, "1", id))));
    }
    QString cursor;
    for (std::size_t seen = 0, turn = 0; seen < count; ++turn) {
        const ServerResponse response =
            (turn % 2 == 0 ? m_first : m_second)
                ->send(changesRequest(QStringLiteral("wait=5&limit=7&cursor=") + cursor));
        const ChangePage page = decodeChangePage(m_first->options.schema, response.body).value();
        QVERIFY(!page.changes.empty());
        seen += page.changes.size();
        cursor = page.nextCursor;
        QCOMPARE(cursor.section(QLatin1Char('.'), -2, -2).toULongLong(), seen);
    }
    for (auto &write : writes)
        QCOMPARE(write.get().status, 201);
}

void TestPostgresql::concurrentRefreshYieldsOneValidPair()
{
    QByteArray token = signIn(*m_first, QStringLiteral("ann"), QStringLiteral("a long secret")).refreshToken;
    for (int round = 0; round < 10; ++round) {
        const ServerRequest refresh =
            jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(QString::fromLatin1(token)));
        auto firstRefresh = m_first->sendAsync(refresh);
        auto secondRefresh = m_second->sendAsync(refresh);
        QList<TestAccount> pairs = {accountFromSession(firstRefresh.get()),
                                    accountFromSession(secondRefresh.get())};
        const auto isValid = [this](const TestAccount &account) {
            return m_first->send(makeRequest(read(), account)).status == 404;
        };
        QCOMPARE(isValid(pairs[0]) + isValid(pairs[1]), 1);
        token = pairs[isValid(pairs[0]) ? 0 : 1].refreshToken;
    }
}

/// Races the first use of a pair against a refresh with the previous token, in both orders.
void TestPostgresql::firstUseAndRefreshAreMutuallyExclusive()
{
    const TestAccount first = signIn(*m_first, QStringLiteral("ann"), QStringLiteral("a long secret"));
    const ServerRequest refresh =
        jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(QString::fromLatin1(first.refreshToken)));
    const TestAccount second = accountFromSession(m_first->send(refresh));

    const auto user = openTransaction("UPDATE token_pairs SET first_used_at = 1 WHERE number = 2");
    auto refreshResponse = m_first->sendAsync(refresh);
    waitForLock();
    QVERIFY(user->run("COMMIT"));
    QCOMPARE(refreshResponse.get().status, 401);
    QCOMPARE(m_first->send(makeRequest(read(), second)).status, 404);

    const TestAccount otherSession = signIn(*m_first, QStringLiteral("ann"), QStringLiteral("a long secret"));
    const auto refresher = openTransaction("DELETE FROM token_pairs WHERE first_used_at IS NULL");
    auto firstUseResponse = m_first->sendAsync(makeRequest(read(), otherSession));
    waitForLock();
    QVERIFY(refresher->run("COMMIT"));
    QCOMPARE(firstUseResponse.get().status, 401);
}

/// Races the creation of an API token against the revocation of all credentials, in both orders.
void TestPostgresql::revocationAndTokenCreationAreMutuallyExclusive()
{
    const TestAccount ann = signIn(*m_first, QStringLiteral("ann"), QStringLiteral("a long secret"));
    QCOMPARE(m_first->send(makeRequest(read(), ann)).status, 404); // Later requests do not lock the session.
    const auto revoker = openTransaction("UPDATE accounts SET disabled = 0; DELETE FROM sessions");
    auto creation = m_first->sendAsync(
        authenticated(jsonRequest("POST", "/v1/tokens", R"({"name":"x","scope":"read"})"), ann));
    waitForLock();
    QVERIFY(revoker->run("COMMIT"));
    QCOMPARE(creation.get().status, 401);

    const auto creator = openTransaction(
        "UPDATE accounts SET disabled = 0; INSERT INTO sessions (actor_id, name, created_at, scope)"
        " SELECT min(actor_id), 'x', 0, 'read' FROM accounts");
    auto revocation = std::async(std::launch::async,
                                 [this] { return m_first->service().accounts().revokeAllCredentials(); });
    waitForLock();
    QVERIFY(creator->run("COMMIT"));
    QCOMPARE(revocation.get().value(), 1);
}

/// The request is authenticated, then blocks on the account row while the account is removed.
void TestPostgresql::rejectsWriteDuringAccountRemoval()
{
    const auto remover =
        openTransaction("DELETE FROM sessions; DELETE FROM account_state; DELETE FROM accounts");
    auto blockedWrite = m_first->sendAsync(request(create("k1", "1")));
    waitForLock();
    QVERIFY(remover->run("COMMIT"));
    QCOMPARE(blockedWrite.get().status, 401);
}

void TestPostgresql::readinessIgnoresLocksOfOtherInstances()
{
    const ServerRequest ready{"GET", "/readyz", {}, {}, {}};
    QCOMPARE(m_second->send(ready).status, 200);
    const auto hanging = openTransaction("SELECT 1 FROM meta FOR UPDATE");
    QCOMPARE(m_first->send(ready).status, 200);
}

/// Two new instances take turns on the same two sessions, and must leave no state in them.
void TestPostgresql::writesSucceedBehindPgBouncer()
{
    const QString directUrl = m_server.createDatabase();
    const QString url = m_server.pooledUrl(directUrl);
    QVERIFY(!PostgresDatabase::open(directUrl).value()->isPooled());
    QVERIFY(PostgresDatabase::open(url).value()->isPooled());
    m_first = startService(url);
    m_second = startService(url);
    const TestAccount bob = signUp(*m_first, QStringLiteral("bob"));
    std::vector<std::future<ServerResponse>> writes;
    for (int i = 0; i < 320; ++i) {
        const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        const Step step = i % 3 == 0 ? createNote(id, "{}", id) : create(id, "1", id);
        writes.push_back((i % 2 == 0 ? m_first : m_second)->sendAsync(makeRequest(step, bob)));
    }
    for (auto &write : writes)
        QCOMPARE(write.get().status, 201);
    QCOMPARE(m_second->querySql(QStringLiteral("SELECT count(*) FROM records")), QStringLiteral("320"));
    const QString sessionState = QStringLiteral(
        "SELECT name FROM pg_prepared_statements UNION ALL SELECT pg_listening_channels() UNION ALL SELECT "
        "name"
        " FROM pg_settings WHERE source = 'session' AND name NOT IN ('application_name', 'client_encoding')");
    QCOMPARE(m_second->querySql(sessionState), QString());
}

void TestPostgresql::longPollWakesBehindPgBouncer_data()
{
    QTest::addColumn<bool>("isReaderPooled");
    QTest::newRow("pooled reader") << true;
    QTest::newRow("direct reader") << false;
}

void TestPostgresql::longPollWakesBehindPgBouncer()
{
    QFETCH(const bool, isReaderPooled);
    const QString url = m_server.pooledUrl(m_first->options.databaseLocation);
    m_second = startService(url);
    if (isReaderPooled)
        m_first = startService(url);
    longPollWakesAcrossInstances();
}

void TestPostgresql::lockTimesOutBehindPgBouncer()
{
    m_first = startService(m_server.pooledUrl(m_first->options.databaseLocation));
    lockedAccountReturns503WithoutRecord();
}

DAYBOOK_TEST(TestPostgresql)

} // namespace daybook::server::tst_postgresql

#include "tst_postgresql.moc"
