#include "sync/protocol/changemessages.h"
#include "sync/server/storage/transactionexecutor.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

#include <latch>

namespace daybook::tst_postgresql {

using namespace std::chrono_literals;

/// Two services on one PostgreSQL, as two processes are: what one is at the other respects, and the database
/// may go at any moment.
class TestPostgresql : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();

    void manyMayBeginOnANewDatabase();
    void whoeverHoldsAClaimIsWaitedForNotForEver();
    void aLockedAccountIsToldAndNothingIsRemembered();
    void whatIsInTheWayOfOthersIsRunAgain();
    void aCrowdOfOneSessionHoldsNobodyUp();
    void commitFailsOnClosedConnection();
    void aLostCommitIsLookedUp();
    void aCommitThatCannotBeLookedUpIsNotDenied();
    void twoMayPurgeAtOnce();
    void theDatabaseMayGoAndComeBack();
    void whoWaitsHearsOfTheOther();
    void theFeedHasNoGapsWhileManyWrite();
    void aRefreshTokenIsGoodForOneSessionHoweverItIsUsed();
    void aPairIsEitherUsedOrVoided();
    void aRemovedAccountWritesNothingMore();
    void whoHangsLeavesTheOthersReady();

private:
    ServerRequest request(const Step &step) const { return requestOf(step, m_ann); }
    ServerRequest changes(const QString &query) const
    {
        return asked({"GET", "/v1/changes?" + query.toLatin1(), {}, {}, {}}, m_ann);
    }
    /// A connection beside those of the services, in the middle of a transaction.
    std::unique_ptr<Database> rival(const char *sql) const;
    ServerReply answerWithoutTheWord(const std::function<void()> &goes) const;
    void waitForLock() const;
    void stopServer();

    // What waits for a standby waits for ever where a database asks for it: there is none.
    PostgresqlServer m_server{{QStringLiteral("deadlock_timeout=10ms"),
                               QStringLiteral("synchronous_commit=local"),
                               QStringLiteral("synchronous_standby_names=nobody")}};
    QString m_template;
    Person m_ann;
    std::unique_ptr<ServiceFixture> m_one;
    std::unique_ptr<ServiceFixture> m_other;
};

namespace {

const QString waitingForStandbys =
    QStringLiteral("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");

std::unique_ptr<ServiceFixture> serviceOn(const QString &address)
{
    auto fixture = std::make_unique<ServiceFixture>();
    fixture->options.databasePath = address;
    fixture->start();
    return fixture;
}

void verifyIsToComeAgain(const ServerReply &reply, const char *code)
{
    QCOMPARE(codeOf(reply), QString::fromLatin1(code));
    QVERIFY(!headerOf(reply, "Retry-After").isEmpty());
}

} // namespace

void TestPostgresql::initTestCase()
{
    m_template = m_server.newDatabase();
    m_ann = signUp(*serviceOn(m_template), QStringLiteral("ann"));
}

void TestPostgresql::init()
{
    const QString address = m_server.newDatabase(m_template);
    m_one = serviceOn(address);
    m_other = serviceOn(address);
    QCOMPARE(m_one->ask(request(read())).status, 404); // notes the first use of the token
}

void TestPostgresql::cleanup()
{
    QCOMPARE(m_one->service().check().value(), QStringList());
    m_one.reset();
    m_other.reset();
}

std::unique_ptr<Database> TestPostgresql::rival(const char *sql) const
{
    auto database = Database::open(m_one->options.databasePath).value();
    if (!database->run("BEGIN") || !database->run(sql))
        qFatal("No rival.");
    return database;
}

