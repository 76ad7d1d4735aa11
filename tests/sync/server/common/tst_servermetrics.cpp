#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

namespace daybook::tst_servermetrics {

/// The figures for the operator, after things have happened that they count.
class MetricsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_known = TwoPeople::signedUp(); }

    void operationsAreCountedByWhatTheyCameTo_data()
    {
        QTest::addColumn<bool>("inBatch");
        QTest::newRow("alone") << false;
        QTest::newRow("in a batch") << true;
    }

    void operationsAreCountedByWhatTheyCameTo()
    {
        QFETCH(bool, inBatch);
        Conversation conversation(m_known);
        const QList<Step> steps = {create("k1", "1"), create("k1", "1"), create("k1", "2"),
                                   update("k2", "\"1\"", "2"), remove("k3", "\"7\"")};
        QCOMPARE(figure(conversation, "idempotency_requests_total{outcome=\"executed\"}"), 0);
        if (inBatch)
            QCOMPARE(conversation.ask(batchOf(steps, m_known.people[Ann])).status, 200);
        else
            for (const Step &step : steps)
                conversation.ask(conversation.request(step));
        // In a batch nothing new is done to an entry behind the reused key.
        QCOMPARE(figure(conversation, "idempotency_requests_total{outcome=\"executed\"}"), inBatch ? 1 : 3);
        QCOMPARE(figure(conversation, "idempotency_requests_total{outcome=\"refused\"}"), inBatch ? 2 : 0);
        QCOMPARE(figure(conversation, "idempotency_requests_total{outcome=\"replayed\"}"), 1);
        QCOMPARE(figure(conversation, "idempotency_requests_total{outcome=\"conflict\"}"), 1);
        QCOMPARE(figure(conversation, "idempotency_replays_total{operation=\"CREATE_ENTRY\"}"), 1);
        QCOMPARE(figure(conversation, "idempotency_replays_total{operation=\"DELETE_ENTRY\"}"), 0);
        QCOMPARE(figure(conversation, "idempotency_conflicts_total"), 1);
    }

    void requestsAreCountedByRoute()
    {
        Conversation conversation(m_known);
        Metrics &metrics = conversation.service().metrics();
        metrics.answered("GET /livez", 200);
        metrics.answered("GET /livez", 200);
        metrics.took("GET /livez", std::chrono::milliseconds(3));
        metrics.connectionsChanged(7);
        QCOMPARE(figure(conversation, R"(http_requests_total{route="GET /livez",status="200"})"), 2);
        QCOMPARE(
            figure(conversation, R"(http_request_duration_seconds_bucket{route="GET /livez",le="0.0025"})"),
            0);
        QCOMPARE(
            figure(conversation, R"(http_request_duration_seconds_bucket{route="GET /livez",le="0.005"})"),
            1);
        QCOMPARE(figure(conversation, "http_connections"), 7);
    }

    void theWriterIsShown()
    {
        Conversation conversation(m_known);
        conversation.ask(conversation.request(create("k1", "1")));
        QCOMPARE(figure(conversation, "storage_group_size"), 1);
        QCOMPARE(figure(conversation, "storage_writes_waiting"), 0);
    }

private:
    /// -1: it is not told.
    static double figure(Conversation &conversation, const QByteArray &name)
    {
        const ServerReply reply = conversation.ask(jsonRequest("GET", "/metrics", {}));
        for (const QByteArray &line : reply.body.split('\n'))
            if (line.startsWith(name + ' '))
                return line.mid(name.size() + 1).toDouble();
        return -1;
    }

    TwoPeople m_known;
};

DAYBOOK_TEST(MetricsTest)

} // namespace daybook::tst_servermetrics

#include "tst_servermetrics.moc"
