#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

namespace daybook::tst_batch {

/// Many operations in one request: the same answers as if each had come alone.
class TestBatch : public ConversationTest
{
    Q_OBJECT

private Q_SLOTS:
    void conversation_data();
    void conversation();
    void aReplayIsTheSameToTheByteAloneAndInABatch();
    void anElementThatIsNotValidGetsItsOwnError_data();
    void anElementThatIsNotValidGetsItsOwnError();
    void aFaultUndoesOneOperationAlone();
    void aWrongFrameIsRefusedAsAWhole_data();
    void aWrongFrameIsRefusedAsAWhole();
    void aHundredAreNotTooMany();
    void theFrameSaysWhoAsks();

private:
    ServerReply askFrame(const QByteArray &body)
    {
        return m_service->ask(asked(jsonRequest("POST", "/v1/batch", body), m_known.people[Ann]));
    }
};

void TestBatch::conversation_data()
{
    QTest::addColumn<QList<Step>>("before");
    QTest::addColumn<QList<Step>>("together");
    QTest::addColumn<QString>("entriesAfter");
    QTest::addColumn<int>("remembered");

    const auto row = [](const char *name, const QList<Step> &before, const QList<Step> &together,
                        const char *after, int remembered) {
        QTest::newRow(name) << before << together << QString::fromLatin1(after) << remembered;
    };
    const QByteArray first = "false";
    const QByteArray again = "true";
    const Step created = create("k1", "1.5").gets(201, "\"1\"", first);
    const Step changed = update("k2", "\"1\"", "3").gets(200, "\"2\"", first);
    const Step late = update("k2", "\"7\"", "3").gets(412, "VERSION_CONFLICT", first);
    const Step other = create("k9", "9", entryTwo).gets(201, "\"1\"", first);
    const Step behind = update("k3", "\"1\"", "4").gets(424, "DEPENDENCY_FAILED");

    row("nothing", {}, {}, "", 0);
    row("one", {}, {created}, "ann 1 1500", 1);
    row("in the order given", {}, {created, other, changed, remove("k3", "\"2\"").gets(204, "\"3\"", first)},
        "ann 3 0 deleted; ann 1 9000", 4);
    row("a refusal holds its own entry only", {created}, {late, other, behind}, "ann 1 1500; ann 1 9000", 3);
    row("all behind a refusal", {created},
        {late, behind, remove("k4", "\"1\"").gets(424, "DEPENDENCY_FAILED")}, "ann 1 1500", 2);
    row("what is not valid behind a refusal hears so", {created},
        {late, update("k3", "", "4").gets(428, "PRECONDITION_REQUIRED")}, "ann 1 1500", 2);
    row("a refusal that is not stored counts too", {created},
        {update("k2", "", "3").gets(428, "PRECONDITION_REQUIRED"), behind}, "ann 1 1500", 1);
    row("a create that is not valid holds what comes behind it", {},
        {create("k1", "1.2345").gets(422, "VALIDATION_FAILED"), behind}, "", 0);
    row("what is no operation counts too", {created},
        {Step{.method = "PATCH", .target = "/v1/entries/" + entryOne, .key = "k2"}.gets(405,
                                                                                        "METHOD_NOT_ALLOWED"),
         behind},
        "ann 1 1500", 1);
    row("a replayed refusal counts as one", {created, late},
        {update("k2", "\"7\"", "3").gets(412, "VERSION_CONFLICT", again), behind}, "ann 1 1500", 2);
    row("a replay behind a refusal is a replay", {created, changed},
        {update("k4", "\"7\"", "3").gets(412, "VERSION_CONFLICT", first),
         update("k2", "\"1\"", "3").gets(200, "\"2\"", again),
         update("k5", "\"2\"", "4").gets(424, "DEPENDENCY_FAILED")},
        "ann 2 3000", 3);
    row("the same twice", {}, {created, create("k1", "1.5").gets(201, "\"1\"", again), changed}, "ann 2 3000",
        2);
    row("a reused key", {},
        {created, create("k1", "2", entryTwo).gets(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD")},
        "ann 1 1500", 1);
}

void TestBatch::conversation()
{
    QFETCH(const QList<Step>, before);
    QFETCH(const QList<Step>, together);
    QFETCH(const QString, entriesAfter);
    QFETCH(const int, remembered);

    m_service->play(before);
    m_service->playTogether(together);
    QCOMPARE(m_service->entries(), entriesAfter);
    QCOMPARE(m_service->read(QStringLiteral("SELECT count(*) FROM idempotency_records")).toInt(), remembered);
}

void TestBatch::aReplayIsTheSameToTheByteAloneAndInABatch()
{
    const Step step = create("k1", "1.50");
    const ServerReply batch = m_service->ask(batchOf({step}, m_known.people[Ann]));
    const ServerReply alone = m_service->ask(m_service->request(step));
    QVERIFY(batch.body.contains("\"body\":" + alone.body + "}"));
    const ServerReply inBatch = repliesIn(batch).front();
    QCOMPARE(inBatch.status, alone.status);
    QCOMPARE(headerOf(inBatch, "Content-Type"), alone.contentType);
    for (const char *name : {"Location", "ETag", "Idempotency-Expires"})
        QCOMPARE(headerOf(inBatch, name), headerOf(alone, name));
    QCOMPARE(headerOf(inBatch, "Idempotent-Replayed"), QByteArray("false"));
    QCOMPARE(headerOf(alone, "Idempotent-Replayed"), QByteArray("true"));
}

void TestBatch::anElementThatIsNotValidGetsItsOwnError_data()
{
    QTest::addColumn<QByteArray>("element");
    QTest::addColumn<QByteArray>("operationId");
    QTest::addColumn<QString>("code");

    const auto row = [](const char *name, const QByteArray &element, const QByteArray &id, const char *code) {
        QTest::newRow(name) << element << id << QString::fromLatin1(code);
    };
    const QByteArray post = R"("method":"POST","path":"/v1/entries","body":)";
    const QByteArray body = createJson(entryOne, "1");
    row("no object", "7", "null", "VALIDATION_FAILED");
    row("nothing in it", "{}", "null", "VALIDATION_FAILED");
    row("no id", "{" + post + body + "}", "null", "IDEMPOTENCY_KEY_MISSING");
    row("an id that is none", R"({"operationId":"a b",)" + post + body + "}", "\"a b\"",
        "IDEMPOTENCY_KEY_INVALID");
    row("an id that is a number", R"({"operationId":7,)" + post + body + "}", "null", "VALIDATION_FAILED");
    row("a member that is not known", R"({"operationId":"k","x":1,)" + post + body + "}", "\"k\"",
        "VALIDATION_FAILED");
    row("no body", R"({"operationId":"k","method":"POST","path":"/v1/entries"})", "\"k\"", "MALFORMED_JSON");
    row("a body that is no object", R"({"operationId":"k",)" + post + "[]}", "\"k\"", "VALIDATION_FAILED");
    row("a long body", R"({"operationId":"k",)" + post + '"' + QByteArray(64 * 1024, 'x') + "\"}", "\"k\"",
        "PAYLOAD_TOO_LARGE");
    row("a path that is none", R"({"operationId":"k","method":"POST","path":"/v1/nowhere"})", "\"k\"",
        "NOT_FOUND");
    row("a method that is none", R"({"operationId":"k","method":"PATCH","path":"/v1/entries"})", "\"k\"",
        "METHOD_NOT_ALLOWED");
    row("no operation on an entry", R"({"operationId":"k","method":"GET","path":"/livez"})", "\"k\"",
        "VALIDATION_FAILED");
    row("a batch", R"({"operationId":"k","method":"POST","path":"/v1/batch","body":{"operations":[]}})",
        "\"k\"", "VALIDATION_FAILED");
}

void TestBatch::anElementThatIsNotValidGetsItsOwnError()
{
    QFETCH(const QByteArray, element);
    QFETCH(const QByteArray, operationId);
    QFETCH(const QString, code);

    const QByteArray neighbour = R"({"operationId":"n","method":"POST","path":"/v1/entries","body":)" +
                                 createJson(entryTwo, "9") + "}";
    const ServerReply reply = askFrame("{\"operations\":[" + element + "," + neighbour + "]}");
    const auto replies = repliesIn(reply);
    QCOMPARE(replies.size(), size_t(2));
    QCOMPARE(codeOf(replies[0]), code);
    QVERIFY(reply.body.startsWith("{\"results\":[{\"operationId\":" + operationId + ","));
    QCOMPARE(replies[1].status, 201);
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 9000"));
}

void TestBatch::aFaultUndoesOneOperationAlone()
{
    m_service->play({create("k1", "1.5").gets(201, "\"1\"", "false")});
    m_service->write(QStringLiteral("UPDATE entries SET value = 1000000000000000"));
    m_service->playTogether({create("k2", "2", entryTwo).gets(201, "\"1\"", "false"),
                             update("k3", "\"1\"", "3").gets(500, "INTERNAL_ERROR"),
                             update("k4", "\"1\"", "4").gets(424, "DEPENDENCY_FAILED"),
                             update("k5", "\"1\"", "5", entryTwo).gets(200, "\"2\"", "false")});
    m_service->play({receipt("k3").gets(404, "OPERATION_UNKNOWN"), read(entryTwo).gets(200, "\"2\"")});
}

void TestBatch::aWrongFrameIsRefusedAsAWhole_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("code");

    const QByteArray element = R"({"operationId":"k","method":"POST","path":"/v1/entries","body":)" +
                               createJson(entryOne, "1") + "}";
    const auto frame = [&element](int count) {
        return "{\"operations\":[" + QByteArrayList(count, element).join(',') + "]}";
    };
    const auto row = [](const char *name, const QByteArray &body, int status, const char *code) {
        QTest::newRow(name) << body << status << QString::fromLatin1(code);
    };
    row("too many", frame(101), 422, "VALIDATION_FAILED");
    row("too long", frame(1) + QByteArray(1024 * 1024, ' '), 413, "PAYLOAD_TOO_LARGE");
    row("cut off", frame(1).chopped(1), 400, "MALFORMED_JSON");
    row("not JSON in the second", frame(2).replace(",{", ",{x"), 400, "MALFORMED_JSON");
    row("no object", "[]", 422, "VALIDATION_FAILED");
    row("no operations", "{}", 422, "VALIDATION_FAILED");
    row("something else in it", frame(1).chopped(1) + ",\"x\":1}", 422, "VALIDATION_FAILED");
}

void TestBatch::aWrongFrameIsRefusedAsAWhole()
{
    QFETCH(const QByteArray, body);
    QFETCH(const int, status);
    QFETCH(const QString, code);

    const ServerReply reply = askFrame(body);
    QCOMPARE(reply.status, status);
    QCOMPARE(codeOf(reply), code);
    QCOMPARE(m_service->ask(jsonRequest("POST", "/v1/batch", body)).status, 401);
    QCOMPARE(m_service->entries(), QString());
}

void TestBatch::aHundredAreNotTooMany()
{
    QList<Step> steps;
    for (int i = 0; i < 100; ++i)
        steps.append(create("k" + QByteArray::number(i), QByteArray::number(i),
                            QUuid::createUuid().toByteArray(QUuid::WithoutBraces))
                         .gets(201, "\"1\"", "false"));
    m_service->playTogether(steps);
    QCOMPARE(m_service->read(QStringLiteral("SELECT last_change FROM accounts WHERE username = 'ann'")),
             QStringLiteral("100"));
}

void TestBatch::theFrameSaysWhoAsks()
{
    ServerRequest another = batchOf({create("k1", "1.5")}, m_known.people[Ann]);
    another.headers.removeIf([](const auto &line) { return line.first == "Daybook-Account"; });
    QCOMPARE(codeOf(m_service->ask(another)), QStringLiteral("ACCOUNT_HEADER_MISSING"));
    another.headers.emplaceBack("Daybook-Account", m_known.people[Bob].accountId);
    QCOMPARE(codeOf(m_service->ask(another)), QStringLiteral("ACCOUNT_MISMATCH"));
    QCOMPARE(m_service->entries(), QString());
}

DAYBOOK_TEST(TestBatch)

} // namespace daybook::tst_batch

#include "tst_batch.moc"
