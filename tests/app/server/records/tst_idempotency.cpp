#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

#include <thread>

namespace daybook::server::tst_idempotency {

/// Tests the responses to retries: concurrent, after expiry, with a different payload and after a restart.
class TestIdempotency : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void replayIsByteIdentical();
    void equivalentJsonIsReplayed();
    void concurrentDuplicatesCreateOneEntry();
    void reusedKeyReportsDifferingFields();
    void invalidRequestDoesNotConsumeKey();
    void similarKeysAreDistinct();
    void recordsSurviveRestart();
    void retryAfterResponseExpiryIsNotExecuted_data();
    void retryAfterResponseExpiryIsNotExecuted();
    void earlyPurgeDoesNotCauseEmptyReplay();
    void retryAfterRecordPurgeIsNotExecuted();
    void purgedKeyCannotBeReused();
    void receiptReportsOutcome();
    void withdrawnOperationIsNeverExecuted();
};

void TestIdempotency::replayIsByteIdentical()
{
    const ServerRequest request = m_service->request(create("k1", "1.5"));
    const ServerResponse first = m_service->send(request);
    m_service->clock.advance(std::chrono::minutes(10));
    const ServerResponse second = m_service->send(request);

    QCOMPARE(first.status, 201);
    QCOMPARE(second.status, first.status);
    QCOMPARE(second.body, first.body);
    QCOMPARE(second.contentType, first.contentType);
    QCOMPARE(headerValue(second, "Location"), "/v1/collections/entries/records/" + entryOne);
    for (const char *name : {"Location", "ETag", "Idempotency-Expires"})
        QCOMPARE(headerValue(second, name), headerValue(first, name));
    QCOMPARE(headerValue(first, "Idempotency-Expires"), QByteArray("Thu, 12 Feb 2026 08:00:00 GMT"));
    QCOMPARE(headerValue(first, "Idempotent-Replayed"), QByteArray("false"));
    QCOMPARE(headerValue(second, "Idempotent-Replayed"), QByteArray("true"));
    QCOMPARE(second.headers.size(), first.headers.size());
}

void TestIdempotency::equivalentJsonIsReplayed()
{
    m_service->runSteps({create("k1", "1.50").expect(201, "\"1\"", "false")});
    Step equivalentStep = create("\"k1\"", "15e-1");
    equivalentStep.body.replace("\"note\":\"\"", " \"note\": null ").replace("\"label\":\"\",", "");
    m_service->runSteps({equivalentStep.expect(201, "\"1\"", "true")});
}

void TestIdempotency::concurrentDuplicatesCreateOneEntry()
{
    constexpr int copies = 5;
    const ServerRequest request = m_service->request(create("k1", "1.5"));
    std::vector<std::future<ServerResponse>> futures(copies);
    std::vector<std::thread> threads;
    for (auto &future : futures)
        threads.emplace_back([&] { future = m_service->sendAsync(request); });
    for (auto &thread : threads)
        thread.join();

    QByteArray body;
    int replayCount = 0;
    for (auto &future : futures) {
        const ServerResponse response = future.get();
        QCOMPARE(response.status, 201);
        QVERIFY(body.isEmpty() || response.body == body);
        body = response.body;
        replayCount += headerValue(response, "Idempotent-Replayed") == "true" ? 1 : 0;
    }
    QCOMPARE(replayCount, copies - 1);
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 1500"));
}

void TestIdempotency::reusedKeyReportsDifferingFields()
{
    Step step = create("k1", "1.5");
    m_service->send(m_service->request(step));
    step.body = createJson(entryOne, "2", "secret words");
    const ServerResponse response = m_service->send(m_service->request(step));

    const auto problem = decodeProblem(response.body, response.status);
    QVERIFY(problem);
    QCOMPARE(problem->code, ProblemCode::IdempotencyKeyReused);
    QCOMPARE(problem->differingFields, QStringList({QStringLiteral("note"), QStringLiteral("values")}));
    QVERIFY(!response.body.contains("secret"));
    QVERIFY(headerValue(response, "Retry-After").isEmpty());
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 1500"));
}

void TestIdempotency::invalidRequestDoesNotConsumeKey()
{
    Step step = remove("k1", "\"1\"");
    step.body = "{}";
    m_service->runSteps(
        {step.expect(400, "MALFORMED_REQUEST"), create("k1", "1.5").expect(201, "\"1\"", "false")});
}

