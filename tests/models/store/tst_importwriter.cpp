#include "models/store/importwriter.h"

#include "sync/store/accounttransfer.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

namespace daybook::tst_importwriter {

class TestImportWriter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void eachGetsItsOperation()
    {
        QCOMPARE(must(writer()->add({{fieldsWith(1, QStringLiteral("early bird"))}, {fieldsWith(2)}})), 2);
        const QList<Entry> entries = must(m_world->store->entriesAfter({}, {}, 10));
        QCOMPARE(entries.size(), 2);
        QCOMPARE(entries.last().fields, fieldsWith(1, QStringLiteral("early bird")));
        for (const Entry &entry : entries)
            QCOMPARE(m_world->operations(entry.id), QStringLiteral("C:pending"));
        for (const Entry &entry : entries)
            play(*m_world, entry.id, QStringLiteral("lease ok"));
    }

    void theSameAgainAddsNothing_data()
    {
        QTest::addColumn<QList<int>>("here");
        QTest::addColumn<QList<int>>("file");
        QTest::addColumn<int>("added");
        const auto row = [](const char *label, const QList<int> &here, const QList<int> &file, int added) {
            QTest::newRow(label) << here << file << added;
        };
        row("new ones", {}, {1, 2, 3}, 3);
        row("all here", {1, 2, 3}, {1, 2, 3}, 0);
        row("some here, as after a break", {1, 2}, {1, 2, 3}, 1);
        row("two equal ones stay two", {}, {1, 1}, 2);
        row("two equal ones, both here", {1, 1}, {1, 1}, 0);
        row("two equal ones, one here", {1}, {1, 2, 1}, 2);
        row("one of two that are here", {1, 1}, {1}, 0);
        row("three equal ones, two here", {1, 1}, {1, 1, 1}, 1);
    }

    void theSameAgainAddsNothing()
    {
        QFETCH(QList<int>, here);
        QFETCH(QList<int>, file);
        for (const int value : here)
            m_world->add(value);
        QList<ImportedEntry> entries;
        for (const int value : file)
            entries.append({fieldsWith(value)});
        const auto added = [&entries](ImportWriter &by, auto how) {
            qint64 all = 0;
            for (const ImportedEntry &entry : entries) // in whatever pieces they come
                all += must((by.*how)({entry}));
            return static_cast<int>(all);
        };
        QTEST(added(*writer(), &ImportWriter::count), "added");
        QCOMPARE(shownCount(), here.size());
        QTEST(added(*writer(), &ImportWriter::add), "added");
        QCOMPARE(added(*writer(), &ImportWriter::add), 0);
        QCOMPARE(added(*writer(false), &ImportWriter::add), file.size());
    }

    void anIdentityOfThisAccountIsRecognised()
    {
        const ClientEntryId deleted = m_world->synced(2);
        must(m_world->store->deleteEntries({deleted}));
        const ClientEntryId edited = m_world->add(1);
        must(m_world->edit(edited, fieldsWith(5)));
        const ClientEntryId elsewhere = ClientEntryId::random(m_world->random);
        const QList<ImportedEntry> file = {
            {fieldsWith(1), edited}, {fieldsWith(2), deleted}, {fieldsWith(3), elsewhere}};
        QCOMPARE(must(writer()->add(file)), 2);
        QCOMPARE(must(writer()->add(file)), 0);
        QCOMPARE(shown(*m_world, edited), QStringLiteral("5 waiting"));
        QCOMPARE(shown(*m_world, elsewhere), QStringLiteral("3 waiting"));
    }

    /// Made again where the entry stands as it did then; what others made of it since is not written over.
    void anExportedChangeIsMadeAgain()
    {
        const ClientEntryId same = m_world->synced(1);
        const ClientEntryId changed = m_world->synced(2);
        must(m_world->edit(changed, fieldsWith(5)));
        m_world->confirm(m_world->lease(), serverHas(2, fieldsWith(5)));
        const QList<ImportedEntry> file = {{fieldsWith(7), same, 1}, {fieldsWith(8), changed, 1}};
        const auto looking = writer();
        QCOMPARE(must(looking->count(file)), 2);
        QCOMPARE(looking->changed(), 1);
        const auto importing = writer();
        QCOMPARE(must(importing->add(file)), 2);
        QCOMPARE(importing->changed(), 1);
        QCOMPARE(importing->made().size(), 2);
        QCOMPARE(shown(*m_world, same), QStringLiteral("7 waiting"));
        QCOMPARE(shown(*m_world, changed), QStringLiteral("5 synced"));
        QCOMPARE(shownCount(), 3);
        QCOMPARE(must(writer()->add(file)), 0);
    }

