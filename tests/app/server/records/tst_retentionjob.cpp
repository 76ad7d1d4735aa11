#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_retentionjob {

using namespace std::chrono_literals;

/// Tests the retention periods, and that purging never causes an operation to run twice.
class TestRetentionJob : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void r02_recognizesRetryAfter45Days();
    void purgesResponsesAfter30DaysAndRecordsAfter400();
    void redactsDeletedEntryInStoredResponses();
    void redactsFields_data();
    void redactsFields();
    void redactedResponseReportsNoDifferingFields();
    void purgeNeitherLosesNorRepeatsChanges_data();
    void purgeNeitherLosesNorRepeatsChanges();
    void keepsReceiptOfDeletionUntilRestored();
    void emptyDatabaseRejectsKnownDevice();
    void purgesMultipleBatches();
    void runsPeriodically();
    void accountRemovalDeletesAllRows();
    void deletesOrphanedRowsOnlyOnRequest();

private:
    /// Advances the clock, runs the retention job and signs in again, because the access token has expired.
    void advanceAndPurge(std::chrono::hours time)
    {
        m_service->clock.advance(time);
        QVERIFY(m_service->service().purge());
        m_ann = signIn(*m_service, QStringLiteral("ann"), QStringLiteral("a long secret"));
    }
    ServerResponse sendAsAnn(const Step &step) { return m_service->send(makeRequest(step, m_ann)); }
    QString selectFromRecords(const QString &expression) const
    {
        return m_service->querySql(QStringLiteral("SELECT %1 FROM idempotency_records").arg(expression));
    }

    /// An SQL expression for a different blob in each row of `n`.
    const QString uniqueBlob =
        QStringLiteral("CAST('copy' || i AS %1)")
            .arg(QLatin1StringView(qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? "BYTEA" : "BLOB"));
    TestAccount m_ann; ///< set by advanceAndPurge()
};

/// The server committed, the response was lost, and the client retries 45 days later.
void TestRetentionJob::r02_recognizesRetryAfter45Days()
{
    const Step step = create("k1", "1.5");
    m_service->send(m_service->request(step));
    advanceAndPurge(24h * 45);

    const ServerResponse response = sendAsAnn(step);
    QCOMPARE(response.status, 200);
    QCOMPARE(headerValue(response, "ETag"), QByteArray("\"1\""));
    QCOMPARE(headerValue(response, "Idempotent-Replayed"), QByteArray("true"));
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 1500"));
    QCOMPARE(m_service->querySql(QStringLiteral(
                 "SELECT last_change FROM accounts NATURAL JOIN account_state WHERE username = 'ann'")),
             QStringLiteral("1"));
}

void TestRetentionJob::purgesResponsesAfter30DaysAndRecordsAfter400()
{
    const QString bodies =
        QStringLiteral("count(response_body) || '/' || count(response_headers) || '/' || count(*)");
    m_service->send(m_service->request(create("k1", "1.5")));
    m_service->send(m_service->request(update("k2", "\"1\"", "3")));

    advanceAndPurge(24h * 30 - 1h);
    QCOMPARE(selectFromRecords(bodies), QStringLiteral("2/2/2"));
    QCOMPARE(sendAsAnn(create("k1", "1.5")).status, 201);
    advanceAndPurge(1h);
    QCOMPARE(selectFromRecords(bodies), QStringLiteral("0/0/2"));
    QCOMPARE(problemCode(sendAsAnn(create("k1", "1.5"))), QStringLiteral("OPERATION_RESULT_EXPIRED"));
    QCOMPARE(sendAsAnn(update("k2", "\"1\"", "3")).status, 200);
    advanceAndPurge(24h * 370 - 1h);
    QCOMPARE(selectFromRecords(bodies), QStringLiteral("0/0/2"));
    QCOMPARE(problemCode(sendAsAnn(create("k1", "1.5"))), QStringLiteral("OPERATION_RESULT_EXPIRED"));
    advanceAndPurge(1h);
    QCOMPARE(selectFromRecords(bodies), QStringLiteral("0/0/0"));
    QCOMPARE(problemCode(sendAsAnn(create("k1", "1.5"))), QStringLiteral("CLIENT_ENTRY_ID_TAKEN"));
    QCOMPARE(sendAsAnn(update("k2", "\"1\"", "3")).status, 200);
    QCOMPARE(m_service->entries(), QStringLiteral("ann 2 3000"));
}

