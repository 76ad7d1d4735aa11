#include "app/server/api/router.h"
#include "app/server/auth/accountservice.h"
#include "app/server/daybookendpoints.h"
#include "sync/internal/management/credentialmessages.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::server::tst_accessmatrix {

using namespace Qt::StringLiterals;

namespace {

/// The columns of the matrix. Each request addresses the data of Ann.
const QByteArrayList callers = {
    "owner",    "no token",      "expired",       "revoked device", "revoked API token",
    "add-only", "read-only",     "disabled",      "other account",  "other account naming the owner",
    "phone",    "revoked phone", "reading phone", "figures phone",
};

struct RouteRow
{
    QByteArray route;
    QByteArray statuses; ///< one per caller; a single status applies to all callers
    QByteArray body = {};
};

const QByteArray privateText = "private to Ann";
const QByteArray noteFields = R"({"text":"x"})";
const QByteArray newId = "33333333-3333-4333-8333-333333333333";

const QList<RouteRow> matrix = {
    // clang-format off
    {"POST /v1/entries",                           "201 401 401 401 401 403 403 403 201 403 403 401 403 403", simpleEntryJson(newId)},
    {"POST /v1/collections/{name}/records",        "201 401 401 401 401 403 403 403 201 403 403 401 403 403", createNote({}, noteFields, newId).body},
    {"GET /v1/collections/{name}/records/{id}",    "200 401 401 401 401 403 200 403 404 403 403 401 403 403"},
    {"PUT /v1/collections/{name}/records/{id}",    "200 401 401 401 401 403 403 403 404 403 403 401 403 403", updateNote({}, {}, noteFields).body},
    {"DELETE /v1/collections/{name}/records/{id}", "204 401 401 401 401 403 403 403 404 403 403 401 403 403"},
    {"POST /v1/batch",                             "200 401 401 401 401 403 403 403 200 403 403 401 403 403", makeBatchRequest({remove("k", "\"1\"")}, {}).body},
    {"POST /v1/readings",                          "201 401 401 401 401 201 403 403 201 403 403 401 403 403", R"({"tracker":"Weight","value":1})"},
    {"GET /v1/changes",                            "200 401 401 401 401 403 200 403 200 403 403 401 403 403"},
    {"GET /v1/receipts",                           "200 401 401 401 401 403 403 403 404 403 403 401 403 403"},
    {"DELETE /v1/receipts",                        "200 401 401 401 401 403 403 403 404 403 403 401 403 403"},
    {"PUT /v1/accounts/me/password",               "204 401 401 401 401 403 403 403 204 403 403 401 403 403", encodePasswordChange({u"a long secret"_s, u"another secret"_s})},
    {"POST /v1/accounts/me/deletion",              "204 401 401 401 401 403 403 403 204 403 403 401 403 403", encodeAccountDeletion(u"a long secret"_s)},
    {"GET /v1/sessions",                           "200 401 401 401 401 403 403 403 200 403 403 401 403 403"},
    {"DELETE /v1/sessions/{id}",                   "204 401 401 401 401 403 403 403 404 403 403 401 403 403"},
    {"DELETE /v1/sessions/current",                "204 401 401 401 401 403 403 204 204 403 403 401 403 403"},
    {"GET /v1/tokens",                             "200 401 401 401 401 403 403 403 200 403 403 401 403 403"},
    {"POST /v1/tokens",                            "201 401 401 401 401 403 403 403 201 403 403 401 403 403", encodeApiTokenRequest({u"new"_s})},
    {"DELETE /v1/tokens/{id}",                     "204 401 401 401 401 403 403 403 404 403 403 401 403 403"},
    {"POST /v1/pairings",                           "201 401 401 401 401 403 403 403 201 403 403 401 403 403", encodePairingRequest({u"new"_s, {u"trackers"_s}})},
    {"DELETE /v1/phone/session",                    "204 401 401 401 401 403 403 204 204 403 204 401 204 204"},
    {"GET /v1/phone/accounts/{id}",                 "200 401 401 401 401 403 403 403 200 403 200 401 200 200"},
    {"GET /v1/phone/definitions",                   "200 401 401 401 401 403 403 403 200 403 200 401 200 200"},
    {"POST /v1/phone/entries",                      "201 401 401 401 401 403 403 403 422 403 201 401 201 201", phoneEntryJson(entryOne)},
    {"GET /v1/phone/overview",                      "200 401 401 401 401 403 403 403 200 403 403 401 200 200"},
    {"GET /v1/phone/figures",                       "200 401 401 401 401 403 403 403 200 403 403 401 403 200"},
    {"PUT /v1/phone/entries/{id}",                  "200 401 401 401 401 403 403 403 422 403 200 401 200 200", phoneEntryJson(newId)},
    {"DELETE /v1/phone/entries/{id}",               "204 401 401 401 401 403 403 403 404 403 204 401 204 204"},
    // These routes ignore the bearer token. Two requests carry it in their bodies, where it is not valid.
    {"POST /v1/accounts",                          "409", encodeSignUp({u"ann"_s, u"not the secret"_s, {}})},
    {"POST /v1/sessions",                          "401", encodeSignIn({u"ann"_s, u"not the secret"_s, {}})},
    {"POST /v1/sessions/refresh",                  "401", encodeRefresh(u"BEARER"_s)},
    {"POST /v1/phone/session",                      "401", phoneSessionRequest(u"BEARER"_s).body},
    {"GET /phone",                                  "308"},
    {"GET /phone/{file}",                           "200"},
    {"GET /",                                      "200"},
    {"GET /v1/config",                             "200"},
    {"GET /livez",                                 "200"},
    {"GET /readyz",                                "200"},
    {"GET /metrics",                               "200"},
    {"GET /openapi.json",                          "200"},
    // clang-format on
};

} // namespace

