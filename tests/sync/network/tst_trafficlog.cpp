#include "sync/core/inspection/har.h"
#include "sync/internal/protocol/batchmessages.h"
#include "sync/network/requestbuilder.h"
#include "tests/support/testing.h"
#include "tests/sync/network/faultfixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace daybook::tst_trafficlog {

using namespace Qt::StringLiterals;

/// Tests the contents of the traffic log, and its export as an HTTP Archive.
class TestTrafficLog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void recordsRequestsWithoutFaults()
    {
        FaultFixture fixture(QList<Fault>{});
        fixture.send();
        QVERIFY(!fixture.exchanges().first().duration);
        fixture.clock.advance(Milliseconds(40));
        fixture.network.respondToLast(serverReply(201, "{}", {{"Idempotent-Replayed", "true"}}));
        QCOMPARE(fixture.replies.size(), 1); // The decorator adds no delay.
        fixture.send();
        fixture.calls.clear();

        const QList<HttpExchange> log = fixture.exchanges();
        QCOMPARE(log.size(), 2);
        QCOMPARE(log[0].duration, Milliseconds(40));
        QCOMPARE(log[0].status, 201);
        QCOMPARE(log[0].replayedCount, 1);
        QCOMPARE(log[0].request.body, "{}");
        QVERIFY(log[0].error.isEmpty() && !log[0].isAborted && log[1].isAborted);
    }

    void keepsWithheldResponse()
    {
        FaultFixture fixture({parseFault("lose-reply,times=1")});
        fixture.send();
        fixture.network.respondToLast(serverReply(201, "{}"));
        const HttpExchange exchange = fixture.exchanges().first();
        QCOMPARE(exchange.faults, QList{parseFault("lose-reply")});
        QCOMPARE(exchange.status, 201);
        QVERIFY(!exchange.error.isEmpty());
    }

    void countsReplaysInBatch()
    {
        FaultFixture fixture(QList<Fault>{});
        fixture.send(requestOfKind(RequestPurpose::Kind::Batch));
        const auto result = [](const char *replayed) {
            return BatchResult{u"id"_s, 201, {{"Idempotent-Replayed", replayed}}, "{}"};
        };
        fixture.network.respondToLast(
            serverReply(200, encodeBatchResults({result("true"), result("false"), result("true")})));
        QCOMPARE(fixture.exchanges().first().replayedCount, 2);
    }

    void findsRecordsInPull()
    {
        FaultFixture fixture(QList<Fault>{});
        fixture.send(requestOfKind(RequestPurpose::Kind::Pull));
        const QByteArray otherMembers =
            "\"note\":\"a \\\" b\",\"tracker\":\"4dd2eacd-6a86-4d08-a7ab-fd53a05b8c12\"";
        fixture.network.respondToLast(serverReply(200, "{\"changes\":[{" + otherMembers + ",\"id\":\"" +
                                                           faultTestRecord.toString().toLatin1() + "\"}]}"));
        QCOMPARE(fixture.exchanges().first().purpose.records, QList{faultTestRecord});
    }

    void redactsSecrets_data()
    {
        QTest::addColumn<TransportRequest>("request");
        QTest::addColumn<TransportReply>("reply");
        const QString origin = u"http://server"_s;
        const TransportReply session = serverReply(
            201, R"({"accessToken":"SECRET-1","refreshToken":"SECRET-2"})", {{"Set-Cookie", "a=SECRET"}});
        QTest::newRow("sign-up") << signUpRequest(origin, u"ana"_s, u"SECRET \"quoted\""_s, {}, u"SECRET"_s)
                                 << serverReply(201);
        QTest::newRow("sign-in") << signInRequest(origin, u"ana"_s, u"SECRET"_s, {}) << session;
        QTest::newRow("refresh") << refreshRequest(origin, u"SECRET"_s) << session;
        QTest::newRow("proxy quotes the password") << signInRequest(origin, u"ana"_s, u"SECRET"_s, {})
                                                   << foreignReply(502, "<pre>password=SECRET</pre>");
        QTest::newRow("proxy quotes the password in JSON")
            << signInRequest(origin, u"ana"_s, u"SECRET"_s, {})
            << foreignReply(502, R"({"request":{"body":"SECRET"}})");
        QTest::newRow("proxy quotes the token")
            << receiptRequest({}, {}, u"SECRET"_s)
            << foreignReply(502, "Bearer SECRET", {{"X-Echo", "Bearer SECRET"}});
    }

    void redactsSecrets()
    {
        QFETCH(const TransportRequest, request);
        QFETCH(const TransportReply, reply);
        FaultFixture fixture(QList<Fault>{});
        fixture.send(request);
        fixture.network.respondToLast(reply);
        QCOMPARE(fixture.network.lastRequest().body, request.body);
        QCOMPARE(fixture.replies.first().body, reply.body);
        const QByteArray har = toHar(fixture.exchanges(), HarContent::Complete);
        QVERIFY2(har.contains("[redacted]") && !har.contains("SECRET"), har);
    }

    void exportOmitsUserDataUnlessRequested_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("entry") << QByteArray(R"({"clientEntryId":"kept","value":4711,"note":"4711"})");
        QTest::newRow("fields named like protocol members")
            << QByteArray(R"({"id":"kept","fields":{"status":"4711","id":4711}})");
        QTest::newRow("batch") << QByteArray(
            R"({"operations":[{"operationId":"kept","body":{"category":"4711"}}]})");
        QTest::newRow("conflict") << QByteArray(R"({"code":"kept","current":{"value":4711}})");
        QTest::newRow("changes") << QByteArray(R"({"changes":[{"unknown":[4711]}],"nextCursor":"kept"})");
    }

    void exportOmitsUserDataUnlessRequested()
    {
        QFETCH(const QByteArray, body);
        HttpExchange exchange;
        exchange.request.body = exchange.response.body = body;
        const QByteArray har = toHar({exchange}, HarContent::ProtocolOnly);
        QVERIFY2(har.count("kept") == 2 && !har.contains("4711"), har);
        QCOMPARE(toHar({exchange}, HarContent::Complete).count("4711"), 2 * body.count("4711"));
        exchange.response.body.chop(1); // No longer valid JSON
        QVERIFY(!toHar({exchange}, HarContent::ProtocolOnly).contains("4711"));
    }

    void exportReplacesNameBasedIds()
    {
        const QByteArray random = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        const QByteArray named = QUuid::createUuidV5({}, u"Glucose"_s).toByteArray(QUuid::WithoutBraces);
        HttpExchange exchange;
        exchange.url = QUrl(QString::fromLatin1("/v1/" + named));
        exchange.request.headers = {{"Name", "한글 " + named}, {"Idempotency-Key", random}};
        const QByteArray har = toHar({exchange}, HarContent::ProtocolOnly);
        QVERIFY2(har.contains(random) && !har.contains(named), har);
        QCOMPARE(har.count(har.mid(har.indexOf("/v1/") + 4, named.size())), 2);
        QCOMPARE(toHar({exchange}, HarContent::Complete).count(named), 2);
    }

    void exportHasRequiredHarMembers()
    {
        FaultFixture fixture({parseFault("lose-reply")});
        fixture.send(u"/v1/entries?a=b"_s);
        fixture.network.respondToLast(serverReply(201, "{}"));
        const QJsonObject log =
            QJsonDocument::fromJson(toHar(fixture.exchanges(), HarContent::Complete))[u"log"].toObject();
        QCOMPARE(log[u"version"], u"1.2"_s);
        const QJsonValue entry = log[u"entries"][0];
        const auto members = [](const QJsonValue &object) { return object.toObject().keys().join(u' '); };
        QCOMPARE(members(entry),
                 u"_copy _faults _replayed cache request response startedDateTime time timings"_s);
        QCOMPARE(members(entry[u"request"]),
                 u"bodySize cookies headers headersSize httpVersion method postData queryString url"_s);
        QCOMPARE(
            members(entry[u"response"]),
            u"_error bodySize content cookies headers headersSize httpVersion redirectURL status statusText"_s);
        QCOMPARE(entry[u"startedDateTime"], u"2026-01-13T08:00:00.000Z"_s);
        QCOMPARE(entry[u"_faults"][0], u"lose-reply"_s);
    }

    void dropsOldestExchanges()
    {
        FaultFixture fixture(QList<Fault>{});
        for (int i = 0; i < TrafficLog::maxExchanges + 5; ++i)
            fixture.send();
        fixture.network.respond(0, serverReply(201)); // This request has already been dropped.
        QCOMPARE(fixture.exchanges().size(), TrafficLog::maxExchanges);
        QCOMPARE(fixture.exchanges().first().number, 6);
        QVERIFY(!fixture.exchanges().first().duration);

        for (int i = 0; i < 3; ++i) {
            fixture.send();
            fixture.network.respondToLast(
                serverReply(200, QByteArray(TrafficLog::maxBodyBytes * 2 / 5, 'x')));
        }
        QCOMPARE(fixture.exchanges().size(), 2);
    }

    void responseAfterClearIsNotRecorded()
    {
        FaultFixture fixture(QList<Fault>{});
        fixture.send();
        fixture.injector.log().clear();
        fixture.send();
        fixture.network.respond(0, serverReply(201));
        QCOMPARE(fixture.exchanges().size(), 1);
        QVERIFY(!fixture.exchanges().first().duration);
    }
};

DAYBOOK_TEST(TestTrafficLog)

} // namespace daybook::tst_trafficlog

#include "tst_trafficlog.moc"
