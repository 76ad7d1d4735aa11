#include "sync/store/accounttransfer.h"

#include "sync/store/recordtable.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QRandomGenerator>

namespace daybook::tst_accounttransfer {

class TestHandover : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_world = std::make_unique<StoreWorld>();
        m_local = must(AccountStore::open(m_world->path, must(accounts().localOnly()).id, m_world->clock,
                                          m_world->random));
        m_handover =
            must(Handover::open(m_world->path, m_world->account.id, m_world->clock, m_world->random));
    }

    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void whatWasRecordedBeforeGoesIntoTheAccount()
    {
        const ClientEntryId first = must(m_local->addEntry(fieldsWith(1, QStringLiteral("early bird"))));
        must(m_local->editEntry({first, fieldsWith(1, QStringLiteral("early bird")), {}, fieldsWith(2)}));
        const ClientEntryId second = must(m_local->addEntry(fieldsWith(3)));
        QCOMPARE(must(accounts().localEntryCount()), 2);
        QCOMPARE(must(m_handover->adoptSome()), 2);
        QCOMPARE(must(m_handover->adoptSome()), 0);
        QCOMPARE(must(accounts().localEntryCount()), 0);
        QCOMPARE(m_local->entry(first).error().kind, ErrorKind::NotFound);
        QCOMPARE(shown(*m_world, first), QStringLiteral("2 waiting"));
        QCOMPARE(m_world->history(first).size(), 1);
        for (const ClientEntryId &id : {first, second}) {
            QCOMPARE(m_world->operations(id), QStringLiteral("C:pending"));
            play(*m_world, id, QStringLiteral("lease ok"));
        }
    }

    void manyGoPieceByPiece()
    {
        constexpr int count = 120;
        for (int i = 0; i < count; ++i)
            must(m_local->addEntry(fieldsWith(i)));
        qint64 moved = 0;
        while (const qint64 some = must(m_handover->adoptSome())) {
            moved += some;
            QVERIFY(some <= entriesPerTransaction);
            QCOMPARE(must(accounts().localEntryCount()), count - moved); // each is somewhere, and once
            QCOMPARE(must(m_world->store->entryCounts()).notSynced, moved);
        }
        QCOMPARE(moved, count);
    }

    void whatIsRecordedAfterSigningOutStays()
    {
        const ClientEntryId id = must(m_local->addEntry(fieldsWith(1)));
        auto transaction = must(Transaction::begin(*m_world->connection));
        must(accounts().signOut(transaction, m_world->account.id));
        must(transaction.commit());
        QCOMPARE(must(m_handover->adoptSome()), 0);
        QVERIFY(m_local->entry(id).ok());
    }

    /// In a copy of the folder they may have been moved before.
    void adoptionKeepsPendingChangeWithSameId()
    {
        const ClientEntryId id = must(m_local->addEntry(fieldsWith(1)));
        must(m_handover->adoptSome());
        auto transaction = must(Transaction::begin(*m_world->connection));
        const AccountId local = must(accounts().localOnly()).id;
        must(EntryRepository(*m_world->connection, local)
                 .insert(transaction, {id, fieldsWith(2), false, {}, {SyncState::LocalOnly, {}, {}}}));
        must(transaction.commit());
        QCOMPARE(must(m_handover->adoptSome()), 1);
        const QList<Entry> all = must(m_world->store->entriesAfter({}, {}, 10));
        QCOMPARE(all.size(), 1);
        QCOMPARE(shown(*m_world, id), QStringLiteral("1 waiting"));
        QCOMPARE(m_world->history(id).size(), 1);
        QVERIFY(m_world->history(id).first().fields == fieldsWith(2));
    }

    void adoptionConflictsWithSyncedEntryWithSameId()
    {
        const ClientEntryId id = must(m_local->addEntry(fieldsWith(1)));
        must(m_world->journal->takeChanges(must(m_world->journal->pullPlace()),
                                           {{id, serverHas(5, fieldsWith(7))}}, QStringLiteral("next"),
                                           true));
        QCOMPARE(must(m_handover->adoptSome()), 1);
        QCOMPARE(must(m_world->store->entriesAfter({}, {}, 10)).size(), 1);
        play(*m_world, id, QStringLiteral("lease conflict"));
        QCOMPARE(shown(*m_world, id), QStringLiteral("1 conflict"));
        play(*m_world, id, QStringLiteral("theirs"));
        QCOMPARE(shown(*m_world, id), QStringLiteral("7 synced"));
    }

    void deletionOfAdoptedEntryIsQueued()
    {
        const ClientEntryId id = must(m_local->addEntry(fieldsWith(1)));
        must(m_handover->adoptSome());
        play(*m_world, id, QStringLiteral("delete"));
        QCOMPARE(m_world->operations(id), QStringLiteral("C:pending D:pending"));
    }

    /// The folder was restored, and the account's entry came from the server.
    void whatHasMovedBeforeIsNotThereTwice()
    {
        const ClientEntryId id = must(m_local->addEntry(fieldsWith(2)));
        must(m_local->editEntry({id, fieldsWith(2), {}, fieldsWith(1)}));
        must(m_world->journal->takeChanges(must(m_world->journal->pullPlace()),
                                           {{id, serverHas(1, fieldsWith(1))}}, QStringLiteral("next"),
                                           true));
        QCOMPARE(must(m_handover->adoptSome()), 1);
        QCOMPARE(must(accounts().localEntryCount()), 0);
        QCOMPARE(must(m_world->store->entriesAfter({}, {}, 10)).size(), 1);
        QCOMPARE(shown(*m_world, id), QStringLiteral("1 synced"));
        QCOMPARE(m_world->history(id).size(), 1);
    }

    /// The account was removed on the server, or lost with its database, and made anew.
    void whoseAccountIsNoMoreTakesTheirEntriesAlong()
    {
        const ClientEntryId synced = m_world->synced(1);
        const ClientEntryId edited = m_world->synced(2);
        must(m_world->edit(edited, fieldsWith(3)));
        const ClientEntryId unanswered = m_world->add(4);
        play(*m_world, unanswered, QStringLiteral("lease no-answer"));
        const AccountId anew = m_world->signIn(QStringLiteral("a-2")).id;
        QVERIFY(must(accounts().kept()).isEmpty()); // nobody will come for them
        QCOMPARE(must(accounts().localEntryCount()), 3);

        const auto handover = must(Handover::open(m_world->path, anew, m_world->clock, m_world->random));
        QCOMPARE(must(handover->adoptSome()), 3);
        QCOMPARE(must(handover->adoptSome()), 0);
        const auto store = must(AccountStore::open(m_world->path, anew, m_world->clock, m_world->random));
        for (const auto &[id, value] : {std::pair(synced, 1), {edited, 3}, {unanswered, 4}}) {
            QVERIFY(must(store->entry(id)).fields == fieldsWith(value));
            const QList<Operation> operations = must(store->operations(id));
            QCOMPARE(operations.size(), 1);
            QCOMPARE(operations.first().type, OperationType::CreateEntry);
        }
    }

    /// Once somebody has signed out, nobody can tell whose name it is by now.
    void whoOnlyHasTheNameTakesNothing()
    {
        m_world->add(1);
        auto transaction = must(Transaction::begin(*m_world->connection));
        must(accounts().signOut(transaction, m_world->account.id));
        must(transaction.commit());
        const AccountId anew = m_world->signIn(QStringLiteral("a-2")).id;
        QCOMPARE(must(accounts().localEntryCount()), 0);
        QCOMPARE(
            must(must(Handover::open(m_world->path, anew, m_world->clock, m_world->random))->adoptSome()), 0);
        QCOMPARE(must(accounts().kept()).size(), 1);
    }

    void nobodyTakesThemWithoutAnAccount()
    {
        const auto none = must(
            Handover::open(m_world->path, must(accounts().localOnly()).id, m_world->clock, m_world->random));
        QCOMPARE(none->adoptSome().error().kind, ErrorKind::Credentials);
    }

    void whatIsUnsyncedIsListedAndGivenUp()
    {
        const ClientEntryId synced = m_world->synced(1);
        const ClientEntryId deleted = m_world->synced(2);
        const ClientEntryId edited = m_world->synced(7);
        const ClientEntryId refused = m_world->add(3);
        play(*m_world, refused, QStringLiteral("lease refuse"));
        const ClientEntryId unanswered = m_world->add(4);
        play(*m_world, unanswered, QStringLiteral("lease no-answer"));
        must(m_world->store->deleteEntries({deleted}));
        must(m_world->edit(edited, fieldsWith(8)));
        must(m_world->edit(edited, fieldsWith(9)));
        const ClientEntryId changed = m_world->add(5);

        const QList<Entry> unsynced = must(m_handover->unsynced());
        QSet<ClientEntryId> ids;
        for (const Entry &entry : unsynced)
            ids.insert(entry.id);
        QCOMPARE(ids, QSet<ClientEntryId>({deleted, refused, unanswered, edited, changed}));
        QCOMPARE(must(m_world->store->unansweredCount()), 1);

        must(m_world->edit(changed, fieldsWith(6))); // after the list was written down
        QCOMPARE(must(m_handover->discard(unsynced)), 4);
        QCOMPARE(shown(*m_world, synced), QStringLiteral("1 synced"));
        QCOMPARE(shown(*m_world, deleted), QStringLiteral("2 synced"));
        QCOMPARE(shown(*m_world, refused), QStringLiteral("gone"));
        QCOMPARE(shown(*m_world, changed), QStringLiteral("6 waiting"));
        // Who uses the computer next finds nothing of it.
        QCOMPARE(m_world->operations(refused) + m_world->operations(edited), QStringLiteral("C:done"));
        QVERIFY(m_world->history(refused).isEmpty());
        for (const PastEntry &past : m_world->history(edited))
            QCOMPARE(past.fields, fieldsWith(7));
        // The server may have it: it is asked after the next sign-in, and nobody sees it until then.
        QVERIFY(m_world->lastOperation(unanswered).discardWanted);
        QCOMPARE(must(m_handover->unsynced()).size(), 1);
    }

    /// Nobody who has it in a file wants it deleted on the server with the next sign-in.
    void whatWasExportedIsNotTakenBack()
    {
        const ClientEntryId unanswered = m_world->add(1);
        play(*m_world, unanswered, QStringLiteral("lease no-answer"));
        m_world->add(2);
        const QList<Entry> exported = must(m_handover->unsynced());
        QCOMPARE(must(m_handover->discard(exported, Handover::Unanswered::Kept)), 1);
        QCOMPARE(shown(*m_world, unanswered), QStringLiteral("1 unanswered"));
        QVERIFY(!m_world->lastOperation(unanswered).discardWanted);
        QCOMPARE(must(m_handover->unsynced()).size(), 1);
    }

    /// Else 10,000 of them take minutes.
    void noEntryIsLookedForAmongAllOperations()
    {
        must(m_local->addEntry(fieldsWith(1)));
        QCOMPARE(must(m_handover->adoptSome()), 1);
        QCOMPARE(must(m_handover->discard(must(m_handover->unsynced()))), 1);
        int deletions = 0;
        for (const QString &sql : m_handover->statements()) {
            if (!sql.startsWith(QLatin1String("DELETE FROM offline_operations")))
                continue;
            ++deletions;
            const QString plan = queryPlan(*m_world->connection, sql).join(QLatin1Char('\n'));
            QVERIFY2(!plan.contains(QLatin1String("SCAN")), qPrintable(sql + QLatin1Char('\n') + plan));
        }
        QCOMPARE(deletions, 2);
    }

    /// Neither in the search index, nor in what is free by now: whoever reads the file finds none of it.
    void whatWasGivenUpLeavesTheFile()
    {
        QRandomGenerator letters(1);
        const auto text = [&letters] {
            QString word;
            for (int i = 0; i < 12; ++i)
                word += QChar(u'a' + static_cast<char16_t>(letters.bounded(26)));
            return word;
        };
        QByteArrayList words;
        for (int i = 0; i < 300; ++i) {
            const bool isSynced = i < 100;
            QStringList note{text()};
            while (isSynced && note.size() < 100) // what stays needs more than one piece
                note += text();
            const EntryFields fields = fieldsWith(i, note.join(QLatin1Char(' ')));
            must(m_world->store->addEntry(fields));
            if (isSynced)
                m_world->confirm(m_world->lease(), serverHas(1, fields));
            else
                words += note.first().toLatin1().last(8); // the index leaves out how its neighbour begins
        }
        QCOMPARE(m_world->audited(), QString());
        QVERIFY(!found(words).isEmpty());
        QCOMPARE(must(m_handover->discard(must(m_handover->unsynced()))), words.size());
        QVERIFY(!found(words).isEmpty());
        int pieces = 0;
        for (; must(m_handover->forgetWords()); ++pieces) {
        }
        QVERIFY2(pieces > 1, qPrintable(QString::number(pieces)));
        QCOMPARE(found(words), QByteArrayList());
        QVERIFY(!must(m_handover->forgetWords()));
    }

    /// Whoever reads keeps it in the journal, and a program that is ended meanwhile has not forgotten it.
    void whatWasGivenUpLeavesTheFileOnceNobodyReads()
    {
        must(m_world->store->addEntry(fieldsWith(1, QStringLiteral("confidential"))));
        const auto reader = must(Connection::open(m_world->path));
        must(execute(*reader, QStringLiteral("BEGIN")));
        must(selectFirst(*reader, QStringLiteral("SELECT count(*) FROM entries"), readNumber));
        QCOMPARE(must(m_handover->discard(must(m_handover->unsynced()))), 1);
        for (int i = 0; i < 10; ++i)
            QVERIFY(must(m_handover->forgetWords()));
        must(execute(*reader, QStringLiteral("COMMIT")));
        QCOMPARE(found({"confidential"}).size(), 1);
        m_handover =
            must(Handover::open(m_world->path, m_world->account.id, m_world->clock, m_world->random));
        while (must(m_handover->forgetWords())) {
        }
        QCOMPARE(found({"confidential"}), QByteArrayList());
    }

private:
    QByteArrayList found(QByteArrayList texts) const
    {
        QByteArray bytes;
        for (const char *suffix : {"", "-wal"})
            if (QFile file(m_world->path + QLatin1StringView(suffix)); file.open(QIODevice::ReadOnly))
                bytes += file.readAll();
        texts.removeIf([&bytes](const QByteArray &text) { return !bytes.contains(text); });
        return texts;
    }

    AccountRepository accounts() const { return AccountRepository(*m_world->connection); }

    std::unique_ptr<StoreWorld> m_world;
    std::unique_ptr<AccountStore> m_local;
    std::unique_ptr<Handover> m_handover;
};

DAYBOOK_TEST(TestHandover)

} // namespace daybook::tst_accounttransfer

#include "tst_accounttransfer.moc"
