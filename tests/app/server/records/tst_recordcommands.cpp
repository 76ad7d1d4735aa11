#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_recordcommands {

/// Tests the responses to entry requests and the rows that they write.
class TestRecordCommands : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeedDatabase::build(); }
    void init() { m_service = std::make_unique<TwoUserService>(m_seed); }
    void cleanup() { m_service.reset(); }

    void appliesOperations_data();
    void appliesOperations();
    void validatesHeadersBeforeBody_data();
    void validatesHeadersBeforeBody();

    void corruptRowsCauseInternalError();

private:
    SeedDatabase m_seed;
    std::unique_ptr<TwoUserService> m_service;
};

void TestRecordCommands::appliesOperations_data()
{
    QTest::addColumn<QList<Step>>("steps");
    QTest::addColumn<QString>("entriesAfter");
    QTest::addColumn<int>("recordCount");

    const auto row = [](const char *name, const QList<Step> &steps, const char *after, int recordCount) {
        QTest::newRow(name) << steps << QString::fromLatin1(after) << recordCount;
    };
    const QByteArray executedHeaderValue = "false";
    const QByteArray replayedHeaderValue = "true";
    const Step createStep = create("k1", "1.5").expect(201, "\"1\"", executedHeaderValue);

    row("create", {createStep, read().expect(200, "\"1\"")}, "ann 1 1500", 1);
    row("create, retried", {createStep, create("k1", "1.5").expect(201, "\"1\"", replayedHeaderValue)},
        "ann 1 1500", 1);
    row("create existing entry with same content",
        {createStep, create("k2", "1.50").expect(200, "\"1\"", executedHeaderValue)}, "ann 1 1500", 2);
    row("create existing entry with different content",
        {createStep, create("k2", "2").expect(409, "CLIENT_ENTRY_ID_TAKEN", executedHeaderValue),
         create("k2", "2").expect(409, "CLIENT_ENTRY_ID_TAKEN", replayedHeaderValue)},
        "ann 1 1500", 2);
    row("create deleted entry",
        {createStep, remove("k2", "\"1\"").expect(204, "\"2\"", executedHeaderValue),
         create("k3", "1.5").expect(410, "ENTRY_DELETED", executedHeaderValue)},
        "ann 2 0 deleted", 3);
    row("key reused with different payload",
        {createStep, create("k1", "2").expect(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD"),
         create("k1", "1.5", entryTwo).expect(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD"),
         update("k1", "\"1\"", "1.5").expect(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD"),
         create("k1", "1.5").expect(201, "\"1\"", replayedHeaderValue)},
        "ann 1 1500", 1);
    row("key is scoped to account",
        {createStep, create("k1", "7").by(Bob).expect(201, "\"1\"", executedHeaderValue),
         create("k1", "1.5").expect(201, "\"1\"", replayedHeaderValue)},
        "ann 1 1500; bob 1 7000", 2);
    row("another account's entry is not found",
        {createStep, read().by(Bob).expect(404, "ENTRY_NOT_FOUND"),
         update("k2", "\"1\"", "3").by(Bob).expect(404, "ENTRY_NOT_FOUND", executedHeaderValue),
         remove("k3", "\"1\"").by(Bob).expect(404, "ENTRY_NOT_FOUND", executedHeaderValue),
         receipt("k1").by(Bob).expect(404, "OPERATION_UNKNOWN")},
        "ann 1 1500", 3);

    row("update",
        {createStep, update("k2", "\"1\"", "3").expect(200, "\"2\"", executedHeaderValue),
         read().expect(200, "\"2\"")},
        "ann 2 3000", 2);
    row("update, retried",
        {createStep, update("k2", "\"1\"", "3").expect(200, "\"2\"", executedHeaderValue),
         update("k2", "\"1\"", "3").expect(200, "\"2\"", replayedHeaderValue),
         update("k2", "", "3").expect(200, "\"2\"", replayedHeaderValue),
         update("k2", "nonsense", "3").expect(200, "\"2\"", replayedHeaderValue)},
        "ann 2 3000", 2);
    row("update with stale version",
        {createStep, update("k2", "\"1\"", "3").expect(200, "\"2\"", executedHeaderValue),
         update("k3", "\"1\"", "4").expect(412, "VERSION_CONFLICT", executedHeaderValue),
         update("k3", "\"1\"", "4").expect(412, "VERSION_CONFLICT", replayedHeaderValue)},
        "ann 2 3000", 3);
    row("stored rejection is replayed after state changes",
        {update("k1", "\"1\"", "3").expect(404, "ENTRY_NOT_FOUND", executedHeaderValue),
         create("k2", "1.5").expect(201, "\"1\"", executedHeaderValue),
         update("k1", "\"1\"", "3").expect(404, "ENTRY_NOT_FOUND", replayedHeaderValue)},
        "ann 1 1500", 2);
    row("update with version 0",
        {createStep, update("k2", "\"0\"", "3").expect(412, "VERSION_CONFLICT", executedHeaderValue)},
        "ann 1 1500", 2);
    row("update without If-Match",
        {createStep, update("k2", "", "3").expect(428, "PRECONDITION_REQUIRED"),
         update("k2", "\"1\"", "3").expect(200, "\"2\"", executedHeaderValue)},
        "ann 2 3000", 2);
    row("malformed If-Match",
        {createStep, update("k2", "1", "3").expect(400, "MALFORMED_REQUEST"),
         update("k2", "*", "3").expect(400, "MALFORMED_REQUEST"),
         update("k2", "W/\"1\"", "3").expect(400, "MALFORMED_REQUEST"),
         update("k2", "\"1\", \"2\"", "3").expect(400, "MALFORMED_REQUEST"),
         update("k2", "\"\"", "3").expect(400, "MALFORMED_REQUEST"),
         update("k2", "\"01\"", "3").expect(400, "MALFORMED_REQUEST"),
         update("k2", "\"-1\"", "3").expect(400, "MALFORMED_REQUEST"),
         update("k2", "\"99999999999999999999\"", "3").expect(400, "MALFORMED_REQUEST")},
        "ann 1 1500", 1);

    row("delete",
        {createStep, remove("k2", "\"1\"").expect(204, "\"2\"", executedHeaderValue),
         read().expect(410, "ENTRY_DELETED"),
         remove("k2", "\"1\"").expect(204, "\"2\"", replayedHeaderValue)},
        "ann 2 0 deleted", 2);
    row("delete with stale version",
        {createStep, update("k2", "\"1\"", "3").expect(200, "\"2\"", executedHeaderValue),
         remove("k3", "\"1\"").expect(412, "VERSION_CONFLICT", executedHeaderValue)},
        "ann 2 3000", 3);
    row("delete deleted entry",
        {createStep, remove("k2", "\"1\"").expect(204, "\"2\"", executedHeaderValue),
         remove("k3", "\"2\"").expect(410, "ENTRY_DELETED", executedHeaderValue)},
        "ann 2 0 deleted", 3);
    row("delete without If-Match", {createStep, remove("k2", "").expect(428, "PRECONDITION_REQUIRED")},
        "ann 1 1500", 1);
    row("update deleted entry",
        {createStep, remove("k2", "\"1\"").expect(204, "\"2\"", executedHeaderValue),
         update("k3", "\"1\"", "3").expect(410, "ENTRY_DELETED", executedHeaderValue)},
        "ann 2 0 deleted", 3);
    row("update with tombstone version restores entry",
        {createStep, remove("k2", "\"1\"").expect(204, "\"2\"", executedHeaderValue),
         update("k3", "\"2\"", "3").expect(200, "\"3\"", executedHeaderValue), read().expect(200, "\"3\"")},
        "ann 3 3000", 3);
    row("missing entry",
        {read().expect(404, "ENTRY_NOT_FOUND"),
         remove("k1", "\"1\"").expect(404, "ENTRY_NOT_FOUND", executedHeaderValue)},
        "", 1);
    row("invalid requests are not recorded",
        {create("k1", "1.2345").expect(422, "VALIDATION_FAILED"),
         create("k1", "01").expect(400, "MALFORMED_JSON"),
         create("k1", "1.5").expect(201, "\"1\"", executedHeaderValue)},
        "ann 1 1500", 1);
}

void TestRecordCommands::appliesOperations()
{
    QFETCH(const QList<Step>, steps);
    QFETCH(const QString, entriesAfter);
    QFETCH(const int, recordCount);

    m_service->runSteps(steps);

    QCOMPARE(m_service->entries(), entriesAfter);
    QCOMPARE(m_service->querySql(QStringLiteral("SELECT count(*) FROM idempotency_records")).toInt(),
             recordCount);
    QCOMPARE(m_service->querySql(QStringLiteral("SELECT count(*) FROM idempotency_records"
                                                " WHERE response_status IS NULL")),
             QStringLiteral("0"));
    // Each account's counter matches its latest change.
    QCOMPARE(
        m_service->querySql(QStringLiteral("SELECT actor_id FROM account_state JOIN records USING (actor_id)"
                                           " GROUP BY actor_id HAVING max(change_number) <> last_change")),
        QString());
}

void TestRecordCommands::validatesHeadersBeforeBody_data()
{
    QTest::addColumn<QList<QByteArray>>("headers");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("code");

    const QByteArray bearer = "Authorization: Bearer " + m_seed.accounts[Ann].accessToken;
    const QByteArray account = "Daybook-Account: " + m_seed.accounts[Ann].accountId;
    const QByteArray otherAccount = "Daybook-Account: " + m_seed.accounts[Bob].accountId;
    const QByteArray json = "Content-Type: application/json";
    const QByteArray key = "Idempotency-Key: k1";
    const QByteArray validBody = createJson(entryOne, "1.5");
    const auto row = [](const char *name, const QList<QByteArray> &headers, const QByteArray &body,
                        int status, const char *code) {
        QTest::newRow(name) << headers << body << status << QString::fromLatin1(code);
    };

    row("valid request", {bearer, account, json, key}, validBody, 201, "");
    row("case-insensitive header names",
        {"authorization: bearer " + m_seed.accounts[Ann].accessToken, account.toLower(),
         "content-type: Application/JSON; Charset=\"UTF-8\"", "idempotency-key: k1"},
        validBody, 201, "");
    row("no token", {account}, "nonsense", 401, "UNAUTHENTICATED");
    row("unknown token", {"Authorization: Bearer AAAA", account, json, key}, validBody, 401,
        "UNAUTHENTICATED");
    row("wrong scheme", {"Authorization: Basic QTpC", account, json, key}, validBody, 401, "UNAUTHENTICATED");
    row("two tokens", {bearer, bearer, account, json, key}, validBody, 401, "UNAUTHENTICATED");
    row("no account", {bearer}, "nonsense", 400, "ACCOUNT_HEADER_MISSING");
    row("empty account", {bearer, "Daybook-Account: "}, "nonsense", 400, "ACCOUNT_HEADER_MISSING");
    row("two accounts", {bearer, account, account}, "nonsense", 400, "ACCOUNT_HEADER_MISSING");
    row("wrong account", {bearer, otherAccount}, "nonsense", 403, "ACCOUNT_MISMATCH");
    row("no key", {bearer, account}, "nonsense", 400, "IDEMPOTENCY_KEY_MISSING");
    row("empty key", {bearer, account, "Idempotency-Key: "}, "nonsense", 400, "IDEMPOTENCY_KEY_INVALID");
    row("empty quoted key", {bearer, account, "Idempotency-Key: \"\""}, "", 400, "IDEMPOTENCY_KEY_INVALID");
    row("two keys", {bearer, account, key, key}, "nonsense", 400, "IDEMPOTENCY_KEY_INVALID");
    row("key with space", {bearer, account, "Idempotency-Key: a b"}, "", 400, "IDEMPOTENCY_KEY_INVALID");
    row("key with one quote", {bearer, account, "Idempotency-Key: \"a"}, "", 400, "IDEMPOTENCY_KEY_INVALID");
    row("key with parameters", {bearer, account, "Idempotency-Key: \"a\";b=1"}, "", 400,
        "IDEMPOTENCY_KEY_INVALID");
    row("key with comma", {bearer, account, "Idempotency-Key: a,b"}, "", 400, "IDEMPOTENCY_KEY_INVALID");
    row("longest key", {bearer, account, json, "Idempotency-Key: " + QByteArray(255, 'a')}, validBody, 201,
        "");
    row("key too long", {bearer, account, json, "Idempotency-Key: " + QByteArray(256, 'a')}, validBody, 400,
        "IDEMPOTENCY_KEY_INVALID");
    row("every key character", {bearer, account, json, "Idempotency-Key: Az09._~:+/=-"}, validBody, 201, "");
    row("no content type", {bearer, account, key}, validBody, 415, "UNSUPPORTED_MEDIA_TYPE");
    row("wrong content type", {bearer, account, key, "Content-Type: text/plain"}, validBody, 415,
        "UNSUPPORTED_MEDIA_TYPE");
    row("wrong charset", {bearer, account, key, json + "; charset=latin1"}, validBody, 415,
        "UNSUPPORTED_MEDIA_TYPE");
    row("two content types", {bearer, account, key, json, json}, validBody, 415, "UNSUPPORTED_MEDIA_TYPE");
    row("not JSON", {bearer, account, json, key}, "nonsense", 400, "MALFORMED_JSON");
    row("byte order mark", {bearer, account, json, key}, "\xEF\xBB\xBF" + validBody, 400, "MALFORMED_JSON");
    row("not an object", {bearer, account, json, key}, "[]", 422, "VALIDATION_FAILED");
}

void TestRecordCommands::validatesHeadersBeforeBody()
{
    QFETCH(const QList<QByteArray>, headers);
    QFETCH(const QByteArray, body);
    QFETCH(const int, status);
    QFETCH(const QString, code);

    ServerRequest request{"POST", "/v1/collections/entries/records", {}, body, {}};
    for (const QByteArray &line : headers) {
        const qsizetype colon = line.indexOf(": ");
        request.headers.emplaceBack(line.left(colon), line.mid(colon + 2));
    }
    const ServerResponse response = m_service->send(request);

    QCOMPARE(response.status, status);
    QCOMPARE(problemCode(response), code);
    QCOMPARE(headerValue(response, "WWW-Authenticate"), status == 401 ? QByteArray("Bearer") : QByteArray());
    QCOMPARE(response.contentType,
             status < 300 ? QByteArray("application/json") : QByteArray("application/problem+json"));
    QCOMPARE(m_service->entries(), status < 300 ? QStringLiteral("ann 1 1500") : QString());
}

void TestRecordCommands::corruptRowsCauseInternalError()
{
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false")});
    m_service->executeSql(QStringLiteral("UPDATE records SET fields = replace(fields, '1.5', 'damaged')"));
    m_service->runSteps({read().expect(500, "INTERNAL_ERROR"),
                         update("k2", "\"1\"", "3").expect(500, "INTERNAL_ERROR"),
                         receipt("k2").expect(404, "OPERATION_UNKNOWN")});
    m_service->executeSql(QStringLiteral("UPDATE idempotency_records SET record_id = fingerprint"));
    m_service->runSteps({receipt("k1").expect(500, "INTERNAL_ERROR")});
}

DAYBOOK_TEST(TestRecordCommands)

} // namespace daybook::server::tst_recordcommands

#include "tst_recordcommands.moc"