void TestRetentionJob::redactsDeletedEntryInStoredResponses()
{
    const auto secret = [](const QByteArray &key, const QByteArray &id) {
        Step step = create(key, "77.125", id);
        step.body = createJson(id, "77.125", "secret words");
        return step;
    };
    const ServerResponse before = m_service->send(m_service->request(secret("k1", entryOne)));
    m_service->send(m_service->request(secret("k2", entryTwo)));
    const Step conflict = update("k3", "\"9\"", "3").expect(412, "VERSION_CONFLICT", "false");
    m_service->runSteps({conflict, remove("k4", "\"1\"").expect(204, "\"2\"", "false")});
    QVERIFY(m_service->service().purge());

    const QString bodies = selectFromRecords(QStringLiteral("response_body"));
    QCOMPARE(bodies.count(QStringLiteral("secret words")), 1); // from the remaining entry
    QCOMPARE(bodies.count(QStringLiteral("77.125")), 1);
    const ServerResponse after = m_service->send(m_service->request(secret("k1", entryOne)));
    auto expected = decodeRecord(entryCollection(), before.body);
    QVERIFY(expected);
    expected->fields = Fields();
    QCOMPARE(after.status, 201);
    QVERIFY(decodeRecord(entryCollection(), after.body) == expected);
    QCOMPARE(headerValue(after, "ETag"), headerValue(before, "ETag"));
    // The client would merge redacted fields into its entry, so the server state must be a tombstone.
    const ServerResponse conflictResponse = m_service->send(m_service->request(conflict));
    const auto problem = decodeProblem(conflictResponse.body, conflictResponse.status, entryCollection());
    QVERIFY(problem && problem->code == ProblemCode::VersionConflict && problem->current);
    QVERIFY(problem->current->deleted);
    m_service->runSteps({remove("k4", "\"1\"").expect(204, "\"2\"", "true")});
}

void TestRetentionJob::redactsFields_data()
{
    QTest::addColumn<Step>("creation");
    QTest::addColumn<Step>("conflict");
    QTest::addColumn<Step>("deletion");
    const QByteArray fields = "{\"label\":\"secret\",\"tags\":[\"secret\"]}";
    Step entry = create("k1", "1");
    entry.body = createJson(entryOne, "1", "secret secret");
    QTest::newRow("entries") << entry << update("k2", "\"9\"", "2") << remove("k3", "\"1\"");
    QTest::newRow("notes") << createNote("k1", fields) << updateNote("k2", "\"9\"", "{}")
                           << remove("k3", "\"1\"").in("notes");
}

void TestRetentionJob::redactsFields()
{
    QFETCH(const Step, creation);
    QFETCH(const Step, conflict);
    QFETCH(const Step, deletion);
    const auto countSecrets = [this] {
        return (selectFromRecords(QStringLiteral("response_body")) +
                m_service->querySql(QStringLiteral("SELECT fields FROM records")))
            .count(QStringLiteral("secret"));
    };
    m_service->runSteps(
        {creation.expect(201, "\"1\"", "false"), conflict.expect(412, "VERSION_CONFLICT", "false")});
    QVERIFY(m_service->service().purge());
    QCOMPARE(countSecrets(), 6);
    m_service->runSteps({deletion.expect(204, "\"2\"", "false")});
    QVERIFY(m_service->service().purge());
    QCOMPARE(countSecrets(), 0);
    m_service->runSteps(
        {creation.expect(201, "\"1\"", "true"), conflict.expect(412, "VERSION_CONFLICT", "true")});
}

void TestRetentionJob::redactedResponseReportsNoDifferingFields()
{
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false"),
                         remove("k2", "\"1\"").expect(204, "\"2\"", "false")});
    QVERIFY(m_service->service().purge());
    const ServerResponse response = m_service->send(m_service->request(create("k1", "2")));
    const auto problem = decodeProblem(response.body, response.status);
    QVERIFY(problem);
    QCOMPARE(problem->code, ProblemCode::IdempotencyKeyReused);
    QCOMPARE(problem->differingFields, QStringList());
}