    void anEqualOneBehindAChangeIsAnotherEntry()
    {
        const ClientEntryId changed = m_world->synced(1);
        const QList<ImportedEntry> file = {{fieldsWith(7), changed, 1}, {fieldsWith(7)}};
        QCOMPARE(must(writer()->count(file)), 2);
        QCOMPARE(must(writer()->add(file)), 2);
        QCOMPARE(shownCount(), 2);
        QCOMPARE(must(writer()->add(file)), 0);
    }

    /// The server had done it before anybody knew, and it was taken back.
    void aChangeThatWasGivenUpIsNotKnown()
    {
        const ClientEntryId id = m_world->synced(1);
        must(m_world->edit(id, fieldsWith(7)));
        const auto noReply = attemptEnd(AttemptResult::Unknown, clientcode::noReply);
        must(m_world->journal->recordRetry(m_world->lease(), noReply, std::chrono::seconds(10)));
        const auto handover =
            must(Handover::open(m_world->path, m_world->account.id, m_world->clock, m_world->random));
        must(handover->discard(must(handover->unsynced())));
        m_world->confirm(m_world->lease(), serverHas(2, fieldsWith(7)));
        m_world->confirm(m_world->lease(), serverHas(3, fieldsWith(1)));
        const QList<ImportedEntry> file = {{fieldsWith(7), id, 1}};
        QCOMPARE(must(writer()->add(file)), 1);
        QCOMPARE(must(writer()->add(file)), 0);
    }

    void whatWasEditedSinceIsKnown()
    {
        const QList<ImportedEntry> file = {{fieldsWith(1)}, {fieldsWith(1)}, {fieldsWith(2)}};
        QCOMPARE(must(writer()->add(file)), 3);
        for (const Entry &entry : must(m_world->store->entriesAfter({}, {}, 10)))
            for (const char *note : {"once", "and again"})
                must(m_world->edit(entry.id, fieldsWith(entry.fields.value == fieldsWith(1).value ? 1 : 2,
                                                        QString::fromLatin1(note))));
        QCOMPARE(must(writer()->add(file)), 0);
        QCOMPARE(must(writer()->add({{fieldsWith(1)}, {fieldsWith(1)}, {fieldsWith(1)}})), 1);
    }

    void oneOfTwoEqualOnesComesBack()
    {
        for (const bool isFirst : {true, false}) {
            const ClientEntryId kept = m_world->add(1);
            const ClientEntryId deleted = m_world->add(1);
            must(m_world->store->deleteEntries({deleted}));
            const QList<ImportedEntry> file = {{fieldsWith(1), isFirst ? deleted : kept},
                                               {fieldsWith(1), isFirst ? kept : deleted}};
            QCOMPARE(must(writer()->add(file)), 1);
            QCOMPARE(must(writer()->add(file)), 0);
            for (const Entry &entry : must(m_world->store->entriesAfter({}, {}, 10)))
                must(m_world->store->deleteEntries({entry.id}));
        }
    }

    void anothersEntriesAreNotMeant()
    {
        m_world->add(1);
        const Account other = m_world->signIn(QStringLiteral("a-2"));
        const auto others =
            must(ImportWriter::open(m_world->path, other.id, true, m_world->clock, m_world->random));
        QCOMPARE(must(others->add({{fieldsWith(1)}})), 1);
    }

    void thousandsOfOneMillisecond()
    {
        constexpr qint64 count = 40'000; // more than have a place in it
        must(execute(
            *m_world->connection,
            QStringLiteral("WITH RECURSIVE number (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM number "
                           "WHERE n < @count - 1) INSERT INTO entries (position, recorded_at, account_id, "
                           "local_id, value, recorded_offset, category, note, deleted, sync_state, "
                           "sync_error) SELECT @at * 32768 + n, @at, @account, randomblob(16), "
                           "(n + 1) * 1000, 0, '', '', 0, 7, '' FROM number"),
            count, fieldsWith(1).recordedAt.instant, localOnly()));
        const auto local =
            must(ImportWriter::open(m_world->path, localOnly(), true, m_world->clock, m_world->random));
        QCOMPARE(must(local->count({{fieldsWith(1)}, {fieldsWith(count)}, {fieldsWith(count + 1)}})), 1);
        must(execute(*m_world->connection, QStringLiteral("DELETE FROM entries")));
    }

private:
    std::unique_ptr<ImportWriter> writer(bool skipsKnown = true) const
    {
        return must(ImportWriter::open(m_world->path, m_world->account.id, skipsKnown, m_world->clock,
                                       m_world->random));
    }
    qsizetype shownCount() const { return must(m_world->store->entriesAfter({}, {}, 100)).size(); }
    AccountId localOnly() const { return must(AccountRepository(*m_world->connection).localOnly()).id; }

    std::unique_ptr<StoreWorld> m_world;
};

DAYBOOK_TEST(TestImportWriter)

} // namespace daybook::tst_importwriter

#include "tst_importwriter.moc"
