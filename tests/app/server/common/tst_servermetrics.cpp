#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_servermetrics {

/// Tests the values that `GET /metrics` reports.
class TestServerMetrics : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeedDatabase::build(); }

    void countsOperationsByOutcome_data()
    {
        QTest::addColumn<bool>("inBatch");
        QTest::newRow("standalone") << false;
        QTest::newRow("in a batch") << true;
    }

    void countsOperationsByOutcome()
    {
        QFETCH(bool, inBatch);
        TwoUserService fixture(m_seed);
        const QList<Step> steps = {create("k1", "1"), create("k1", "1"), create("k1", "2"),
                                   update("k2", "\"1\"", "2"), remove("k3", "\"7\"")};
        QCOMPARE(metricValue(fixture, "idempotency_requests_total{outcome=\"executed\"}"), 0);
        if (inBatch)
            QCOMPARE(fixture.send(makeBatchRequest(steps, m_seed.accounts[Ann])).status, 200);
        else
            for (const Step &step : steps)
                fixture.send(fixture.request(step));
        // In a batch, the reused key blocks the later operations on the entry.
        QCOMPARE(metricValue(fixture, "idempotency_requests_total{outcome=\"executed\"}"), inBatch ? 1 : 3);
        QCOMPARE(metricValue(fixture, "idempotency_requests_total{outcome=\"refused\"}"), inBatch ? 2 : 0);
        QCOMPARE(metricValue(fixture, "idempotency_requests_total{outcome=\"replayed\"}"), 1);
        QCOMPARE(metricValue(fixture, "idempotency_requests_total{outcome=\"conflict\"}"), 1);
        QCOMPARE(metricValue(fixture, "idempotency_replays_total{operation=\"CREATE_ENTRY\"}"), 1);
        QCOMPARE(metricValue(fixture, "idempotency_replays_total{operation=\"DELETE_ENTRY\"}"), 0);
        QCOMPARE(metricValue(fixture, "idempotency_conflicts_total"), 1);
    }

    void countsRequestsByRoute()
    {
        TwoUserService fixture(m_seed);
        Metrics &metrics = fixture.service().metrics();
        metrics.recordResponse("GET /livez", 200);
        metrics.recordResponse("GET /livez", 200);
        metrics.recordDuration("GET /livez", std::chrono::milliseconds(3));
        metrics.setConnectionCount(7);
        QCOMPARE(metricValue(fixture, R"(http_requests_total{route="GET /livez",status="200"})"), 2);
        QCOMPARE(
            metricValue(fixture, R"(http_request_duration_seconds_bucket{route="GET /livez",le="0.0025"})"),
            0);
        QCOMPARE(
            metricValue(fixture, R"(http_request_duration_seconds_bucket{route="GET /livez",le="0.005"})"),
            1);
        QCOMPARE(metricValue(fixture, "http_connections"), 7);
    }

    void reportsWriterLoad()
    {
        TwoUserService fixture(m_seed);
        fixture.send(fixture.request(create("k1", "1")));
        QCOMPARE(metricValue(fixture, "storage_group_size"), 1);
        QCOMPARE(metricValue(fixture, "storage_writes_waiting"), 0);
    }

private:
    /// Returns -1 if the metric is missing.
    static double metricValue(TwoUserService &fixture, const QByteArray &name)
    {
        const ServerResponse response = fixture.send(jsonRequest("GET", "/metrics", {}));
        for (const QByteArray &line : response.body.split('\n'))
            if (line.startsWith(name + ' '))
                return line.mid(name.size() + 1).toDouble();
        return -1;
    }

    SeedDatabase m_seed;
};

DAYBOOK_TEST(TestServerMetrics)

} // namespace daybook::server::tst_servermetrics

#include "tst_servermetrics.moc"
