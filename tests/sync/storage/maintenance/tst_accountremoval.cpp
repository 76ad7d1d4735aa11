#include "sync/storage/maintenance/accountremoval.h"

#include "sync/storage/maintenance/accounttransfer.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/maintenance/recovery.h"
#include "sync/storage/schema/migrator.h"
#include "tests/support/filesearch.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_accountremoval {

using namespace Qt::StringLiterals;

/// Tests erasing an account from all files. The account's text contains "secret".
class TestAccountRemoval : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>(entryAndTaskSchema());
        m_accounts = std::make_unique<AccountRepository>(*m_fixture->connection);
    }

    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void erasesAccountFromEveryFile()
    {
        // A snapshot from before the transfer has this entry in the local-only account.
        const auto localStore = openStore(unwrap(m_accounts->localOnly()));
        unwrap(localStore->create(entryCollection().name, fieldsWith(1, u"secret transferred"_s)));
        takeSnapshot();
        unwrap(unwrap(AccountTransfer::open(m_fixture->handle()))->transferBatch(localStore->account().id));
        const auto otherStore = openStore(m_fixture->signIn(u"b-1"_s));
        for (int i = 0; i < 40; ++i) {
            const QString text = u"secret %1 "_s.arg(i).repeated(i + 1);
            const RecordId id =
                unwrap(m_fixture->records().create(entryCollection().name, fieldsWith(i, text)));
            unwrap(m_fixture->edit(id, fieldsWith(i, u"secret edit"_s)));
            unwrap(m_fixture->records().create(taskCollection().name, taskFields(u"secret task"_s)));
            unwrap(otherStore->create(entryCollection().name, fieldsWith(i, u"public"_s)));
        }
        takeSnapshot();
        const QString newest = listSnapshots(m_fixture->path).first().path;
        for (const QString &path : {newest + ".part-abcdef"_L1, m_fixture->path + ".new-abcdef"_L1})
            QVERIFY(overwriteFile(path, "secret"));

        unwrap(schedule(m_fixture->account, true));
        unwrap(finishPendingRemovals(m_fixture->handle()));
        QCOMPARE(filesContaining(m_fixture->folder.path(), "secret"), QStringList());
        QCOMPARE(liveEntryCount(*otherStore), 40);
        QCOMPARE(listSnapshots(m_fixture->path).size(), 2);
        const auto snapshot = unwrap(openDatabaseCopy(newest, m_fixture->schema));
        QCOMPARE(unwrap(selectOne(*snapshot, u"SELECT count(*) FROM entries"_s, readNumber)), 40);
        QVERIFY(unwrap(m_accounts->pendingRemovals()).isEmpty());
    }

    void keepsDamagedFilesAndDamagedSnapshots()
    {
        const auto otherStore = openStore(m_fixture->signIn(u"b-1"_s));
        unwrap(otherStore->create(entryCollection().name, fieldsWith(1, u"last copy"_s)));
        takeSnapshot();
        const QString snapshot = listSnapshots(m_fixture->path).first().path;
        const QByteArray damaged = fileContents(snapshot).replace(0, 16, QByteArray(16, 'x'));
        QVERIFY(overwriteFile(snapshot, damaged) &&
                overwriteFile(m_fixture->folder.filePath(u"daybook3-damaged-2026.sqlite"_s), damaged));

        unwrap(schedule(m_fixture->account, true));
        unwrap(finishPendingRemovals(m_fixture->handle()));
        const QStringList kept = damagedDatabaseFiles(m_fixture->path);
        QCOMPARE(kept.size(), 2);
        for (const QString &path : kept)
            QCOMPARE(fileContents(path), damaged);
        QVERIFY(unwrap(m_accounts->pendingRemovals()).isEmpty());
    }

    void keepsLostRecordWithSameIdOfOtherUser_data()
    {
        QTest::addColumn<QString>("username");
        QTest::addColumn<int>("count");
        QTest::newRow("another user") << u"bob"_s << 1;
        QTest::newRow("a replaced account") << u"Ada"_s << 0;
    }

    void keepsLostRecordWithSameIdOfOtherUser()
    {
        QFETCH(const QString, username);
        m_fixture->addSynced(1);
        takeSnapshot();
        const QString path = listSnapshots(m_fixture->path).first().path;
        { // Only the snapshot has the other account.
            const auto snapshot = unwrap(openDatabaseCopy(path, m_fixture->schema));
            unwrap(execute(*snapshot,
                           u"UPDATE accounts SET server_account_id = 'b-1', username = ? WHERE signed_in"_s,
                           username));
        }
        unwrap(schedule(m_fixture->account, true));
        unwrap(finishPendingRemovals(m_fixture->handle()));
        const auto snapshot = unwrap(openDatabaseCopy(path, m_fixture->schema));
        QTEST(static_cast<int>(unwrap(selectOne(*snapshot, u"SELECT count(*) FROM entries"_s, readNumber))),
              "count");
    }

    void temporaryErrorKeepsSnapshot()
    {
        m_fixture->add(1);
        takeSnapshot();
        const auto fail = [](Connection &) -> Result<void> { return Error{ErrorKind::DiskFull, {}}; };
        QVERIFY(!eraseFromSnapshots(m_fixture->handle(), fail));
        QCOMPARE(listSnapshots(m_fixture->path).size(), 1);
    }

    void erasesReplacedAccountAfterTransfer()
    {
        const RecordId id =
            unwrap(m_fixture->records().create(entryCollection().name, fieldsWith(1, u"secret"_s)));
        unwrap(m_fixture->store->remove({id})); // Leaves a revision in the replaced account.
        unwrap(schedule(m_fixture->signIn(u"a-2"_s), true));
        unwrap(finishPendingRemovals(m_fixture->handle()));
        QCOMPARE(filesContaining(m_fixture->folder.path(), "secret"), QStringList());
    }

    void staleStoreCannotWriteAfterRemoval()
    {
        unwrap(schedule(m_fixture->account, false));
        unwrap(finishPendingRemovals(m_fixture->handle()));
        QCOMPARE(unwrap(m_accounts->pendingRevocations()).value(0).serverAccountId, u"a-1"_s);

        QVERIFY(m_fixture->signIn(u"a-1"_s).id != m_fixture->account.id);
        QVERIFY(unwrap(m_accounts->pendingRevocations()).isEmpty());
        QVERIFY(!m_fixture->records().create(entryCollection().name, fieldsWith(1)));
    }

    void keepsUnsyncedChangesWithoutConfirmation()
    {
        m_fixture->add(1);
        QCOMPARE(schedule(m_fixture->account, false).error().kind, ErrorKind::Stale);
        QCOMPARE(unwrap(m_accounts->current()), m_fixture->account);
    }

    void signInCancelsScheduledRemoval()
    {
        m_fixture->add(1);
        unwrap(schedule(m_fixture->account, true));
        m_fixture->signIn(u"a-1"_s);
        QVERIFY(unwrap(m_accounts->pendingRemovals()).isEmpty());
        QCOMPARE(liveEntryCount(*m_fixture->store), 1);
    }

    void staysScheduledWhileReaderBlocksTruncation()
    {
        unwrap(m_fixture->records().create(entryCollection().name, fieldsWith(1, u"secret"_s)));
        unwrap(schedule(m_fixture->account, true));
        {
            const auto reader = unwrap(ReadTransaction::begin(*m_fixture->connection));
            m_fixture->queryNumber(u"SELECT count(*) FROM entries"_s);
            const auto blocked = finishPendingRemovals(m_fixture->handle());
            QVERIFY(!blocked);
            QCOMPARE(blocked.error().kind, ErrorKind::StoreBusy);
        }
        unwrap(finishPendingRemovals(m_fixture->handle()));
        QCOMPARE(filesContaining(m_fixture->folder.path(), "secret"), QStringList());
    }

private:
    Result<void> schedule(const Account &account, bool isLossConfirmed) const
    {
        return runInTransaction(*m_fixture->connection, [&](Transaction &transaction) {
            return m_accounts->scheduleRemoval(transaction, m_fixture->schema, account.id, isLossConfirmed);
        });
    }

    std::unique_ptr<RecordStore> openStore(const Account &account) const
    {
        return unwrap(EntryStore::open(m_fixture->handle().withAccount(account.id)));
    }

    void takeSnapshot()
    {
        m_snapshotTime += std::chrono::days(1);
        unwrap(createDailySnapshot(m_fixture->handle(), m_snapshotTime));
    }

    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<AccountRepository> m_accounts;
    Instant m_snapshotTime = fromEpochMilliseconds(1'768'291'200'000);
};

DAYBOOK_TEST(TestAccountRemoval)

} // namespace daybook::tst_accountremoval

#include "tst_accountremoval.moc"
