#include "sync/protocol/batchmessages.h"
#include "sync/server/api/router.h"
#include "sync/server/records/changecursor.h"
#include "sync/server/webhooks/webhookdispatcher.h"
#include "tests/support/testing.h"
#include "tests/sync/server/api/openapidocument.h"
#include "tests/sync/server/twouserservice.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

namespace daybook::tst_openapi {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

/// Whether the server's reader takes a body.
using Accepts = std::function<bool(const QByteArray &)>;

template<typename T>
Accepts accepts(Decoded<T> (*decode)(const QByteArray &))
{
    return [decode](const QByteArray &body) { return std::holds_alternative<T>(decode(body)); };
}

bool acceptsBatch(const QByteArray &body)
{
    const auto batch = decodeBatch(body);
    const auto *elements = std::get_if<std::vector<BatchElement>>(&batch);
    return elements && !elements->empty() && !elements->front().problem &&
           !elements->front().operation.operationId.isNull();
}

bool acceptsOperation(const QByteArray &element)
{
    return acceptsBatch("{\"operations\":[" + element + "]}");
}

QByteArray json(const QJsonObject &object) { return QJsonDocument(object).toJson(QJsonDocument::Compact); }

/// \p request with that header line instead of its own; without it where \p value is null.
ServerRequest with(ServerRequest request, const char *name, const QByteArray &value)
{
    request.headers.removeIf([name](const auto &line) { return line.first == name; });
    if (!value.isNull())
        request.headers.emplaceBack(name, value);
    return request;
}

ServerRequest withBody(ServerRequest request, const QByteArray &body)
{
    request.body = body;
    return request;
}

/// What is wrong with a request independently of what it asks for.
QList<ServerRequest> spoiled(const ServerRequest &request, const Person &expired)
{
    QList<ServerRequest> all;
    const auto has = [&request](const char *name) { return !request.headerLines(name).isEmpty(); };
    if (has("Authorization"))
        all += {with(request, "Authorization", {}),
                with(request, "Authorization", "Bearer " + expired.accessToken),
                with(request, "Daybook-Account", ""), with(request, "Daybook-Account", "another")};
    if (has("Idempotency-Key"))
        all += {with(request, "Idempotency-Key", {}), with(request, "Idempotency-Key", "a b")};
    if (has("If-Match"))
        all += {with(request, "If-Match", {}), with(request, "If-Match", "1")};
    if (!request.body.isEmpty())
        all += {with(request, "Content-Type", "text/plain"), withBody(request, "{"), withBody(request, "[]"),
                withBody(request,
                         QByteArray(request.body).replace("\"schemaVersion\":1", "\"schemaVersion\":2"))};
    return all;
}

} // namespace

