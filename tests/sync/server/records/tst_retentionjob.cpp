#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

namespace daybook::tst_retentionjob {

using namespace std::chrono_literals;

/// What the server forgets, when, and that nothing happens twice because of it.
class TestPurge : public ConversationTest
{
    Q_OBJECT

private Q_SLOTS:
    void r02_aRepeatAfter45DaysIsRecognised();
    void responsesGoAfter30DaysAndRecordsAfter400();
    void whatADeletedEntryHeldIsBlankedInResponses();
    void aBlankedResponseTellsNothingOfTheDifference();
    void manyRecordsAreForgottenInSteps();
    void itHappensByItself();
    void aRemovedAccountLeavesNothing();

private:
    /// Lets that much time pass; Ann signs in again, which the clean-up jobs must not mind.
    void pass(std::chrono::hours time)
    {
        m_service->clock.advance(time);
        QVERIFY(m_service->service().purge());
        m_ann = signIn(*m_service, QStringLiteral("ann"), QStringLiteral("a long secret"));
    }
    ServerReply askLater(const Step &step) { return m_service->ask(requestOf(step, m_ann)); }
    QString records(const QString &what) const
    {
        return m_service->read(QStringLiteral("SELECT %1 FROM idempotency_records").arg(what));
    }

    Person m_ann; ///< as pass() left her
};

/// The server had committed, the reply was lost, the client comes back 45 days later.
void TestPurge::r02_aRepeatAfter45DaysIsRecognised()
{
    const Step step = create("k1", "1.5");
    m_service->ask(m_service->request(step));
    pass(24h * 45);

    const ServerReply reply = askLater(step);
    QCOMPARE(reply.status, 200);
    QCOMPARE(headerOf(reply, "ETag"), QByteArray("\"1\""));
    QCOMPARE(headerOf(reply, "Idempotent-Replayed"), QByteArray("true"));
    QCOMPARE(m_service->entries(), QStringLiteral("ann 1 1500"));
    QCOMPARE(m_service->read(QStringLiteral("SELECT last_change FROM accounts WHERE username = 'ann'")),
             QStringLiteral("1"));
}

void TestPurge::responsesGoAfter30DaysAndRecordsAfter400()
{
    const QString bodies =
        QStringLiteral("count(response_body) || '/' || count(response_headers) || '/' || count(*)");
    m_service->ask(m_service->request(create("k1", "1.5")));
    m_service->ask(m_service->request(update("k2", "\"1\"", "3")));

    pass(24h * 30 - 1h);
    QCOMPARE(records(bodies), QStringLiteral("2/2/2"));
    QCOMPARE(askLater(create("k1", "1.5")).status, 201);
    pass(1h);
    QCOMPARE(records(bodies), QStringLiteral("0/0/2"));
    QCOMPARE(codeOf(askLater(create("k1", "1.5"))), QStringLiteral("OPERATION_RESULT_EXPIRED"));
    QCOMPARE(askLater(update("k2", "\"1\"", "3")).status, 200);
    pass(24h * 370 - 1h);
    QCOMPARE(records(bodies), QStringLiteral("0/0/2"));
    QCOMPARE(codeOf(askLater(create("k1", "1.5"))), QStringLiteral("OPERATION_RESULT_EXPIRED"));
    pass(1h);
    QCOMPARE(records(bodies), QStringLiteral("0/0/0"));
    QCOMPARE(codeOf(askLater(create("k1", "1.5"))), QStringLiteral("CLIENT_ENTRY_ID_TAKEN"));
    QCOMPARE(askLater(update("k2", "\"1\"", "3")).status, 200);
    QCOMPARE(m_service->entries(), QStringLiteral("ann 2 3000"));
}

void TestPurge::whatADeletedEntryHeldIsBlankedInResponses()
{
    const auto secret = [](const QByteArray &key, const QByteArray &id) {
        Step step = create(key, "77.125", id);
        step.body = createJson(id, "77.125", "secret words");
        return step;
    };
    const ServerReply before = m_service->ask(m_service->request(secret("k1", entryOne)));
    m_service->ask(m_service->request(secret("k2", entryTwo)));
    const Step conflict = update("k3", "\"9\"", "3").gets(412, "VERSION_CONFLICT", "false");
    m_service->play({conflict, remove("k4", "\"1\"").gets(204, "\"2\"", "false")});
    QVERIFY(m_service->service().purge());

    const QString bodies = records(QStringLiteral("response_body"));
    QCOMPARE(bodies.count(QStringLiteral("secret words")), 1); // of the entry that is still there
    QCOMPARE(bodies.count(QStringLiteral("77.125")), 1);
    const ServerReply after = m_service->ask(m_service->request(secret("k1", entryOne)));
    auto expected = decodeEntry(before.body);
    QVERIFY(expected);
    expected->fields.value = {};
    expected->fields.note.clear();
    QCOMPARE(after.status, 201);
    QVERIFY(decodeEntry(after.body) == expected);
    QCOMPARE(headerOf(after, "ETag"), headerOf(before, "ETag"));
    // Blanks taken for what others made of the entry would be merged into what a person has.
    const ServerReply refused = m_service->ask(m_service->request(conflict));
    const auto problem = decodeProblem(refused.body, refused.status);
    QVERIFY(problem && problem->code == ProblemCode::VersionConflict && problem->current);
    QVERIFY(problem->current->deleted);
    m_service->play({remove("k4", "\"1\"").gets(204, "\"2\"", "true")});
}

void TestPurge::aBlankedResponseTellsNothingOfTheDifference()
{
    m_service->play(
        {create("k1", "1.5").gets(201, "\"1\"", "false"), remove("k2", "\"1\"").gets(204, "\"2\"", "false")});
    QVERIFY(m_service->service().purge());
    const ServerReply reply = m_service->ask(m_service->request(create("k1", "2")));
    const auto problem = decodeProblem(reply.body, reply.status);
    QVERIFY(problem);
    QCOMPARE(problem->code, ProblemCode::IdempotencyKeyReused);
    QCOMPARE(problem->differingFields, QStringList());
}

void TestPurge::manyRecordsAreForgottenInSteps()
{
    m_service->play({create("k1", "1.5").gets(201, "\"1\"", "false")});
    m_service->write(QStringLiteral(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1700)"
        " INSERT INTO idempotency_records SELECT actor_id, 'copy' || i, 2, fingerprint, fingerprint_version,"
        " status, 404, response_headers, response_body, client_entry_id, '', 0, created_at, completed_at,"
        " response_expires_at, tombstone_expires_at - (i % 2) * 1e10 FROM idempotency_records, n"));
    pass(24h * 300);
    QCOMPARE(records(QStringLiteral("count(*) || '/' || count(response_body)")), QStringLiteral("851/0"));
}