/// Until somebody waits for what a rival has.
void TestPostgresql::waitForLock() const
{
    const QString waiting =
        QStringLiteral("SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
    WAIT_COMPARE(m_one->read(waiting), QStringLiteral("1"));
}

/// The services connect on background threads, and the QPSQL driver logs libpq's errors as Qt warnings if
/// PostgreSQL stops while a connection is being opened.
void TestPostgresql::stopServer()
{
    allowQtWarnings();
    m_server.stop();
}

void TestPostgresql::manyMayBeginOnANewDatabase()
{
    const QString address = m_server.newDatabase();
    std::latch together(8);
    std::array<std::future<bool>, 8> processes;
    for (auto &process : processes)
        process = std::async(std::launch::async, [&] {
            together.arrive_and_wait();
            return Storage::open(address).ok();
        });
    for (auto &process : processes)
        QVERIFY(process.get());
}

void TestPostgresql::whoeverHoldsAClaimIsWaitedForNotForEver()
{
    const auto other =
        rival("INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint,"
              " fingerprint_version, status, client_entry_id, created_at, response_expires_at,"
              " tombstone_expires_at)"
              " SELECT actor_id, 'k1', 1, '', 1, 'processing', '', 0, 0, 0 FROM accounts");
    auto alone = m_one->askAtOnce(request(create("k1", "1")));
    auto asked = m_one->askAtOnce(request(receipt("k1")));
    auto withoutVersion = m_other->askAtOnce(request(update("k1", "", "1")));
    auto together = m_other->askAtOnce(
        batchOf({create("k1", "1"), create("k2", "2", entryTwo), update("k1", "\"1\"", "1")}, m_ann));
    verifyIsToComeAgain(alone.get(), "OPERATION_IN_PROGRESS");
    verifyIsToComeAgain(asked.get(), "OPERATION_IN_PROGRESS");
    verifyIsToComeAgain(withoutVersion.get(), "OPERATION_IN_PROGRESS");
    const std::vector<ServerReply> replies = repliesIn(together.get());
    QCOMPARE(replies.size(), std::size_t(3));
    verifyIsToComeAgain(replies[0], "OPERATION_IN_PROGRESS");
    QCOMPARE(replies[1].status, 201);
    verifyIsToComeAgain(replies[2], "OPERATION_IN_PROGRESS"); // also behind a refusal

    QVERIFY(other->run("ROLLBACK"));
    QCOMPARE(codeOf(m_one->ask(request(receipt("k1")))), QStringLiteral("OPERATION_UNKNOWN"));
    const ServerReply done = m_one->ask(request(create("k1", "1")));
    QCOMPARE(done.status, 201);
    QCOMPARE(headerOf(done, "Idempotent-Replayed"), QByteArray("false"));
}

void TestPostgresql::aLockedAccountIsToldAndNothingIsRemembered()
{
    const auto other = rival("SELECT 1 FROM accounts FOR UPDATE");
    verifyIsToComeAgain(m_one->ask(request(create("k1", "1"))), "STORAGE_UNAVAILABLE");
    QVERIFY(other->run("ROLLBACK"));
    QCOMPARE(codeOf(m_other->ask(request(receipt("k1")))), QStringLiteral("OPERATION_UNKNOWN"));
}

void TestPostgresql::whatIsInTheWayOfOthersIsRunAgain()
{
    const auto storage = Storage::open(m_one->options.databasePath).value();
    std::latch bothHaveOne(2);
    std::atomic<int> runs = 0;
    const auto crossing = [&](const QString &first, const QString &second) {
        return [&, first, second](StorageTransaction &transaction) {
            const auto touch = [&transaction](const QString &name) {
                transaction.execute(
                    "INSERT INTO meta VALUES (?, '') ON CONFLICT (name) DO UPDATE SET value = 'x'", {name});
            };
            touch(first);
            if (++runs <= 2)
                bothHaveOne.arrive_and_wait();
            touch(second);
        };
    };
    std::promise<Storage::Outcome> end;
    storage->write({crossing(QStringLiteral("a"), QStringLiteral("b")),
                    [&end](Storage::Outcome outcome) { end.set_value(outcome); }});
    QCOMPARE(storage->writeNow(crossing(QStringLiteral("b"), QStringLiteral("a"))),
             Storage::Outcome::Durable);
    QCOMPARE(end.get_future().get(), Storage::Outcome::Durable);
    QVERIFY(runs >= 3);
}

void TestPostgresql::aCrowdOfOneSessionHoldsNobodyUp()
{
    const auto storage = Storage::open(m_one->options.databasePath).value();
    std::promise<void> released;
    const auto wait = [release = released.get_future().share()](StorageTransaction &) { release.wait(); };
    std::atomic<int> finished = 0;
    for (int i = 0; i < 50; ++i)
        storage->write({wait, [&finished](Storage::Outcome) { ++finished; }, "ann"});
    QCOMPARE(storage->writeNow([](StorageTransaction &) {}), Storage::Outcome::Durable);
    QCOMPARE(finished.load(), 0);
    released.set_value();
    WAIT_COMPARE(finished.load(), 50);
}

void TestPostgresql::twoMayPurgeAtOnce()
{
    for (int i = 0; i < 20; ++i)
        QCOMPARE(m_one->ask(request(create("k" + QByteArray::number(i), "1"))).status, i == 0 ? 201 : 200);
    m_one->read(
        QStringLiteral("UPDATE idempotency_records SET response_expires_at = 0, tombstone_expires_at = 0"
                       " RETURNING 1"));
    auto other = std::async(std::launch::async, [this] { return m_other->service().purge().ok(); });
    QVERIFY(m_one->service().purge());
    QVERIFY(other.get());
    QCOMPARE(m_one->read(QStringLiteral("SELECT count(*) FROM idempotency_records")), QStringLiteral("0"));
}

/// The answer to a write whose COMMIT was done, while \p goes happened before the word of it came.
ServerReply TestPostgresql::answerWithoutTheWord(const std::function<void()> &goes) const
{
    const auto operator_ = rival("COMMIT");
    const QString address = m_one->options.databasePath;
    const auto wait = [&](const char *how) {
        const QByteArray name = address.section(QLatin1Char('/'), -1).toLatin1();
        return operator_->run(("ALTER DATABASE " + name + how).constData());
    };
    if (!wait(" SET synchronous_commit = on")) // for the standby that there is not
        qFatal("No such setting.");
    const auto service = serviceOn(address);
    auto answer = service->askAtOnce(request(create("k1", "1")));
    if (!QTest::qWaitFor([this] { return m_one->read(waitingForStandbys) == QStringLiteral("1"); },
                         testTimeoutMs) ||
        !wait(" RESET synchronous_commit"))
        qFatal("No COMMIT waits.");
    goes();
    return answer.get();
}

void TestPostgresql::commitFailsOnClosedConnection()
{
    const auto database = rival("SELECT 1");
    QVERIFY(!database->run("SELECT pg_terminate_backend(pg_backend_pid())"));
    QVERIFY(!database->isOpen());
    QVERIFY(database->execute("COMMIT") == Failure::Again);
}

void TestPostgresql::aLostCommitIsLookedUp()
{
    const ServerReply reply = answerWithoutTheWord([this] {
        m_one->read(QString(waitingForStandbys)
                        .replace(QLatin1Char('*'), QStringLiteral("pg_terminate_backend(pid)")));
    });
    QCOMPARE(reply.status, 201);
    QCOMPARE(headerOf(reply, "Idempotent-Replayed"), QByteArray("true"));
    QCOMPARE(m_one->read(QStringLiteral("SELECT count(*) FROM entries")), QStringLiteral("1"));
}

/// Whoever was told that nothing was done would go on without it.
void TestPostgresql::aCommitThatCannotBeLookedUpIsNotDenied()
{
    verifyIsToComeAgain(answerWithoutTheWord([this] { stopServer(); }), "OPERATION_IN_PROGRESS");
    m_server.start();
    const ServerReply reply = m_one->ask(request(create("k1", "1")));
    QCOMPARE(reply.status, 201);
    QCOMPARE(headerOf(reply, "Idempotent-Replayed"), QByteArray("true"));
}

void TestPostgresql::theDatabaseMayGoAndComeBack()
{
    const ServerRequest ready{"GET", "/readyz", {}, {}, {}};
    QCOMPARE(m_one->ask(ready).status, 200);
    stopServer();
    verifyIsToComeAgain(m_one->ask(request(create("k1", "1"))), "STORAGE_UNAVAILABLE");
    verifyIsToComeAgain(m_one->ask(ready), "STORAGE_UNAVAILABLE");
    m_server.start();
    QCOMPARE(m_one->ask(ready).status, 200);
    const ServerReply done = m_one->ask(request(create("k1", "1")));
    QCOMPARE(done.status, 201);
    QCOMPARE(headerOf(done, "Idempotent-Replayed"), QByteArray("false"));
    whoWaitsHearsOfTheOther();
}

void TestPostgresql::whoWaitsHearsOfTheOther()
{
    const ChangePage before = decodeChangePage(m_one->ask(changes({})).body).value();
    auto waiting = m_one->askAtOnce(changes(QStringLiteral("wait=30&cursor=") + before.nextCursor));
    QCOMPARE(waiting.wait_for(1s), std::future_status::timeout); // it has looked, and found nothing
    QCOMPARE(m_other->ask(request(create("k9", "1", entryTwo))).status, 201);
    QCOMPARE(waiting.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    QCOMPARE(decodeChangePage(waiting.get().body)->changes.size(), std::size_t(1));
}

/// Every change makes another entry, so that the number in the cursor is that of the entries read so far.
void TestPostgresql::theFeedHasNoGapsWhileManyWrite()
{
    constexpr std::size_t count = 300;
    std::vector<std::future<ServerReply>> writes;
    for (std::size_t i = 0; i < count; ++i) {
        const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        writes.push_back((i % 2 == 0 ? m_one : m_other)->askAtOnce(request(create(id, "1", id))));
    }
    QString cursor;
    for (std::size_t seen = 0, turn = 0; seen < count; ++turn) {
        const ServerReply reply = (turn % 2 == 0 ? m_one : m_other)
                                      ->ask(changes(QStringLiteral("wait=5&limit=7&cursor=") + cursor));
        const ChangePage page = decodeChangePage(reply.body).value();
        QVERIFY(!page.changes.empty());
        seen += page.changes.size();
        cursor = page.nextCursor;
        QCOMPARE(cursor.section(QLatin1Char('.'), -2, -2).toULongLong(), seen);
    }
    for (auto &write : writes)
        QCOMPARE(write.get().status, 201);
}

void TestPostgresql::aRefreshTokenIsGoodForOneSessionHoweverItIsUsed()
{
    QByteArray token = signIn(*m_one, QStringLiteral("ann"), QStringLiteral("a long secret")).refreshToken;
    for (int round = 0; round < 10; ++round) {
        const ServerRequest refresh =
            jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(QString::fromLatin1(token)));
        auto one = m_one->askAtOnce(refresh);
        auto other = m_other->askAtOnce(refresh);
        QList<Person> pairs = {personOf(one.get()), personOf(other.get())};
        const auto works = [this](const Person &person) {
            return m_one->ask(requestOf(read(), person)).status == 404;
        };
        QCOMPARE(works(pairs[0]) + works(pairs[1]), 1);
        token = pairs[works(pairs[0]) ? 0 : 1].refreshToken;
    }
}

/// While it is used for the first time, somebody renews the session with the token before; and the other way
/// round.
void TestPostgresql::aPairIsEitherUsedOrVoided()
{
    const Person first = signIn(*m_one, QStringLiteral("ann"), QStringLiteral("a long secret"));
    const ServerRequest refresh =
        jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(QString::fromLatin1(first.refreshToken)));
    const Person second = personOf(m_one->ask(refresh));

    const auto user = rival("UPDATE token_pairs SET first_used_at = 1 WHERE number = 2");
    auto renewed = m_one->askAtOnce(refresh);
    waitForLock();
    QVERIFY(user->run("COMMIT"));
    QCOMPARE(renewed.get().status, 401);
    QCOMPARE(m_one->ask(requestOf(read(), second)).status, 404);

    const Person other = signIn(*m_one, QStringLiteral("ann"), QStringLiteral("a long secret"));
    const auto renewer = rival("DELETE FROM token_pairs WHERE first_used_at IS NULL");
    auto used = m_one->askAtOnce(requestOf(read(), other));
    waitForLock();
    QVERIFY(renewer->run("COMMIT"));
    QCOMPARE(used.get().status, 401);
}

/// Somebody was let in, and waits for the account that is just being removed.
void TestPostgresql::aRemovedAccountWritesNothingMore()
{
    const auto remover = rival("DELETE FROM sessions; DELETE FROM accounts");
    auto late = m_one->askAtOnce(request(create("k1", "1")));
    waitForLock();
    QVERIFY(remover->run("COMMIT"));
    QCOMPARE(late.get().status, 401);
}

void TestPostgresql::whoHangsLeavesTheOthersReady()
{
    const ServerRequest ready{"GET", "/readyz", {}, {}, {}};
    QCOMPARE(m_other->ask(ready).status, 200);
    const auto hanging = rival("SELECT 1 FROM meta FOR UPDATE");
    QCOMPARE(m_one->ask(ready).status, 200);
}

DAYBOOK_TEST(TestPostgresql)

} // namespace daybook::tst_postgresql

#include "tst_postgresql.moc"
