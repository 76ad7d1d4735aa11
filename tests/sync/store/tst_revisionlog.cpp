#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_revisionlog {

/// What an entry was before, as people look back at it.
class TestEntryHistory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void tellsTheLatestFirst()
    {
        const ClientEntryId id = w().synced(100);
        w().add(1);
        w().clock.advance(std::chrono::minutes(5));
        play(w(), id, QStringLiteral("edit edit discard"));
        const EntryHistory history(*w().connection, w().account.id);
        const QList<PastEntry> past = must(history.of(id, 2));
        QCOMPARE(past.size(), 2);
        QCOMPARE(past[0], (PastEntry{HistoryReason::Discarded, w().clock.now(), 1, fieldsWith(102)}));
        QCOMPARE(past[1], (PastEntry{HistoryReason::Edited, w().clock.now(), 1, fieldsWith(101)}));
        QCOMPARE(must(w().store->details(id)).past, must(history.of(id, 10)));
    }

    /// An edit as any other, so that it can be undone.
    void whatWasCanBePutBack()
    {
        const ClientEntryId id = w().add(100);
        play(w(), id, QStringLiteral("lease ok edit lease ok"));
        const EntryDetails details = must(w().store->details(id));
        must(w().store->editEntry(
            {id, details.entry.fields, details.entry.server->version, details.past.first().fields}));
        QCOMPARE(shown(w(), id), QStringLiteral("100 waiting"));
        play(w(), id, QStringLiteral("undo"));
        QCOMPARE(shown(w(), id), QStringLiteral("101 synced"));
    }

    /// However long the past is: details are read again with each change.
    void aLongPastCostsNoMoreThanAShortOne()
    {
        const QStringList plan =
            queryPlan(*w().connection, QStringLiteral("SELECT note FROM entry_history WHERE account_id = ? "
                                                      "AND local_id = ? ORDER BY history_id DESC LIMIT ?"));
        QCOMPARE(plan.size(), 1); // no sorting
        QVERIFY2(plan.first().contains(QStringLiteral("history_of_entry")), qPrintable(plan.first()));
        const ClientEntryId id = w().synced(0);
        for (int i = 1; i <= 150; ++i)
            must(w().edit(id, fieldsWith(i)));
        const QList<PastEntry> past = must(w().store->details(id)).past;
        QCOMPARE(past.size(), 100);
        QCOMPARE(past.first().fields, fieldsWith(149));
    }

private:
    StoreWorld &w() { return *m_world; }

    std::unique_ptr<StoreWorld> m_world;
};

DAYBOOK_TEST(TestEntryHistory)

} // namespace daybook::tst_revisionlog

#include "tst_revisionlog.moc"