/// The first key is stored as 16 bytes, which spell the last key.
void TestIdempotency::similarKeysAreDistinct()
{
    const QByteArray uuid = "6a6a6a6a-6a6a-6a6a-6a6a-6a6a6a6a6a6a";
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
    for (const char *replayed : {"false", "true"})
        for (const QByteArray &key : {uuid, uuid.toUpper(), QByteArray(16, 'j')})
            m_service->runSteps({create(key, "1").expect(200, "\"1\"", replayed)});
}

void TestIdempotency::recordsSurviveRestart()
{
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false"),
                         update("k2", "\"1\"", "3").expect(200, "\"2\"", "false")});
    m_service->stop();
    m_service->start();
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "true"),
                         update("k2", "\"1\"", "3").expect(200, "\"2\"", "true"),
                         update("k3", "\"1\"", "4").expect(412, "VERSION_CONFLICT", "false"),
                         read().expect(200, "\"2\"")});
    QCOMPARE(m_service->entries(), QStringLiteral("ann 2 3000"));
}

void TestIdempotency::retryAfterResponseExpiryIsNotExecuted_data()
{
    QTest::addColumn<QList<Step>>("before");
    QTest::addColumn<Step>("retry");
    QTest::addColumn<QString>("entriesAfter");

    const Step createStep = create("k1", "1.5").expect(201, "\"1\"", "false");
    QTest::newRow("create, still the last writer")
        << QList<Step>{createStep} << create("k1", "1.5").expect(200, "\"1\"")
        << QStringLiteral("ann 1 1500");
    QTest::newRow("no-op create, entry unchanged")
        << QList<Step>{createStep, create("k2", "1.5").expect(200, "\"1\"", "false")}
        << create("k2", "1.5").expect(200, "\"1\"") << QStringLiteral("ann 1 1500");
    QTest::newRow("create, changed since")
        << QList<Step>{createStep, update("k2", "\"1\"", "3").expect(200, "\"2\"", "false")}
        << create("k1", "1.5").expect(410, "OPERATION_RESULT_EXPIRED") << QStringLiteral("ann 2 3000");
    QTest::newRow("update, still the last writer")
        << QList<Step>{createStep, update("k2", "\"1\"", "3").expect(200, "\"2\"", "false")}
        << update("k2", "\"1\"", "3").expect(200, "\"2\"") << QStringLiteral("ann 2 3000");
    QTest::newRow("delete, still the last writer")
        << QList<Step>{createStep, remove("k2", "\"1\"").expect(204, "\"2\"", "false")}
        << remove("k2", "\"1\"").expect(204, "\"2\"") << QStringLiteral("ann 2 0 deleted");
    QTest::newRow("delete, restored since")
        << QList<Step>{createStep, remove("k2", "\"1\"").expect(204, "\"2\"", "false"),
                       update("k3", "\"2\"", "3").expect(200, "\"3\"", "false")}
        << remove("k2", "\"1\"").expect(410, "OPERATION_RESULT_EXPIRED") << QStringLiteral("ann 3 3000");
    QTest::newRow("rejection is repeated")
        << QList<Step>{createStep, update("k2", "\"7\"", "3").expect(412, "VERSION_CONFLICT", "false")}
        << update("k2", "\"7\"", "3").expect(412, "VERSION_CONFLICT") << QStringLiteral("ann 1 1500");
    QTest::newRow("different payload")
        << QList<Step>{createStep}
        << create("k1", "9").expect(409, "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD")
        << QStringLiteral("ann 1 1500");
}

void TestIdempotency::retryAfterResponseExpiryIsNotExecuted()
{
    QFETCH(const QList<Step>, before);
    QFETCH(const Step, retry);
    QFETCH(const QString, entriesAfter);

    m_service->runSteps(before);
    m_service->clock.advance(m_service->options.responseRetention);
    const TestAccount annLater = signIn(*m_service, QStringLiteral("ann"), QStringLiteral("a long secret"));
    const ServerResponse response = m_service->send(makeRequest(retry, annLater));

    QCOMPARE(response.status, retry.status);
    QCOMPARE(response.status < 300 ? headerValue(response, "ETag") : problemCode(response).toLatin1(),
             retry.tagOrCode);
    const bool isReplay = retry.status != 409;
    QCOMPARE(headerValue(response, "Idempotent-Replayed"), isReplay ? QByteArray("true") : QByteArray());
    QVERIFY(headerValue(response, "Idempotency-Expires").isEmpty());
    QCOMPARE(m_service->entries(), entriesAfter);
}

