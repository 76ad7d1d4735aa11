#include "sync/network/networktransport.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"
#include "tests/sync/network/faultfixture.h"

#include <QTimer>

namespace daybook::tst_faultinjection {

using Completion = TransportReply::Completion;
using Kind = ClassifiedResponse::Kind;

/// Tests the effect of each fault on a request and the classification of the result.
class TestFaultInjection : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void losesRequests();
    void losesReplies();
    void truncatesReplies();
    void truncatedReplyMatchesRealNetwork_data();
    void truncatedReplyMatchesRealNetwork();
    void endlessReplyTimesOut();
    void timeoutMatchesRealNetwork();
    void corruptsIfMatch();
    void injectsErrorStatus_data();
    void injectsErrorStatus();
    void injectsCaptivePortalPage();
    void delaysReplies();
    void latencyRespectsTimeout();
    void destroyingCallCancelsDelivery();
    void duplicatesRequest();
    void sendsLateRequestAfterItsRetry();
    void outageEndsRequestsInFlightAndOverridesOtherFaults();
};

void TestFaultInjection::losesRequests()
{
    FaultFixture fixture({parseFault("lose-request")});
    fixture.send();
    QVERIFY(fixture.replies.isEmpty());
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.network.requestCount(), 0U);
    QCOMPARE(fixture.lastResponseKind(), Kind::Unknown);
}

void TestFaultInjection::losesReplies()
{
    FaultFixture fixture({parseFault("lose-reply")});
    fixture.send();
    QCOMPARE(fixture.network.requestCount(), 1U);
    fixture.network.respondToLast(problemReply(403, "FORBIDDEN"));
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.lastResponseKind(), Kind::Unknown);

    fixture.send();
    TransportReply notConnected;
    notConnected.completion = Completion::NotConnected; // There is no response to lose.
    fixture.network.respondToLast(notConnected);
    WAIT_COMPARE(fixture.replies.size(), 2);
    QCOMPARE(fixture.lastResponseKind(), Kind::NotReachable);
}

void TestFaultInjection::truncatesReplies()
{
    FaultFixture fixture({parseFault("cut-reply")});
    fixture.send();
    QCOMPARE(fixture.network.requestCount(), 1U); // The request reaches the server.
    fixture.network.respondToLast(serverReply(201, "{}", {{"ETag", "\"1\""}}));
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.lastResponseKind(), Kind::Unexpected);
}

void TestFaultInjection::truncatedReplyMatchesRealNetwork_data()
{
    QTest::addColumn<QByteArray>("truncated"); // The bytes sent before the connection closes.
    QTest::addColumn<TransportReply>("complete");
    const QByteArray head = "HTTP/1.1 201 Created\r\nDaybook-Protocol: 3\r\nContent-Length: 100\r\n\r\n";
    QTest::newRow("in the body") << head + "{\"entry"
                                 << foreignReply(201, QByteArray(100, 'x'),
                                                 {{"Daybook-Protocol", "3"}, {"Content-Length", "100"}});
    QTest::newRow("in the headers") << QByteArray("HTTP/1.1 204 No Content\r\nETag: \"")
                                    << foreignReply(204, {}, {{"ETag", "\"5\""}});
}

void TestFaultInjection::truncatedReplyMatchesRealNetwork()
{
    QFETCH(const QByteArray, truncated);
    QFETCH(const TransportReply, complete);
    ScriptedServer server({ScriptedServer::Step{.bytes = truncated, .closeConnection = true}});
    NetworkTransport network;
    QList<TransportReply> realReplies;
    TransportRequest request = requestTo({});
    request.url = server.url();
    const auto call =
        network.send(request, [&realReplies](const TransportReply &reply) { realReplies.append(reply); });
    WAIT_COMPARE(realReplies.size(), 1);

    FaultFixture fixture({parseFault("cut-reply")});
    fixture.send();
    fixture.network.respondToLast(complete);
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.replies[0].completion, realReplies[0].completion);
    QCOMPARE(fixture.replies[0].status, realReplies[0].status);
    QCOMPARE(fixture.replies[0].headers.size(), realReplies[0].headers.size());
    for (const auto &line : std::as_const(realReplies[0].headers)) // Newer Qt versions lowercase the names.
        QCOMPARE(fixture.replies[0].header(line.first), std::optional(line.second));
    QCOMPARE(fixture.replies[0].body, realReplies[0].body);
}

