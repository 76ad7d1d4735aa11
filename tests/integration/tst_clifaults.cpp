#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_clifaults {

/// Tests `daybook-cli sync --fault` against a server process. Every test ends with an integrity check.
class TestCliFaults : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void replaysTruncatedResponse();
    void mergesStaleUpdate();
    void staleDeletionConflicts();
    void mixedFaultsCauseNoLossOrDuplicates();
    void reportsFaultHits();
    void signOutDoesNotReportDiscardedChangeAsKept();
    void retriesRejectedChange();
    void discardsRejectedChange();
    void discardRevertsUnacknowledgedChanges();
    void resendsRejectedChange();
    void metricsAndReportOmitPersonalData();

private:
    bool editValue(const QString &id, const QString &value) const
    {
        return m_system->client.runCli({QStringLiteral("edit"), id, value}).exitCode == 0;
    }

    std::unique_ptr<SystemFixture> m_system;
};

namespace {

QStringList fault(const QByteArray &text) { return {QStringLiteral("--fault"), QString::fromLatin1(text)}; }

} // namespace

void TestCliFaults::init()
{
    m_system = std::make_unique<SystemFixture>();
    QVERIFY(m_system->isReady());
}

void TestCliFaults::cleanup()
{
    const ProcessResult verifyResult = m_system->client.runCli({QStringLiteral("verify")});
    QVERIFY2(verifyResult.exitCode == 0, verifyResult.description());
    m_system.reset();
}

void TestCliFaults::replaysTruncatedResponse()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync(fault("cut-reply")).exitCode, 3);
    QCOMPARE(m_system->syncState(id), QStringLiteral("awaiting_confirmation"));
    QCOMPARE(m_system->serverEntries().size(), 1); // The server applied the operation.
    QCOMPARE(stringField(operationAttempts(m_system->operations(id), 0).first(), "result"),
             QStringLiteral("unexpected"));
    QCOMPARE(m_system->sync().exitCode, 0);
    const QJsonArray attempts = operationAttempts(m_system->operations(id), 0);
    QVERIFY(attempts.last().toObject().value(QLatin1String("replayed")).toBool());
    QCOMPARE(m_system->serverEntries().size(), 1);
}

/// The server stores the 412 response for the idempotency key, so the merged edit needs a new operation.
void TestCliFaults::mergesStaleUpdate()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync().exitCode, 0);
    QVERIFY(editValue(id, QStringLiteral("2")));
    const ProcessResult result = m_system->sync(fault("status=412") << QStringLiteral("--json"));
    QVERIFY2(result.exitCode == 0, result.description());
    QCOMPARE(result.json().value(QLatin1String("faultHits")).toArray().size(), 1);
    QCOMPARE(m_system->syncState(id), QStringLiteral("synced"));
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {2000, 2, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
    const QJsonArray operations = m_system->operations(id);
    QCOMPARE(operations.size(), 3);
    QCOMPARE(stringField(operations[1], "state"), QStringLiteral("superseded"));
    QCOMPARE(stringField(operations[1], "supersededBy"), stringField(operations[2], "operationId"));
    const QJsonObject rejectedAttempt = operationAttempts(operations, 1).first().toObject();
    QCOMPARE(rejectedAttempt.value(QLatin1String("httpStatus")).toInt(), 412);
    QCOMPARE(stringField(operations[2], "state"), QStringLiteral("done"));
}

void TestCliFaults::staleDeletionConflicts()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->client.runCli({QStringLiteral("delete"), id}).exitCode, 0);
    QCOMPARE(m_system->sync(fault("status=412")).exitCode, 4);
    QCOMPARE(stringField(m_system->operations(id)[1], "state"), QStringLiteral("conflict"));
    const ProcessResult resent = m_system->client.runCli({QStringLiteral("resend"), id});
    QVERIFY2(resent.exitCode == 0, resent.description());
    QCOMPARE(m_system->sync().exitCode, 0);
    QVERIFY(m_system->serverEntries().value(id).deleted);
    QCOMPARE(m_system->serverEntries().value(id).version, 2);
}

void TestCliFaults::mixedFaultsCauseNoLossOrDuplicates()
{
    QHash<QString, SystemFixture::ServerEntry> expected;
    for (int i = 1; i <= 8; ++i)
        expected.insert(m_system->addEntry(QString::number(i)), {i * 1000, 1, false});
    for (int seed = 1; seed <= 4; ++seed) {
        const ProcessResult result =
            m_system->sync(fault(QByteArray("mix,seed=").append(QByteArray::number(seed))));
        QVERIFY2(result.exitCode == 0 || result.exitCode == 3, result.description());
    }
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->serverEntries(), expected);
}

