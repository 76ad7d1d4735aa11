#include "sync/client/network/networktransport.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"
#include "tests/sync/client/network/faultfixture.h"

#include <QTimer>

namespace daybook::tst_faultinjection {

using End = TransportReply::End;
using Kind = Verdict::Kind;

/// What faults do to a request, and what the client makes of it.
class TestFaultInjection : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void losesRequests();
    void losesReplies();
    void cutsReplies();
    void cutsAsTheRealNetworkReportsIt_data();
    void cutsAsTheRealNetworkReportsIt();
    void repliesWithoutEnd();
    void lateAsTheRealNetworkReportsIt();
    void spoilsIfMatch();
    void refuses_data();
    void refuses();
    void showsAPage();
    void delays();
    void latencyKeepsTheDeadline();
    void destroyingTheCallTakesTheReplyBack();
};

void TestFaultInjection::losesRequests()
{
    FaultLab lab({fault("lose-request")});
    lab.send();
    QVERIFY(lab.replies.isEmpty());
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.network.count(), 0U);
    QCOMPARE(lab.verdict(), Kind::Unknown);
}

void TestFaultInjection::losesReplies()
{
    FaultLab lab({fault("lose-reply")});
    lab.send();
    QCOMPARE(lab.network.count(), 1U);
    lab.network.answerLast(problemReply(403, "FORBIDDEN"));
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.verdict(), Kind::Unknown);

    lab.send();
    TransportReply notConnected;
    notConnected.end = End::NotConnected; // nothing to lose
    lab.network.answerLast(notConnected);
    WAIT_COMPARE(lab.replies.size(), 2);
    QCOMPARE(lab.verdict(), Kind::NotReachable);
}

void TestFaultInjection::cutsReplies()
{
    FaultLab lab({fault("cut-reply")});
    lab.send();
    QCOMPARE(lab.network.count(), 1U); // the server acts
    lab.network.answerLast(ownReply(201, "{}", {{"ETag", "\"1\""}}));
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.verdict(), Kind::Unexpected);
}

void TestFaultInjection::cutsAsTheRealNetworkReportsIt_data()
{
    QTest::addColumn<QByteArray>("cut"); // what came before the connection broke
    QTest::addColumn<TransportReply>("whole");
    const QByteArray head = "HTTP/1.1 201 Created\r\nDaybook-Protocol: 1\r\nContent-Length: 100\r\n\r\n";
    QTest::newRow("in the body") << head + "{\"entry"
                                 << foreignReply(201, QByteArray(100, 'x'),
                                                 {{"Daybook-Protocol", "1"}, {"Content-Length", "100"}});
    QTest::newRow("in the headers") << QByteArray("HTTP/1.1 204 No Content\r\nETag: \"")
                                    << foreignReply(204, {}, {{"ETag", "\"5\""}});
}

void TestFaultInjection::cutsAsTheRealNetworkReportsIt()
{
    QFETCH(const QByteArray, cut);
    QFETCH(const TransportReply, whole);
    ScriptedServer server({ScriptedServer::Step{.bytes = cut, .closes = true}});
    NetworkTransport network;
    QList<TransportReply> real;
    TransportRequest request = requestTo({});
    request.url = server.url();
    const auto call = network.send(request, [&real](const TransportReply &reply) { real.append(reply); });
    WAIT_COMPARE(real.size(), 1);

    FaultLab lab({fault("cut-reply")});
    lab.send();
    lab.network.answerLast(whole);
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.replies[0].end, real[0].end);
    QCOMPARE(lab.replies[0].status, real[0].status);
    QCOMPARE(lab.replies[0].headers.size(), real[0].headers.size());
    for (const auto &line : std::as_const(real[0].headers)) // Newer Qt versions lowercase the names.
        QCOMPARE(lab.replies[0].header(line.first), std::optional(line.second));
    QCOMPARE(lab.replies[0].body, real[0].body);
}

void TestFaultInjection::repliesWithoutEnd()
{
    FaultLab lab({fault("endless-reply")});
    lab.send(QStringLiteral("/v1/entries"), std::chrono::hours(1)); // stays pending throughout the test
    lab.network.answerLast(ownReply(201, "{}"));
    lab.send(QStringLiteral("/v1/entries"), Milliseconds(100));
    QCOMPARE(lab.network.count(), 2U); // the server acts
    lab.network.answerLast(ownReply(201, "{}"));
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.verdict(), Kind::Unknown);

    lab.send();
    TransportReply notConnected;
    notConnected.end = End::NotConnected; // there is no reply that could go on for ever
    lab.network.answerLast(notConnected);
    WAIT_COMPARE(lab.replies.size(), 2);
    QCOMPARE(lab.verdict(), Kind::NotReachable);
}

