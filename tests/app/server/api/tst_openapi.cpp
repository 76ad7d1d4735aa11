#include "app/server/api/router.h"
#include "app/server/auth/accountservice.h"
#include "app/server/daybookendpoints.h"
#include "app/server/phone/phoneentry.h"
#include "app/server/records/changecursor.h"
#include "app/server/trackers/entryrequest.h"
#include "app/server/trackers/readingrequest.h"
#include "app/server/webhooks/webhookdispatcher.h"
#include "sync/internal/management/credentialmessages.h"
#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/protocol/endpoints.h"
#include "tests/app/server/api/openapidocument.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

namespace daybook::server::tst_openapi {

const QByteArray dueItemMembers =
    "\"period\":\"2026-01\",\"rule\":\"" + testtrackers::idOf("rule").toString().toLatin1() + "\",";

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

/// Returns whether the server's decoder accepts a body.
using Accepts = std::function<bool(const QByteArray &)>;

template<typename T>
Accepts accepts(Decoded<T> (*decode)(const QByteArray &))
{
    return [decode](const QByteArray &body) { return decode(body).has_value(); };
}

Accepts acceptsRecord(const Collection &collection, OperationType type)
{
    return [collection, type](const QByteArray &body) {
        return decodeRecordRequest(collection, type, body).has_value();
    };
}

bool acceptsBatch(const QByteArray &body)
{
    const auto elements = decodeBatch(body);
    return elements && !elements->empty() && !elements->front().problem &&
           !elements->front().operation.operationId.isNull();
}

bool acceptsOperation(const QByteArray &element)
{
    return acceptsBatch("{\"operations\":[" + element + "]}");
}

QByteArray json(const QJsonObject &object) { return QJsonDocument(object).toJson(QJsonDocument::Compact); }

/// Returns \p request with the header \p name set to \p value, or removed if \p value is null.
ServerRequest withHeader(ServerRequest request, const char *name, const QByteArray &value)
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

/// Returns copies of \p request, each with one invalid header or an invalid body.
QList<ServerRequest> invalidVariants(const ServerRequest &request, const TestAccount &expired)
{
    QList<ServerRequest> variants;
    const auto has = [&request](const char *name) { return !request.headerValues(name).isEmpty(); };
    if (has("Authorization"))
        variants +=
            {withHeader(request, "Authorization", {}),
             withHeader(request, "Authorization", "Bearer " + expired.accessToken),
             withHeader(request, "Daybook-Account", ""), withHeader(request, "Daybook-Account", "another")};
    if (has("Idempotency-Key"))
        variants +=
            {withHeader(request, "Idempotency-Key", {}), withHeader(request, "Idempotency-Key", "a b")};
    if (has("If-Match"))
        variants += {withHeader(request, "If-Match", {}), withHeader(request, "If-Match", "1")};
    if (!request.body.isEmpty())
        variants += {withHeader(request, "Content-Type", "text/plain"), withBody(request, "{"),
                     withBody(request, "[]"),
                     withBody(request, QByteArray(request.body).replace("Version\":", "Version\":4"))};
    return variants;
}

} // namespace

