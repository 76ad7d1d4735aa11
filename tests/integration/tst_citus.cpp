#include "tests/blackbox/testuser.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/cituscluster.h"
#include "tests/support/programs.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"

#include <future>
#include <list>

namespace daybook::tst_citus {

using namespace Qt::StringLiterals;

namespace {

const QStringList serverOptions = {u"--registration=open"_s, u"--sign-ups-per-hour=0"_s,
                                   u"--allow-private-webhooks"_s};

/// Adds one entry for each value from \p first to \p last.
bool addValues(const Installation &device, int first, int last)
{
    QByteArray csv = "recordedAt,value\n";
    for (int value = first; value <= last; ++value)
        csv += "2026-05-01T09:00:00Z," + QByteArray::number(value) + '\n';
    return device.runCli({u"import"_s, u"-"_s, u"--accept"_s}, csv).exitCode == 0;
}

/// Syncs \p device, and verifies that it has each value from 1 to \p last once.
void syncAndVerify(const Installation &device, int last)
{
    WAIT_COMPARE(device.runCli({u"sync"_s}).exitCode, 0);
    QList<int> values;
    const QJsonArray entries =
        device.runCli({u"list"_s, u"--all"_s, u"--json"_s}).json().value("entries"_L1).toArray();
    for (const QJsonValue &entry : entries)
        values += qRound(entryNumber(entry));
    std::sort(values.begin(), values.end());
    QList<int> expected(last);
    std::iota(expected.begin(), expected.end(), 1);
    QCOMPARE(values, expected);
}

QString accountId(const TestUser &user)
{
    return stringField(user.session().value("account"_L1), "accountId");
}
Request newEntry() { return postEntry(newId(), newId(), "1"); }
const Request readFeed = {.method = "GET", .target = "/v1/changes"};
qsizetype countEntries(const TestUser &user)
{
    return jsonBody(user.send(readFeed)).value("changes"_L1).toArray().size();
}

void promote(PostgresqlServer &replica)
{
    replica.start();
    QCOMPARE(replica.query(u"SELECT pg_promote()"_s), "t");
}

} // namespace

/// Injects faults into a Citus cluster. Each test starts with three entries of `ana` in tables that are not
/// distributed yet.
class TestCitus : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_server.reset();
        m_folder.emplace();
        m_cluster.emplace();
        m_server.emplace(m_cluster->url(), serverOptions);
        QVERIFY(m_server->addAccount(u"ana"_s, u"a long password"_s) && m_server->start());
        m_laptop = signIn();
        QVERIFY(addValues(*m_laptop, 1, 3));
        syncAndVerify(*m_laptop, 3);
    }

    void interruptedDistributionChangesNothing_data()
    {
        QTest::addColumn<int>("signal");
        QTest::newRow("SIGINT") << SIGINT;
        QTest::newRow("SIGKILL") << SIGKILL;
        QTest::newRow("worker crash") << 0;
    }

    void interruptedDistributionChangesNothing()
    {
        QFETCH(const int, signal);
        const PostgresqlServer &coordinator = m_cluster->coordinator;
        QCOMPARE(m_server->run({u"distribute"_s}), 1); // The server is running.
        m_server->terminate();
        coordinator.query(u"BEGIN; LOCK outbox; PREPARE TRANSACTION 'blocker'"_s);
        ChildProcess command;
        command.start(serverProgram(), {u"distribute"_s, "--database="_L1 + m_cluster->url()});
        for (QByteArray output; !output.contains("outbox"); output += command.readAll())
            QVERIFY(command.waitForReadyRead());
        if (signal == 0) {
            m_cluster->workers[0].crash();
            m_cluster->workers[0].start();
        } else {
            ::kill(pid_t(command.processId()), signal);
        }
        coordinator.query(u"ROLLBACK PREPARED 'blocker'"_s);
        QVERIFY(command.waitForFinished());
        QVERIFY(signal == SIGKILL ||
                (command.exitCode() == 1 && command.readAllStandardError().contains("the command again")));
        QCOMPARE(coordinator.query(u"SELECT count(*) FROM pg_dist_partition"_s), "0");

        distribute();
        QCOMPARE(
            coordinator.query(
                u"SELECT count(*), count(DISTINCT colocationid), sum(pg_relation_size(logicalrelid)) FROM pg_dist_partition"_s),
            "6|1|0");
        syncAndVerify(signIn(), 3);
        QCOMPARE(m_server->run({u"distribute"_s}), 0);
    }

    void operatorCommandsWork()
    {
        distribute();
        const TestUser bob(m_server->url());
        QCOMPARE(bob.send(newEntry()).status, 201);
        for (const QString &command : {u"webhook add https://127.0.0.1/hook"_s, u"webhook list"_s,
                                       u"webhook remove 1"_s, u"account list"_s, u"purge"_s, u"restored"_s,
                                       u"account remove --yes --username ana"_s, u"check"_s})
            QVERIFY2(m_server->run(command.split(u' ')) == 0, qPrintable(command));
        m_server->terminate();
        const QString file = m_folder->filePath(u"copy.sqlite"_s);
        QCOMPARE(m_server->run({u"copy"_s, "sqlite://"_L1 + file}), 0);
        QCOMPARE(ServerProcess(file).run({u"check"_s}), 0);
        QCOMPARE(m_cluster->coordinator.query(u"SELECT count(*) FROM records"_s), "1");
    }

    void shardMoveDuringUploadLosesNothing()
    {
        distribute();
        const std::size_t source = m_cluster->workerOf(u"ana"_s);
        auto move = std::async(std::launch::async, [&, shard = m_cluster->shardOf(u"ana"_s)] {
            m_cluster->coordinator.query(u"SELECT citus_move_shard_placement(%1, %2, %3)"_s.arg(shard).arg(
                CitusCluster::node(m_cluster->workers[source]),
                CitusCluster::node(m_cluster->workers[1 - source])));
            m_cluster->coordinator.query(
                u"SELECT rebalance_table_shards(rebalance_strategy => 'by_shard_count')"_s);
        });
        int last = 3;
        for (; move.wait_for(std::chrono::seconds(0)) != std::future_status::ready; last += 500) {
            QVERIFY(addValues(*m_laptop, last + 1, last + 500));
            m_laptop->runCli({u"sync"_s});
        }
        QVERIFY(last > 3);
        syncAndVerify(*m_laptop, last);
        syncAndVerify(signIn(), last);
        QCOMPARE(m_server->run({u"check"_s}), 0);
    }

    void deviceRepairsStaleWorkerReplica()
    {
        distribute();
        const std::size_t index = m_cluster->workerOf(u"ana"_s);
        PostgresqlServer replica(&m_cluster->workers[index]);
        replica.stop();
        QVERIFY(addValues(*m_laptop, 4, 20));
        syncAndVerify(*m_laptop, 20);
        const TestUser newerUser = userOnWorker(index);
        m_cluster->workers[index].crash();
        promote(replica);
        m_cluster->coordinator.query(
            u"SELECT citus_update_node(nodeid, %1) FROM pg_dist_node WHERE groupid = %2"_s
                .arg(CitusCluster::node(replica))
                .arg(index + 1));

        QCOMPARE(m_server->run({u"check"_s}), 1);
        WAIT_COMPARE(newerUser.send(readFeed).status, 200);
        QCOMPARE(newerUser.send(newEntry()).status, 201);
        syncAndVerify(*m_laptop, 20);
        syncAndVerify(signIn(), 20);
        QCOMPARE(m_server->run({u"check"_s}), 0);
    }

    void crashDuringCommitIsNotAcknowledged_data()
    {
        QTest::addColumn<bool>("isCoordinator");
        QTest::newRow("coordinator") << true;
        QTest::newRow("worker") << false;
    }

    void crashDuringCommitIsNotAcknowledged()
    {
        QFETCH(const bool, isCoordinator);
        distribute();
        const TestUser user = userOnWorker(0);
        PostgresqlServer &worker = m_cluster->workers[0];
        // The commit on the worker waits until the table "released" has a row.
        worker.query(
            u"SET citus.enable_ddl_propagation = off; SET citus.enable_manual_changes_to_shards = on;"
            " CREATE TABLE released (); CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql AS"
            " 'BEGIN WHILE NOT EXISTS (TABLE released) LOOP PERFORM pg_sleep(0.05); END LOOP; RETURN NULL; "
            "END';"
            " CREATE CONSTRAINT TRIGGER pause AFTER UPDATE ON account_state_%1 INITIALLY DEFERRED"
            " FOR EACH ROW EXECUTE FUNCTION pause()"_s.arg(m_cluster->shardOf(accountId(user))));
        const Request request = newEntry();
        server::RawClient client(m_server->url());
        client.send(user.serialize(request));
        WAIT_COMPARE(worker.query(u"SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"_s),
                     "1");
        PostgresqlServer &victim = isCoordinator ? m_cluster->coordinator : worker;
        victim.crash();
        QCOMPARE(server::problemCode(client.receive()), "OPERATION_IN_PROGRESS");

        victim.start();
        worker.query(u"INSERT INTO released DEFAULT VALUES"_s);
        WAIT_COMPARE(user.send(request).status, 201);
        QCOMPARE(user.send(newEntry()).status, 201);
        QCOMPARE(countEntries(user), 2);
        QCOMPARE(m_server->run({u"check"_s}), 0);
    }

    void restoredCoordinatorRevealsNoEntries()
    {
        distribute();
        PostgresqlServer backup(&m_cluster->coordinator);
        backup.stop();
        const QStringList addWebhook = {u"webhook"_s, u"add"_s, u"https://127.0.0.1:1/hook"_s};
        QCOMPARE(m_server->run(addWebhook), 0);
        QCOMPARE(TestUser(m_server->url()).send(newEntry()).status, 201);
        m_cluster->coordinator.crash();
        promote(backup);
        m_server.emplace(m_cluster->url().replace(m_cluster->coordinator.address(), backup.address()),
                         serverOptions);
        QVERIFY(m_server->start());

        QCOMPARE(m_server->run(addWebhook), 0);
        QCOMPARE(backup.query(u"SELECT count(*) FROM outbox"_s), "0");
        const TestUser newUser(m_server->url());
        QCOMPARE(newUser.send(newEntry()).status, 201);
        QCOMPARE(countEntries(newUser), 1);

        QByteArray output;
        QCOMPARE(m_server->run({u"check"_s}, {}, &output), 1);
        QVERIFY2(output.contains("\"purge\""), output);
        QCOMPARE(m_server->run({u"purge"_s}), 0);
        QCOMPARE(m_server->run({u"check"_s}), 0);
        QCOMPARE(countEntries(newUser), 1);
        syncAndVerify(signIn(), 3);
    }

    void failedWorkerAffectsOnlyItsAccounts_data()
    {
        QTest::addColumn<bool>("isFrozen");
        QTest::newRow("stopped") << false;
        QTest::newRow("frozen") << true;
    }

    void failedWorkerAffectsOnlyItsAccounts()
    {
        QFETCH(const bool, isFrozen);
        distribute();
        const TestUser unaffected = userOnWorker(1);
        std::list<TestUser> affected;
        while (affected.size() < 33) // more than the server has writers
            QCOMPARE(affected.emplace_back(userOnWorker(0)).send(readFeed).status, 200);
        const ScriptedServer receiver({{ScriptedServer::reply(204, {})}});
        QCOMPARE(m_server->run({u"webhook"_s, u"add"_s, u"--allow-private-webhooks"_s,
                                receiver.url(u"/"_s).toString()}),
                 0);

        PostgresqlServer &worker = m_cluster->workers[0];
        isFrozen ? worker.suspend() : worker.stop();
        std::list<server::RawClient> blocked;
        for (const TestUser &user : affected)
            for (const Request &request : {newEntry(), readFeed})
                blocked.emplace_back(m_server->url()).send(user.serialize(request));
        QCOMPARE(unaffected.send(newEntry()).status, 201);
        QCOMPARE(countEntries(unaffected), 1);
        QVERIFY(!isFrozen || !blocked.front().waitForInput(0)); // Neither request has waited for a timeout.
        for (server::RawClient &client : blocked) {
            QCOMPARE(client.receive().status, 503);
            QCOMPARE(unaffected.send(readFeed).status, 200);
        }
        WAIT_COMPARE(receiver.requests().size(), 1);
        QCOMPARE(TestUser(m_server->url()).send(newEntry()).status, 201);
        QCOMPARE(m_server->run({u"session"_s, u"list"_s}), 0);
        QCOMPARE(m_server->run({u"account"_s, u"list"_s}), 0);

        isFrozen ? worker.resume() : worker.start();
        const Request request = newEntry();
        WAIT_COMPARE(affected.front().send(request).status, 201);
        QCOMPARE(countEntries(affected.front()), 1);
        QCOMPARE(m_server->run({u"check"_s}), 0);
    }

private:
    void distribute()
    {
        m_server->terminate();
        QCOMPARE(m_server->run({u"distribute"_s}), 0);
        QVERIFY(m_server->start());
    }

    /// Returns a new device of `ana`.
    Installation signIn() const
    {
        Installation device(m_folder->filePath(QString::fromLatin1(newId())));
        device.runCli({u"sign-in"_s, "--server="_L1 + m_server->url().toString(), u"--username=ana"_s,
                       u"--keep-session-in-file"_s},
                      "a long password\n");
        return device;
    }

    TestUser userOnWorker(std::size_t index) const
    {
        const TestUser user(m_server->url());
        return m_cluster->workerOf(accountId(user)) == index ? user : userOnWorker(index);
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<CitusCluster> m_cluster;
    std::optional<ServerProcess> m_server;
    std::optional<Installation> m_laptop;
};

DAYBOOK_TEST(TestCitus)

} // namespace daybook::tst_citus

#include "tst_citus.moc"