void TestFaultInjection::endlessReplyTimesOut()
{
    FaultFixture fixture({parseFault("endless-reply")});
    fixture.send(QStringLiteral("/v1/entries"), std::chrono::hours(1)); // Stays pending throughout the test.
    fixture.network.respondToLast(serverReply(201, "{}"));
    fixture.send(QStringLiteral("/v1/entries"), Milliseconds(100));
    QCOMPARE(fixture.network.requestCount(), 2U); // The request reaches the server.
    fixture.network.respondToLast(serverReply(201, "{}"));
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.lastResponseKind(), Kind::Unknown);

    fixture.send();
    TransportReply notConnected;
    notConnected.completion = Completion::NotConnected; // There is no response to delay.
    fixture.network.respondToLast(notConnected);
    WAIT_COMPARE(fixture.replies.size(), 2);
    QCOMPARE(fixture.lastResponseKind(), Kind::NotReachable);
}

void TestFaultInjection::timeoutMatchesRealNetwork()
{
    ScriptedServer server(
        {ScriptedServer::Step{.bytes = "HTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n",
                              .repeatedBytes = "1\r\nx\r\n"}});
    NetworkTransport network;
    QList<TransportReply> realReplies;
    TransportRequest request = requestTo({});
    request.url = server.url();
    request.timeout = Milliseconds(1000);
    const auto call =
        network.send(request, [&realReplies](const TransportReply &reply) { realReplies.append(reply); });
    WAIT_COMPARE(realReplies.size(), 1);

    for (const char *text : {"endless-reply", "latency=60000"}) {
        FaultFixture fixture({parseFault(text)});
        fixture.send(QStringLiteral("/v1/entries"), Milliseconds(50));
        fixture.network.respondToLast(serverReply(201, "{}"));
        WAIT_COMPARE(fixture.replies.size(), 1);
        QCOMPARE(fixture.replies[0].completion, realReplies[0].completion);
        QCOMPARE(fixture.replies[0].status, realReplies[0].status);
        QCOMPARE(fixture.replies[0].headers, realReplies[0].headers);
        QCOMPARE(fixture.replies[0].errorText, realReplies[0].errorText);
    }
}

void TestFaultInjection::corruptsIfMatch()
{
    FaultFixture fixture({parseFault("status=412")});
    fixture.send(); // A create has no If-Match header.
    QVERIFY(fixture.hits.isEmpty());
    TransportRequest update = requestTo(QStringLiteral("/v1/entries/x"));
    update.headers = {{"If-Match", "\"3\""}, {"Idempotency-Key", "k"}};
    fixture.send(update);
    QCOMPARE(fixture.hits.size(), 1);
    const QList<std::pair<QByteArray, QByteArray>> sentHeaders = {{"If-Match", "\"0\""},
                                                                  {"Idempotency-Key", "k"}};
    QCOMPARE(fixture.network.lastRequest().headers, sentHeaders);
    fixture.network.respondToLast(problemReply(412, "VERSION_CONFLICT")); // The server sends the 412 itself.
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.replies[0].status, 412);
}

void TestFaultInjection::injectsErrorStatus_data()
{
    QTest::addColumn<Kind>("kind");
    QTest::newRow("status=400") << Kind::Rejected;
    QTest::newRow("status=401") << Kind::SessionExpired;
    QTest::newRow("status=403") << Kind::Rejected;
    QTest::newRow("status=404") << Kind::Unexpected;
    QTest::newRow("status=409") << Kind::Rejected;
    QTest::newRow("status=409,retry-after=1") << Kind::InProgress;
    QTest::newRow("status=410") << Kind::Unexpected;
    QTest::newRow("status=413") << Kind::Rejected;
    QTest::newRow("status=422") << Kind::Rejected;
    QTest::newRow("status=422,retry-after=1") << Kind::Throttled;
    QTest::newRow("status=425") << Kind::Throttled;
    QTest::newRow("status=429") << Kind::Throttled;
    QTest::newRow("status=500") << Kind::ServerError;
    QTest::newRow("status=502") << Kind::Throttled;
    QTest::newRow("status=503,retry-after=2") << Kind::Throttled;
    QTest::newRow("status=504") << Kind::Throttled;
}

void TestFaultInjection::injectsErrorStatus()
{
    QFETCH(const Kind, kind);
    FaultFixture fixture({parseFault(QTest::currentDataTag())});
    fixture.send();
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.network.requestCount(), 0U);
    QCOMPARE(fixture.lastResponseKind(), kind);
}

