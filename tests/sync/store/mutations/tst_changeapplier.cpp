#include "tests/support/fulldisk.h"
#include "tests/support/storescenario.h"

#include "models/store/entryquery.h"
#include "models/store/importwriter.h"
#include "sync/store/accountrepository.h"
#include "tests/support/testing.h"

namespace daybook::tst_changeapplier {

/// What the server says has changed, and what becomes of it here.
class TestPullWriter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }

    void cleanup()
    {
        QCOMPARE(w().audited(), QString());
        m_world.reset();
    }

    void whatIsNewIsShownAndFound()
    {
        const auto id = ClientEntryId::random(w().random);
        const auto gone = ClientEntryId::random(w().random);
        const Pulled pulled = pull({{id, serverHas(3, fieldsWith(5, {}, QStringLiteral("from afar")))},
                                    {gone, serverHas(2, fieldsWith(6), true)}});
        QCOMPARE(pulled.changed, ChangedEntries{id});
        QVERIFY(pulled.isUpToDate);
        QCOMPARE(shown(w(), id), QStringLiteral("5 synced"));
        QCOMPARE(must(w().store->entry(id)).server->version, 3);
        QCOMPARE(shown(w(), gone), QStringLiteral("gone"));
        EntryFilter filter;
        filter.search = QStringLiteral("afar");
        QCOMPARE(must(w().store->entriesAfter(filter, {}, 10)).size(), 1);
    }

    /// The cursor moves with its page, so that two programs take each page once.
    void aPageFromAnotherPlaceIsLeftAlone()
    {
        const PullPlace before = must(w().journal->pullPlace());
        const auto id = ClientEntryId::random(w().random);
        pull({{id, serverHas(2, fieldsWith(5))}});
        const auto late = w().openJournal("two")->takeChanges(before, {{id, serverHas(3, fieldsWith(6))}},
                                                              QStringLiteral("elsewhere"), true);
        QVERIFY(!must(late).isTaken);
        QCOMPARE(shown(w(), id), QStringLiteral("5 synced"));
        QCOMPARE(must(w().journal->pullPlace()).cursor, QStringLiteral("cursor-%1").arg(m_pages));
    }

    void whatAnotherDeviceWroteReplacesWhatIsSynced()
    {
        const ClientEntryId id = w().synced(1);
        const ClientEntryId deleted = w().synced(2);
        pull({{id, serverHas(2, fieldsWith(5))}, {deleted, serverHas(2, fieldsWith(0), true)}});
        QCOMPARE(shown(w(), id), QStringLiteral("5 synced"));
        QCOMPARE(shown(w(), deleted), QStringLiteral("gone"));
        for (const auto &[past, value] :
             {std::pair(w().history(id), 1), std::pair(w().history(deleted), 2)}) {
            QCOMPARE(past.size(), 1);
            QCOMPARE(past.first().reason, HistoryReason::ChangedRemotely);
            QCOMPARE(past.first().fields, fieldsWith(value));
        }
    }

    void whatIsNotSentYetStays_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("expected");
        QTest::newRow("edited") << "edit"
                                << "101 waiting";
        QTest::newRow("deleted") << "delete"
                                 << "deleted waiting";
        QTest::newRow("on its way") << "edit lease"
                                    << "101 sending";
        QTest::newRow("refused") << "edit lease refuse"
                                 << "101 attention";
        QTest::newRow("in conflict") << "edit lease conflict"
                                     << "101 conflict";
        QTest::newRow("given up") << "edit lease no-answer discard"
                                  << "50 unanswered";
        QTest::newRow("edited again after that") << "edit lease no-answer discard edit"
                                                 << "102 unanswered";
    }

    void whatIsNotSentYetStays()
    {
        QFETCH(QString, steps);
        QFETCH(QString, expected);
        const ClientEntryId id = w().synced(1);
        play(w(), id, steps);
        const QString operations = w().operations(id);
        QCOMPARE(pull({{id, serverHas(20, fieldsWith(50))}}).changed, ChangedEntries{id});
        QCOMPARE(shown(w(), id), expected);
        QCOMPARE(must(w().store->entry(id)).server, serverHas(20, fieldsWith(50)));
        QCOMPARE(w().operations(id), operations);
    }

    /// What comes may be the very change that was given up: the server did it, and nobody has heard so yet.
    void aGivenUpChangeIsNotShownAsTheServers_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<bool>("deletes");
        QTest::addColumn<QString>("expected");
        QTest::newRow("edit") << "edit lease no-answer discard" << false << "1";
        QTest::newRow("deletion") << "delete lease no-answer discard" << true << "1";
        QTest::newRow("edit, heard of before") << "edit lease no-answer" << false << "1";
    }

    void aGivenUpChangeIsNotShownAsTheServers()
    {
        QFETCH(const QString, steps);
        QFETCH(const bool, deletes);
        QFETCH(const QString, expected);
        const ClientEntryId id = w().synced(1);
        play(w(), id, steps);
        pull({{id, serverHas(2, fieldsWith(101), deletes)}});
        if (!steps.endsWith(QLatin1String("discard")))
            must(w().store->discardChange(id));
        QCOMPARE(shown(w(), id), expected + QStringLiteral(" unanswered"));
        const Lease asked = w().lease();
        w().confirm(asked, serverHas(2, fieldsWith(101), deletes));
        QCOMPARE(shown(w(), id), expected + QStringLiteral(" waiting"));
        w().confirm(w().lease(), serverHas(3, fieldsWith(1)));
        QCOMPARE(shown(w(), id), expected + QStringLiteral(" synced"));
    }

    void aGivenUpReturnOfWhatIsDeletedIsNotShown_data()
    {
        QTest::addColumn<bool>("isHeardOfBefore");
        QTest::newRow("given up, then heard of") << false;
        QTest::newRow("heard of, then given up") << true;
    }

    void aGivenUpReturnOfWhatIsDeletedIsNotShown()
    {
        QFETCH(const bool, isHeardOfBefore);
        const ClientEntryId id = w().synced(1);
        must(w().store->deleteEntries({id}));
        w().confirm(w().lease(), serverHas(2, fieldsWith(0), true));
        must(w().store->undo());
        const Lease lease = w().lease();
        if (isHeardOfBefore)
            pull({{id, serverHas(3, fieldsWith(1))}});
        must(w().store->discardChange(id));
        if (!isHeardOfBefore)
            pull({{id, serverHas(3, fieldsWith(1))}});
        QCOMPARE(shown(w(), id), QStringLiteral("deleted sending"));
        w().confirm(lease, serverHas(3, fieldsWith(1)));
        QCOMPARE(shown(w(), id), QStringLiteral("deleted waiting"));
        w().confirm(w().lease(), serverHas(4, fieldsWith(0), true));
        QCOMPARE(shown(w(), id), QStringLiteral("gone"));
    }

    void aGivenUpChangeOfWhatIsDeletedIsNotShown()
    {
        const ClientEntryId id = w().synced(1);
        play(w(), id, QStringLiteral("edit lease no-answer discard"));
        pull({{id, serverHas(20, fieldsWith(0), true)}});
        QCOMPARE(shown(w(), id), QStringLiteral("deleted unanswered"));
    }

    void anOlderPageReplacesNothing()
    {
        const ClientEntryId id = w().synced(1);
        QVERIFY(pull({{id, serverHas(1, fieldsWith(5))}}).changed.isEmpty());
        QCOMPARE(shown(w(), id), QStringLiteral("1 synced"));
    }

    /// It was asked for before the server had the deletion.
    void anOlderPageBringsNothingBack()
    {
        const ClientEntryId id = w().synced(1);
        const PullPlace before = must(w().journal->pullPlace());
        must(w().store->deleteEntries({id}));
        w().confirm(w().lease(), serverHas(2, fieldsWith(0), true));
        QCOMPARE(shown(w(), id), QStringLiteral("gone"));
        const auto late = w().journal->takeChanges(before, {{id, serverHas(1, fieldsWith(1))}},
                                                   QStringLiteral("next"), true);
        QVERIFY(!must(late).isTaken);
        QCOMPARE(shown(w(), id), QStringLiteral("gone"));
    }

    /// A question only while both sides say different things.
    void aConflictEndsWhereTheOthersCameRound()
    {
        const ClientEntryId edited = w().synced(1);
        const ClientEntryId deleted = w().synced(2);
        must(w().edit(edited, fieldsWith(5)));
        must(w().store->deleteEntries({deleted}));
        for (int i = 0; i < 2; ++i)
            must(w().journal->recordConflict(w().lease(), attemptEnd(AttemptResult::Conflict),
                                             serverHas(2, fieldsWith(6))));
        pull({{edited, serverHas(3, fieldsWith(7))}, {deleted, serverHas(3, fieldsWith(7))}});
        QCOMPARE(shown(w(), edited), QStringLiteral("5 conflict"));
        QCOMPARE(shown(w(), deleted), QStringLiteral("deleted conflict"));
        pull({{edited, serverHas(4, fieldsWith(5))}, {deleted, serverHas(4, fieldsWith(7), true)}});
        QCOMPARE(shown(w(), edited), QStringLiteral("5 synced"));
        QCOMPARE(shown(w(), deleted), QStringLiteral("gone"));
    }

    // --- A server whose database was restored ------------------------------------------------------------

    void whatARestoredServerHasIsComparedAnew()
    {
        const ClientEntryId same = w().synced(1);
        const ClientEntryId newer = w().synced(2);
        startOver();
        pull({{same, serverHas(1, fieldsWith(1))}, {newer, serverHas(2, fieldsWith(5))}});
        QCOMPARE(shown(w(), same), QStringLiteral("1 synced"));
        QCOMPARE(shown(w(), newer), QStringLiteral("5 synced"));
        QCOMPARE(w().number(QStringLiteral("SELECT compared_epoch FROM accounts WHERE server_origin <> ''")),
                 1);
    }

    void whatARestoredServerLostCanBeSentAgain()
    {
        const ClientEntryId entry = w().synced(1);
        const ClientEntryId edit = w().synced(2);
        must(w().edit(edit, fieldsWith(3)));
        w().confirm(w().lease(), serverHas(2, fieldsWith(3)));
        startOver();
        QVERIFY(pull({{edit, serverHas(1, fieldsWith(2))}}).changed.contains(entry));
        QCOMPARE(shown(w(), entry), QStringLiteral("1 attention"));
        QCOMPARE(shown(w(), edit), QStringLiteral("3 attention"));
        QCOMPARE(must(w().store->retryRefused(clientcode::lostByServer)), 2);
        const Lease update = w().lease();
        QCOMPARE(update.operation.type, OperationType::UpdateEntry);
        QCOMPARE(update.operation.baseVersion, 1);
        w().confirm(update, serverHas(2, fieldsWith(3)));
        const Lease create = w().lease();
        QCOMPARE(create.operation.type, OperationType::CreateEntry);
        w().confirm(create, serverHas(1, fieldsWith(1)));
        QCOMPARE(shown(w(), entry), QStringLiteral("1 synced"));
        QCOMPARE(shown(w(), edit), QStringLiteral("3 synced"));
    }

    void deletionsThatARestoredServerLostCanBeSentAgain()
    {
        const QList<ClientEntryId> ids = {w().synced(1), w().synced(2), w().synced(3), w().synced(4)};
        must(w().store->deleteEntries(ids));
        for (int left = 4; left > 0; --left)
            w().confirm(w().lease(), serverHas(2, fieldsWith(0), true));
        startOver();
        pull({{ids[0], serverHas(1, fieldsWith(1))},
              {ids[1], serverHas(1, fieldsWith(2))},
              {ids[2], serverHas(1, fieldsWith(3))},
              {ids[3], serverHas(3, fieldsWith(4))}}); // somebody brought it back before
        for (const ClientEntryId &id : ids.first(3))
            QCOMPARE(shown(w(), id), QStringLiteral("deleted attention"));
        QCOMPARE(shown(w(), ids[3]), QStringLiteral("4 synced"));
        pull({{ids[0], serverHas(2, fieldsWith(0), true)}}); // another computer was faster
        QCOMPARE(shown(w(), ids[0]), QStringLiteral("gone"));
        must(w().store->discardChange(ids[1]));
        QCOMPARE(shown(w(), ids[1]), QStringLiteral("2 synced"));
        QCOMPARE(must(w().store->retryRefused(clientcode::lostByServer)), 1);
        const Lease lease = w().lease();
        QCOMPARE(lease.operation.type, OperationType::DeleteEntry);
        QCOMPARE(lease.operation.baseVersion, 1);
        w().confirm(lease, serverHas(2, fieldsWith(0), true));
        QCOMPARE(shown(w(), ids[2]), QStringLiteral("gone"));
    }

    /// Each of an account's computers offers what was lost, and one of them is enough.
    void whatAnotherComputerSentAgainIsThere()
    {
        const ClientEntryId entry = w().synced(1);
        const ClientEntryId edit = w().synced(3);
        const ClientEntryId other = w().synced(5);
        startOver();
        pull({{edit, serverHas(1, fieldsWith(2))}});
        QCOMPARE(shown(w(), edit), QStringLiteral("3 attention"));
        pull({{entry, serverHas(1, fieldsWith(1))},
              {edit, serverHas(2, fieldsWith(3))},
              {other, serverHas(1, fieldsWith(6))}});
        QCOMPARE(shown(w(), entry), QStringLiteral("1 synced"));
        QCOMPARE(shown(w(), edit), QStringLiteral("3 synced"));
        QCOMPARE(shown(w(), other), QStringLiteral("5 attention"));
    }

    void aContestedDeletionOfWhatWasLostIsOver()
    {
        const ClientEntryId id = w().synced(1);
        must(w().store->deleteEntries({id}));
        must(w().journal->recordConflict(w().lease(), attemptEnd(AttemptResult::Conflict),
                                         serverHas(2, fieldsWith(6))));
        startOver();
        pull({});
        QCOMPARE(shown(w(), id), QStringLiteral("gone"));
    }

    void whatWasNotSentOutlivesARestoredServer()
    {
        const ClientEntryId edited = w().synced(2);
        const ClientEntryId never = w().add(1);
        must(w().edit(edited, fieldsWith(3)));
        startOver();
        pull({});
        QCOMPARE(shown(w(), never), QStringLiteral("1 waiting"));
        QCOMPARE(shown(w(), edited), QStringLiteral("3 waiting"));
        QVERIFY(!must(w().store->entry(edited)).server);
    }

    /// Its refusal comes before anybody has read that it was restored. What it lost was changed back by
    /// nobody.
    void anEditThatARestoredServerRefuses_data()
    {
        QTest::addColumn<EntryFields>("server");
        QTest::addColumn<QString>("expected");
        QTest::newRow("it has the same") << fieldsWith(3) << QStringLiteral("3 waiting");
        QTest::newRow("it lost something else") << fieldsWith(2) << QStringLiteral("3 conflict");
        QTest::newRow("it has what is wanted")
            << fieldsWith(3, QStringLiteral("mine")) << QStringLiteral("3 synced");
    }

    void anEditThatARestoredServerRefuses()
    {
        QFETCH(const EntryFields, server);
        QFETCH(const QString, expected);
        const ClientEntryId id = w().synced(2);
        must(w().edit(id, fieldsWith(3)));
        w().confirm(w().lease(), serverHas(5, fieldsWith(3)));
        must(w().edit(id, fieldsWith(3, QStringLiteral("mine"))));
        must(w().journal->recordConflict(w().lease(), attemptEnd(AttemptResult::Conflict),
                                         serverHas(4, server)));
        QCOMPARE(shown(w(), id), expected);
        QCOMPARE(must(w().store->entry(id)).server, std::optional(serverHas(4, server)));
        if (expected.endsWith(QLatin1String("conflict"))) {
            must(w().store->sendAsNew(id));
            QCOMPARE(must(w().store->entry(id)).fields, fieldsWith(3, QStringLiteral("mine")));
        }
    }

    /// Whoever saves waits meanwhile, so it goes past only so many entries at once, whosever they are.
    void theManyEntriesOfOthersAreNoLongLook()
    {
        const AccountId others = must(AccountRepository(*w().connection).localOnly()).id;
        const auto writer = must(ImportWriter::open(w().path, others, false, w().clock, w().random));
        must(writer->add(QList<ImportedEntry>(3000, {fieldsWith(1)})));
        const ClientEntryId id = w().synced(1);
        startOver();
        QVERIFY(!take({}).isUpToDate);
        pull({});
        QCOMPARE(shown(w(), id), QStringLiteral("1 attention"));
    }

    void whatWasLostIsNotGivenUpWithAnEdit()
    {
        const ClientEntryId id = w().synced(1);
        play(w(), id, QStringLiteral("edit lease no-answer discard"));
        startOver();
        pull({});
        must(w().journal->recordRefused(w().lease(), attemptEnd(AttemptResult::Absent)));
        QCOMPARE(shown(w(), id), QStringLiteral("1 waiting"));
    }

    /// Nor with a change that was made before the server was restored: it had been confirmed.
    void whatWasLostIsNotDiscardedWithAHeldChange_data()
    {
        QTest::addColumn<QString>("held");
        QTest::addColumn<QString>("becomes");
        QTest::newRow("refused edit") << QStringLiteral("edit lease refuse") << QStringLiteral("1 attention");
        QTest::newRow("refused deletion")
            << QStringLiteral("delete lease refuse") << QStringLiteral("1 attention");
        QTest::newRow("edit without an answer")
            << QStringLiteral("edit lease no-answer") << QStringLiteral("1 waiting");
    }
    void whatWasLostIsNotDiscardedWithAHeldChange()
    {
        QFETCH(QString, held);
        const ClientEntryId id = w().synced(1);
        play(w(), id, held);
        startOver();
        pull({});
        play(w(), id, QStringLiteral("discard"));
        if (w().lastOperation(id).state == OperationState::Pending) // the given-up one goes first
            must(w().journal->recordRefused(w().lease(), attemptEnd(AttemptResult::Absent)));
        QTEST(shown(w(), id), "becomes");
    }

    void whatCouldNotBeWrittenIsLookedForAnew()
    {
        constexpr qint64 all = 60; // more than one piece
        for (qint64 i = 0; i < all; ++i)
            w().synced(i);
        startOver();
        const PullPlace place = must(w().journal->pullPlace());
        {
            const FullDisk full;
            QVERIFY(!w().journal->takeChanges(place, {}, QStringLiteral("cursor"), true));
        }
        QCOMPARE(must(w().store->entryCounts()).needAttention, 0);
        pull({});
        QCOMPARE(must(w().store->entryCounts()).needAttention, all);
    }

    /// What is sent while everything is read again is not lost.
    void whatIsConfirmedMeanwhileIsThere()
    {
        const ClientEntryId id = w().add(1);
        startOver();
        w().confirm(w().lease(), serverHas(1, fieldsWith(1)));
        pull({});
        QCOMPARE(shown(w(), id), QStringLiteral("1 synced"));
    }

private:
    StoreWorld &w() { return *m_world; }

    Pulled take(const QList<RemoteEntry> &page)
    {
        return must(w().journal->takeChanges(must(w().journal->pullPlace()), page,
                                             QStringLiteral("cursor-%1").arg(++m_pages), true));
    }

    /// The last page there is, taken from where the account stands; until all is done about it.
    Pulled pull(const QList<RemoteEntry> &page)
    {
        Pulled all = take(page);
        while (!all.isUpToDate) {
            const Pulled rest = take({});
            all.changed += rest.changed;
            all.isUpToDate = rest.isUpToDate;
        }
        return all;
    }

    void startOver()
    {
        must(w().journal->startOver(must(w().journal->pullPlace())));
        QCOMPARE(must(w().journal->pullPlace()).cursor, QString());
    }

    std::unique_ptr<StoreWorld> m_world;
    int m_pages = 0;
};

DAYBOOK_TEST(TestPullWriter)

} // namespace daybook::tst_changeapplier

#include "tst_changeapplier.moc"