void TestFaultInjection::lateAsTheRealNetworkReportsIt()
{
    ScriptedServer server({ScriptedServer::Step{
        .bytes = "HTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n", .drip = "1\r\nx\r\n"}});
    NetworkTransport network;
    QList<TransportReply> real;
    TransportRequest request = requestTo({});
    request.url = server.url();
    request.deadline = Milliseconds(1000);
    const auto call = network.send(request, [&real](const TransportReply &reply) { real.append(reply); });
    WAIT_COMPARE(real.size(), 1);

    for (const char *text : {"endless-reply", "latency=60000"}) {
        FaultLab lab({fault(text)});
        lab.send(QStringLiteral("/v1/entries"), Milliseconds(50));
        lab.network.answerLast(ownReply(201, "{}"));
        WAIT_COMPARE(lab.replies.size(), 1);
        QCOMPARE(lab.replies[0].end, real[0].end);
        QCOMPARE(lab.replies[0].status, real[0].status);
        QCOMPARE(lab.replies[0].headers, real[0].headers);
        QCOMPARE(lab.replies[0].errorText, real[0].errorText);
    }
}

void TestFaultInjection::spoilsIfMatch()
{
    FaultLab lab({fault("status=412")});
    lab.send(); // a create has no version to be wrong about
    QVERIFY(lab.hits.isEmpty());
    TransportRequest update = requestTo(QStringLiteral("/v1/entries/x"));
    update.headers = {{"If-Match", "\"3\""}, {"Idempotency-Key", "k"}};
    lab.send(update);
    QCOMPARE(lab.hits.size(), 1);
    const QList<std::pair<QByteArray, QByteArray>> sent = {{"If-Match", "\"0\""}, {"Idempotency-Key", "k"}};
    QCOMPARE(lab.network.last().headers, sent);
    lab.network.answerLast(problemReply(412, "VERSION_CONFLICT")); // the server's own word
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.replies[0].status, 412);
}

void TestFaultInjection::refuses_data()
{
    QTest::addColumn<Kind>("kind");
    QTest::newRow("status=400") << Kind::Refused;
    QTest::newRow("status=401") << Kind::SessionExpired;
    QTest::newRow("status=403") << Kind::Refused;
    QTest::newRow("status=404") << Kind::Unexpected;
    QTest::newRow("status=409") << Kind::Refused;
    QTest::newRow("status=409,retry-after=1") << Kind::InProgress;
    QTest::newRow("status=410") << Kind::Unexpected;
    QTest::newRow("status=413") << Kind::Refused;
    QTest::newRow("status=422") << Kind::Refused;
    QTest::newRow("status=422,retry-after=1") << Kind::AccountBlocked;
    QTest::newRow("status=425") << Kind::AccountBlocked;
    QTest::newRow("status=429") << Kind::AccountBlocked;
    QTest::newRow("status=500") << Kind::ServerError;
    QTest::newRow("status=502") << Kind::AccountBlocked;
    QTest::newRow("status=503,retry-after=2") << Kind::AccountBlocked;
    QTest::newRow("status=504") << Kind::AccountBlocked;
}

void TestFaultInjection::refuses()
{
    QFETCH(const Kind, kind);
    FaultLab lab({fault(QTest::currentDataTag())});
    lab.send();
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.network.count(), 0U);
    QCOMPARE(lab.verdict(), kind);
}

void TestFaultInjection::showsAPage()
{
    FaultLab lab({fault("html")});
    lab.send();
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.network.count(), 0U);
    QCOMPARE(lab.replies.last().status, 200);
    QCOMPARE(lab.verdict(), Kind::Unexpected);
}

void TestFaultInjection::delays()
{
    FaultLab lab({fault("latency=100"), fault("status=403,times=1")});
    qsizetype earlyReplies = -1;
    const QObject context;
    QTimer::singleShot(90, Qt::PreciseTimer, &context, [&] { earlyReplies = lab.replies.size(); });
    lab.send();
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(earlyReplies, 0); // timers fire in the order of their deadlines
    QCOMPARE(lab.verdict(), Kind::Refused);

    lab.send();
    lab.network.answerLast(problemReply(401, "TOKEN_EXPIRED"));
    QCOMPARE(lab.replies.size(), 1);
    WAIT_COMPARE(lab.replies.size(), 2);
    QCOMPARE(lab.verdict(), Kind::SessionExpired);
}

void TestFaultInjection::latencyKeepsTheDeadline()
{
    FaultLab lab({fault("latency=600000")});
    lab.send(QStringLiteral("/v1/entries"), Milliseconds(50));
    lab.network.answerLast(problemReply(403, "FORBIDDEN"));
    WAIT_COMPARE(lab.replies.size(), 1);
    QCOMPARE(lab.verdict(), Kind::Unknown);
}

void TestFaultInjection::destroyingTheCallTakesTheReplyBack()
{
    FaultLab lab({fault("lose-request,times=1"), fault("html,times=1"), fault("latency=1,times=1")});
    lab.send(); // latency and lose-request
    lab.send(); // html
    lab.send(); // to the network
    lab.calls.clear();
    QVERIFY(!lab.network.isOpen(0));
    FaultLab after({fault("latency=20")});
    after.send();
    after.network.answerLast(problemReply(403, "FORBIDDEN"));
    WAIT_COMPARE(after.replies.size(), 1); // later than anything of the first would have come
    QVERIFY(lab.replies.isEmpty());
}

DAYBOOK_TEST(TestFaultInjection)

} // namespace daybook::tst_faultinjection

#include "tst_faultinjection.moc"