void TestCliFaults::signOutDoesNotReportDiscardedChangeAsKept()
{
    m_system->addEntry(QStringLiteral("1"));
    m_system->sync(fault("lose-reply"));
    const ProcessResult result = m_system->client.runCli(
        {QStringLiteral("sign-out"), QStringLiteral("--discard"), QStringLiteral("--yes")});
    QVERIFY2(result.output.contains("will be canceled") && !result.output.contains("Kept"),
             result.description());
}

void TestCliFaults::reportsFaultHits()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    const ProcessResult lostResponseResult =
        m_system->sync(fault("lose-reply,times=1") << QStringLiteral("--json"));
    const QString operation = stringField(m_system->operations(id)[0], "operationId");
    QVERIFY2(lostResponseResult.errorOutput.contains(
                 "fault: lose-reply hit POST /v1/collections/entries/records, operation " +
                 operation.toLatin1() + "\n"),
             lostResponseResult.description());
    const QJsonArray hits = lostResponseResult.json().value(QLatin1String("faultHits")).toArray();
    QCOMPARE(hits.size(), 1);
    QCOMPARE(stringField(hits[0], "fault"), QStringLiteral("lose-reply"));
    QCOMPARE(stringField(hits[0], "request"), QStringLiteral("POST /v1/collections/entries/records"));
    QCOMPARE(stringField(hits[0], "operationId"), operation);
    QVERIFY(!stringField(hits[0], "at").isEmpty());

    const ProcessResult syncResult = m_system->sync({QStringLiteral("--json")});
    QVERIFY(syncResult.json().value(QLatin1String("faultHits")).toArray().isEmpty());
    const QJsonValue difference = syncResult.json().value(QLatin1String("clockDifferenceSeconds"));
    QVERIFY2(difference.isDouble() && qAbs(difference.toDouble()) < 3, syncResult.description());
}

void TestCliFaults::retriesRejectedChange()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->client.runCli({QStringLiteral("retry"), id}).exitCode,
             0); // The operation is already pending.
    QCOMPARE(m_system->sync(fault("status=403")).exitCode, 4);
    const auto rejectedCount = [this](const char *cause) {
        return m_system->client
            .runCli({QStringLiteral("list"), QStringLiteral("--show"), QStringLiteral("attention"),
                     QStringLiteral("--cause"), QString::fromLatin1(cause), QStringLiteral("--json")})
            .json()
            .value(QLatin1String("entries"))
            .toArray()
            .size();
    };
    QCOMPARE(rejectedCount("FORBIDDEN"), 1);
    QCOMPARE(rejectedCount("VALIDATION_FAILED"), 0);
    QCOMPARE(m_system->client.runCli({QStringLiteral("retry"), id}).exitCode, 0);
    QCOMPARE(m_system->syncState(id), QStringLiteral("waiting"));
    QCOMPARE(m_system->sync().exitCode, 0);
    QCOMPARE(m_system->operations(id).size(), 1);
    QCOMPARE(operationAttempts(m_system->operations(id), 0).size(), 2);
    QCOMPARE(m_system->serverEntries().size(), 1);
}

void TestCliFaults::discardsRejectedChange()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync().exitCode, 0);
    QVERIFY(editValue(id, QStringLiteral("2")));
    QCOMPARE(m_system->sync(fault("status=422")).exitCode, 4);
    const ProcessResult discardResult =
        m_system->client.runCli({QStringLiteral("discard"), id, QStringLiteral("--json")});
    QVERIFY2(discardResult.exitCode == 0, discardResult.description());
    QCOMPARE(entryNumber(discardResult.json()), 1.0);
    QCOMPARE(m_system->syncState(id), QStringLiteral("synced"));
    QCOMPARE(m_system->sync().exitCode, 0);
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {1000, 1, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
}

