#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_blockedoperations {

using namespace Qt::StringLiterals;

/// Tests that rejected and quarantined operations cannot block their entry permanently.
class TestBlockedOperations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void deletionCancelsFailedWrite_data()
    {
        addStepColumns();
        row("lease delete refuse", "C:superseded D:superseded", "gone");
        row("lease undo refuse", "C:superseded D:superseded", "gone");
        row("lease edit delete refuse", "C:superseded U:superseded D:superseded", "gone");
        row("lease delete later due refuse", "C:superseded D:superseded", "gone");
        row("lease busy delete lease refuse", "C:superseded D:superseded", "gone");
        row("lease delete vanished", "C:superseded D:superseded", "gone");
        row("lease delete refuse undo", "C:superseded D:superseded C:pending", "100 waiting");
        // An earlier attempt may have been executed, so the create is withdrawn first.
        row("lease delete no-answer due refuse lease absent", "C:superseded D:superseded D:superseded",
            "gone");
        row("lease delete quit lease refuse lease ok lease ok", "C:done D:superseded D:done", "gone");
        // The server has other content under this id, which the user has not seen.
        row("lease delete conflict", "C:discarded D:discarded", "7 synced");
        row("lease ok edit lease delete refuse", "C:done U:superseded D:superseded D:pending",
            "deleted waiting");
        row("lease ok edit lease delete refuse lease ok", "C:done U:superseded D:superseded D:done", "gone");
    }
    void deletionCancelsFailedWrite() { playRow(w()); }

    void startupUnblocksDeletion_data()
    {
        QTest::addColumn<QString>("assignments");
        QTest::newRow("rejected create") << u"state = 3"_s;
        QTest::newRow("unreadable create") << u"state = 5, payload_version = 9"_s;
    }
    void startupUnblocksDeletion()
    {
        QFETCH(QString, assignments);
        const ClientEntryId id = w().add(100);
        play(w(), id, u"lease busy delete"_s);
        updateHead(assignments);
        restart();
        QCOMPARE(shown(w(), id), u"gone"_s);
        QCOMPARE(must(w().store->queueSummary()).unfinished(), 0);
    }

    void startupRequeuesReadableOperation()
    {
        const ClientEntryId id = w().add(100);
        const OperationId operation = w().lastOperation(id).id;
        quarantine();
        restart();
        QCOMPARE(w().operations(id), u"C:quarantined"_s);

        updateHead(u"payload_version = 1"_s);
        restart();
        QCOMPARE(shown(w(), id), u"100 waiting"_s);
        QCOMPARE(w().lease().operation.id, operation);
    }

    void discardsQuarantinedOperation_data()
    {
        addStepColumns();
        row("lease busy", "C:discarded", "gone");
        row("lease quit edit", "C:discarded U:discarded", "gone");
        row("lease quit discard", "C:discarded", "gone");
        row("lease ok edit", "C:done U:discarded", "100 synced");
        row("lease ok delete", "C:done D:discarded", "100 synced");
    }
    void discardsQuarantinedOperation()
    {
        QFETCH(QString, steps);
        const ClientEntryId id = w().add(100);
        play(w(), id, steps);
        quarantine();
        QCOMPARE(must(w().store->queueSummary()).quarantined, 1);
        QVERIFY(w().store->discardChange(id).ok());
        QTEST(w().operations(id), "operations");
        QTEST(shown(w(), id), "shown");
    }

private:
    void updateHead(const QString &assignments)
    {
        must(
            execute(*w().connection,
                    u"UPDATE offline_operations SET %1 WHERE state <= 5 AND is_head = 1"_s.arg(assignments)));
    }
    void quarantine()
    {
        updateHead(u"payload_version = 9"_s);
        must(w().journal->lease(1, AttemptTrigger::Start));
    }
    void restart() { w().store = must(AccountStore::open(w().path, w().account.id, w().clock, w().random)); }
    StoreWorld &w() { return *m_world; }

    std::unique_ptr<StoreWorld> m_world;
};

DAYBOOK_TEST(TestBlockedOperations)

} // namespace daybook::tst_blockedoperations

#include "tst_blockedoperations.moc"