void TestFaultInjection::injectsCaptivePortalPage()
{
    FaultFixture fixture({parseFault("html")});
    fixture.send();
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.network.requestCount(), 0U);
    QCOMPARE(fixture.replies.last().status, 200);
    QCOMPARE(fixture.lastResponseKind(), Kind::Unexpected);
}

void TestFaultInjection::delaysReplies()
{
    FaultFixture fixture({parseFault("latency=100"), parseFault("status=403,times=1")});
    qsizetype earlyReplies = -1;
    const QObject context;
    QTimer::singleShot(90, Qt::PreciseTimer, &context, [&] { earlyReplies = fixture.replies.size(); });
    fixture.send();
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(earlyReplies, 0); // Timers fire in the order of their deadlines.
    QCOMPARE(fixture.lastResponseKind(), Kind::Rejected);

    fixture.send();
    fixture.network.respondToLast(problemReply(401, "TOKEN_EXPIRED"));
    QCOMPARE(fixture.replies.size(), 1);
    WAIT_COMPARE(fixture.replies.size(), 2);
    QCOMPARE(fixture.lastResponseKind(), Kind::SessionExpired);
}

void TestFaultInjection::latencyRespectsTimeout()
{
    FaultFixture fixture({parseFault("latency=600000")});
    fixture.send(QStringLiteral("/v1/entries"), Milliseconds(50));
    fixture.network.respondToLast(problemReply(403, "FORBIDDEN"));
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.lastResponseKind(), Kind::Unknown);
}

void TestFaultInjection::destroyingCallCancelsDelivery()
{
    FaultFixture fixture(
        {parseFault("lose-request,times=1"), parseFault("html,times=1"), parseFault("latency=1,times=1")});
    fixture.send(); // Receives latency and lose-request.
    fixture.send(); // Receives html.
    fixture.send(); // Reaches the network.
    fixture.calls.clear();
    QVERIFY(!fixture.network.isInFlight(0));
    FaultFixture laterFixture({parseFault("latency=20")});
    laterFixture.send();
    laterFixture.network.respondToLast(problemReply(403, "FORBIDDEN"));
    WAIT_COMPARE(laterFixture.replies.size(), 1); // The canceled replies would have arrived earlier.
    QVERIFY(fixture.replies.isEmpty());
}

void TestFaultInjection::duplicatesRequest()
{
    FaultFixture fixture({parseFault("duplicate")});
    fixture.send();
    QCOMPARE(fixture.network.inFlightCount(), 2U);
    QCOMPARE(fixture.network.request(1).headers, fixture.network.request(0).headers);
    fixture.network.respond(0, serverReply(201));
    QVERIFY(fixture.replies.isEmpty()); // The copy must not be aborted.
    fixture.network.respond(1, serverReply(409));
    QCOMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.replies[0].status, 201);
    QVERIFY(fixture.exchanges()[1].isCopy && fixture.exchanges()[1].status == 409);
}

void TestFaultInjection::sendsLateRequestAfterItsRetry()
{
    FaultFixture fixture({parseFault("late")});
    fixture.send(QStringLiteral("/original"));
    WAIT_COMPARE(fixture.replies.size(), 1);
    QCOMPARE(fixture.lastResponseKind(), Kind::Unknown);
    fixture.send(requestOfKind(RequestPurpose::Kind::Pull));
    fixture.network.respondToLast(serverReply(200));
    fixture.send(QStringLiteral("/retry"));
    QCOMPARE(fixture.network.requestCount(), 2U);
    fixture.network.respondToLast(serverReply(201));
    QCOMPARE(fixture.network.lastRequest().url.path(), QStringLiteral("/original"));
    fixture.network.respondToLast(serverReply(409));
    QCOMPARE(fixture.replies.last().status, 201);
}

void TestFaultInjection::outageEndsRequestsInFlightAndOverridesOtherFaults()
{
    FaultFixture fixture(QList<Fault>{});
    fixture.send();
    fixture.injector.setFaults({parseFault("lose-reply,times=1"), parseFault("offline")});
    fixture.network.respondToLast(serverReply(201));
    QCOMPARE(fixture.lastResponseKind(), Kind::Unknown);
    fixture.send();
    WAIT_COMPARE(fixture.replies.size(), 2);
    QCOMPARE(fixture.lastResponseKind(), Kind::NotReachable);
    QCOMPARE(fixture.network.requestCount(), 1U);
    QCOMPARE(fixture.injector.faults().size(), 2);
}

DAYBOOK_TEST(TestFaultInjection)

} // namespace daybook::tst_faultinjection

#include "tst_faultinjection.moc"