/// The description is held against the server, so that neither changes without the other.
class OpenApiTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_fixture.start();
        const ServerReply reply = m_fixture.ask(jsonRequest("GET", "/openapi.json", {}));
        QCOMPARE(reply.status, 200);
        m_api = std::make_unique<ApiDescription>(reply.body);
        QCOMPARE(m_api->brokenReferences(), QStringList());
    }

    void operationsAreTheRoutes()
    {
        QStringList routes;
        for (const QByteArray &route : allEndpoints())
            routes.append(QString::fromLatin1(route));
        routes.sort();
        QStringList operations = m_api->operations();
        operations.sort();
        QCOMPARE(operations, routes);
    }

    void codesAreThoseOfTheProtocol()
    {
        const QJsonArray codes = m_api->schema(u"Problem"_s)["properties"_L1]["code"_L1]["enum"_L1].toArray();
        qsizetype count = 0;
        for (int code = 0; code <= int(ProblemCode::StorageUnavailable); ++code, ++count)
            QCOMPARE(codes[code].toString(), QString(info(ProblemCode(code)).name));
        QCOMPARE(codes.size(), count);
        for (const QString &reply : m_api->replies())
            if (const QStringList codeOfReply = codesIn(reply); !codeOfReply.isEmpty())
                QCOMPARE(reply.section(u' ', 2, 2).toInt(),
                         info(*problemCodeFromName(codeOfReply.first())).status);
    }

    void requestsAreReadAsDescribed_data()
    {
        QTest::addColumn<QByteArray>("written"); // by the client, with all it can say
        QTest::addColumn<Accepts>("isAccepted");

        const EntryFields fields{*DecimalValue::fromJsonNumber("1.5"),
                                 *RecordedAt::fromRfc3339("2026-01-13T09:10:00+09:00"), u"c"_s, u"n"_s};
        const auto id = *ClientEntryId::fromString(QString::fromLatin1(entryOne));
        QTest::newRow("NewEntry") << encodeCreateEntry(id, fields) << accepts(decodeCreateEntry);
        QTest::newRow("EntryChange") << encodeUpdateEntry(fields) << accepts(decodeUpdateEntry);
        QTest::newRow("SignUp") << encodeSignUp({u"ann"_s, u"a long secret"_s, u"Ann"_s})
                                << accepts(decodeSignUp);
        QTest::newRow("SignIn") << encodeSignIn({u"ann"_s, u"a long secret"_s, u"desk"_s})
                                << accepts(decodeSignIn);
        QTest::newRow("Refresh") << encodeRefresh(u"token"_s) << accepts(decodeRefresh);
        QTest::newRow("PasswordChange") << encodePasswordChange({u"a long secret"_s, u"another secret"_s})
                                        << accepts(decodePasswordChange);
        const QByteArray batch = encodeBatch({{u"key"_s, "PUT", "/v1/entries/" + entryOne, "\"1\"", "{}"}});
        QTest::newRow("Batch") << batch << Accepts(acceptsBatch);
        QTest::newRow("BatchOperation") << batch.mid(15).chopped(2) << Accepts(acceptsOperation);
    }

    void requestsAreReadAsDescribed()
    {
        QFETCH(QByteArray, written);
        QFETCH(Accepts, isAccepted);
        const QJsonObject schema = m_api->schema(QString::fromLatin1(QTest::currentDataTag()));
        const QJsonObject body = QJsonDocument::fromJson(written).object();
        QVERIFY2(isAccepted(written), written);
        QCOMPARE(body.keys(), schema["properties"_L1].toObject().keys());
        QCOMPARE(m_api->fault(schema, body), QString());
        for (const QJsonValue &example : schema["examples"_L1].toArray())
            QVERIFY(isAccepted(json(example.toObject())));
        for (const QString &name : body.keys()) {
            QJsonObject less = body;
            less.remove(name);
            QVERIFY2(isAccepted(json(less)) != schema["required"_L1].toArray().contains(name),
                     qPrintable(name));
        }
        QJsonObject more = body;
        more["unknown"_L1] = 1;
        QVERIFY(!isAccepted(json(more)));
        QCOMPARE(schema["additionalProperties"_L1], QJsonValue(false));
    }

    void eventsAreSentAsDescribed()
    {
        ServiceFixture fixture;
        fixture.start();
        const Person person = signUp(fixture, u"ann"_s);
        const QString key = fixture.service().addWebhook(u"https://a.example"_s, {}).value();
        for (const Step &step : {create("k1", "1"), update("k2", "\"1\"", "2"), remove("k3", "\"2\"")})
            fixture.ask(requestOf(step, person));
        std::vector<Consignment> due;
        const auto find = [&](StorageTransaction &transaction) {
            due = Outbox(transaction).findDue(fixture.clock.now());
        };
        QCOMPARE(Storage::open(fixture.options.databasePath).value()->readNow(find),
                 Storage::Outcome::Durable);

        QStringList types;
        for (const OutboxEvent &event : due.front().events) {
            const Poster::Post post = postOf(event, {}, key, fixture.clock.now());
            QCOMPARE(m_api->faultOfWebhook(u"change"_s, post.headers, post.body), QString());
            types.append(QJsonDocument::fromJson(post.body)["type"_L1].toString());
        }
        QCOMPARE(QJsonArray::fromStringList(types),
                 m_api->schema(u"Event"_s)["properties"_L1]["type"_L1]["enum"_L1].toArray());
    }

    void everyReplyIsDescribedAndHappens()
    {
        const Person expired = signUp(m_fixture, u"ann"_s);
        m_fixture.clock.advance(2h);
        ann = signIn(m_fixture, u"ann"_s, secret);

        for (const ServerRequest &request : goodRequests()) {
            for (const ServerRequest &bad : spoiled(request, expired))
                hear(bad);
            hear(request);
        }
        refuseEntries();
        refusePeople();
        repeatTooLate();
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u"; "_s)));

        QStringList silent;
        for (const QString &reply : m_api->replies())
            if (!m_heard.contains(reply) &&
                !reply.endsWith("OPERATION_IN_PROGRESS"_L1)) // see tst_idempotency
                silent.append(reply);
        QVERIFY2(silent.isEmpty(), qPrintable(silent.join(u"; "_s)));
    }

