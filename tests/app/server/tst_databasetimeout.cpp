#include "tests/app/server/rawclient.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/files.h"
#include "tests/support/postgresqlserver.h"
#include "tests/support/programs.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QScopeGuard>

namespace daybook::server::tst_databasetimeout {

using namespace Qt::StringLiterals;

/// Tests the server while its database is slow or does not respond.
class TestDatabaseTimeout : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { m_primary.resume(); }

    void switchesFromHungPrimaryToReplica()
    {
        const QString url = m_primary.createDatabase();
        ServiceFixture fixture;
        fixture.options.databaseLocation = url;
        fixture.start();
        const TestAccount ann = signUp(fixture, u"ann"_s);
        fixture.stop();
        const PostgresqlServer replica(&m_primary);
        fixture.options.databaseLocation =
            QString(url).replace(m_primary.address(), m_primary.address() + u',' + replica.address()) +
            "?target_session_attrs=read-write&connect_timeout=2"_L1;
        fixture.start();
        for (int i = 0; i < 64; ++i) // Connects the writers.
            QCOMPARE(fixture.send(makeRequest(receipt("k1"), ann)).status, 404);

        m_primary.suspend();
        const auto resume = qScopeGuard([this] { m_primary.resume(); });
        const ServerRequest upload = makeRequest(create("k1", "1"), ann);
        std::vector<std::future<ServerResponse>> responses;
        responses.push_back(fixture.sendAsync(upload));
        for (int i = 0; i < 50; ++i) {
            responses.push_back(fixture.sendAsync(makeRequest(receipt("k1"), ann)));
            responses.push_back(fixture.sendAsync(makeRequest(read(), ann)));
        }
        const auto deadline = std::chrono::steady_clock::now() + Milliseconds(testTimeoutMs);
        for (auto &response : responses) {
            QCOMPARE(response.wait_until(deadline), std::future_status::ready);
            QCOMPARE(response.get().status, 503);
        }

        replica.query(u"SELECT pg_promote()"_s);
        WAIT_COMPARE(fixture.send(upload).status, 201);
        QCOMPARE(replica.query(u"SELECT count(*) FROM records"_s, url.section(u'/', -1)), "1");
    }

    void logsHungDatabaseAndTerminates()
    {
        const QTemporaryDir folder;
        const QString log = folder.filePath(u"log"_s);
        ServerProcess server(m_primary.createDatabase() + "?connect_timeout=2"_L1);
        server.setErrorFile(log);
        QVERIFY(server.start());
        const auto readiness = [&server] {
            RawClient client(server.url());
            client.send(get("/readyz"));
            return client.receive().status;
        };
        QCOMPARE(readiness(), 200);
        WAIT_VERIFY(m_primary.query(
                        u"SELECT count(*) FROM pg_stat_activity WHERE query ~ '^(SET.*)?LISTEN'"_s) == "1");
        m_primary.suspend();
        WAIT_COMPARE(readiness(), 503);
        // The notifier detects the failure although it has nothing to send.
        WAIT_VERIFY(fileContents(log).contains("did not respond in time: LISTEN"));
        QCOMPARE(server.terminate(), 0);
    }

    void onlyRequestsHaveTimeLimit()
    {
        ServiceFixture fixture;
        const QString url = fixture.options.databaseLocation = m_primary.createDatabase();
        fixture.start();
        const TestAccount ann = signUp(fixture, u"ann"_s);
        QVERIFY(Database::open(url).value()->run(
            "CREATE FUNCTION delay() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(6); RETURN "
            "NULL; END';"
            " CREATE TRIGGER delay BEFORE UPDATE ON meta EXECUTE FUNCTION delay();"
            " CREATE TRIGGER delay BEFORE INSERT ON idempotency_records EXECUTE FUNCTION delay()"));
        QCOMPARE(fixture.send(makeRequest(create("k1", "1"), ann)).status, 503);
        QCOMPARE(ServerProcess(url).run({u"restored"_s}), 0);
    }

    /// The view behaves like a table on a Citus worker that hangs.
    void listCommandsDoNotWaitForUsage()
    {
        const QString url = m_primary.createDatabase();
        const ServerProcess server(url);
        QVERIFY(server.addAccount(u"ann"_s, u"a long password"_s));
        QVERIFY(Database::open(url).value()->run(
            "ALTER TABLE account_state RENAME TO hidden;"
            " CREATE VIEW account_state AS SELECT hidden.* FROM hidden, pg_sleep(600)"));
        QCOMPARE(server.run({u"session"_s, u"list"_s}), 0);
        QByteArray output;
        QCOMPARE(server.run({u"account"_s, u"list"_s}, {}, &output), 0);
        QVERIFY(output.contains("ann"));
    }

    /// A Citus worker can commit a sign-up before the coordinator does.
    void purgeKeepsRowsOfUncommittedAccount()
    {
        ServiceFixture fixture;
        const QString url = fixture.options.databaseLocation = m_primary.createDatabase();
        fixture.start();
        QCOMPARE(fixture.send(makeRequest(create("k1", "1"), signUp(fixture, u"ann"_s))).status, 201);
        const auto coordinator = Database::open(url).value();
        QVERIFY(coordinator->run("CREATE TEMP TABLE saved AS TABLE accounts; DELETE FROM accounts"));
        QVERIFY(coordinator->run("BEGIN; INSERT INTO accounts TABLE saved"));
        QVERIFY(!fixture.service().purge(PurgeScope::WithOrphanedRows)); // The lock times out.
        QVERIFY(coordinator->run("COMMIT"));
        QVERIFY(fixture.service().purge(PurgeScope::WithOrphanedRows));
        QCOMPARE(fixture.records().size(), std::size_t(1));
        QCOMPARE(fixture.service().checkIntegrity().value(), QStringList());
    }

    void migrationWaitsUntilTerminated()
    {
        const QString url = m_primary.createDatabase();
        const auto otherMigration = Database::open(url).value();
        QVERIFY(otherMigration->beginMigration().has_value());
        QVERIFY(otherMigration->run("SET LOCAL idle_in_transaction_session_timeout = 0"));
        ChildProcess server;
        server.start(serverProgram(), {u"serve"_s, u"--listen=127.0.0.1:0"_s, u"--database"_s, url});
        WAIT_VERIFY(m_primary.query(u"SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'advisory'"
                                    " AND query_start < now() - interval '6 s'"_s) == "1");
        QCOMPARE(server.state(), QProcess::Running);
        server.terminate();
        QVERIFY(server.waitForFinished(testTimeoutMs));
    }

private:
    PostgresqlServer m_primary;
};

DAYBOOK_TEST(TestDatabaseTimeout)

} // namespace daybook::server::tst_databasetimeout

#include "tst_databasetimeout.moc"
