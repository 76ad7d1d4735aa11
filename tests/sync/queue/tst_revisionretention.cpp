#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_revisionretention {

using namespace Qt::StringLiterals;

/// Tests how long the content of deleted entries stays in the database.
class TestHistoryRetention : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void purgesDeletedEntryAfterThirtyDays()
    {
        const ClientEntryId id = w().add(100);
        Steps steps(w(), id);
        steps.play(u"lease ok edit lease ok"_s);
        purgeAfter(std::chrono::days(100));
        steps.play(u"delete lease ok"_s);
        purgeAfter(std::chrono::days(30) - Milliseconds(1));
        QCOMPARE(w().history(id).size(), 2);
        purgeAfter(Milliseconds(1));
        QCOMPARE(w().history(id).size(), 0);
        QCOMPARE(w().operations(id), QString()); // The merge base of the deletion has the content, too.
    }

    void keepsHistoryWhileDeletionIsPending()
    {
        const ClientEntryId id = w().add(100);
        play(w(), id, u"lease ok delete"_s);
        purgeAfter(std::chrono::days(800));
        QCOMPARE(w().history(id).size(), 1);
    }

private:
    void purgeAfter(Milliseconds duration)
    {
        w().clock.advance(duration);
        while (must(w().journal->purge(1))) {
        }
    }
    StoreWorld &w() { return *m_world; }

    std::unique_ptr<StoreWorld> m_world;
};

DAYBOOK_TEST(TestHistoryRetention)

} // namespace daybook::tst_revisionretention

#include "tst_revisionretention.moc"
