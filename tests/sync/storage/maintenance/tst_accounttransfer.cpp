#include "sync/storage/maintenance/accounttransfer.h"

#include "sync/storage/maintenance/secureerase.h"
#include "sync/storage/tables/recordtable.h"
#include "tests/support/storescenario.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_accounttransfer {

class TestAccountTransfer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema());
        m_local =
            unwrap(EntryStore::open(m_fixture->handle().withAccount(unwrap(accounts().localOnly()).id)));
        m_transfer = unwrap(AccountTransfer::open(m_fixture->handle()));
    }

    void cleanup()
    {
        m_transfer.reset();
        m_local.reset();
        QCOMPARE(m_fixture->integrityViolations(), QString());
    }

    void transfersLocalEntries()
    {
        const RecordId first =
            unwrap(m_local->create(entryCollection().name, fieldsWith(1, QStringLiteral("early bird"))));
        unwrap(m_local->update({first, fieldsWith(1, QStringLiteral("early bird")), {}, fieldsWith(2)}));
        m_fixture->clock.advance(Milliseconds(1)); // Ids of the same millisecond have no defined order.
        const RecordId second = unwrap(m_local->create(entryCollection().name, fieldsWith(3)));
        QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)), 2);
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 2);
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 0);
        QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)), 0);
        QCOMPARE(m_local->record(first).error().kind, ErrorKind::NotFound);
        QCOMPARE(describeEntry(*m_fixture, first), QStringLiteral("2 waiting"));
        QCOMPARE(m_fixture->history(first).size(), 1);
        for (const RecordId &id : {first, second}) {
            QCOMPARE(m_fixture->operations(id), QStringLiteral("C:pending"));
            play(*m_fixture, id, QStringLiteral("lease ack"));
        }
    }

    void transfersEveryCollection()
    {
        const Fields fields = fullTaskFields(QStringLiteral("second"));
        const RecordId task =
            unwrap(m_local->create(taskCollection().name, taskFields(QStringLiteral("first"))));
        unwrap(m_local->update({task, taskFields(QStringLiteral("first")), {}, fields}));
        unwrap(m_local->create(entryCollection().name, fieldsWith(1)));
        QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)), 2);
        while (unwrap(m_transfer->transferBatch(localId())) > 0) {
        }
        QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)), 0);
        QCOMPARE(unwrap(m_fixture->store->queueSummary()).pending, 2);
        QCOMPARE(m_fixture->lastOperation(task).fields, fields);
        QCOMPARE(m_fixture->history(task).size(), 1);
    }

    void recordGetsNewIdIfAnotherCollectionHasIt()
    {
        const RecordId id = unwrap(m_local->create(taskCollection().name, taskFields(QStringLiteral("a"))));
        unwrap(m_fixture->syncStore->applyChanges(unwrap(m_fixture->syncStore->pullPosition()),
                                                  {remoteEntry(id, makeServerState(1, fieldsWith(7)))},
                                                  QStringLiteral("next"), true));
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 1);
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("7 synced"));
        const QList<Record> tasks = unwrap(m_fixture->store->records(taskCollection().name));
        QCOMPARE(tasks.size(), 1);
        QVERIFY(tasks.first().id != id);
    }

    void transfersLargeCollectionLast()
    {
        unwrap(m_local->insert(entryCollection().name, QList<NewRecord>(501, {{}, fieldsWith(1)})));
        const RecordId task = unwrap(m_local->create(taskCollection().name, taskFields(QStringLiteral("a"))));
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 1);
        QCOMPARE(m_fixture->operations(task), QStringLiteral("C:pending"));
    }

    void transfersInBatches()
    {
        constexpr int count = 120;
        for (int i = 0; i < count; ++i)
            unwrap(m_local->create(entryCollection().name, fieldsWith(i)));
        qint64 moved = 0;
        while (const qint64 batchSize = unwrap(m_transfer->transferBatch(localId()))) {
            moved += batchSize;
            QVERIFY(batchSize <= recordsPerTransaction);
            QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)),
                     count - moved); // No entry is lost or duplicated.
            QCOMPARE(unwrap(m_fixture->store->recordCounts()).notSynced, moved);
            QCOMPARE(unwrap(accounts().hasUnfinishedTransfer()), moved < count);
        }
        QCOMPARE(moved, count);
    }

    void transfersNothingAfterSignOut()
    {
        const RecordId id = unwrap(m_local->create(entryCollection().name, fieldsWith(1)));
        auto transaction = unwrap(Transaction::begin(*m_fixture->connection));
        unwrap(accounts().signOut(transaction, m_fixture->account.id));
        unwrap(transaction.commit());
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 0);
        QVERIFY(m_local->record(id).has_value());
    }

    /// A restored data folder can contain local entries that have already been transferred.
    void transferKeepsPendingChangeWithSameId()
    {
        const RecordId id = unwrap(m_local->create(entryCollection().name, fieldsWith(1)));
        unwrap(m_transfer->transferBatch(localId()));
        auto transaction = unwrap(Transaction::begin(*m_fixture->connection));
        const AccountId local = unwrap(accounts().localOnly()).id;
        unwrap(
            RecordTable(*m_fixture->connection, m_fixture->schema, local)
                .insert(transaction,
                        {entryCollection(), id, fieldsWith(2), false, {}, {SyncState::LocalOnly, {}, {}}}));
        unwrap(transaction.commit());
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 1);
        QCOMPARE(liveEntryCount(*m_fixture->store), 1);
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("1 waiting"));
        QCOMPARE(m_fixture->history(id).size(), 1);
        QVERIFY(m_fixture->history(id).first().fields == Fields(fieldsWith(2)));
    }

    void transferConflictsWithSyncedEntryWithSameId()
    {
        const RecordId id = unwrap(m_local->create(entryCollection().name, fieldsWith(1)));
        unwrap(m_fixture->syncStore->applyChanges(
            unwrap(m_fixture->syncStore->pullPosition()),
            {{entryCollection(), id, makeServerState(5, fieldsWith(7))}}, QStringLiteral("next"), true));
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 1);
        QCOMPARE(liveEntryCount(*m_fixture->store), 1);
        play(*m_fixture, id, QStringLiteral("lease conflict"));
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("1 conflict"));
        play(*m_fixture, id, QStringLiteral("theirs"));
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("7 synced"));
    }

    void deletionOfTransferredEntryIsQueued()
    {
        const RecordId id = unwrap(m_local->create(entryCollection().name, fieldsWith(1)));
        unwrap(m_transfer->transferBatch(localId()));
        play(*m_fixture, id, QStringLiteral("delete"));
        QCOMPARE(m_fixture->operations(id), QStringLiteral("C:pending D:pending"));
    }

    /// The data folder was restored, and the account's copy of the entry was pulled from the server.
    void repeatedTransferCreatesNoDuplicate()
    {
        const RecordId id = unwrap(m_local->create(entryCollection().name, fieldsWith(2)));
        unwrap(m_local->update({id, fieldsWith(2), {}, fieldsWith(1)}));
        unwrap(m_fixture->syncStore->applyChanges(
            unwrap(m_fixture->syncStore->pullPosition()),
            {{entryCollection(), id, makeServerState(1, fieldsWith(1))}}, QStringLiteral("next"), true));
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 1);
        QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)), 0);
        QCOMPARE(liveEntryCount(*m_fixture->store), 1);
        QCOMPARE(describeEntry(*m_fixture, id), QStringLiteral("1 synced"));
        QCOMPARE(m_fixture->history(id).size(), 1);
    }

    /// The account was deleted or lost on the server and then registered again.
    void transfersEntriesOfReplacedAccount()
    {
        const RecordId synced = m_fixture->addSynced(1);
        const RecordId edited = m_fixture->addSynced(2);
        unwrap(m_fixture->edit(edited, fieldsWith(3)));
        const RecordId inFlight = m_fixture->add(4);
        play(*m_fixture, inFlight, QStringLiteral("lease timeout"));
        const AccountId recreated = m_fixture->signIn(QStringLiteral("a-2")).id;
        QVERIFY(unwrap(accounts().signedOutSummaries(m_fixture->schema))
                    .isEmpty()); // The replaced account can never sign in again.
        QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)), 3);

        const auto transfer = unwrap(AccountTransfer::open(m_fixture->handle().withAccount(recreated)));
        QCOMPARE(unwrap(transfer->transferBatch(m_fixture->account.id)), 3);
        QCOMPARE(unwrap(transfer->transferBatch(m_fixture->account.id)), 0);
        const auto store = unwrap(EntryStore::open(m_fixture->handle().withAccount(recreated)));
        for (const auto &[id, value] : {std::pair(synced, 1), {edited, 3}, {inFlight, 4}}) {
            QVERIFY(unwrap(store->entry(id)).fields == fieldsWith(value));
            const QList<Operation> operations = unwrap(store->operations(id));
            QCOMPARE(operations.size(), 1);
            QCOMPARE(operations.first().type, OperationType::Create);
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
        QCOMPARE(unwrap(accounts().transferableRecordCount(m_fixture->schema)), 0);
        const auto transfer = unwrap(AccountTransfer::open(m_fixture->handle().withAccount(recreated)));
        QCOMPARE(transfer->transferBatch(m_fixture->account.id).error().kind, ErrorKind::InvalidArgument);
        QCOMPARE(unwrap(accounts().signedOutSummaries(m_fixture->schema)).size(), 1);
    }

    void transferRequiresSignedInAccount()
    {
        const auto transfer =
            unwrap(AccountTransfer::open(m_fixture->handle().withAccount(unwrap(accounts().localOnly()).id)));
        QCOMPARE(transfer->transferBatch(localId()).error().kind, ErrorKind::Credentials);
    }

    /// With a table scan per entry, 10,000 entries would take minutes.
    void deletionsUseIndex()
    {
        unwrap(m_local->create(entryCollection().name, fieldsWith(1)));
        QCOMPARE(unwrap(m_transfer->transferBatch(localId())), 1);
        const auto erase = unwrap(SecureErase::open(m_fixture->handle()));
        QCOMPARE(unwrap(erase->discard(unwrap(erase->unsyncedRecords()))), 1);
        int deletions = 0;
        for (const QString &sql : m_transfer->preparedStatements() + erase->preparedStatements()) {
            if (!sql.contains(
                    QRegularExpression(QStringLiteral(R"(^DELETE FROM \w*operation.* local_entity_id =)"))))
                continue;
            ++deletions;
            const QString plan = queryPlan(*m_fixture->connection, sql).join(QLatin1Char('\n'));
            QVERIFY2(!plan.contains(QLatin1String("SCAN")), qPrintable(sql + QLatin1Char('\n') + plan));
        }
        QCOMPARE(deletions, 4); // Queued and abandoned operations, and the attempts of each
    }

private:
    AccountRepository accounts() const { return AccountRepository(*m_fixture->connection); }
    AccountId localId() const { return m_local->account().id; }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<RecordStore> m_local;
    std::unique_ptr<AccountTransfer> m_transfer;
};

DAYBOOK_TEST(TestAccountTransfer)

} // namespace daybook::tst_accounttransfer

#include "tst_accounttransfer.moc"
