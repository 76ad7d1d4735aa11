#include "tests/blackbox/serverundertest.h"
#include "tests/blackbox/testuser.h"
#include "tests/support/testing.h"

#include <QJsonArray>
#include <QSet>

namespace daybook::tst_blackboxidempotency {

namespace {

constexpr int patience = 20'000; // milliseconds; only a failing test waits so long

/// All of \p requests complete at the same moment, each on a connection of its own.
std::vector<Reply> askAtOnce(const QUrl &server, const QList<QByteArray> &requests)
{
    std::vector<std::unique_ptr<RawClient>> clients;
    for (const QByteArray &request : requests) {
        clients.push_back(std::make_unique<RawClient>(server));
        clients.back()->send(request.chopped(1));
    }
    for (qsizetype i = 0; i < requests.size(); ++i)
        clients[static_cast<std::size_t>(i)]->send(requests[i].right(1));
    std::vector<Reply> replies;
    for (const auto &client : clients)
        replies.push_back(client->receive());
    return replies;
}

} // namespace

/// Every operation happens at most once, whatever comes twice, late, together or in other words.
class OperationsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_ann = std::make_unique<Somebody>(m_subject.url());
        m_bob = std::make_unique<Somebody>(m_subject.url());
    }
    void init()
    {
        m_entry = newId();
        m_key = newId();
    }

    void repeatsGetTheFirstReply_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<int>("status");
        QTest::newRow("create") << QByteArray("POST") << 201;
        QTest::newRow("update") << QByteArray("PUT") << 200;
        QTest::newRow("delete") << QByteArray("DELETE") << 204;
        QTest::newRow("refused") << QByteArray("refused") << 412;
    }

    /// Also of a change, whose If-Match is not the current version any more.
    void repeatsGetTheFirstReply()
    {
        QFETCH(QByteArray, method);
        Request request = postEntry(m_entry, m_key, "1.5");
        if (method != "POST") {
            QCOMPARE(m_ann->ask(postEntry(m_entry, newId(), "1")).status, 201);
            request = method == "PUT"      ? putEntry(m_entry, m_key, "1", "2")
                      : method == "DELETE" ? deleteEntry(m_entry, m_key, "1")
                                           : putEntry(m_entry, m_key, "7", "2");
        }
        const Reply first = m_ann->ask(request);
        QTEST(first.status, "status");
        QCOMPARE(first.header("Idempotent-Replayed"), "false");
        for (int i = 0; i < 3; ++i) {
            const Reply again = m_ann->ask(request);
            QCOMPARE(again.status, first.status);
            QCOMPARE(again.body, first.body);
            QCOMPARE(again.header("Idempotent-Replayed"), "true");
            for (const char *name : {"ETag", "Location", "Content-Type", "Idempotency-Expires"})
                QCOMPARE(again.header(name), first.header(name));
        }
    }

    void copiesOnManyConnectionsAreOneOperation()
    {
        constexpr int copies = 100;
        const QByteArray request = m_ann->bytes(postEntry(m_entry, m_key, "1.5"));
        QSet<QByteArray> bodies;
        int executed = 0;
        for (const Reply &reply : askAtOnce(m_subject.url(), QList<QByteArray>(copies, request))) {
            QCOMPARE(reply.status, 201);
            bodies.insert(reply.body);
            executed += reply.header("Idempotent-Replayed") == "false";
        }
        QCOMPARE(bodies.size(), 1);
        QCOMPARE(executed, 1);
        QCOMPARE(m_ann->ask(getEntry(m_entry)).header("ETag"), "\"1\"");
    }

    void aKeyKeepsItsFirstMeaning()
    {
        QCOMPARE(m_ann->ask(postEntry(m_entry, m_key, "1")).status, 201);
        const Reply other = m_ann->ask(postEntry(m_entry, m_key, "2"));
        QCOMPARE(other.status, 409);
        QCOMPARE(code(other), "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        QVERIFY(other.header("Retry-After").isEmpty());
        QCOMPARE(objectIn(other)[QLatin1StringView("differingFields")].toArray(),
                 QJsonArray{QStringLiteral("value")});
        for (const Request &request : {putEntry(m_entry, m_key, "1", "1"), deleteEntry(m_entry, m_key, "1"),
                                       postEntry(newId(), m_key, "1")})
            QCOMPARE(code(m_ann->ask(request)), "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        QCOMPARE(m_ann->ask(postEntry(m_entry, m_key, "1")).header("Idempotent-Replayed"), "true");
        QCOMPARE(m_ann->ask(getEntry(m_entry)).header("ETag"), "\"1\"");
    }

    /// Two meanings of one key at the same time: one of them is done, the other one never.
    void twoMeaningsAtOnceAreOneOperation()
    {
        QList<QByteArray> requests;
        for (int i = 0; i < 20; ++i)
            requests.append(m_ann->bytes(postEntry(m_entry, m_key, QByteArray::number(1 + i % 2))));
        const std::vector<Reply> replies = askAtOnce(m_subject.url(), requests);
        const int winner = replies[0].status == 201 ? 0 : 1;
        for (std::size_t i = 0; i < replies.size(); ++i)
            QCOMPARE(replies[i].status, int(i % 2) == winner ? 201 : 409);
        QCOMPARE(m_ann->ask(getEntry(m_entry)).body, replies[static_cast<std::size_t>(winner)].body);
    }

    void otherWordsAreTheSameRequest_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const auto row = [](const char *name, const char *before, const char *after) {
            QTest::newRow(name) << json(before) << json(after);
        };
        row("zeros", "1.5", "1.500");
        row("exponent", "1.5", "15E-1");
        row("another offset", "09:10:00+09:00", "00:10:00Z");
        row("parts of a millisecond", ":00+09:00", ":00.0009+09:00");
        row("null", "'category':''", "'category':null");
        row("absent", "'category':'',", "");
        row("escaped", "caf\303\251", "\\u0063af\\u00e9");
        row("white space", ",", " ,\r\n\t");
        row("another order", "'schemaVersion':1,'recordedAt':'2026-01-13T09:10:00+09:00'",
            "'recordedAt':'2026-01-13T09:10:00+09:00','schemaVersion':1");
    }

    void otherWordsAreTheSameRequest()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        Request request = postEntry(m_entry, m_key, "1.5");
        const Reply first = m_ann->ask(request);
        QCOMPARE(first.status, 201);
        QVERIFY(request.body.contains(before));
        request.body.replace(before, after);
        request.key = '"' + m_key + '"';
        request.type = "Application/JSON; charset=\"UTF-8\"";
        const Reply again = m_ann->ask(request);
        QCOMPARE(again.header("Idempotent-Replayed"), "true");
        QCOMPARE(again.body, first.body);
    }

    void aKeyBelongsToOnePerson()
    {
        for (Somebody *person : {m_ann.get(), m_bob.get()}) {
            const Reply reply = person->ask(postEntry(m_entry, m_key, person == m_ann.get() ? "1" : "2"));
            QCOMPARE(reply.status, 201);
            QCOMPARE(reply.header("Idempotent-Replayed"), "false");
        }
        QVERIFY(m_ann->ask(getEntry(m_entry)).body.contains("\"value\":1,"));
        QVERIFY(m_bob->ask(getEntry(m_entry)).body.contains("\"value\":2,"));
        Request request = postEntry(newId(), newId(), "1");
        request.lines = m_bob->identity().split('\n').at(1) + '\n'; // two accounts in one request
        QCOMPARE(code(m_ann->ask(request)), "ACCOUNT_HEADER_MISSING");
    }

    void whatHappensInABatchHappensOnce()
    {
        const auto element = [](const Request &request) {
            const QByteArray path = json("','path':'") + request.target;
            return json("{'operationId':'") + request.key + json("','method':'") + request.method + path +
                   json("','body':") + request.body + '}';
        };
        const QByteArray body = json("{'operations':[") + element(postEntry(m_entry, m_key, "1")) + ',' +
                                element(postEntry(m_entry, newId(), "2")) + "]}";
        for (const char *replayed : {"false", "true"}) {
            const Reply reply = m_ann->ask({.target = "/v1/batch", .body = body});
            QCOMPARE(reply.status, 200);
            const QJsonArray results = objectIn(reply)[QLatin1StringView("results")].toArray();
            QCOMPARE(results[0][QLatin1StringView("status")].toInt(), 201);
            QCOMPARE(
                results[0][QLatin1StringView("headers")][QLatin1StringView("Idempotent-Replayed")].toString(),
                QString::fromLatin1(replayed));
            QCOMPARE(results[1][QLatin1StringView("status")].toInt(), 409);
        }
        const Reply alone = m_ann->ask(postEntry(m_entry, m_key, "1"));
        QCOMPARE(alone.status, 201);
        QCOMPARE(alone.header("Idempotent-Replayed"), "true");
    }

    void aLostReplyToARefreshSignsNobodyOut()
    {
        Somebody cem(m_subject.url());
        const QByteArray body = json("{'refreshToken':'") +
                                cem.session()[QLatin1StringView("refreshToken")].toString().toLatin1() +
                                "\"}";
        QCOMPARE(cem.ask({.target = "/v1/sessions/refresh", .body = body}).status, 200); // lost
        const Reply second = cem.ask({.target = "/v1/sessions/refresh", .body = body});
        QCOMPARE(second.status, 200);
        const QByteArray token = objectIn(second)[QLatin1StringView("accessToken")].toString().toLatin1();
        RawClient client(m_subject.url());
        client.send(Request{.method = "GET",
                            .target = "/v1/entries/" + m_entry,
                            .lines = "Authorization: Bearer " + token + "\r\n"}
                        .bytes());
        QCOMPARE(client.receive().status, 404);
    }

    /// The kept reply goes after a second; what was done stays done.
    void lateRepeatsDoNothing()
    {
        Subject forgetful({QStringLiteral("--response-retention"), QStringLiteral("1s")});
        Somebody ann(forgetful.url());
        const Request first = postEntry(m_entry, m_key, "1");
        const Request second = putEntry(m_entry, newId(), "1", "2");
        QCOMPARE(ann.ask(first).status, 201);
        QCOMPARE(ann.ask(second).status, 200);
        QTRY_COMPARE_WITH_TIMEOUT(code(ann.ask(first)), "OPERATION_RESULT_EXPIRED", patience);
        QTRY_VERIFY_WITH_TIMEOUT(ann.ask(second).header("Idempotency-Expires").isEmpty(), patience);
        const Reply confirmed = ann.ask(second);
        QCOMPARE(confirmed.status, 200);
        QCOMPARE(confirmed.header("ETag"), "\"2\"");
        QCOMPARE(code(ann.ask(postEntry(m_entry, m_key, "7"))),
                 "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD");
        QCOMPARE(ann.ask(getEntry(m_entry)).header("ETag"), "\"2\"");
    }

    void nothingSaidIsSecret()
    {
        Subject talkative({QStringLiteral("--log-level"), QStringLiteral("debug")});
        Somebody ann(talkative.url());
        const QByteArray value = "271828.182";
        for (const Request &request :
             {postEntry(m_entry, m_key, value), postEntry(m_entry, m_key, value),
              postEntry(m_entry, m_key, "3"), putEntry(m_entry, newId(), "1", value),
              putEntry(m_entry, newId(), "7", value), getEntry(m_entry),
              Request{.method = "GET", .target = "/v1/entries?note=caf\303\251&key=" + m_key},
              deleteEntry(m_entry, newId(), "2"), Request{.key = newId(), .body = "{\"note\":\"caf\303\251"}})
            ann.ask(request);
        QCOMPARE(
            ann.ask({.target = "/v1/sessions/refresh", .body = "{\"refreshToken\":\"unspeakable token\"}"})
                .status,
            401);
        const Request metrics{.method = "GET", .target = "/metrics"};
        QByteArray figures; // where several processes answer, each tells of its own work
        WAIT_VERIFY((figures += ann.ask(metrics).body)
                        .contains("idempotency_replays_total{operation=\"CREATE_ENTRY\"} 1"));
        const QByteArray said = talkative.end() + figures;
        QVERIFY2(said.contains("VERSION_CONFLICT"), said); // the logs were on
        const QJsonObject session = ann.session();
        const QJsonObject account = session[QLatin1StringView("account")].toObject();
        for (const QJsonValue &secret :
             {session[QLatin1StringView("accessToken")], session[QLatin1StringView("refreshToken")],
              account[QLatin1StringView("accountId")], account[QLatin1StringView("username")]})
            QVERIFY2(!said.contains(secret.toString().toUtf8()), said);
        for (const QByteArray &secret :
             {QByteArray("unspeakable"), QByteArray("caf\303\251"), value, m_key, m_entry})
            QVERIFY2(!said.contains(secret), said);
    }

private:
    Subject m_subject;
    std::unique_ptr<Somebody> m_ann;
    std::unique_ptr<Somebody> m_bob;
    QByteArray m_entry;
    QByteArray m_key;
};

DAYBOOK_TEST(OperationsTest)

} // namespace daybook::tst_blackboxidempotency

#include "tst_blackboxidempotency.moc"
