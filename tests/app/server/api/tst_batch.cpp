#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_batch {

/// Tests that operations in a batch get the same responses as standalone requests.
class TestBatch : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void executesOperations_data();
    void executesOperations();
    void largeBatchMixesNewAndKnownOperations();
    void replayOfBatchedOperationIsIdentical();
    void rejectsInvalidElementIndividually_data();
    void rejectsInvalidElementIndividually();
    void internalErrorRollsBackOneOperation();
    void rejectsInvalidEnvelope_data();
    void rejectsInvalidEnvelope();
    void acceptsMaximumBatchSize();
    void requiresMatchingAccountHeader();
    void confirmsOnlyNewUnchangedContent();

private:
    ServerResponse sendEnvelope(const QByteArray &body)
    {
        return m_service->send(authenticated(jsonRequest("POST", "/v1/batch", body), m_seed.accounts[Ann]));
    }
};

void TestBatch::executesOperations_data()
{
    QTest::addColumn<QList<Step>>("before");
    QTest::addColumn<QList<Step>>("batchSteps");
    QTest::addColumn<QString>("entriesAfter");
    QTest::addColumn<int>("recordCount");

    const auto row = [](const char *name, const QList<Step> &before, const QList<Step> &batchSteps,
                        const char *after, int recordCount) {
        QTest::newRow(name) << before << batchSteps << QString::fromLatin1(after) << recordCount;
    };
    const QByteArray executedHeaderValue = "false";
    const QByteArray replayedHeaderValue = "true";
    const Step createStep = create("k1", "1.5").expect(201, "\"1\"", executedHeaderValue);
    const Step updateStep = update("k2", "\"1\"", "3").expect(200, "\"2\"", executedHeaderValue);
    const Step conflicting = update("k2", "\"7\"", "3").expect(412, "VERSION_CONFLICT", executedHeaderValue);
    const Step otherEntry = create("k9", "9", entryTwo).expect(201, "\"1\"", executedHeaderValue);
    const Step dependent = update("k3", "\"1\"", "4").expect(424, "DEPENDENCY_FAILED");

    row("empty batch", {}, {}, "", 0);
    row("single operation", {}, {createStep}, "ann 1 1500", 1);
    row("runs in order", {},
        {createStep, otherEntry, updateStep, remove("k3", "\"2\"").expect(204, "\"3\"", executedHeaderValue)},
        "ann 3 0 deleted; ann 1 9000", 4);
    row("rejection blocks only the same entry", {createStep}, {conflicting, otherEntry, dependent},
        "ann 1 1500; ann 1 9000", 3);
    row("rejection blocks all later operations", {createStep},
        {conflicting, dependent, remove("k4", "\"1\"").expect(424, "DEPENDENCY_FAILED")}, "ann 1 1500", 2);
    row("invalid operation after rejection keeps its own error", {createStep},
        {conflicting, update("k3", "", "4").expect(428, "PRECONDITION_REQUIRED")}, "ann 1 1500", 2);
    row("unrecorded rejection blocks", {createStep},
        {update("k2", "", "3").expect(428, "PRECONDITION_REQUIRED"), dependent}, "ann 1 1500", 1);
    row("invalid create blocks", {}, {create("k1", "1.2345").expect(422, "VALIDATION_FAILED"), dependent}, "",
        0);
    row("unsupported method blocks", {createStep},
        {Step{.method = "PATCH", .target = "/v1/collections/entries/records/" + entryOne, .key = "k2"}.expect(
             405, "METHOD_NOT_ALLOWED"),
         dependent},
        "ann 1 1500", 1);
    row("replayed rejection blocks", {createStep, conflicting},
        {update("k2", "\"7\"", "3").expect(412, "VERSION_CONFLICT", replayedHeaderValue), dependent},
        "ann 1 1500", 2);
    row("replay after rejection is not blocked", {createStep, updateStep},
        {update("k4", "\"7\"", "3").expect(412, "VERSION_CONFLICT", executedHeaderValue),
         update("k2", "\"1\"", "3").expect(200, "\"2\"", replayedHeaderValue),
         update("k5", "\"2\"", "4").expect(424, "DEPENDENCY_FAILED")},
        "ann 2 3000", 3);
    row("duplicate in the same batch", {},
        {createStep, create("k1", "1.5").expect(201, "\"1\"", replayedHeaderValue), updateStep}, "ann 2 3000",
        2);
    row("reused key", {},
        {createStep,
         create("k1", "2", entryTwo).expect(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD")},
        "ann 1 1500", 1);
}

void TestBatch::executesOperations()
{
    QFETCH(const QList<Step>, before);
    QFETCH(const QList<Step>, batchSteps);
    QFETCH(const QString, entriesAfter);
    QFETCH(const int, recordCount);

    m_service->runSteps(before);
    m_service->runBatch(batchSteps);
    QCOMPARE(m_service->entries(), entriesAfter);
    QCOMPARE(m_service->querySql(QStringLiteral("SELECT count(*) FROM idempotency_records")).toInt(),
             recordCount);
}

/// The server claims, reads and writes independent operations together.
void TestBatch::largeBatchMixesNewAndKnownOperations()
{
    QList<Step> earlier;
    QList<Step> mixed;
    QList<Step> retries;
    for (int i = 10; i < 55; ++i) {
        const QByteArray number = QByteArray::number(i);
        const QByteArray entry = entryOne.chopped(2) + number;
        const bool isReplay = i % 3 == 0;
        const bool isConflict = i % 3 == 1;
        if (isReplay || isConflict)
            earlier += create((isReplay ? "k" : "other") + number, isReplay ? "1" : "2", entry)
                           .expect(201, "\"1\"", "false");
        const auto step = [&](bool isReplayed) {
            return create("k" + number, "1", entry)
                .expect(isConflict ? 409 : 201, isConflict ? "CLIENT_ENTRY_ID_TAKEN" : "\"1\"",
                        isReplayed ? "true" : "false");
        };
        mixed += step(isReplay);
        retries += step(true);
    }
    for (const QList<Step> &steps : {earlier, mixed, retries})
        m_service->runBatch(steps);
    QCOMPARE(m_service->entries().count(QLatin1String("ann 1 1000")), 30);
    QCOMPARE(m_service->entries().count(QLatin1String("ann 1 2000")), 15);
    QCOMPARE(m_service->querySql(QStringLiteral("SELECT count(*) FROM idempotency_records")).toInt(), 60);
}

void TestBatch::replayOfBatchedOperationIsIdentical()
{
    const Step step = create("k1", "1.50");
    const ServerResponse batch = m_service->send(makeBatchRequest({step}, m_seed.accounts[Ann]));
    const ServerResponse standalone = m_service->send(m_service->request(step));
    QVERIFY(batch.body.contains("\"body\":" + standalone.body + "}"));
    const ServerResponse inBatch = batchResponses(batch).front();
    QCOMPARE(inBatch.status, standalone.status);
    QCOMPARE(headerValue(inBatch, "Content-Type"), standalone.contentType);
    for (const char *name : {"Location", "ETag", "Idempotency-Expires"})
        QCOMPARE(headerValue(inBatch, name), headerValue(standalone, name));
    QCOMPARE(headerValue(inBatch, "Idempotent-Replayed"), QByteArray("false"));
    QCOMPARE(headerValue(standalone, "Idempotent-Replayed"), QByteArray("true"));
}

void TestBatch::rejectsInvalidElementIndividually_data()
{
    QTest::addColumn<QByteArray>("element");
    QTest::addColumn<QByteArray>("operationId");
    QTest::addColumn<QString>("code");

    const auto row = [](const char *name, const QByteArray &element, const QByteArray &id, const char *code) {
        QTest::newRow(name) << element << id << QString::fromLatin1(code);
    };
    const QByteArray post = R"("method":"POST","path":"/v1/collections/entries/records","body":)";
    const QByteArray body = createJson(entryOne, "1");
    row("not an object", "7", "null", "VALIDATION_FAILED");
    row("empty object", "{}", "null", "VALIDATION_FAILED");
    row("missing ID", "{" + post + body + "}", "null", "IDEMPOTENCY_KEY_MISSING");
    row("invalid ID", R"({"operationId":"a b",)" + post + body + "}", "\"a b\"", "IDEMPOTENCY_KEY_INVALID");
    row("numeric ID", R"({"operationId":7,)" + post + body + "}", "null", "VALIDATION_FAILED");
    row("unknown member", R"({"operationId":"k","x":1,)" + post + body + "}", "\"k\"", "VALIDATION_FAILED");
    row("missing body", R"({"operationId":"k","method":"POST","path":"/v1/collections/entries/records"})",
        "\"k\"", "MALFORMED_JSON");
    row("body is not an object", R"({"operationId":"k",)" + post + "[]}", "\"k\"", "VALIDATION_FAILED");
    row("oversized body",
        R"({"operationId":"k",)" + QByteArray(post).replace("entries", "tasks") + '"' +
            QByteArray(64 * 1024, 'x') + "\"}",
        "\"k\"", "PAYLOAD_TOO_LARGE");
    row("unknown path", R"({"operationId":"k","method":"POST","path":"/v1/nowhere"})", "\"k\"", "NOT_FOUND");
    row("unsupported method",
        R"({"operationId":"k","method":"PATCH","path":"/v1/collections/entries/records"})", "\"k\"",
        "METHOD_NOT_ALLOWED");
    row("not an entry operation", R"({"operationId":"k","method":"GET","path":"/livez"})", "\"k\"",
        "VALIDATION_FAILED");
    row("nested batch", R"({"operationId":"k","method":"POST","path":"/v1/batch","body":{"operations":[]}})",
        "\"k\"", "VALIDATION_FAILED");
}

void TestBatch::rejectsInvalidElementIndividually()
{
    QFETCH(const QByteArray, element);
    QFETCH(const QByteArray, operationId);
    QFETCH(const QString, code);

    const QByteArray validElement =
        R"({"operationId":"n","method":"POST","path":"/v1/collections/entries/records","body":)" +
        createJson(entryTwo, "9") + "}";
    const ServerResponse response = sendEnvelope("{\"operations\":[" + element + "," + validElement + "]}");
    const auto responses = batchResponses(response);
    QCOMPARE(responses.size(), size_t(2));
    QCOMPARE(problemCode(responses[0]), code);
    QVERIFY(response.body.startsWith("{\"results\":[{\"operationId\":" + operationId + ","));
    QCOMPARE(responses[1].status, 201);
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 9000"));
}

void TestBatch::internalErrorRollsBackOneOperation()
{
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false")});
    m_service->executeSql(QStringLiteral("UPDATE records SET fields = replace(fields, '1.5', 'damaged')"));
    m_service->runBatch({create("k2", "2", entryTwo).expect(201, "\"1\"", "false"),
                         update("k3", "\"1\"", "3").expect(500, "INTERNAL_ERROR"),
                         update("k4", "\"1\"", "4").expect(424, "DEPENDENCY_FAILED"),
                         update("k5", "\"1\"", "5", entryTwo).expect(200, "\"2\"", "false")});
    m_service->runSteps(
        {receipt("k3").expect(404, "OPERATION_UNKNOWN"), read(entryTwo).expect(200, "\"2\"")});
    // Repair the record for the integrity check in cleanup().
    m_service->executeSql(QStringLiteral("UPDATE records SET fields = replace(fields, 'damaged', '1.5')"));
}

void TestBatch::rejectsInvalidEnvelope_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("code");

    const QByteArray element =
        R"({"operationId":"k","method":"POST","path":"/v1/collections/entries/records","body":)" +
        createJson(entryOne, "1") + "}";
    const auto envelope = [&element](int count) {
        return "{\"operations\":[" + QByteArrayList(count, element).join(',') + "]}";
    };
    const auto row = [](const char *name, const QByteArray &body, int status, const char *code) {
        QTest::newRow(name) << body << status << QString::fromLatin1(code);
    };
    row("too many operations", envelope(101), 422, "VALIDATION_FAILED");
    row("too large", envelope(1) + QByteArray(1024 * 1024, ' '), 413, "PAYLOAD_TOO_LARGE");
    row("truncated", envelope(1).chopped(1), 400, "MALFORMED_JSON");
    row("malformed second element", envelope(2).replace(",{", ",{x"), 400, "MALFORMED_JSON");
    row("not an object", "[]", 422, "VALIDATION_FAILED");
    row("missing operations", "{}", 422, "VALIDATION_FAILED");
    row("unknown member", envelope(1).chopped(1) + ",\"x\":1}", 422, "VALIDATION_FAILED");
}

void TestBatch::rejectsInvalidEnvelope()
{
    QFETCH(const QByteArray, body);
    QFETCH(const int, status);
    QFETCH(const QString, code);

    const ServerResponse response = sendEnvelope(body);
    QCOMPARE(response.status, status);
    QCOMPARE(problemCode(response), code);
    QCOMPARE(m_service->send(jsonRequest("POST", "/v1/batch", body)).status, 401);
    QCOMPARE(m_service->entries(), QString());
}

void TestBatch::acceptsMaximumBatchSize()
{
    QList<Step> steps;
    for (int i = 0; i < 100; ++i)
        steps.append(create("k" + QByteArray::number(i), QByteArray::number(i),
                            QUuid::createUuid().toByteArray(QUuid::WithoutBraces))
                         .expect(201, "\"1\"", "false"));
    m_service->runBatch(steps);
    QCOMPARE(m_service->querySql(QStringLiteral(
                 "SELECT last_change FROM accounts NATURAL JOIN account_state WHERE username = 'ann'")),
             QStringLiteral("100"));
}

void TestBatch::requiresMatchingAccountHeader()
{
    ServerRequest request = makeBatchRequest({create("k1", "1.5")}, m_seed.accounts[Ann]);
    request.headers.removeIf([](const auto &line) { return line.first == "Daybook-Account"; });
    QCOMPARE(problemCode(m_service->send(request)), QStringLiteral("ACCOUNT_HEADER_MISSING"));
    request.headers.emplaceBack("Daybook-Account", m_seed.accounts[Bob].accountId);
    QCOMPARE(problemCode(m_service->send(request)), QStringLiteral("ACCOUNT_MISMATCH"));
    QCOMPARE(m_service->entries(), QString());
}

void TestBatch::confirmsOnlyNewUnchangedContent()
{
    const Step first = create("k1", "1");
    ServerRequest request =
        makeBatchRequest({first, first, update("k2", "\"1\"", "2"), create("k3", "3", entryTwo),
                          update("k4", "\"1\"", "4", entryTwo), remove("k5", "\"2\"", entryTwo)},
                         m_seed.accounts[Ann]);
    request.headers.emplaceBack("Prefer", "return=minimal");
    const std::vector<BatchResult> results = decodeBatchResults(m_service->send(request).body).value();
    QList<qint64> changeNumbers;
    for (const BatchResult &result : results)
        changeNumbers.append(result.confirmation ? result.confirmation->changeNumber : 0);
    // A replay and a deletion get complete results.
    QCOMPARE(changeNumbers, (QList<qint64>{1, 0, 2, 3, 4, 0}));
    QCOMPARE(results[4].confirmation->version, 2);
    const auto replayed = decodeRecord(entryCollection(), results[1].body);
    QCOMPARE(results[0].confirmation->version, replayed.value().version);
}

DAYBOOK_TEST(TestBatch)

} // namespace daybook::server::tst_batch

#include "tst_batch.moc"
