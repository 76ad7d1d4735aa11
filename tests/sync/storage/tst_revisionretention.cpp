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
        useForDays(30);
        QCOMPARE(fixture().history(id).size(), 2);
        useForDays(1);
        QCOMPARE(fixture().history(id).size(), 0);
        QCOMPARE(fixture().operations(id), QString()); // The merge base of the deletion has the content, too.
    }

    void keepsHistoryWhileDeletionIsPending()
    {
        const RecordId id = fixture().add(100);
        play(fixture(), id, u"lease ack delete"_s);
        useForDays(40);
        QCOMPARE(fixture().history(id).size(), 1);
    }

    void keepsDeletedEntryDespiteClock_data()
    {
        QTest::addColumn<int>("offsetAtDeletion"); // in days
        QTest::addColumn<QList<int>>("jumps");
        QTest::newRow("long absence") << 0 << QList{800};
        QTest::newRow("clock ahead once") << 0 << QList{9000, -9000};
        QTest::newRow("clock behind once") << 0 << QList{-9000, 9000};
        QTest::newRow("deleted while the clock was behind") << -9000 << QList{0};
        QTest::newRow("deleted while the clock was ahead") << 9000 << QList{0};
    }
    void keepsDeletedEntryDespiteClock()
    {
        QFETCH(const int, offsetAtDeletion);
        QFETCH(const QList<int>, jumps);
        const RecordId id = fixture().add(100);
        useForDays(40);
        const Instant now = fixture().clock.now();
        fixture().clock.setNow(now + std::chrono::days(offsetAtDeletion));
        play(fixture(), id, u"delete"_s);
        fixture().clock.setNow(now);
        for (const int days : jumps)
            purgeAfter(std::chrono::days(days));
        useForDays(29);
        QCOMPARE(fixture().history(id).size(), 1);
    }

    void coalescingKeepsEveryOverwrittenValue()
    {
        const RecordId id = fixture().add(100);
        StoreScenario steps(fixture(), id);
        for (const int days : {-9000, 18000, -9000}) {
            steps.play(u"edit"_s);
            purgeAfter(std::chrono::days(days));
            useForDays(40);
        }
        QCOMPARE(fixture().history(id).size(), 3);
        QVERIFY(fixture().operations(id).endsWith("C:pending"_L1));
    }

private:
    void useForDays(int count)
    {
        for (int day = 0; day < count; ++day)
            purgeAfter(std::chrono::days(1));
    }
    void purgeAfter(Milliseconds duration)
    {
        fixture().clock.setNow(fixture().clock.now() + duration);
        while (unwrap(fixture().syncStore->purge(1))) {
        }
    }
    StoreFixture &fixture() { return *m_fixture; }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestRevisionRetention)

} // namespace daybook::tst_revisionretention

#include "tst_revisionretention.moc"