void TestCliFaults::discardRevertsUnacknowledgedChanges()
{
    const QString syncedEntryId = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync().exitCode, 0);
    QVERIFY(editValue(syncedEntryId, QStringLiteral("2")));
    const QString lostResponseEntryId = m_system->addEntry(QStringLiteral("3"));
    QCOMPARE(m_system->sync(fault("lose-reply")).exitCode, 3);
    const QString lostRequestEntryId = m_system->addEntry(QStringLiteral("4"));
    QCOMPARE(m_system->sync(fault("lose-request")).exitCode, 3);
    for (const QString &id : {syncedEntryId, lostResponseEntryId, lostRequestEntryId})
        QCOMPARE(m_system->client.runCli({QStringLiteral("discard"), id}).exitCode, 0);
    QVERIFY(m_system->operations(syncedEntryId).last().toObject().value(QLatin1String("givenUp")).toBool());
    QCOMPARE(m_system->sync().exitCode, 0);
    const QHash<QString, SystemFixture::ServerEntry> expected = {{syncedEntryId, {1000, 3, false}},
                                                                 {lostResponseEntryId, {0, 2, true}}};
    QCOMPARE(m_system->serverEntries(), expected);
    QCOMPARE(m_system->syncState(syncedEntryId), QStringLiteral("synced"));
}

void TestCliFaults::resendsRejectedChange()
{
    const QString id = m_system->addEntry(QStringLiteral("1"));
    QCOMPARE(m_system->sync(fault("status=409")).exitCode, 4); // 409 reports a reused idempotency key.
    QCOMPARE(m_system->client.runCli({QStringLiteral("resend"), id}).exitCode, 0);
    QCOMPARE(m_system->sync().exitCode, 0);
    const QJsonArray operations = m_system->operations(id);
    QCOMPARE(operations.size(), 2);
    QCOMPARE(stringField(operations[0], "supersededBy"), stringField(operations[1], "operationId"));
    const QHash<QString, SystemFixture::ServerEntry> expected = {{id, {1000, 1, false}}};
    QCOMPARE(m_system->serverEntries(), expected);
}

void TestCliFaults::metricsAndReportOmitPersonalData()
{
    // The tracker and the account's automatic setting are the first two operations.
    m_system->client.runCli(
        {QStringLiteral("tracker"), QStringLiteral("add"), QStringLiteral("unspeakable-tracker")});
    QCOMPARE(m_system->sync().exitCode, 0);
    m_system->add(QStringLiteral("765432.125"),
                  {QStringLiteral("--note"), QStringLiteral("unspeakable-note")},
                  QStringLiteral("unspeakable-tracker"));
    m_system->sync(fault("lose-reply,times=1")); // This run may already retry the operation.
    QCOMPARE(m_system->sync().exitCode, 0);
    m_system->addEntry(QStringLiteral("2"));
    QCOMPARE(m_system->sync(fault("status=422")).exitCode, 4);
    m_system->addEntry(QStringLiteral("3"));

    const ProcessResult metrics = m_system->client.runCli({QStringLiteral("metrics")});
    QVERIFY2(metrics.exitCode == 0, metrics.description());
    for (const char *line :
         {"offline_queue_depth{state=\"pending\"} 1\n", "offline_queue_depth{state=\"permanent_failed\"} 1\n",
          "offline_queue_depth{state=\"done\"} 3\n", "# TYPE offline_queue_oldest_age_seconds gauge\n",
          "offline_attempts_total{result=\"confirmed\"} 3\n",
          "offline_attempts_total{result=\"unknown\"} 1\n",
          "offline_permanent_failures_total{code=\"VALIDATION_FAILED\"} 1\n", "\noffline_replays_total 1\n",
          "\noffline_lease_recoveries_total 0\n", "\noffline_database_bytes "})
        QVERIFY2(metrics.output.contains(line), line + ("\n" + metrics.description()));

    const ProcessResult report = m_system->client.runCli({QStringLiteral("report")});
    QVERIFY2(report.exitCode == 0, report.description());
    for (const char *expectedText :
         {"Daybook ", "SQLite 3.", "schema version: ", "accounts: 1\n",
          "offline_queue_depth{state=\"pending\"} 1\n", "confirmed", "HTTP 201, replayed",
          "all accounts: records: 5, operations: 5, attempts: 5, violations: 0\n"}) {
        QVERIFY2(report.output.contains(expectedText), expectedText + ("\n" + report.description()));
    }
    const QByteArray output = (metrics.output + report.output).toLower();
    const QByteArray folder = m_system->path(QString()).toUtf8().toLower();
    for (const QByteArray &secret : {QByteArray("765432"), QByteArray("unspeakable"), QByteArray("127.0.0.1"),
                                     QByteArray("\"ana\""), QByteArray(" ana"), folder})
        QVERIFY2(!output.contains(secret), secret);
}

DAYBOOK_TEST(TestCliFaults)

} // namespace daybook::tst_clifaults

#include "tst_clifaults.moc"
