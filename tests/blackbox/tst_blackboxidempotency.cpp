#include "tests/blackbox/serverundertest.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/testing.h"

#include <QJsonArray>
#include <QSet>

namespace daybook::tst_blackboxidempotency {

namespace {

constexpr int timeoutMs = 20'000;

/// Sends each request on its own connection. Withholds the last bytes, so that all requests complete at
/// nearly the same time.
std::vector<server::RawResponse> sendConcurrently(const QUrl &server, const QList<QByteArray> &requests)
{
    std::vector<std::unique_ptr<server::RawClient>> clients;
    for (const QByteArray &request : requests) {
        clients.push_back(std::make_unique<server::RawClient>(server));
        clients.back()->send(request.chopped(1));
    }
    for (qsizetype i = 0; i < requests.size(); ++i)
        clients[static_cast<std::size_t>(i)]->send(requests[i].right(1));
    std::vector<server::RawResponse> replies;
    for (const auto &client : clients)
        replies.push_back(client->receive());
    return replies;
}

} // namespace

/// Verifies that an operation executes at most once, even if it is retried, delayed, sent concurrently or
/// serialized differently.
class TestBlackBoxIdempotency : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_ann = std::make_unique<TestUser>(m_server.url());
        m_bob = std::make_unique<TestUser>(m_server.url());
    }
    void init()
    {
        m_entry = newId();
        m_key = newId();
    }

    void retryReplaysFirstResponse_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<int>("status");
        QTest::newRow("create") << QByteArray("POST") << 201;
        QTest::newRow("update") << QByteArray("PUT") << 200;
        QTest::newRow("delete") << QByteArray("DELETE") << 204;
        QTest::newRow("rejected") << QByteArray("refused") << 412;
    }

    /// This includes updates and deletes, whose If-Match version is outdated by the time of the retry.
    void retryReplaysFirstResponse()
    {
        QFETCH(QByteArray, method);
        Request request = postEntry(m_entry, m_key, "1.5");
        if (method != "POST") {
            QCOMPARE(m_ann->send(postEntry(m_entry, newId(), "1")).status, 201);
            request = method == "PUT"      ? putEntry(m_entry, m_key, "1", "2")
                      : method == "DELETE" ? deleteEntry(m_entry, m_key, "1")
                                           : putEntry(m_entry, m_key, "7", "2");
        }
        const server::RawResponse first = m_ann->send(request);
        QTEST(first.status, "status");
        QCOMPARE(first.header("Idempotent-Replayed"), "false");
        for (int i = 0; i < 3; ++i) {
            const server::RawResponse replay = m_ann->send(request);
            QCOMPARE(replay.status, first.status);
            QCOMPARE(replay.body, first.body);
            QCOMPARE(replay.header("Idempotent-Replayed"), "true");
            for (const char *name : {"ETag", "Location", "Content-Type", "Idempotency-Expires"})
                QCOMPARE(replay.header(name), first.header(name));
        }
    }

    void concurrentDuplicatesExecuteOnce()
    {
        constexpr int copies = 100;
        const QByteArray request = m_ann->serialize(postEntry(m_entry, m_key, "1.5"));
        QSet<QByteArray> bodies;
        int executed = 0;
        for (const server::RawResponse &reply :
             sendConcurrently(m_server.url(), QList<QByteArray>(copies, request))) {
            QCOMPARE(reply.status, 201);
            bodies.insert(reply.body);
            executed += reply.header("Idempotent-Replayed") == "false";
        }
        QCOMPARE(bodies.size(), 1);
        QCOMPARE(executed, 1);
        QCOMPARE(m_ann->send(getEntry(m_entry)).header("ETag"), "\"1\"");
    }

    void rejectsKeyReuseWithDifferentPayload()
    {
        QCOMPARE(m_ann->send(postEntry(m_entry, m_key, "1")).status, 201);
        const server::RawResponse other = m_ann->send(postEntry(m_entry, m_key, "2"));
        QCOMPARE(other.status, 409);
        QCOMPARE(server::problemCode(other), "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        QVERIFY(other.header("Retry-After").isEmpty());
        QCOMPARE(jsonBody(other)[QLatin1StringView("differingFields")].toArray(),
                 QJsonArray{QStringLiteral("values")});
        for (const Request &request : {putEntry(m_entry, m_key, "1", "1"), deleteEntry(m_entry, m_key, "1"),
                                       postEntry(newId(), m_key, "1")})
            QCOMPARE(server::problemCode(m_ann->send(request)),
                     "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        QCOMPARE(m_ann->send(postEntry(m_entry, m_key, "1")).header("Idempotent-Replayed"), "true");
        QCOMPARE(m_ann->send(getEntry(m_entry)).header("ETag"), "\"1\"");
    }

    /// If two payloads race with the same key, one is executed and the other is always rejected.
    void concurrentKeyReuseExecutesOnePayload()
    {
        QList<QByteArray> requests;
        for (int i = 0; i < 20; ++i)
            requests.append(m_ann->serialize(postEntry(m_entry, m_key, QByteArray::number(1 + i % 2))));
        const std::vector<server::RawResponse> replies = sendConcurrently(m_server.url(), requests);
        const int winner = replies[0].status == 201 ? 0 : 1;
        for (std::size_t i = 0; i < replies.size(); ++i)
            QCOMPARE(replies[i].status, int(i % 2) == winner ? 201 : 409);
        QCOMPARE(m_ann->send(getEntry(m_entry)).body, replies[static_cast<std::size_t>(winner)].body);
    }

    void equivalentJsonIsReplayed_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const auto row = [](const char *name, const char *before, const char *after) {
            QTest::newRow(name) << singleQuotedJson(before) << singleQuotedJson(after);
        };
        row("zeros", "1.5", "1.500");
        row("exponent", "1.5", "15E-1");
        row("sub-millisecond digits", ":00+09:00", ":00.0009+09:00");
        row("null", "'label':''", "'label':null");
        row("absent", "'label':'',", "");
        row("escaped", "caf\303\251", "\\u0063af\\u00e9");
        row("white space", ",", " ,\r\n\t");
        row("member order", "'label':'','note':'caf\303\251'", "'note':'caf\303\251','label':''");
    }

    void equivalentJsonIsReplayed()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        Request request = postEntry(m_entry, m_key, "1.5");
        const server::RawResponse first = m_ann->send(request);
        QCOMPARE(first.status, 201);
        QVERIFY(request.body.contains(before));
        request.body.replace(before, after);
        request.key = '"' + m_key + '"';
        request.contentType = "Application/JSON; charset=\"UTF-8\"";
        const server::RawResponse replay = m_ann->send(request);
        QCOMPARE(replay.header("Idempotent-Replayed"), "true");
        QCOMPARE(replay.body, first.body);
    }

    void idempotencyKeyIsScopedToAccount()
    {
        for (TestUser *user : {m_ann.get(), m_bob.get()}) {
            const server::RawResponse reply =
                user->send(postEntry(m_entry, m_key, user == m_ann.get() ? "1" : "2"));
            QCOMPARE(reply.status, 201);
            QCOMPARE(reply.header("Idempotent-Replayed"), "false");
        }
        QVERIFY(m_ann->send(getEntry(m_entry)).body.contains("\"number\":1}"));
        QVERIFY(m_bob->send(getEntry(m_entry)).body.contains("\"number\":2}"));
        Request request = postEntry(newId(), newId(), "1");
        request.extraHeaders = m_bob->authHeaders().split('\n').at(1) + '\n'; // two accounts in one request
        QCOMPARE(server::problemCode(m_ann->send(request)), "ACCOUNT_HEADER_MISSING");
    }

    void batchedOperationsExecuteOnce()
    {
        const auto element = [](const Request &request) {
            const QByteArray path = singleQuotedJson("','path':'") + request.target;
            return singleQuotedJson("{'operationId':'") + request.key + singleQuotedJson("','method':'") +
                   request.method + path + singleQuotedJson("','body':") + request.body + '}';
        };
        const QByteArray body = singleQuotedJson("{'operations':[") +
                                element(postEntry(m_entry, m_key, "1")) + ',' +
                                element(postEntry(m_entry, newId(), "2")) + "]}";
        for (const char *replayed : {"false", "true"}) {
            const server::RawResponse reply = m_ann->send({.target = "/v1/batch", .body = body});
            QCOMPARE(reply.status, 200);
            const QJsonArray results = jsonBody(reply)[QLatin1StringView("results")].toArray();
            QCOMPARE(results[0][QLatin1StringView("status")].toInt(), 201);
            QCOMPARE(
                results[0][QLatin1StringView("headers")][QLatin1StringView("Idempotent-Replayed")].toString(),
                QString::fromLatin1(replayed));
            QCOMPARE(results[1][QLatin1StringView("status")].toInt(), 409);
        }
        const server::RawResponse single = m_ann->send(postEntry(m_entry, m_key, "1"));
        QCOMPARE(single.status, 201);
        QCOMPARE(single.header("Idempotent-Replayed"), "true");
    }

    void lostRefreshResponseKeepsSession()
    {
        TestUser user(m_server.url());
        const QByteArray body = singleQuotedJson("{'refreshToken':'") +
                                user.session()[QLatin1StringView("refreshToken")].toString().toLatin1() +
                                "\"}";
        // Ignore the new tokens, as if the response had been lost.
        QCOMPARE(user.send({.target = "/v1/sessions/refresh", .body = body}).status, 200);
        const server::RawResponse second = user.send({.target = "/v1/sessions/refresh", .body = body});
        QCOMPARE(second.status, 200);
        const QByteArray token = jsonBody(second)[QLatin1StringView("accessToken")].toString().toLatin1();
        server::RawClient client(m_server.url());
        client.send(Request{.method = "GET",
                            .target = "/v1/collections/entries/records/" + m_entry,
                            .extraHeaders = "Authorization: Bearer " + token + "\r\n"}
                        .toBytes());
        QCOMPARE(client.receive().status, 404);
    }

    /// The stored response expires after one second, but the key is still recognized.
    void retryAfterRetentionIsNotExecuted()
    {
        ServerUnderTest server({QStringLiteral("--response-retention"), QStringLiteral("1s")});
        TestUser ann(server.url());
        const Request first = postEntry(m_entry, m_key, "1");
        const Request second = putEntry(m_entry, newId(), "1", "2");
        QCOMPARE(ann.send(first).status, 201);
        QCOMPARE(ann.send(second).status, 200);
        QTRY_COMPARE_WITH_TIMEOUT(server::problemCode(ann.send(first)), "OPERATION_RESULT_EXPIRED",
                                  timeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(ann.send(second).header("Idempotency-Expires").isEmpty(), timeoutMs);
        const server::RawResponse confirmed = ann.send(second);
        QCOMPARE(confirmed.status, 200);
        QCOMPARE(confirmed.header("ETag"), "\"2\"");
        QCOMPARE(server::problemCode(ann.send(postEntry(m_entry, m_key, "7"))),
                 "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        QCOMPARE(ann.send(getEntry(m_entry)).header("ETag"), "\"2\"");
    }

    void logsAndMetricsContainNoSecrets()
    {
        ServerUnderTest server({QStringLiteral("--log-level"), QStringLiteral("debug")});
        TestUser ann(server.url());
        const QByteArray value = "271828.182";
        for (const Request &request :
             {postEntry(m_entry, m_key, value), postEntry(m_entry, m_key, value),
              postEntry(m_entry, m_key, "3"), putEntry(m_entry, newId(), "1", value),
              putEntry(m_entry, newId(), "7", value), getEntry(m_entry),
              Request{.method = "GET",
              .target = "/v1/collections/entries/records?note=caf\303\251&key=" + m_key},
              deleteEntry(m_entry, newId(), "2"), Request{.key = newId(), .body = "{\"note\":\"caf\303\251"}})
            ann.send(request);
        QCOMPARE(
            ann.send({.target = "/v1/sessions/refresh", .body = "{\"refreshToken\":\"unspeakable token\"}"})
                .status,
            401);
        const Request metrics{.method = "GET", .target = "/metrics"};
        QByteArray metricsText; // Metrics are per process, so collect responses until the replay appears.
        WAIT_VERIFY((metricsText += ann.send(metrics).body)
                        .contains("idempotency_replays_total{operation=\"CREATE_ENTRY\"} 1"));
        const QByteArray output = server.stop() + metricsText;
        QVERIFY2(output.contains("VERSION_CONFLICT"), output); // Proves that logging was enabled.
        const QJsonObject session = ann.session();
        const QJsonObject account = session[QLatin1StringView("account")].toObject();
        for (const QJsonValue &secret :
             {session[QLatin1StringView("accessToken")], session[QLatin1StringView("refreshToken")],
              account[QLatin1StringView("accountId")], account[QLatin1StringView("username")]})
            QVERIFY2(!output.contains(secret.toString().toUtf8()), output);
        for (const QByteArray &secret :
             {QByteArray("unspeakable"), QByteArray("caf\303\251"), value, m_key, m_entry})
            QVERIFY2(!output.contains(secret), output);
    }

private:
    ServerUnderTest m_server;
    std::unique_ptr<TestUser> m_ann;
    std::unique_ptr<TestUser> m_bob;
    QByteArray m_entry;
    QByteArray m_key;
};

DAYBOOK_TEST(TestBlackBoxIdempotency)

} // namespace daybook::tst_blackboxidempotency

#include "tst_blackboxidempotency.moc"
