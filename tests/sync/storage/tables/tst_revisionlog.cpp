#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_revisionlog {

/// Tests the revisions that are saved when an entry changes.
class TestRevisionLog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void returnsNewestRevisionFirst()
    {
        const RecordId id = fixture().addSynced(100);
        fixture().add(1);
        fixture().clock.advance(std::chrono::minutes(5));
        play(fixture(), id, QStringLiteral("edit edit discard"));
        const RevisionLog history(*fixture().connection, fixture().schema, fixture().account.id);
        const QList<Revision> revisions = unwrap(history.revisionsOf(id, 2));
        QCOMPARE(revisions.size(), 2);
        QCOMPARE(revisions[0],
                 (Revision{RevisionReason::Discarded, fixture().clock.now(), 1, fieldsWith(102)}));
        QCOMPARE(revisions[1], (Revision{RevisionReason::Edited, fixture().clock.now(), 1, fieldsWith(101)}));
        QCOMPARE(unwrap(fixture().store->details(id)).revisions, unwrap(history.revisionsOf(id, 10)));
    }

    /// Restoring a revision is an ordinary edit and can be undone.
    void restoresRevision()
    {
        const RecordId id = fixture().add(100);
        play(fixture(), id, QStringLiteral("lease ack edit lease ack"));
        const RecordDetails details = unwrap(fixture().store->details(id));
        unwrap(fixture().records().update(
            {id, details.record.fields, details.record.server->version, details.revisions.first().fields}));
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("100 waiting"));
        play(fixture(), id, QStringLiteral("undo"));
        QCOMPARE(describeEntry(fixture(), id), QStringLiteral("101 synced"));
    }

    /// The UI reloads the details after every change, so their cost must not grow with the history.
    void limitsRevisionsAndUsesIndex()
    {
        const QStringList plan = queryPlan(
            *fixture().connection, QStringLiteral("SELECT fields FROM record_history WHERE account_id = ? "
                                                  "AND local_id = ? ORDER BY history_id DESC LIMIT ?"));
        QCOMPARE(plan.size(), 1); // no sorting
        QVERIFY2(plan.first().contains(QStringLiteral("history_of_record")), qPrintable(plan.first()));
        const RecordId id = fixture().addSynced(0);
        for (int i = 1; i <= 150; ++i)
            unwrap(fixture().edit(id, fieldsWith(i)));
        const QList<Revision> revisions = unwrap(fixture().store->details(id)).revisions;
        QCOMPARE(revisions.size(), 100);
        QCOMPARE(revisions.first().fields, fieldsWith(149));
    }

private:
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestRevisionLog)

} // namespace daybook::tst_revisionlog

#include "tst_revisionlog.moc"