void TestRetentionJob::purgeNeitherLosesNorRepeatsChanges_data()
{
    // The server's clock, in years from now
    QTest::addColumn<int>("writtenAt");
    QTest::addColumn<int>("purgedAt");
    QTest::addColumn<int>("retriedAt");
    QTest::newRow("long absence") << 0 << 10 << 10;
    QTest::newRow("clock ahead during the purge") << 0 << 10 << 0;
    QTest::newRow("clock behind during the purge") << 0 << -50 << 0;
    QTest::newRow("clock ahead during the writes") << 10 << 0 << 0;
    QTest::newRow("clock behind during the writes") << -50 << 0 << 0;
}

void TestRetentionJob::purgeNeitherLosesNorRepeatsChanges()
{
    QFETCH(const int, writtenAt);
    QFETCH(const int, purgedAt);
    QFETCH(const int, retriedAt);
    const auto purgeAt = [this, now = m_service->clock.now()](int years) {
        m_service->clock.setNow(now + 24h * 365 * years);
        advanceAndPurge(0h);
    };
    const auto readFeed = [this](const QString &cursor) {
        return m_service
            ->send(authenticated(jsonRequest("GET", "/v1/changes?cursor=" + cursor.toLatin1(), {}), m_ann))
            .body;
    };
    purgeAt(writtenAt);
    const QList<Step> steps = {create("k1", "1"),          create("k2", "2", entryTwo),
                               update("k3", "\"1\"", "3"), remove("k4", "\"2\""),
                               update("k5", "\"3\"", "5"), remove("k6", "\"1\"", entryTwo)};
    QCOMPARE(sendAsAnn(steps.first()).status, 201);
    const QString cursor = decodeChangePage(m_service->options.schema, readFeed({})).value().nextCursor;
    for (const Step &step : steps)
        QVERIFY(sendAsAnn(step).status < 300);
    const QByteArray changes = readFeed(cursor);
    const ServerRequest delayedDeletion = makeRequest(remove("k7", "\"4\""), m_ann);
    QCOMPARE(sendAsAnn(withdraw("k7")).status, 404);

    purgeAt(purgedAt);
    purgeAt(retriedAt);
    QVERIFY(m_service->send(delayedDeletion).status >= 400);
    for (const Step &step : steps) {
        QVERIFY(sendAsAnn(step).status < 500);
        QCOMPARE(m_service->entries(), QStringLiteral("ann 4 5000; ann 2 0 deleted"));
    }
    QCOMPARE(readFeed(cursor), changes);
}

/// A device that cancels a deletion has the last copy, and uploads it only if it gets the receipt.
void TestRetentionJob::keepsReceiptOfDeletionUntilRestored()
{
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false"),
                         remove("k2", "\"1\"").expect(204, "\"2\"", "false")});
    advanceAndPurge(24h * 3650);
    const auto deletion = decodeReceipt(sendAsAnn(withdraw("k2")).body);
    QVERIFY(deletion);
    QCOMPARE(deletion->status, 204);
    QCOMPARE(deletion->version, 2);
    QCOMPARE(sendAsAnn(update("k3", "\"2\"", "1")).status, 200);
    advanceAndPurge(24h * 400);
    QCOMPARE(selectFromRecords(QStringLiteral("count(*)")), QStringLiteral("0"));
    QCOMPARE(m_service->entries(), QStringLiteral("ann 3 1000"));
}

/// A device must not mistake a new database for its account without entries.
void TestRetentionJob::emptyDatabaseRejectsKnownDevice()
{
    ServiceFixture empty;
    empty.start();
    QVERIFY(empty.service().purge());
    TestAccount device = m_seed.accounts.at(Ann);
    const ServerRequest feed = jsonRequest("GET", "/v1/changes", {});
    QCOMPARE(empty.send(authenticated(feed, device)).status, 401);
    device.accessToken = signUp(empty, QStringLiteral("ann")).accessToken;
    QCOMPARE(problemCode(empty.send(authenticated(feed, device))), QStringLiteral("ACCOUNT_MISMATCH"));
    QCOMPARE(problemCode(empty.send(makeRequest(create("k1", "1"), device))),
             QStringLiteral("ACCOUNT_MISMATCH"));
}

