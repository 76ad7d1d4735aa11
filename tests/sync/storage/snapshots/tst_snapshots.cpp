#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "sync/storage/maintenance/lostrecords_p.h"
#include "sync/storage/maintenance/secureerase.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QDir>

namespace daybook::tst_snapshots {

using namespace Qt::StringLiterals;
using std::chrono::days;

class TestSnapshots : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<StoreFixture>(olderEntryAndTaskSchema()); }

    void keepsOneSnapshotForEachRecentDay()
    {
        m_fixture->add(1);
        for (int day = 0; day <= maxSnapshotsPerReason; ++day)
            unwrap(createOnDay(day));
        QVERIFY(!isDailySnapshotDue(m_fixture->path, m_fixture->clock.now() + days(maxSnapshotsPerReason)));
        QCOMPARE(snapshots().size(), maxSnapshotsPerReason);
        QVERIFY(snapshots().last().createdAt > m_fixture->clock.now());
#ifndef Q_OS_WIN // Windows has no permission bits.
        for (const QString &path : {snapshotFolder(m_fixture->path), snapshots().first().path})
            QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
#endif

        unwrap(createOnDay(maxSnapshotsPerReason + 30));
        QCOMPARE(snapshots().size(), maxSnapshotsPerReason);
    }

    void migrationSnapshotExpiresOnlyAfterDailySnapshots()
    {
        m_fixture->add(1);
        unwrap(createMigrationSnapshot(*m_fixture->connection, m_fixture->path, m_fixture->clock.now()));
        createOnDays(101, 106);
        QVERIFY(snapshots().last().reason == Snapshot::Reason::Migration);
        unwrap(createOnDay(107));
        QVERIFY(snapshots().last().reason == Snapshot::Reason::Daily);
    }

    void damagedSnapshotDoesNotDisplaceGoodSnapshot()
    {
        const RecordId id = m_fixture->add(1);
        createOnDays(0, 1);
        const QList<Snapshot> before = snapshots();
        QVERIFY(QFile::resize(before.first().path, QFileInfo(before.first().path).size() - 1));
        lose(id);
        m_fixture->add(2);
        createOnDays(2, 10);
        QCOMPARE(snapshots().size(), maxSnapshotsPerReason + 2);
    }

    void restoresOnlyLostUnsyncedRecordsOfAccount()
    {
        StoreFixture &f = *m_fixture;
        const RecordId synced = f.addSynced(1);
        const RecordId edited = f.add(2);
        const RecordId lost = f.add(3);
        // A deletion that the user has undone does not explain why the record is missing.
        unwrap(execute(*f.connection, u"INSERT INTO record_tombstones VALUES (?, ?, 0, 0)"_s, f.account.id,
                       lost));
        unwrap(createOnDay(0));
        unwrap(f.edit(edited, fieldsWith(20)));
        lose(synced);
        lose(lost);
        unwrap(offerLostRecords(*f.connection));
        QVERIFY(unwrap(findLostRecords(f.handle(), f.signIn(u"a-2"_s), {})).isEmpty());
        QCOMPARE(unwrap(restoreLostRecords(f.handle(), f.signIn(u"a-1"_s), {}, {})), 1);
        QVERIFY(unwrap(f.store->entry(lost)).fields == fieldsWith(3));
        QVERIFY(unwrap(f.store->entry(edited)).fields == fieldsWith(20));
    }

    void discardedRecordIsNotRestoredIfItsTombstoneIsLost()
    {
        StoreFixture &f = *m_fixture;
        const RecordId discarded = f.add(1);
        const RecordId lost = f.add(2);
        unwrap(f.records().discardChange(lost));
        unwrap(f.records().undoDeletions({lost}));
        unwrap(createOnDay(0));
        unwrap(f.records().discardChange(discarded));
        lose(lost);
        unwrap(execute(*f.connection, u"DELETE FROM record_tombstones"_s));
        unwrap(offerLostRecords(*f.connection));
        const QList<LostRecords> found = unwrap(findLostRecords(f.handle(), f.account, {}));
        QCOMPARE(found.value(0).ids, QSet<RecordId>{lost});
    }

    void lostEditDoesNotReplaceLaterUnsyncedEdit()
    {
        StoreFixture &f = *m_fixture;
        const RecordId id = f.addSynced(1);
        unwrap(f.edit(id, fieldsWith(2)));
        unwrap(createOnDay(0));
        unwrap(f.edit(id, fieldsWith(3)));
        unwrap(execute(*f.connection, u"DELETE FROM record_history"_s));
        unwrap(offerLostRecords(*f.connection));
        QCOMPARE(unwrap(restoreLostRecords(f.handle(), f.signIn(u"a-1"_s), {}, {})), 0);
        QVERIFY(unwrap(f.store->entry(id)).fields == fieldsWith(3));
    }