/// Tests that openapi.json matches the behavior of the server.
class TestOpenApi : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        addDaybookEndpoints(m_fixture.options);
        m_fixture.start();
        const ServerResponse response = m_fixture.send(jsonRequest("GET", "/openapi.json", {}));
        QCOMPARE(response.status, 200);
        m_api = std::make_unique<OpenApiDocument>(response.body);
        QCOMPARE(m_api->brokenReferences(), QStringList());
    }

    void operationsMatchRoutes()
    {
        QStringList routes;
        for (const QByteArray &route : allRouteNames())
            routes.append(QString::fromLatin1(route));
        routes.sort();
        QStringList operations = m_api->operations();
        operations.sort();
        QCOMPARE(operations, routes);
    }

    void operationsHaveUniqueIds()
    {
        QSet<QString> ids;
        for (const QString &name : m_api->operations()) {
            const QString id = m_api->operation(name).value("operationId"_L1).toString();
            QVERIFY2(!id.isEmpty() && !ids.contains(id), qPrintable(name));
            ids.insert(id);
        }
    }

    void responsesDocumentProtocolHeader()
    {
        for (const QString &name : m_api->operations()) {
            const QJsonObject responses = m_api->operation(name).value("responses"_L1).toObject();
            for (const QJsonValue &response : responses) {
                const QJsonValue headers = m_api->resolved(response.toObject()).value("headers"_L1);
                const QJsonObject protocol =
                    m_api->resolved(headers[QLatin1StringView(header::protocol)].toObject());
                QVERIFY2(protocol["schema"_L1]["const"_L1] == QLatin1StringView(protocolVersion),
                         qPrintable(name));
            }
        }
    }

    void batchBodiesHaveSchemas()
    {
        const QJsonObject schema =
            m_api->schema(u"BatchOperation"_s).value("properties"_L1)["body"_L1].toObject();
        for (const QString &name : {u"NewRecord"_s, u"RecordChange"_s}) {
            QJsonObject body = m_api->schema(name).value("examples"_L1)[0].toObject();
            QCOMPARE(m_api->validateValue(schema, body), QString());
            body.remove("schemaVersion"_L1);
            QVERIFY(!m_api->validateValue(schema, body).isEmpty());
        }
    }

    void problemCodesMatchProtocol()
    {
        const QJsonArray codes = m_api->schema(u"Problem"_s)["properties"_L1]["code"_L1]["enum"_L1].toArray();
        qsizetype count = 0;
        for (int code = 0; code <= int(ProblemCode::StorageUnavailable); ++code, ++count)
            QCOMPARE(codes[code].toString(), QString(problemInfo(ProblemCode(code)).name));
        QCOMPARE(codes.size(), count);
        for (const QString &response : m_api->responses())
            if (const QStringList responseCodes = problemCodesIn(response); !responseCodes.isEmpty())
                QCOMPARE(response.section(u' ', 2, 2).toInt(),
                         problemInfo(*problemCodeFromName(responseCodes.first())).status);
    }

    void requestSchemasMatchDecoders_data()
    {
        QTest::addColumn<QByteArray>("encoded"); // with every optional member
        QTest::addColumn<Accepts>("isAccepted");

        const Fields fields{{u"title"_s, u"Buy milk"_s}};
        const auto id = *RecordId::fromString(QString::fromLatin1(entryOne));
        const auto recordRow = [&](const char *schema, const Collection &collection, OperationType type) {
            const RecordRequest request{type, id, fields};
            QTest::newRow(schema) << encodeRecordRequest(request) << acceptsRecord(collection, type);
        };
        QTest::newRow("NewEntry") << simpleEntryJson(entryOne) << accepts(decodeEntryRequest);
        recordRow("NewRecord", {u"notes"_s}, OperationType::Create);
        recordRow("RecordChange", {u"notes"_s}, OperationType::Update);
        QTest::newRow("SignUp") << encodeSignUp({u"ann"_s, u"a long secret"_s, u"Ann"_s, u"code"_s})
                                << accepts(decodeSignUp);
        QTest::newRow("SignIn") << encodeSignIn({u"ann"_s, u"a long secret"_s, u"desk"_s})
                                << accepts(decodeSignIn);
        QTest::newRow("Refresh") << encodeRefresh(u"token"_s) << accepts(decodeRefresh);
        QTest::newRow("AccountDeletion") << encodeAccountDeletion(secret) << accepts(decodeAccountDeletion);
        QTest::newRow("PasswordChange") << encodePasswordChange({u"a long secret"_s, u"another secret"_s})
                                        << accepts(decodePasswordChange);
        QTest::newRow("NewApiToken") << encodeApiTokenRequest(
                                            {u"scale"_s, AccessScope::AddOnly, u"Asia/Seoul"_s})
                                     << accepts(decodeApiTokenRequest);
        QTest::newRow("Reading") << QByteArray(
                                        R"({"tracker":"t","value":1,"values":{"a":2},"label":"l","note":"n",)"
                                        R"("unit":"kg","units":{},"recordedAt":"2026-01-13T09:10:00+09:00"})")
                                 << accepts(decodeReadingRequest);
        QTest::newRow("NewPairing") << encodePairingRequest({u"phone"_s, {u"trackers"_s}})
                                    << accepts(decodePairingRequest);
        QTest::newRow("NewPhoneSession")
            << phoneSessionRequest(u"code"_s).body << accepts(decodePhoneSessionRequest);
        QTest::newRow("PhoneEntry")
            << phoneEntryJson(entryOne).insert(
                   1, QByteArray(R"("confirmed":true,"dose":"2026-01-13 08:00","replacedReadings":[],)" +
                                 dueItemMembers))
            << accepts(decodePhoneEntry);
        const QByteArray change = update({}, {}, "1").body;
        const QByteArray batch =
            encodeBatch({{u"key"_s, "PUT", "/v1/collections/entries/records/" + entryOne, "\"1\"", change}});
        QTest::newRow("Batch") << batch << Accepts(acceptsBatch);
        QTest::newRow("BatchOperation") << batch.mid(15).chopped(2) << Accepts(acceptsOperation);
    }

    void requestSchemasMatchDecoders()
    {
        QFETCH(QByteArray, encoded);
        QFETCH(Accepts, isAccepted);
        const QJsonObject schema = m_api->schema(QString::fromLatin1(QTest::currentDataTag()));
        const QJsonObject body = QJsonDocument::fromJson(encoded).object();
        QVERIFY2(isAccepted(encoded), encoded);
        QCOMPARE(body.keys(), schema["properties"_L1].toObject().keys());
        QCOMPARE(m_api->validateValue(schema, body), QString());
        for (const QJsonValue &example : schema["examples"_L1].toArray())
            QVERIFY(isAccepted(json(example.toObject())));
        for (const QString &name : body.keys()) {
            QJsonObject withoutMember = body;
            withoutMember.remove(name);
            bool isRequired = schema["required"_L1].toArray().contains(name);
            for (const QJsonValue &dependencies : schema["dependentRequired"_L1].toObject())
                isRequired = isRequired || dependencies.toArray().contains(name);
            QVERIFY2(isAccepted(json(withoutMember)) != isRequired, qPrintable(name));
        }
        QJsonObject withUnknownMember = body;
        withUnknownMember["unknown"_L1] = 1;
        QVERIFY(!isAccepted(json(withUnknownMember)));
        QCOMPARE(schema["additionalProperties"_L1], QJsonValue(false));
    }

    void webhookEventsMatchSchema()
    {
        ServiceFixture fixture;
        fixture.start();
        const TestAccount account = signUp(fixture, u"ann"_s);
        const QString key = fixture.service().addWebhook(u"https://a.example"_s, {}).value();
        for (const Step &step : {create("k1", "1"), update("k2", "\"1\"", "2"), remove("k3", "\"2\""),
                                 createNote("k4", "{}", entryTwo), updateNote("k5", "\"1\"", "{}", entryTwo),
                                 remove("k6", "\"2\"", entryTwo).in("notes")})
            fixture.send(makeRequest(step, account));
        std::vector<DeliveryBatch> due;
        const auto find = [&](Transaction &transaction) {
            due = Outbox(transaction).findDue(fixture.clock.now());
        };
        QCOMPARE(TransactionExecutor::open(fixture.options.databaseLocation).value()->readBlocking(find),
                 TransactionExecutor::Outcome::Committed);

        QStringList types;
        for (const OutboxEvent &event : due.front().events) {
            const HttpClient::Request post = makeWebhookRequest(event, {}, key, fixture.clock.now());
            QCOMPARE(m_api->validateWebhook(u"change"_s, post.headers, post.body), QString());
            const QJsonDocument payload = QJsonDocument::fromJson(post.body);
            types.append(payload["type"_L1].toString());
            const QStringList members{u"accountId"_s, u"collection"_s, u"record"_s};
            QCOMPARE(payload["data"_L1].toObject().keys(), members);
        }
        types.removeDuplicates();
        QCOMPARE(QJsonArray::fromStringList(types),
                 m_api->schema(u"Event"_s)["properties"_L1]["type"_L1]["enum"_L1].toArray());
    }

    void documentedResponsesMatchActualResponses()
    {
        const TestAccount expired = signUp(m_fixture, u"ann"_s);
        m_fixture.clock.advance(2h);
        m_ann = signIn(m_fixture, u"ann"_s, secret);
        m_apiTokens = {createApiToken(u"add"_s, AccessScope::AddOnly),
                       createApiToken(u"read"_s, AccessScope::ReadOnly)};

        Tracker tracker = testtrackers::bloodPressure();
        tracker.defaultValue = testtrackers::quantity("120", "mmHg");
        QCOMPARE(storeTracker(m_fixture, m_ann, tracker), 201);

        for (const ServerRequest &request : validRequests()) {
            for (const ServerRequest &invalid : invalidVariants(request, expired))
                sendAndValidate(invalid);
            if (!request.headerValues("Authorization").isEmpty()) {
                sendWithApiTokens(request);
                sendWhileDisabled(request);
            }
            sendAndValidate(request);
        }
        sendRejectedEntryRequests();
        sendRejectedPhoneRequests();
        sendRejectedCollectionRequests();
        sendRejectedAccountRequests();
        retryAfterExpiry();
        QVERIFY2(m_violations.isEmpty(), qPrintable(m_violations.join(u"; "_s)));

        QStringList unobserved;
        for (const QString &response : m_api->responses())
            if (!m_observed.contains(response) &&
                !response.endsWith("OPERATION_IN_PROGRESS"_L1)) // covered by tst_service
                unobserved.append(response);
        QVERIFY2(unobserved.isEmpty(), qPrintable(unobserved.join(u"; "_s)));
    }