private:
    void hear(const ServerRequest &request)
    {
        const auto routed = route(request);
        const QString operation = QString::fromLatin1(name(std::get<Route>(routed).endpoint));
        const ServerReply reply = m_fixture.ask(request);
        m_heard.insert((operation + u' ' + QString::number(reply.status) + u' ' + codeOf(reply)).trimmed());
        if (const QString fault = m_api->fault(operation, reply); !fault.isEmpty())
            m_faults.append(fault);
    }
    void hear(const Step &step) { hear(requestOf(step, ann)); }

    /// Each operation once, in an order in which all succeed.
    QList<ServerRequest> goodRequests() const
    {
        const auto mine = [this](const QByteArray &method, const QByteArray &target, const QByteArray &body) {
            return asked(jsonRequest(method, target, body), ann);
        };
        QList<ServerRequest> all;
        for (const Step &step : {create("k1", "1"), update("k2", "\"1\"", "2"), read(), receipt("k1"),
                                 withdraw("k1"), remove("k3", "\"2\"")})
            all.append(requestOf(step, ann));
        all += {
            batchOf({create("k4", "1", entryTwo), create("k5", "2", entryTwo)}, ann),
            jsonRequest("POST", "/v1/accounts", encodeSignUp({u"bob"_s, secret, {}})),
            jsonRequest("POST", "/v1/sessions", encodeSignIn({u"bob"_s, secret, {}})),
            jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(QString::fromLatin1(ann.refreshToken))),
            mine("GET", "/v1/changes", {}),
            mine("PUT", "/v1/accounts/me/password", encodePasswordChange({secret, secret}))};
        for (const char *path : {"/v1/config", "/livez", "/readyz", "/metrics", "/openapi.json"})
            all.append(jsonRequest("GET", path, {}));
        return all;
    }

    /// What the state of the entries forbids; entry one is deleted, entry two is there.
    void refuseEntries()
    {
        const QByteArray nowhere = "33333333-3333-4333-8333-333333333333";
        for (const Step &step :
             {create("k6", "1", entryTwo), create("k1", "7"), create("k7", "7", entryTwo), create("k8", "1"),
              update("k2", "\"1\"", "7"), update("k9", "\"7\"", "7", entryTwo), update("k10", "\"1\"", "7"),
              update("k11", "\"1\"", "7", nowhere), remove("k2", "\"1\""), remove("k12", "\"7\"", entryTwo),
              remove("k13", "\"3\""), remove("k14", "\"1\"", nowhere), read(), read(nowhere), receipt("none"),
              withdraw("none")})
            hear(step);
        hear(withBody(requestOf(remove("k15", "\"1\""), ann), "{}"));
        for (const char *query : {"limit=0", "cursor=none"})
            hear(asked(jsonRequest("GET", QByteArray("/v1/changes?") + query, {}), ann));
        const ChangeCursor elsewhere{u"another"_s, u"database"_s, {}, 1};
        hear(asked(jsonRequest("GET", "/v1/changes?cursor=" + elsewhere.toString().toLatin1(), {}), ann));
    }

    void refusePeople()
    {
        hear(jsonRequest("POST", "/v1/accounts", encodeSignUp({u"ann"_s, secret, {}})));
        hear(jsonRequest("POST", "/v1/accounts", encodeSignUp({u"ann"_s, u"another secret"_s, {}})));
        hear(jsonRequest("POST", "/v1/sessions", encodeSignIn({u"ann"_s, u"another secret"_s, {}})));
        hear(jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(u"none"_s)));
        const QByteArray wrong = encodePasswordChange({u"another secret"_s, u"a third secret"_s});
        hear(asked(jsonRequest("PUT", "/v1/accounts/me/password", wrong), ann));
    }

    /// After the stored responses have expired, and where nobody can make an account any more.
    void repeatTooLate()
    {
        for (const Step &step : {update("k16", "\"1\"", "3", entryTwo), remove("k17", "\"2\"", entryTwo),
                                 update("k18", "\"3\"", "4", entryTwo)})
            hear(step);
        m_fixture.stop();
        m_fixture.clock.advance(31 * 24h);
        m_fixture.options.registrationOpen = false;
        m_fixture.start();
        const Person before = std::exchange(ann, signIn(m_fixture, u"ann"_s, secret));
        for (const Step &step : {create("k4", "1", entryTwo), update("k16", "\"1\"", "3", entryTwo),
                                 remove("k17", "\"2\"", entryTwo)})
            hear(step);
        hear(jsonRequest("POST", "/v1/accounts", encodeSignUp({u"cem"_s, secret, {}})));
        const ServerRequest signOut = asked(jsonRequest("DELETE", "/v1/sessions/current", {}), ann);
        for (const ServerRequest &bad : spoiled(signOut, before))
            hear(bad);
        hear(signOut);
    }

    const QString secret = u"a long secret"_s;
    ServiceFixture m_fixture;
    std::unique_ptr<ApiDescription> m_api;
    Person ann;
    QSet<QString> m_heard;
    QStringList m_faults;
};

DAYBOOK_TEST(OpenApiTest)

} // namespace daybook::tst_openapi

#include "tst_openapi.moc"