void TestRetentionJob::purgesMultipleBatches()
{
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false")});
    m_service->executeSql(
        QStringLiteral(
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1700)"
            " INSERT INTO idempotency_records (actor_id, operation_id, operation_type, fingerprint, "
            "record_id,"
            " created_at, response_expires_at, tombstone_expires_at, response_status, response_headers,"
            " response_body) SELECT actor_id, %1, 2, fingerprint, record_id,"
            " created_at, response_expires_at, tombstone_expires_at - (i % 2) * 1e10, 404, response_headers,"
            " response_body FROM idempotency_records, n")
            .arg(uniqueBlob));
    m_service->executeSql(QStringLiteral("UPDATE account_state SET stored_bytes = stored_bytes +"
                                         " (SELECT sum(50 + length(response_body)) FROM idempotency_records"
                                         " WHERE response_status = 404) WHERE last_change > 0"));
    advanceAndPurge(24h * 300);
    QCOMPARE(selectFromRecords(QStringLiteral("count(*) || '/' || count(response_body)")),
             QStringLiteral("851/0"));
}

void TestRetentionJob::runsPeriodically()
{
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false")});
    m_service->stop();
    m_service->options.purgeInterval = 1ms;
    m_service->clock.advance(24h * 400);
    m_service->start();
    WAIT_COMPARE(selectFromRecords(QStringLiteral("count(*)")), QStringLiteral("0"));
}

void TestRetentionJob::accountRemovalDeletesAllRows()
{
    Service &service = m_service->service();
    QVERIFY(service.addWebhook(QStringLiteral("https://sync.example/a"), QStringLiteral("ann")));
    QVERIFY(service.addWebhook(QStringLiteral("https://sync.example/b"), {}));
    m_service->runSteps({create("k1", "1.5").expect(201, "\"1\"", "false"),
                         createNote("k2", "{}", entryTwo).expect(201, "\"1\"", "false"),
                         create("k2", "2").by(Bob).expect(201, "\"1\"", "false")});
    m_service->executeSql(
        QStringLiteral("WITH RECURSIVE n(i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < 1200)"
                       " INSERT INTO records SELECT actor_id, %1, collection, 1, 0, created_at, "
                       "updated_at, i + 1, %1,"
                       " fields, series, sort_key FROM records, n WHERE fields LIKE '%:1.5}%'")
            .arg(uniqueBlob));
    QCOMPARE(m_service->querySql(QStringLiteral("SELECT count(*) FROM records")), QStringLiteral("1202"));

    QVERIFY(service.removeAccount(QStringLiteral("ANN")));
    QCOMPARE(service.removeAccount(QStringLiteral("ann")).error().kind, ErrorKind::NotFound);
    QCOMPARE(m_service->send(m_service->request(create("k3", "1"))).status, 401);
    QCOMPARE(m_service->entries(), QStringLiteral("bob 1 2000"));
    const QString remainingRows =
        QStringLiteral("SELECT (SELECT count(*) FROM sessions),"
                       " (SELECT count(*) FROM idempotency_records),"
                       " (SELECT count(*) FROM webhooks), (SELECT count(*) FROM outbox),"
                       " (SELECT count(*) FROM collections)");
    QCOMPARE(m_service->querySql(remainingRows), QStringLiteral("1 1 1 1 1"));
}

void TestRetentionJob::deletesOrphanedRowsOnlyOnRequest()
{
    Service &service = m_service->service();
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false"),
                         create("k1", "2").by(Bob).expect(201, "\"1\"", "false")});
    m_service->executeSql(QStringLiteral("DELETE FROM accounts WHERE username = 'bob'"));
    QVERIFY(service.purge());
    QCOMPARE(service.checkIntegrity().value().filter(QStringLiteral("\"purge\"")).size(), 1);

    QVERIFY(service.purge(PurgeScope::WithOrphanedRows));
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 1000"));
    for (const char *table :
         {"accounts", "account_state", "sessions", "records", "idempotency_records", "history"})
        QCOMPARE(m_service->querySql(QStringLiteral("SELECT count(DISTINCT actor_id) FROM ") +
                                     QLatin1StringView(table)),
                 QStringLiteral("1"));
}

DAYBOOK_TEST(TestRetentionJob)

} // namespace daybook::server::tst_retentionjob

#include "tst_retentionjob.moc"