void TestPurge::itHappensByItself()
{
    m_service->play({create("k1", "1.5").gets(201, "\"1\"", "false")});
    m_service->stop();
    m_service->options.purgeInterval = 1ms;
    m_service->clock.advance(24h * 400);
    m_service->start();
    WAIT_COMPARE(records(QStringLiteral("count(*)")), QStringLiteral("0"));
}

void TestPurge::aRemovedAccountLeavesNothing()
{
    Service &service = m_service->service();
    QVERIFY(service.addWebhook(QStringLiteral("https://sync.example/a"), QStringLiteral("ann")));
    QVERIFY(service.addWebhook(QStringLiteral("https://sync.example/b"), {}));
    m_service->play({create("k1", "1.5").gets(201, "\"1\"", "false"),
                     create("k2", "2").by(Bob).gets(201, "\"1\"", "false")});
    m_service->write(QStringLiteral(
        "WITH RECURSIVE n(i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < 1200)"
        " INSERT INTO entries SELECT actor_id, 'copy' || i, 'copy' || i, 1, 0, value, recorded_at,"
        " recorded_offset, category, note, created_at, updated_at, i, 'copy' || i FROM entries, n"
        " WHERE value = 1500"));

    QVERIFY(service.removeAccount(QStringLiteral("ANN")));
    QCOMPARE(service.removeAccount(QStringLiteral("ann")).error().kind, ErrorKind::NotFound);
    QCOMPARE(m_service->ask(m_service->request(create("k3", "1"))).status, 401);
    QCOMPARE(m_service->entries(), QStringLiteral("bob 1 2000"));
    const QString left = QStringLiteral("SELECT (SELECT count(*) FROM sessions),"
                                        " (SELECT count(*) FROM idempotency_records),"
                                        " (SELECT count(*) FROM webhooks), (SELECT count(*) FROM outbox)");
    QCOMPARE(m_service->read(left), QStringLiteral("1 1 1 1"));
}

DAYBOOK_TEST(TestPurge)

} // namespace daybook::tst_retentionjob

#include "tst_retentionjob.moc"