/// A clock that was ahead made the retention job purge the response early.
void TestIdempotency::earlyPurgeDoesNotCauseEmptyReplay()
{
    const ServerRequest request = m_service->request(create("k1", "1.5"));
    const ServerResponse first = m_service->send(request);
    m_service->clock.advance(m_service->options.responseRetention);
    QVERIFY(m_service->service().purge());
    m_service->clock.advance(-m_service->options.responseRetention);
    const ServerResponse retry = m_service->send(request);
    QCOMPARE(retry.status, 200);
    QCOMPARE(retry.body, first.body);
    QCOMPARE(headerValue(retry, "ETag"), QByteArray("\"1\""));
    QCOMPARE(headerValue(retry, "Idempotent-Replayed"), QByteArray("true"));
    QVERIFY(headerValue(retry, "Idempotency-Expires").isEmpty());
}

/// After the record is purged, the entry's last operation ID still identifies the retry.
void TestIdempotency::retryAfterRecordPurgeIsNotExecuted()
{
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false"),
                         update("k2", "\"1\"", "3").expect(200, "\"2\"", "false")});
    m_service->purgeAllRecords();
    m_service->runSteps({update("k2", "\"1\"", "3").expect(200, "\"2\"", "false"),
                         create("k1", "1.5").expect(409, "CLIENT_ENTRY_ID_TAKEN", "false")});
    QCOMPARE(m_service->entries(), QStringLiteral("ann 2 3000"));
}

/// A different request with a purged key is rejected, and the key remains valid for the original request.
void TestIdempotency::purgedKeyCannotBeReused()
{
    const QByteArray keyReusedCode = "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD";
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false")});
    m_service->purgeAllRecords();
    m_service->runSteps(
        {create("k1", "9").expect(409, keyReusedCode), update("k1", "\"1\"", "9").expect(409, keyReusedCode),
         remove("k1", "\"1\"").expect(409, keyReusedCode), create("k1", "1.5").expect(200, "\"1\"", "false"),
         remove("k2", "\"1\"").expect(204, "\"2\"", "false")});
    m_service->purgeAllRecords();
    m_service->executeSql(QStringLiteral("DELETE FROM idempotency_records")); // A purge keeps deletions.
    m_service->executeSql(QStringLiteral("UPDATE account_state SET stored_bytes = 0"));
    m_service->runSteps({update("k2", "\"2\"", "9").expect(409, keyReusedCode),
                         remove("k2", "\"1\"").expect(204, "\"2\"", "false")});
    QCOMPARE(m_service->entries(), QStringLiteral("ann 2 0 deleted"));
}

void TestIdempotency::receiptReportsOutcome()
{
    m_service->runSteps({receipt("k1").expect(404, "OPERATION_UNKNOWN"),
                         create("k1", "1.5").expect(201, "\"1\"", "false"),
                         update("k2", "\"1\"", "3").expect(200, "\"2\"", "false")});
    const Instant doneAt = m_service->clock.now();
    m_service->clock.advance(std::chrono::minutes(1));

    ServerRequest request = m_service->request(receipt("k2"));
    request.headers.removeIf([](const auto &line) { return line.first == "Daybook-Account"; });
    const ServerResponse response = m_service->send(request);
    QCOMPARE(response.status, 200);
    const Receipt expected{200,
                           OperationType::Update,
                           *RecordId::fromString(QString::fromLatin1(entryOne)),
                           2,
                           doneAt,
                           doneAt + m_service->options.responseRetention};
    QVERIFY(decodeReceipt(response.body) == expected);
    m_service->runSteps({receipt("").expect(400, "IDEMPOTENCY_KEY_MISSING"),
                         receipt("a b").expect(400, "IDEMPOTENCY_KEY_INVALID")});
}

/// After a 404, the client assumes that the operation never ran, but a delayed request may still arrive.
void TestIdempotency::withdrawnOperationIsNeverExecuted()
{
    const char *keyReusedCode = "IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD";
    m_service->runSteps(
        {withdraw("k1").expect(404, "OPERATION_UNKNOWN"), create("k1", "1.5").expect(409, keyReusedCode),
         withdraw("k1").expect(404, "OPERATION_UNKNOWN"), receipt("k1").expect(404, "OPERATION_UNKNOWN"),
         create("k1", "1.5").by(Bob).expect(201, "\"1\"", "false"),
         create("k2", "1.5").expect(201, "\"1\"", "false"), withdraw("k2").expect(200, ""),
         create("k2", "1.5").expect(201, "\"1\"", "true")});
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 1500; bob 1 1500"));
}

DAYBOOK_TEST(TestIdempotency)

} // namespace daybook::server::tst_idempotency

#include "tst_idempotency.moc"
