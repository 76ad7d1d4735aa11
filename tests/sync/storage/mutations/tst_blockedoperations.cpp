#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_blockedoperations {

using namespace Qt::StringLiterals;

/// Tests that rejected and quarantined operations cannot block their entry permanently.
class TestBlockedOperations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void deletionCancelsFailedWrite_data()
    {
        addScenarioColumns();
        addScenarioRow("lease delete reject", "C:superseded D:superseded", "gone");
        addScenarioRow("lease undo reject", "C:superseded D:superseded", "gone");
        addScenarioRow("lease edit delete reject", "C:superseded U:superseded D:superseded", "gone");
        addScenarioRow("lease delete defer due reject", "C:superseded D:superseded", "gone");
        addScenarioRow("lease unreachable delete lease reject", "C:superseded D:superseded", "gone");
        addScenarioRow("lease delete remote-delete", "C:superseded D:superseded", "gone");
        addScenarioRow("lease delete reject undo", "C:superseded D:superseded C:pending", "100 waiting");
        // An earlier attempt may have been executed, so the create is canceled first.
        addScenarioRow("lease delete timeout due reject lease not-executed",
                       "C:superseded D:superseded D:superseded", "gone");
        addScenarioRow("lease delete release lease reject lease ack lease ack", "C:done D:superseded D:done",
                       "gone");
        // After a rollback, another device may have uploaded the record with other content.
        addScenarioRow("lease delete conflict", "C:conflict D:pending", "deleted conflict");
        addScenarioRow("lease delete conflict resend lease ack", "C:superseded D:superseded D:done", "gone");
        addScenarioRow("lease ack edit lease delete reject", "C:done U:superseded D:superseded D:pending",
                       "deleted waiting");
        addScenarioRow("lease ack edit lease delete reject lease ack",
                       "C:done U:superseded D:superseded D:done", "gone");
    }
    void deletionCancelsFailedWrite() { playScenarioRow(fixture()); }

    void startupUnblocksDeletion_data()
    {
        QTest::addColumn<QString>("assignments");
        QTest::newRow("rejected create") << u"state = 3"_s;
        QTest::newRow("unreadable create") << u"state = 5, payload_version = 9"_s;
    }
    void startupUnblocksDeletion()
    {
        QFETCH(QString, assignments);
        const RecordId id = fixture().add(100);
        play(fixture(), id, u"lease unreachable delete"_s);
        updateHead(assignments);
        restart();
        QCOMPARE(describeEntry(fixture(), id), u"gone"_s);
        QCOMPARE(unwrap(fixture().store->queueSummary()).unfinished(), 0);
    }

    void startupRequeuesReadableOperation()
    {
        const RecordId id = fixture().add(100);
        const OperationId operation = fixture().lastOperation(id).id;
        quarantine();
        restart();
        QCOMPARE(fixture().operations(id), u"C:quarantined"_s);

        updateHead(u"payload_version = 2"_s);
        restart();
        QCOMPARE(describeEntry(fixture(), id), u"100 waiting"_s);
        QCOMPARE(fixture().lease().operation.id, operation);
    }

    void discardsQuarantinedOperation_data()
    {
        addScenarioColumns();
        addScenarioRow("lease unreachable", "C:discarded", "gone");
        addScenarioRow("lease release edit", "C:discarded U:discarded", "gone");
        addScenarioRow("lease release discard", "C:discarded", "gone");
        addScenarioRow("lease ack edit", "C:done U:discarded", "100 synced");
        addScenarioRow("lease ack delete", "C:done D:discarded", "100 synced");
    }
    void discardsQuarantinedOperation()
    {
        QFETCH(QString, steps);
        const RecordId id = fixture().add(100);
        play(fixture(), id, steps);
        quarantine();
        QCOMPARE(unwrap(fixture().store->queueSummary()).quarantined, 1);
        QVERIFY(fixture().store->discardChange(id).has_value());
        QTEST(fixture().operations(id), "operations");
        QTEST(describeEntry(fixture(), id), "localState");
    }

private:
    void updateHead(const QString &assignments)
    {
        unwrap(
            execute(*fixture().connection,
                    u"UPDATE offline_operations SET %1 WHERE state <= 5 AND is_head = 1"_s.arg(assignments)));
    }
    void quarantine()
    {
        updateHead(u"payload_version = 9"_s);
        unwrap(fixture().syncStore->lease(1, AttemptTrigger::Start));
    }
    void restart() { fixture().store = unwrap(EntryStore::open(fixture().handle())); }
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestBlockedOperations)

} // namespace daybook::tst_blockedoperations

#include "tst_blockedoperations.moc"
