#include "app/server/daybookendpoints.h"
#include "app/server/maintenance/distribution.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/cituscluster.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_distributionkeys {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Verifies that an account needs only its own shard, by locking all other shards.
///
/// Uses Citus if DAYBOOK_TEST_CITUS is set, and otherwise hash partitions, which have the same rule for keys.
class TestDistributionKeys : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void accountUsesOneShard()
    {
        const bool usesCitus = qEnvironmentVariableIsSet("DAYBOOK_TEST_CITUS");
        // A generic plan locks all partitions.
        m_fixture.options.databaseLocation =
            usesCitus ? m_citus.emplace().url()
                      : m_postgresql
                            .emplace(QStringList{u"plan_cache_mode=force_custom_plan"_s,
                                                 u"max_prepared_transactions=1"_s})
                            .createDatabase();
        addDaybookEndpoints(m_fixture.options);
        m_fixture.start();
        const TestAccount ann = signUp(m_fixture, u"ann"_s);
        QVERIFY(m_fixture.service().addWebhook(u"https://example.org/hook"_s, {}));
        m_fixture.stop();
        usesCitus ? distributeAndLock() : partitionAndLock();
        m_fixture.start();

        const auto get = [&ann](const QByteArray &target) {
            return authenticated(jsonRequest("GET", target, {}), ann);
        };
        const std::pair<ServerRequest, int> requests[] = {
            {makeRequest(create("k1", "1"), ann), 201},
            {makeRequest(create("k1", "1"), ann), 201},
            {makeRequest(update("k2", "\"1\"", "2"), ann), 200},
            {makeBatchRequest({remove("k3", "\"2\""), createNote("k4", "{}", entryTwo)}, ann), 200},
            {makeRequest(read(entryTwo).in("notes"), ann), 200},
            {makeRequest(receipt("k3"), ann), 200},
            {makeRequest(receipt("k5"), ann), 404},
            {makeRequest(withdraw("k5"), ann), 404},
            {makeRequest({.method = "POST",
                          .target = "/v1/readings",
                          .key = "k6",
                          .body = "{\"tracker\":\"Weight\",\"value\":72}"},
                         ann),
             201},
            {get("/v1/phone/definitions"), 200},
            {get(overviewTarget(serverDate(m_fixture))), 200},
            {get("/v1/changes"), 200}};
        QByteArray checkpoint;
        for (auto [request, status] : requests) {
            if (!checkpoint.isEmpty())
                request.headers.emplaceBack("Daybook-Checkpoint", checkpoint);
            const ServerResponse response = m_fixture.send(request);
            QVERIFY2(response.status == status, (request.target + response.body).constData());
            checkpoint = headerValue(response, "Daybook-Checkpoint");
        }
        for (const auto age : {0h, 24h * 30, 24h * 400}) {
            m_fixture.clock.advance(age);
            QVERIFY(m_fixture.service().purge());
        }
        if (usesCitus) // Each two-phase commit adds a row.
            QCOMPARE(m_fixture.querySql(u"SELECT count(*) FROM pg_dist_transaction"_s), u"0"_s);
        QVERIFY(m_fixture.service().removeAccount(u"ann"_s));
    }

private:
    void partitionAndLock()
    {
        const auto run = [this](const QString &sql) { return m_postgresql->query(sql, u"daybook1"_s); };
        QString locks;
        for (const char *name : distributedTables) {
            const QLatin1StringView table(name);
            run(u"ALTER TABLE %1 RENAME TO old; CREATE TABLE %1 (LIKE old INCLUDING ALL) PARTITION BY HASH "
                u"(actor_id);"
                " CREATE TABLE %1_even PARTITION OF %1 FOR VALUES WITH (MODULUS 2, REMAINDER 0);"
                " CREATE TABLE %1_odd PARTITION OF %1 FOR VALUES WITH (MODULUS 2, REMAINDER 1);"
                " INSERT INTO %1 TABLE old; DROP TABLE old"_s.arg(table));
            locks += u"LOCK %1_%2;"_s.arg(table,
                                          run(u"TABLE account_state_odd"_s).isEmpty() ? "odd"_L1 : "even"_L1);
        }
        run(u"BEGIN; %1 PREPARE TRANSACTION 'locks'"_s.arg(locks));
    }

    void distributeAndLock()
    {
        QVERIFY(distributeDatabase(m_citus->url(), [](const QString &) {}));
        m_citus->coordinator.query(u"SELECT recover_prepared_transactions()"_s);
        for (const PostgresqlServer &worker : m_citus->workers) {
            const QByteArray shards =
                worker.query(u"SELECT string_agg(shard_name(logicalrelid, shardid), ',') FROM pg_dist_shard "
                             u"JOIN pg_dist_placement USING (shardid)"
                             " JOIN pg_dist_local_group USING (groupid) WHERE shardminvalue <>"
                             " (SELECT shardminvalue FROM pg_dist_shard WHERE shardid = %1)"_s.arg(
                                 m_citus->shardOf(u"ann"_s)));
            worker.query(
                u"BEGIN; SET citus.enable_manual_changes_to_shards = on; LOCK %1; PREPARE TRANSACTION 'locks'"_s
                    .arg(QLatin1StringView(shards)));
        }
    }

    std::optional<PostgresqlServer> m_postgresql;
    std::optional<CitusCluster> m_citus;
    ServiceFixture m_fixture;
};

DAYBOOK_TEST(TestDistributionKeys)

} // namespace daybook::server::tst_distributionkeys

#include "tst_distributionkeys.moc"
