#include "sync/store/accounttransfer.h"

#include "sync/store/recordtable.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QFile>
#include <QRandomGenerator>

namespace daybook::tst_accounttransfer {

class TestAccountTransfer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        m_local = unwrap(EntryStore::open(m_fixture->path, unwrap(accounts().localOnly()).id,
                                          m_fixture->clock, m_fixture->random));
        m_transfer = unwrap(AccountTransfer::open(m_fixture->path, m_fixture->account.id, m_fixture->clock,
                                                  m_fixture->random));
    }

    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void transfersLocalEntries()
    {
        const ClientEntryId first = unwrap(m_local->addEntry(fieldsWith(1, QStringLiteral("early bird"))));
        unwrap(m_local->editEntry({first, fieldsWith(1, QStringLiteral("early bird")), {}, fieldsWith(2)}));
        const ClientEntryId second = unwrap(m_local->addEntry(fieldsWith(3)));
        QCOMPARE(unwrap(accounts().localEntryCount()), 2);
        QCOMPARE(unwrap(m_transfer->transferBatch()), 2);
        QCOMPARE(unwrap(m_transfer->transferBatch()), 0);
        QCOMPARE(unwrap(accounts().localEntryCount()), 0);
        QCOMPARE(m_local->entry(first).error().kind, ErrorKind::NotFound);
        QCOMPARE(describeEntry(*m_fixture, first), QStringLiteral("2 waiting"));
        QCOMPARE(m_fixture->history(first).size(), 1);
        for (const ClientEntryId &id : {first, second}) {
            QCOMPARE(m_fixture->operations(id), QStringLiteral("C:pending"));
            play(*m_fixture, id, QStringLiteral("lease ok"));
        }
    }

    void transfersInBatches()
    {
        constexpr int count = 120;
        for (int i = 0; i < count; ++i)
            unwrap(m_local->addEntry(fieldsWith(i)));
        qint64 moved = 0;
        while (const qint64 batchSize = unwrap(m_transfer->transferBatch())) {
            moved += batchSize;
            QVERIFY(batchSize <= entriesPerTransaction);
            QCOMPARE(unwrap(accounts().localEntryCount()), count - moved); // No entry is lost or duplicated.
            QCOMPARE(unwrap(m_fixture->store->entryCounts()).notSynced, moved);
        }
        QCOMPARE(moved, count);
    }

    void transfersNothingAfterSignOut()
    {
        const ClientEntryId id = unwrap(m_local->addEntry(fieldsWith(1)));
        auto transaction = unwrap(Transaction::begin(*m_fixture->connection));
        unwrap(accounts().signOut(transaction, m_fixture->account.id));
        unwrap(transaction.commit());
        QCOMPARE(unwrap(m_transfer->transferBatch()), 0);
        QVERIFY(m_local->entry(id).has_value());
    }

    /// A restored data folder can contain local entries that have already been transferred.
    void transferKeepsPendingChangeWithSameId()
    {
        const ClientEntryId id = unwrap(m_local->addEntry(fieldsWith(1)));
        unwrap(m_transfer->transferBatch());
        auto transaction = unwrap(Transaction::begin(*m_fixture->connection));
        const AccountId local = unwrap(accounts().localOnly()).id;
        unwrap(RecordTable(*m_fixture->connection, local)
                   .insert(transaction, {id, fieldsWith(2), false, {}, {SyncState::LocalOnly, {}, {}}}));
        unwrap(transaction.commit());
        QCOMPARE(unwrap(m_transfer->transferBatch()), 1);
        const QList<Entry> all = unwrap(m_fixture->store->entriesAfter({}, {}, 10));
        QCOMPARE(all.size(), 1);
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("1 waiting"));
        QCOMPARE(m_fixture->history(id).size(), 1);
        QVERIFY(m_fixture->history(id).first().fields == fieldsWith(2));
    }

    void transferConflictsWithSyncedEntryWithSameId()
    {
        const ClientEntryId id = unwrap(m_local->addEntry(fieldsWith(1)));
        unwrap(m_fixture->syncStore->applyChanges(unwrap(m_fixture->syncStore->pullCheckpoint()),
                                                  {{id, makeServerState(5, fieldsWith(7))}},
                                                  QStringLiteral("next"), true));
        QCOMPARE(unwrap(m_transfer->transferBatch()), 1);
        QCOMPARE(unwrap(m_fixture->store->entriesAfter({}, {}, 10)).size(), 1);
        play(*m_fixture, id, QStringLiteral("lease conflict"));
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("1 conflict"));
        play(*m_fixture, id, QStringLiteral("theirs"));
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("7 synced"));
    }

    void deletionOfTransferredEntryIsQueued()
    {
        const ClientEntryId id = unwrap(m_local->addEntry(fieldsWith(1)));
        unwrap(m_transfer->transferBatch());
        play(*m_fixture, id, QStringLiteral("delete"));
        QCOMPARE(m_fixture->operations(id), QStringLiteral("C:pending D:pending"));
    }

    /// The data folder was restored, and the account's copy of the entry was pulled from the server.
    void repeatedTransferCreatesNoDuplicate()
    {
        const ClientEntryId id = unwrap(m_local->addEntry(fieldsWith(2)));
        unwrap(m_local->editEntry({id, fieldsWith(2), {}, fieldsWith(1)}));
        unwrap(m_fixture->syncStore->applyChanges(unwrap(m_fixture->syncStore->pullCheckpoint()),
                                                  {{id, makeServerState(1, fieldsWith(1))}},
                                                  QStringLiteral("next"), true));
        QCOMPARE(unwrap(m_transfer->transferBatch()), 1);
        QCOMPARE(unwrap(accounts().localEntryCount()), 0);
        QCOMPARE(unwrap(m_fixture->store->entriesAfter({}, {}, 10)).size(), 1);
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("1 synced"));
        QCOMPARE(m_fixture->history(id).size(), 1);
    }

    /// The account was deleted or lost on the server and then registered again.
    void transfersEntriesOfReplacedAccount()
    {
        const ClientEntryId synced = m_fixture->addSynced(1);
        const ClientEntryId edited = m_fixture->addSynced(2);
        unwrap(m_fixture->edit(edited, fieldsWith(3)));
        const ClientEntryId inFlight = m_fixture->add(4);
        play(*m_fixture, inFlight, QStringLiteral("lease no-answer"));
        const AccountId recreated = m_fixture->signIn(QStringLiteral("a-2")).id;
        QVERIFY(unwrap(accounts().unsyncedSummaries())
                    .isEmpty()); // The replaced account can never sign in again.
        QCOMPARE(unwrap(accounts().localEntryCount()), 3);

        const auto transfer =
            unwrap(AccountTransfer::open(m_fixture->path, recreated, m_fixture->clock, m_fixture->random));
        QCOMPARE(unwrap(transfer->transferBatch()), 3);
        QCOMPARE(unwrap(transfer->transferBatch()), 0);
        const auto store =
            unwrap(EntryStore::open(m_fixture->path, recreated, m_fixture->clock, m_fixture->random));
        for (const auto &[id, value] : {std::pair(synced, 1), {edited, 3}, {inFlight, 4}}) {
            QVERIFY(unwrap(store->entry(id)).fields == fieldsWith(value));
            const QList<Operation> operations = unwrap(store->operations(id));
            QCOMPARE(operations.size(), 1);
            QCOMPARE(operations.first().type, OperationType::CreateEntry);
        }
    }

    /// After a sign-out, the same username may belong to another user.
    void sameUsernameAfterSignOutTransfersNothing()
    {
        m_fixture->add(1);
        auto transaction = unwrap(Transaction::begin(*m_fixture->connection));
        unwrap(accounts().signOut(transaction, m_fixture->account.id));
        unwrap(transaction.commit());
        const AccountId recreated = m_fixture->signIn(QStringLiteral("a-2")).id;
        QCOMPARE(unwrap(accounts().localEntryCount()), 0);
        QCOMPARE(unwrap(unwrap(AccountTransfer::open(m_fixture->path, recreated, m_fixture->clock,
                                                     m_fixture->random))
                            ->transferBatch()),
                 0);
        QCOMPARE(unwrap(accounts().unsyncedSummaries()).size(), 1);
    }

    void transferRequiresSignedInAccount()
    {
        const auto transfer = unwrap(AccountTransfer::open(m_fixture->path, unwrap(accounts().localOnly()).id,
                                                           m_fixture->clock, m_fixture->random));
        QCOMPARE(transfer->transferBatch().error().kind, ErrorKind::Credentials);
    }

    void listsAndDiscardsUnsyncedEntries()
    {
        const ClientEntryId synced = m_fixture->addSynced(1);
        const ClientEntryId deleted = m_fixture->addSynced(2);
        const ClientEntryId edited = m_fixture->addSynced(7);
        const ClientEntryId rejected = m_fixture->add(3);
        play(*m_fixture, rejected, QStringLiteral("lease refuse"));
        const ClientEntryId inFlight = m_fixture->add(4);
        play(*m_fixture, inFlight, QStringLiteral("lease no-answer"));
        unwrap(m_fixture->store->deleteEntries({deleted}));
        unwrap(m_fixture->edit(edited, fieldsWith(8)));
        unwrap(m_fixture->edit(edited, fieldsWith(9)));
        const ClientEntryId changed = m_fixture->add(5);

        const QList<Entry> unsynced = unwrap(m_transfer->unsyncedEntries());
        QSet<ClientEntryId> ids;
        for (const Entry &entry : unsynced)
            ids.insert(entry.id);
        QCOMPARE(ids, QSet<ClientEntryId>({deleted, rejected, inFlight, edited, changed}));
        QCOMPARE(unwrap(m_fixture->store->awaitingResponseCount()), 1);

        unwrap(m_fixture->edit(changed, fieldsWith(6))); // after the entries were listed
        QCOMPARE(unwrap(m_transfer->discard(unsynced)), 4);
        QCOMPARE(describeEntry(*m_fixture, synced), QStringLiteral("1 synced"));
        QCOMPARE(describeEntry(*m_fixture, deleted), QStringLiteral("2 synced"));
        QCOMPARE(describeEntry(*m_fixture, rejected), QStringLiteral("gone"));
        QCOMPARE(describeEntry(*m_fixture, changed), QStringLiteral("6 waiting"));
        // The discarded data must not be available to the next user of the device.
        QCOMPARE(m_fixture->operations(rejected) + m_fixture->operations(edited), QStringLiteral("C:done"));
        QVERIFY(m_fixture->history(rejected).isEmpty());
        for (const Revision &revision : m_fixture->history(edited))
            QCOMPARE(revision.fields, fieldsWith(7));
        // The server may have this operation, so it is canceled after the next sign-in.
        QVERIFY(m_fixture->lastOperation(inFlight).cancelRequested);
        QCOMPARE(unwrap(m_transfer->unsyncedEntries()).size(), 1);
    }

    /// A change that the user has exported must not be reverted on the server after the next sign-in.
    void keepPolicyPreservesInFlightChange()
    {
        const ClientEntryId inFlight = m_fixture->add(1);
        play(*m_fixture, inFlight, QStringLiteral("lease no-answer"));
        m_fixture->add(2);
        const QList<Entry> exported = unwrap(m_transfer->unsyncedEntries());
        QCOMPARE(unwrap(m_transfer->discard(exported, AccountTransfer::InFlightPolicy::Keep)), 1);
        QCOMPARE(describeEntry(*m_fixture, inFlight), QStringLiteral("1 unanswered"));
        QVERIFY(!m_fixture->lastOperation(inFlight).cancelRequested);
        QCOMPARE(unwrap(m_transfer->unsyncedEntries()).size(), 1);
    }

    /// With a table scan per entry, 10,000 entries would take minutes.
    void deletionsUseIndex()
    {
        unwrap(m_local->addEntry(fieldsWith(1)));
        QCOMPARE(unwrap(m_transfer->transferBatch()), 1);
        QCOMPARE(unwrap(m_transfer->discard(unwrap(m_transfer->unsyncedEntries()))), 1);
        int deletions = 0;
        for (const QString &sql : m_transfer->preparedStatements()) {
            if (!sql.startsWith(QLatin1String("DELETE FROM offline_operations")))
                continue;
            ++deletions;
            const QString plan = queryPlan(*m_fixture->connection, sql).join(QLatin1Char('\n'));
            QVERIFY2(!plan.contains(QLatin1String("SCAN")), qPrintable(sql + QLatin1Char('\n') + plan));
        }
        QCOMPARE(deletions, 2);
    }

    /// The text must remain neither in the search index nor in free pages.
    void erasesDiscardedTextFromFile()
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
            while (isSynced && note.size() < 100) // Large enough to need several merge steps.
                note += text();
            const EntryFields fields = fieldsWith(i, note.join(QLatin1Char(' ')));
            unwrap(m_fixture->store->addEntry(fields));
            if (isSynced)
                m_fixture->acknowledge(m_fixture->lease(), makeServerState(1, fields));
            else
                // The index omits prefixes shared with the previous term.
                words += note.first().toLatin1().last(8);
        }
        QCOMPARE(m_fixture->integrityViolations(), QString());
        QVERIFY(!textsInFile(words).isEmpty());
        QCOMPARE(unwrap(m_transfer->discard(unwrap(m_transfer->unsyncedEntries()))), words.size());
        QVERIFY(!textsInFile(words).isEmpty());
        int steps = 0;
        for (; unwrap(m_transfer->purgeSearchIndex()); ++steps) {
        }
        QVERIFY2(steps > 1, qPrintable(QString::number(steps)));
        QCOMPARE(textsInFile(words), QByteArrayList());
        QVERIFY(!unwrap(m_transfer->purgeSearchIndex()));
    }

    /// A reader prevents truncating the WAL. The purge must resume later, even after a restart.
    void erasesDiscardedTextAfterReaderFinishes()
    {
        unwrap(m_fixture->store->addEntry(fieldsWith(1, QStringLiteral("confidential"))));
        const auto reader = unwrap(Connection::open(m_fixture->path));
        unwrap(execute(*reader, QStringLiteral("BEGIN")));
        unwrap(selectFirst(*reader, QStringLiteral("SELECT count(*) FROM entries"), readNumber));
        QCOMPARE(unwrap(m_transfer->discard(unwrap(m_transfer->unsyncedEntries()))), 1);
        for (int i = 0; i < 10; ++i)
            QVERIFY(unwrap(m_transfer->purgeSearchIndex()));
        unwrap(execute(*reader, QStringLiteral("COMMIT")));
        QCOMPARE(textsInFile({"confidential"}).size(), 1);
        m_transfer = unwrap(AccountTransfer::open(m_fixture->path, m_fixture->account.id, m_fixture->clock,
                                                  m_fixture->random));
        while (unwrap(m_transfer->purgeSearchIndex())) {
        }
        QCOMPARE(textsInFile({"confidential"}), QByteArrayList());
    }

private:
    QByteArrayList textsInFile(QByteArrayList texts) const
    {
        QByteArray bytes;
        for (const char *suffix : {"", "-wal"})
            if (QFile file(m_fixture->path + QLatin1StringView(suffix)); file.open(QIODevice::ReadOnly))
                bytes += file.readAll();
        texts.removeIf([&bytes](const QByteArray &text) { return !bytes.contains(text); });
        return texts;
    }

    AccountRepository accounts() const { return AccountRepository(*m_fixture->connection); }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<EntryStore> m_local;
    std::unique_ptr<AccountTransfer> m_transfer;
};

DAYBOOK_TEST(TestAccountTransfer)

} // namespace daybook::tst_accounttransfer

#include "tst_accounttransfer.moc"