private:
    /// Sends \p request. Repeats a request for an entry with an invalid collection name.
    void sendAndValidate(const ServerRequest &request)
    {
        validate(request, m_fixture.send(request));
        if (!request.target.startsWith("/v1/collections/entries/records"))
            return;
        ServerRequest invalid = request;
        invalid.target.replace("entries", "ENTRIES");
        validate(request, m_fixture.send(invalid));
    }

    void validate(const ServerRequest &request, const ServerResponse &response)
    {
        const auto routed = route(m_fixture.options.schema, request);
        const QString operation = QString::fromLatin1(name(*routed));
        m_observed.insert(
            (operation + u' ' + QString::number(response.status) + u' ' + problemCode(response)).trimmed());
        if (const QString violation = m_api->validateResponse(operation, response); !violation.isEmpty())
            m_violations.append(violation);
    }
    void sendAndValidate(const Step &step) { sendAndValidate(makeRequest(step, m_ann)); }

    void sendWithApiTokens(const ServerRequest &request)
    {
        for (const NewApiToken &token : std::as_const(m_apiTokens))
            sendAndValidate(withHeader(request, "Authorization", "Bearer " + token.secret.toLatin1()));
    }

    void sendWhileDisabled(const ServerRequest &request)
    {
        m_fixture.executeSql(u"UPDATE accounts SET disabled = 1"_s);
        sendAndValidate(request);
        m_fixture.executeSql(u"UPDATE accounts SET disabled = 0"_s);
    }

    ServerRequest requestAsAnn(const QByteArray &method, const QByteArray &target,
                               const QByteArray &body = {}) const
    {
        return authenticated(jsonRequest(method, target, body), m_ann);
    }

    static ServerRequest deletionRequest(const TestAccount &account, const QString &password)
    {
        return authenticated(jsonRequest("POST", "/v1/accounts/me/deletion", encodeAccountDeletion(password)),
                             account);
    }

    ServerRequest readingRequest(const QByteArray &value) const
    {
        return withHeader(
            requestAsAnn("POST", "/v1/readings", R"({"tracker":"Weight","value":)" + value + '}'),
            "Idempotency-Key", "reading");
    }

    ServerRequest simpleCreation(const QByteArray &key, const QByteArray &value = "120") const
    {
        return keyedRequest(m_ann, key, "POST", "/v1/entries", simpleEntryJson(m_simpleId, value));
    }

    ServerRequest phoneCreation(const QByteArray &key, const QByteArray &id) const
    {
        return keyedRequest(m_ann, key, "POST", "/v1/phone/entries", phoneEntryJson(id));
    }

    ServerRequest phoneEdit(const QByteArray &key, const QByteArray &id) const
    {
        return keyedRequest(m_ann, key, "PUT", "/v1/phone/entries/" + id,
                            phoneEntryJson(id, "bp systolic 125 mmHg"));
    }

    ServerRequest phoneDeletion(const QByteArray &key, const QByteArray &id) const
    {
        return keyedRequest(m_ann, key, "DELETE", "/v1/phone/entries/" + id);
    }

    NewApiToken createApiToken(const QString &name, AccessScope scope)
    {
        const QByteArray body = encodeApiTokenRequest({name, scope});
        return decodeNewApiToken(m_fixture.send(requestAsAnn("POST", "/v1/tokens", body)).body).value();
    }

    /// Signs in on another device and returns the ID of that session.
    QString createOtherSession()
    {
        m_fixture.send(jsonRequest("POST", "/v1/sessions", encodeSignIn({u"ann"_s, secret, u"other"_s})));
        const auto sessions =
            decodeCredentials(m_fixture.send(requestAsAnn("GET", "/v1/sessions")).body).value();
        return std::ranges::find(sessions, u"other"_s, &Credential::name)->id;
    }

    /// Returns one request per operation, in an order in which all succeed.
    QList<ServerRequest> validRequests()
    {
        const QString tokenId = createApiToken(u"old"_s, AccessScope::AddOnly).credential.id;
        QList<ServerRequest> requests;
        for (const Step &step : {create("k1", "1"), update("k2", "\"1\"", "2"), read(), receipt("k1"),
                                 withdraw("k1"), remove("k3", "\"2\"")})
            requests.append(makeRequest(step, m_ann));
        requests +=
            {makeRequest(create("k4", "1", entryTwo), m_ann),
             makeBatchRequest({create("k4", "1", entryTwo), create("k5", "2", entryTwo)}, m_ann),
             jsonRequest("POST", "/v1/accounts", encodeSignUp({u"bob"_s, secret, {}})),
             jsonRequest("POST", "/v1/sessions", encodeSignIn({u"bob"_s, secret, {}})),
             jsonRequest("POST", "/v1/sessions/refresh",
                         encodeRefresh(QString::fromLatin1(m_ann.refreshToken))),
             requestAsAnn("GET", "/v1/changes"),
             readingRequest("1"),
             simpleCreation("s1"),
             requestAsAnn("POST", "/v1/pairings", encodePairingRequest({u"phone"_s, {u"trackers"_s}})),
             phoneSessionRequest(createPairing(m_fixture, m_ann).code),
             requestAsAnn("GET", "/v1/phone/accounts/" + m_ann.accountId),
             requestAsAnn("GET", "/v1/phone/definitions"),
             phoneCreation("p1", entryOne),
             phoneCreation("p2", entryTwo),
             phoneEdit("e1", entryOne),
             requestAsAnn("GET", overviewTarget(serverDate(m_fixture))),
             requestAsAnn("GET", figuresTarget(serverDate(m_fixture))),
             phoneDeletion("p3", entryOne),
             requestAsAnn("GET", "/v1/sessions"),
             requestAsAnn("DELETE", "/v1/sessions/" + createOtherSession().toLatin1()),
             requestAsAnn("POST", "/v1/tokens", encodeApiTokenRequest({u"new"_s})),
             requestAsAnn("GET", "/v1/tokens"),
             requestAsAnn("DELETE", "/v1/tokens/" + tokenId.toLatin1()),
             deletionRequest(signUp(m_fixture, u"dan"_s), secret),
             requestAsAnn("PUT", "/v1/accounts/me/password", encodePasswordChange({secret, secret}))};
        for (const char *path : {"/v1/config", "/livez", "/readyz", "/metrics", "/openapi.json", "/phone",
                                 "/phone/", "/phone/app.js", "/"})
            requests.append(jsonRequest("GET", path, {}));
        return requests;
    }

    /// Expects that entry one is deleted and entry two exists.
    void sendRejectedEntryRequests()
    {
        const QByteArray unknownId = "33333333-3333-4333-8333-333333333333";
        for (const Step &step :
             {create("k6", "1", entryTwo), create("k1", "7"), create("k7", "7", entryTwo), create("k8", "1"),
              update("k2", "\"1\"", "7"), update("k9", "\"7\"", "7", entryTwo), update("k10", "\"1\"", "7"),
              update("k11", "\"1\"", "7", unknownId), remove("k2", "\"1\""), remove("k12", "\"7\"", entryTwo),
              remove("k13", "\"3\""), remove("k14", "\"1\"", unknownId), read(), read(unknownId),
              receipt("none"), withdraw("none")})
            sendAndValidate(step);
        sendAndValidate(withBody(makeRequest(remove("k15", "\"1\""), m_ann), "{}"));
        sendAndValidate(readingRequest("2"));
        for (const ServerRequest &request :
             {simpleCreation("s2"), simpleCreation("s1", "7"), simpleCreation("s3", "7"),
              makeRequest(remove("s4", "\"1\"", m_simpleId), m_ann), simpleCreation("s5")})
            sendAndValidate(request);
        for (const char *query : {"limit=0", "cursor=none", "collections=A", "collections=entries,notes"})
            sendAndValidate(authenticated(jsonRequest("GET", QByteArray("/v1/changes?") + query, {}), m_ann));
        const ChangeCursor foreignCursor{{}, u"another"_s, u"database"_s, {}, 1};
        sendAndValidate(authenticated(
            jsonRequest("GET", "/v1/changes?cursor=" + foreignCursor.toString().toLatin1(), {}), m_ann));
    }

    /// Expects that the phone has deleted its entry one, and restores that entry from a device.
    void sendRejectedPhoneRequests()
    {
        for (const ServerRequest &request :
             {phoneSessionRequest(u"none"_s), jsonRequest("GET", "/phone/none", {}),
              phoneCreation("p1", entryTwo), phoneCreation("p4", entryOne), phoneDeletion("p3", entryTwo),
              phoneEdit("e1", entryTwo), phoneEdit("e2", entryOne),
              phoneEdit("e2", "00000000-0000-4000-8000-000000000001"),
              requestAsAnn("GET", "/v1/phone/overview"), requestAsAnn("GET", "/v1/phone/figures"),
              phoneDeletion("p5", entryOne), phoneDeletion("p5", "00000000-0000-4000-8000-000000000001")})
            sendAndValidate(request);
        const auto entry = QJsonDocument::fromJson(m_fixture.send(phoneCreation("p1", entryOne)).body);
        sendAndValidate(update("p6", "\"3\"", "7", entry["id"_L1].toString().toLatin1()));
        sendAndValidate(phoneDeletion("p7", entryOne));
        sendAndValidate(phoneEdit("e3", entryOne));

        const EntryFields settling{.trackerId = testtrackers::bloodPressure().id,
                                   .recordedAt = QDate(2026, 1, 13),
                                   .note = u"n"_s,
                                   .occurrence = Occurrence{testtrackers::idOf("rule"), u"2026-01"_s}};
        QCOMPARE(storeRecord(m_fixture, m_ann, {entryCollection(), testtrackers::idOf("settling"), settling}),
                 201);
        ServerRequest confirmation = phoneCreation("p8", entryOne);
        confirmation.body.insert(1, dueItemMembers);
        sendAndValidate(confirmation);
    }

    void sendRejectedCollectionRequests()
    {
        for (int i = 0; i < maximumCollections; ++i) {
            const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
            sendAndValidate(createNote(id, "{}", id).in('c' + QByteArray::number(i)));
        }
    }

    void sendRejectedAccountRequests()
    {
        sendAndValidate(jsonRequest("POST", "/v1/accounts", encodeSignUp({u"ann"_s, secret, {}})));
        sendAndValidate(
            jsonRequest("POST", "/v1/accounts", encodeSignUp({u"ann"_s, u"another secret"_s, {}})));
        sendAndValidate(
            jsonRequest("POST", "/v1/sessions", encodeSignIn({u"ann"_s, u"another secret"_s, {}})));
        sendAndValidate(jsonRequest("POST", "/v1/sessions/refresh", encodeRefresh(u"none"_s)));
        sendWhileDisabled(jsonRequest("POST", "/v1/sessions", encodeSignIn({u"ann"_s, secret, {}})));
        for (const char *path : {"/v1/sessions/0123456789abcdef", "/v1/tokens/0123456789abcdef"})
            sendAndValidate(requestAsAnn("DELETE", path));
        const QByteArray wrongPassword = encodePasswordChange({u"another secret"_s, u"a third secret"_s});
        sendAndValidate(authenticated(jsonRequest("PUT", "/v1/accounts/me/password", wrongPassword), m_ann));
        sendAndValidate(deletionRequest(m_ann, u"another secret"_s));
        sendWithApiTokens(deletionRequest(m_ann, secret));
        sendWhileDisabled(deletionRequest(m_ann, secret));
        AccountService &accounts = m_fixture.service().accounts();
        for (const QString &code : {u"none"_s, accounts.invite(0s)->code, accounts.invite(1h)->code})
            for (const QString &username : {u"eva"_s, u"fay"_s})
                sendAndValidate(
                    jsonRequest("POST", "/v1/accounts", encodeSignUp({username, secret, {}, code})));
    }

    /// Provokes the errors for expired responses and closed registration, then signs out.
    void retryAfterExpiry()
    {
        for (const Step &step : {update("k16", "\"1\"", "3", entryTwo), remove("k17", "\"2\"", entryTwo),
                                 update("k18", "\"3\"", "4", entryTwo)})
            sendAndValidate(step);
        m_fixture.stop();
        m_fixture.clock.advance(31 * 24h);
        m_fixture.options.registrationOpen = false;
        m_fixture.start();
        const TestAccount before = std::exchange(m_ann, signIn(m_fixture, u"ann"_s, secret));
        for (const Step &step : {create("k4", "1", entryTwo), update("k16", "\"1\"", "3", entryTwo),
                                 remove("k17", "\"2\"", entryTwo)})
            sendAndValidate(step);
        sendAndValidate(simpleCreation("s1"));
        sendAndValidate(phoneCreation("p2", entryTwo));
        sendAndValidate(phoneDeletion("p3", entryOne));
        sendAndValidate(phoneEdit("e1", entryOne));
        sendAndValidate(readingRequest("1"));
        const QJsonDocument reading = QJsonDocument::fromJson(m_fixture.send(readingRequest("1")).body);
        sendAndValidate(remove("k19", "\"1\"", reading["id"_L1].toString().toLatin1()));
        sendAndValidate(readingRequest("1"));
        sendAndValidate(jsonRequest("POST", "/v1/accounts", encodeSignUp({u"cem"_s, secret, {}})));
        const TestAccount phone = pairPhone(m_fixture, createPairing(m_fixture, m_ann));
        for (const ServerRequest &signOut :
             {authenticated(jsonRequest("DELETE", "/v1/phone/session", {}), phone),
              requestAsAnn("DELETE", "/v1/sessions/current")}) {
            for (const ServerRequest &invalid : invalidVariants(signOut, before))
                sendAndValidate(invalid);
            sendWithApiTokens(signOut);
            sendAndValidate(signOut);
        }
    }

    const QString secret = u"a long secret"_s;
    const QByteArray m_simpleId = "44444444-4444-4444-8444-444444444444";
    ServiceFixture m_fixture;
    std::unique_ptr<OpenApiDocument> m_api;
    TestAccount m_ann;
    QList<NewApiToken> m_apiTokens;
    QSet<QString> m_observed;
    QStringList m_violations;
};

DAYBOOK_TEST(TestOpenApi)

} // namespace daybook::server::tst_openapi

#include "tst_openapi.moc"
