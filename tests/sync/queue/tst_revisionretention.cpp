#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_revisionretention {

using namespace Qt::StringLiterals;

/// Tests how long the content of deleted entries stays in the database.
class TestRevisionRetention : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(); }
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void purgesDeletedEntryAfterThirtyDays()
    {
        const RecordId id = fixture().add(100);
        StoreScenario steps(fixture(), id);
        steps.play(u"lease ack edit lease ack"_s);
        purgeAfter(std::chrono::days(100));
        steps.play(u"delete lease ack"_s);
        purgeAfter(std::chrono::days(30) - Milliseconds(1));
        QCOMPARE(fixture().history(id).size(), 2);
        purgeAfter(Milliseconds(1));
        QCOMPARE(fixture().history(id).size(), 0);
        QCOMPARE(fixture().operations(id), QString()); // The merge base of the deletion has the content, too.
    }

    void keepsHistoryWhileDeletionIsPending()
    {
        const RecordId id = fixture().add(100);
        play(fixture(), id, u"lease ack delete"_s);
        purgeAfter(std::chrono::days(800));
        QCOMPARE(fixture().history(id).size(), 1);
    }

private:
    void purgeAfter(Milliseconds duration)
    {
        fixture().clock.advance(duration);
        while (unwrap(fixture().syncStore->purge(1))) {
        }
    }
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestRevisionRetention)

} // namespace daybook::tst_revisionretention

#include "tst_revisionretention.moc"