/// Sends every route with every kind of token. A caller without access must neither see nor change anything.
class TestAccessMatrix : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        ServiceFixture fixture;
        addDaybookEndpoints(fixture.options);
        fixture.start();
        m_callers["expired"] = signUp(fixture, u"ann"_s);
        fixture.clock.advance(fixture.options.accessTokenLifetime);
        const TestAccount ann = signIn(fixture, u"ann"_s, u"a long secret"_s);
        const TestAccount bob = signUp(fixture, u"bob"_s);
        m_callers["owner"] = m_callers["disabled"] = ann;
        m_callers["no token"] = {ann.accountId, {}, {}};
        m_callers["other account"] = bob;
        m_callers["other account naming the owner"] = {ann.accountId, bob.accessToken, {}};

        const auto send = [&](const QByteArray &method, const QByteArray &target,
                              const QByteArray &body = {}) {
            return fixture.send(authenticated(jsonRequest(method, target, body), ann));
        };
        const auto addToken = [&](const QByteArray &caller, AccessScope scope) {
            const QString name = QString::fromLatin1(privateText + caller);
            const NewApiToken token =
                decodeNewApiToken(send("POST", "/v1/tokens", encodeApiTokenRequest({name, scope})).body)
                    .value();
            m_callers[caller] = {ann.accountId, token.secret.toLatin1(), {}};
            return token.credential.id.toLatin1();
        };
        m_tokenId = addToken("add-only", AccessScope::AddOnly);
        addToken("read-only", AccessScope::ReadOnly);
        QCOMPARE(send("DELETE", "/v1/tokens/" + addToken("revoked API token", AccessScope::AddOnly)).status,
                 204);

        m_callers["revoked device"] = signIn(fixture, u"ann"_s, u"a long secret"_s);
        const QList<Credential> devices = decodeCredentials(send("GET", "/v1/sessions").body).value();
        QCOMPARE(send("DELETE", "/v1/sessions/" + devices.first().id.toLatin1()).status, 204);
        m_deviceId = devices.last().id.toLatin1();

        const Pairing revoked = createPairing(fixture, ann);
        m_callers["revoked phone"] = pairPhone(fixture, revoked);
        QCOMPARE(send("DELETE", "/v1/sessions/" + revoked.credentialId.toLatin1()).status, 204);
        m_callers["phone"] = pairPhone(fixture, createPairing(fixture, ann));
        m_callers["reading phone"] = pairPhone(
            fixture, createPairing(fixture, ann, phoneGrants({}, true, PhoneReading::RecentEntries)));
        m_callers["figures phone"] =
            pairPhone(fixture, createPairing(fixture, ann, phoneGrants({}, true, PhoneReading::Figures)));
        QCOMPARE(storeTracker(fixture, ann, testtrackers::bloodPressure()), 201);
        const EntryFields noted{.trackerId = testtrackers::bloodPressure().id,
                                .recordedAt = serverDate(fixture),
                                .note = QString::fromLatin1(privateText)};
        QCOMPARE(storeRecord(fixture, ann, {entryCollection(), testtrackers::idOf("noted"), noted}), 201);
        QCOMPARE(fixture
                     .send(keyedRequest(m_callers["phone"], "k", "POST", "/v1/phone/entries",
                                        phoneEntryJson(newId)))
                     .status,
                 201);

        Step entry = create("stored", "1");
        entry.body = createJson(entryOne, "1", privateText);
        for (const Step &step : {entry, createNote("note", "{\"text\":\"" + privateText + "\"}", entryTwo)})
            QCOMPARE(fixture.send(makeRequest(step, ann)).status, 201);
        fixture.stop();
        m_database = fixture.databaseBytes();
    }

    void coversEveryRoute()
    {
        QByteArrayList covered;
        for (const RouteRow &row : matrix)
            covered.append(row.route);
        QByteArrayList routes = allRouteNames();
        std::ranges::sort(covered);
        std::ranges::sort(routes);
        QCOMPARE(covered, routes);
    }

    void enforcesAccess_data()
    {
        QTest::addColumn<QByteArray>("route");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("caller");
        QTest::addColumn<int>("status");
        for (const RouteRow &row : matrix) {
            const QByteArrayList statuses = row.statuses.split(' ');
            for (qsizetype i = 0; i < callers.size(); ++i)
                QTest::newRow(row.route + ", " + callers[i])
                    << row.route << row.body << callers[i] << statuses.value(i, statuses.first()).toInt();
        }
    }

    void enforcesAccess()
    {
        QFETCH(const QByteArray, route);
        QFETCH(QByteArray, body);
        QFETCH(const QByteArray, caller);
        QFETCH(const int, status);
        ServiceFixture fixture(m_database);
        addDaybookEndpoints(fixture.options);
        fixture.clock.advance(fixture.options.accessTokenLifetime);
        fixture.start();
        if (caller == "disabled")
            QVERIFY(fixture.service().accounts().setDisabled(u"ann"_s, true));
        const QString stateBefore = stateOfAnn(fixture);

        const TestAccount account = m_callers[caller];
        const QByteArray target =
            route.split(' ')
                .last()
                .replace("{name}/records/{id}", QByteArray("{name}/records/" + entryTwo))
                .replace("{name}", "notes")
                .replace("{file}", "")
                .replace("/v1/phone/overview", overviewTarget(serverDate(fixture)))
                .replace("/v1/phone/figures", figuresTarget(serverDate(fixture)))
                .replace("accounts/{id}", QByteArray("accounts/" + newId))
                .replace("entries/{id}", QByteArray("entries/" + newId))
                .replace("{id}", route.contains("tokens") ? m_tokenId : m_deviceId);
        ServerRequest request = authenticated(
            jsonRequest(route.split(' ').first(), target, body.replace("BEARER", account.accessToken)),
            account);
        if (account.accessToken.isEmpty())
            request.headers.removeIf([](const auto &header) { return header.first == "Authorization"; });
        request.headers.emplaceBack("Idempotency-Key", route.contains("receipts") ? "stored" : "new");
        request.headers.emplaceBack("If-Match", "\"1\"");
        const ServerResponse response = fixture.send(request);

        QVERIFY2(response.status == status, QByteArray::number(response.status) + ' ' + response.body);
        const bool isAdmitted = status < 300 && !caller.startsWith("other account");
        if (!isAdmitted || caller == "add-only" || caller.endsWith("phone"))
            QVERIFY2(!response.body.contains(privateText), response.body);
        if (!isAdmitted || caller == "read-only")
            QCOMPARE(stateOfAnn(fixture), stateBefore);
    }

private:
    static QString stateOfAnn(const ServiceFixture &fixture)
    {
        return fixture.querySql(u"SELECT last_change, password_hash, (SELECT count(*) FROM sessions s WHERE "
                                u"s.actor_id = a.actor_id),"
                                " (SELECT count(*) FROM idempotency_records i WHERE i.actor_id = a.actor_id)"
                                " FROM accounts a NATURAL JOIN account_state WHERE username = 'ann'"_s);
    }

    QByteArray m_database;
    QMap<QByteArray, TestAccount> m_callers;
    QByteArray m_deviceId;
    QByteArray m_tokenId;
};

DAYBOOK_TEST(TestAccessMatrix)

} // namespace daybook::server::tst_accessmatrix

#include "tst_accessmatrix.moc"
