#include "app/server/daybookendpoints.h"
#include "app/server/maintenance/databasecopy.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_copycommand {

using namespace Qt::StringLiterals;

/// Tests `daybook-server copy`. Each test runs once in each direction, and starts with a stopped source that
/// has the account `ann`.
class TestCopyCommand : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isFromPostgres");
        QTest::newRow("to PostgreSQL") << false;
        QTest::newRow("to SQLite") << true;
    }

    void initTestCase() { m_postgresql.emplace(); }

    void init()
    {
        QFETCH_GLOBAL(const bool, isFromPostgres);
        m_fixture.emplace();
        m_source = m_fixture->databasePath();
        m_target = m_postgresql->createDatabase();
        if (isFromPostgres)
            m_source.swap(m_target);
        addDaybookEndpoints(m_fixture->options);
        serve(m_source);
        m_ann = signUp(*m_fixture, u"ann"_s);
        m_fixture->stop();
    }

    void cleanup() { m_fixture.reset(); }

    void clientsContinue()
    {
        serve(m_target); // A target that a server has only initialized is empty.
        serve(m_source);
        QVERIFY(m_fixture->service().addWebhook(u"https://example.org/"_s, {}));
        const auto token = decodeNewApiToken(
            m_fixture
                ->send(keyedRequest(m_ann, "t", "POST", "/v1/tokens", encodeApiTokenRequest({u"scale"_s})))
                .body);
        const TestAccount sensor{m_ann.accountId, token->secret.toLatin1(), {}};
        const TestAccount phone = pairPhone(*m_fixture, createPairing(*m_fixture, m_ann));
        QCOMPARE(storeTracker(*m_fixture, m_ann, testtrackers::simple("x")), 201);
        const Pairing unused = createPairing(*m_fixture, m_ann);
        const QByteArray reading = R"({"tracker":"Weight","value":72.4})";
        const QList<ServerRequest> requests = {
            keyedRequest(sensor, "k", "POST", "/v1/readings", reading),
            keyedRequest(phone, "k", "POST", "/v1/phone/entries",
                         phoneEntryJson("019bb6a1-52c0-7d3e-9a41-6f0c2d9e7a10", "x value 1")),
            keyedRequest(m_ann, "k", "GET", "/v1/changes")}; // The cursor covers the epoch and the history.
        QList<ServerResponse> before;
        for (const ServerRequest &request : requests)
            before += m_fixture->send(request);
        m_fixture->stop();

        QCOMPARE(runCopy(), 0);
        serve(m_target);
        for (qsizetype i = 0; i < requests.size(); ++i) {
            QVERIFY2(before[i].status < 300, before[i].body);
            QCOMPARE(m_fixture->send(requests[i]).body, before[i].body);
        }
        // These requests need new numbers for a session, an event and a webhook.
        QCOMPARE(m_fixture->send(phoneSessionRequest(unused.code)).status, 201);
        QCOMPARE(m_fixture->send(keyedRequest(sensor, "next", "POST", "/v1/readings", reading)).status, 201);
        QVERIFY(m_fixture->service().addWebhook(u"https://example.org/2"_s, {}));
        QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList());
    }

    void preservesNullsEmptyBlobsAndByteOrderMarks()
    {
        m_fixture->executeSql(u"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 450)"
                              " INSERT INTO sessions (actor_id, name, created_at, public_id, family_hash)"
                              " SELECT actor_id, '\uFEFF' || i, -i, 'p' || i, CASE WHEN i % 3 > 0"
                              " THEN substr(family_hash, 1, i % 3 - 1) END FROM sessions, n"_s);
        const QString sql =
            u"SELECT name, created_at, length(family_hash) FROM sessions ORDER BY session_id"_s;
        const QString expected = m_fixture->querySql(sql);
        QCOMPARE(copy(), QString());
        m_fixture->options.databaseLocation = m_target;
        QCOMPARE(m_fixture->querySql(sql), expected);
    }

    void rejectsTargetThatIsNotEmpty()
    {
        QVERIFY(Database::open(m_target).value()->run("CREATE TABLE other (a INTEGER)"));
        QVERIFY(copy().contains("not empty"_L1));
        QVERIFY(Database::open(m_target).value()->run("DROP TABLE other"));
        QCOMPARE(copy(), QString());
        QVERIFY(copy().contains("not empty"_L1));
    }

    void rejectsRunningServer()
    {
        for (const QString &location : {m_source, m_target}) {
            ServerProcess server(location);
            QVERIFY(server.start());
            QVERIFY(copy().contains("Stop the server"_L1));
        }
    }

    void neverLosesConcurrentWrite()
    {
        bool isWritten = false;
        const QString error = copy({.reportProgress = [&](const QString &line) {
            if (!line.startsWith("records:"_L1))
                return;
            const auto database = Database::open(m_source).value();
            if (database->hasConcurrentWriters())
                database->run("SET lock_timeout = 10");
            isWritten = database->run("UPDATE accounts SET disabled = 1");
        }});
        QCOMPARE(error.contains("changed during the copy"_L1), isWritten);
    }

    void detectsDifferentContent()
    {
        serve(m_target);
        m_fixture->stop();
        m_fixture->executeSql(
            m_target.startsWith(u'/')
                ? u"CREATE TRIGGER t AFTER INSERT ON accounts BEGIN UPDATE accounts SET disabled = 1; END"_s
                : u"CREATE RULE r AS ON INSERT TO accounts DO ALSO UPDATE accounts SET disabled = 1"_s);
        QVERIFY(copy().contains(m_target.startsWith(u'/') ? "has the trigger"_L1
                                                          : "accounts of the target differs"_L1));
        QCOMPARE(m_fixture->querySql(u"SELECT count(*) FROM accounts"_s), u"0"_s);
    }

    void interruptedCopyCanBeRepeated()
    {
        int batches = 0;
        QVERIFY(copy({.isCanceled = [&batches] { return ++batches > 8; }}).startsWith("Interrupted"_L1));
        const auto disconnect = [this](const QString &line) {
            if (line.startsWith("records:"_L1))
                m_postgresql->query(u"SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity"
                                    " WHERE application_name = 'daybook-server'"_s);
        };
        QVERIFY(copy({.reportProgress = disconnect}).contains("Check the connection"_L1));
        if (m_target.startsWith(u'/')) {
            std::optional<FullDisk> fullDisk;
            QVERIFY(copy({.reportProgress = [&](const QString &) {
                        fullDisk.emplace(4096);
                    }}).contains("disk space"_L1));
        }
        QCOMPARE(copy(), QString());
    }

    void serverStartsOnlyOnCurrentDatabase()
    {
        QVERIFY(copy({.isCanceled = [] { return true; }}).startsWith("Interrupted"_L1));
        QVERIFY(ServerProcess(m_source).start());
        QVERIFY(!ServerProcess(m_target).start());

        QCOMPARE(copy(), QString());
        QVERIFY(!ServerProcess(m_source).start());
        QVERIFY(ServerProcess(m_target).start());
        m_target = m_postgresql->createDatabase();
        QCOMPARE(copy(), QString());
        QVERIFY(ServerProcess(m_target).start());

        QCOMPARE(ServerProcess(m_source).run({u"restored"_s}), 0);
        QVERIFY(ServerProcess(m_source).start());
    }

    void keepsEventOrderAfterClockAndSequencesGoBack()
    {
        serve(m_source);
        QVERIFY(m_fixture->service().addWebhook(u"https://example.org/"_s, {}));
        const TestAccount bob = signUp(*m_fixture, u"bob"_s);
        for (const TestAccount &account : {m_ann, bob})
            QCOMPARE(m_fixture->send(makeRequest(create("k1", "1"), account)).status, 201);
        m_fixture->clock.setNow(m_fixture->clock.now() - std::chrono::minutes(1));
        if (!m_source.startsWith(u'/')) // A restore of a Citus coordinator has this effect.
            m_fixture->executeSql(u"SELECT setval(oid, 1, false) FROM pg_class WHERE relkind = 'S'"_s);
        QCOMPARE(m_fixture->send(makeRequest(update("k2", "\"1\"", "2"), bob)).status, 200);
        m_fixture->stop();
        QCOMPARE(copy(), QString());
        m_fixture->options.databaseLocation = m_target;
        QCOMPARE(
            m_fixture->querySql(
                u"SELECT count(*) FROM outbox a JOIN outbox b USING (actor_id)"
                " WHERE a.operation_id = 'k1' AND b.operation_id = 'k2' AND a.event_number < b.event_number"_s),
            u"1"_s);
    }

    void errorsOmitPassword()
    {
        m_target = u"postgresql://ann:hunter2@127.0.0.1:1/daybook"_s;
        const QString error = copy();
        QVERIFY2(error.contains("Cannot connect"_L1) && !error.contains("hunter2"_L1), qPrintable(error));
    }

    void refusesSourceOfVersion2()
    {
        m_source = m_fixture->databasePath() + ".old"_L1;
        const QString original = QFINDTESTDATA("../../compatibility/data/server.sqlite");
        QVERIFY(QFile::copy(original, m_source));
        QVERIFY(copy().contains("Run \"serve\" on it"_L1));
        QVERIFY(fileContents(m_source) == fileContents(original));
    }

private:
    void serve(const QString &location)
    {
        m_fixture->stop();
        m_fixture->options.databaseLocation = location;
        m_fixture->start();
    }

    /// Returns the error message, or an empty string.
    QString copy(const CopyObserver &observer = {}) const
    {
        const Result<void> result = copyServerDatabase(m_source, m_target, observer);
        return result ? QString() : result.error().detail;
    }

    int runCopy() const
    {
        return ServerProcess(m_source).run(
            {u"copy"_s, m_target.startsWith(u'/') ? QString("sqlite://"_L1 + m_target) : m_target});
    }

    std::optional<PostgresqlServer> m_postgresql;
    std::optional<ServiceFixture> m_fixture;
    QString m_source;
    QString m_target;
    TestAccount m_ann;
};

DAYBOOK_TEST(TestCopyCommand)

} // namespace daybook::server::tst_copycommand

#include "tst_copycommand.moc"