#ifndef Q_OS_WIN // Windows has no file size limit for a process.
    void failureKeepsSnapshotsAndLeavesNoPartialFile()
    {
        m_fixture->add(1);
        unwrap(createOnDay(0));
        const QDir folder(snapshotFolder(m_fixture->path));
        QVERIFY(overwriteFile(folder.filePath(u"killed.part-123456"_s), "partial"));
        {
            const FullDisk fullDisk(20'000);
            QVERIFY(!createOnDay(100));
        }
        QCOMPARE(folder.entryList(QDir::Files), QStringList{QFileInfo(snapshots().first().path).fileName()});
    }
#endif

    void takesSnapshotBeforeMigration()
    {
        m_fixture->add(1);
        QVERIFY(snapshots().isEmpty());
        unwrap(openDatabase(m_fixture->path, entryAndTaskSchema()));
        QCOMPARE(snapshots().size(), 1);
        QVERIFY(snapshots().first().reason == Snapshot::Reason::Migration);
        const QByteArray content = fileContents(snapshots().first().path);
        QVERIFY(content.contains("entries") && !content.contains("done_at"));
    }

    void migratesEvenIfSnapshotFails()
    {
        QVERIFY(overwriteFile(snapshotFolder(m_fixture->path), "not a folder"));
        QVERIFY(openDatabase(m_fixture->path, entryAndTaskSchema()));
    }

    void discardAtSignOutErasesChangesFromSnapshots()
    {
        const RecordId kept =
            unwrap(m_fixture->records().create(entryCollection().name, fieldsWith(1, u"harmless"_s)));
        m_fixture->acknowledge(m_fixture->lease(),
                               makeServerState(1, unwrap(m_fixture->store->record(kept)).fields));
        unwrap(m_fixture->edit(m_fixture->addSynced(2), fieldsWith(2, u"confidential edit"_s)));
        unwrap(m_fixture->records().create(entryCollection().name, fieldsWith(3, u"confidential entry"_s)));
        unwrap(createOnDay(0));
        unwrap(createOnDay(1));
        QVERIFY(overwriteFile(snapshots().last().path, "damaged, but confidential"));

        const auto erase = unwrap(SecureErase::open(m_fixture->handle()));
        QCOMPARE(unwrap(erase->discard(unwrap(erase->unsyncedRecords()))), 2);
        QCOMPARE(QDir(snapshotFolder(m_fixture->path)).entryList(QDir::Files).size(), 1);
        const QByteArray content = fileContents(snapshots().first().path);
        QVERIFY(content.contains("harmless") && !content.contains("confidential"));
    }

private:
    Result<void> createOnDay(int day) const
    {
        return createDailySnapshot(m_fixture->handle(), m_fixture->clock.now() + days(day));
    }
    void createOnDays(int first, int last) const
    {
        for (int day = first; day <= last; ++day)
            unwrap(createOnDay(day));
    }
    void lose(const RecordId &id) const
    {
        unwrap(execute(*m_fixture->connection, u"DELETE FROM entries WHERE local_id = ?"_s, id));
        unwrap(execute(*m_fixture->connection, u"DELETE FROM offline_operations WHERE local_entity_id = ?"_s,
                       id));
    }
    QList<Snapshot> snapshots() const { return listSnapshots(m_fixture->path); }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestSnapshots)

} // namespace daybook::tst_snapshots

#include "tst_snapshots.moc"
