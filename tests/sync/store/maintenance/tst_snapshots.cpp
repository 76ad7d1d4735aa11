#include "sync/store/maintenance/secureerase.h"
#include "sync/store/maintenance/snapshots.h"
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
        for (int day = 0; day <= maxSnapshotsPerReason; ++day)
            unwrap(createOnDay(day));
        QVERIFY(!isDailySnapshotDue(m_fixture->path, m_fixture->clock.now() + days(maxSnapshotsPerReason)));
        QCOMPARE(snapshots().size(), maxSnapshotsPerReason);
        QVERIFY(snapshots().last().createdAt > m_fixture->clock.now());
        for (const QString &path : {snapshotFolder(m_fixture->path), snapshots().first().path})
            QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));

        unwrap(createOnDay(maxSnapshotsPerReason + 30));
        QCOMPARE(snapshots().size(), 2);
    }

    void failureKeepsSnapshotsAndLeavesNoPartialFile()
    {
        unwrap(createOnDay(0));
        const QDir folder(snapshotFolder(m_fixture->path));
        QVERIFY(overwriteFile(folder.filePath(u"killed.part-123456"_s), "partial"));
        {
            const FullDisk fullDisk(20'000);
            QVERIFY(!createOnDay(100));
        }
        QCOMPARE(folder.entryList(QDir::Files), QStringList{QFileInfo(snapshots().first().path).fileName()});
    }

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
        const RecordId kept = unwrap(m_fixture->store->addEntry(fieldsWith(1, u"harmless"_s)));
        m_fixture->acknowledge(m_fixture->lease(),
                               makeServerState(1, unwrap(m_fixture->store->record(kept)).fields));
        unwrap(m_fixture->edit(m_fixture->addSynced(2), fieldsWith(2, u"confidential edit"_s)));
        unwrap(m_fixture->store->addEntry(fieldsWith(3, u"confidential entry"_s)));
        unwrap(createOnDay(0));
        unwrap(createOnDay(1));
        QVERIFY(overwriteFile(snapshots().last().path, "damaged, but confidential"));

        const auto erase = unwrap(SecureErase::open(m_fixture->path, m_fixture->schema, m_fixture->account.id,
                                                    m_fixture->clock, m_fixture->random));
        QCOMPARE(unwrap(erase->discard(unwrap(erase->unsyncedRecords()))), 2);
        QCOMPARE(QDir(snapshotFolder(m_fixture->path)).entryList(QDir::Files).size(), 1);
        const QByteArray content = fileContents(snapshots().first().path);
        QVERIFY(content.contains("harmless") && !content.contains("confidential"));
    }

private:
    Result<void> createOnDay(int day) const
    {
        return createDailySnapshot(m_fixture->path, m_fixture->schema, m_fixture->clock.now() + days(day));
    }
    QList<Snapshot> snapshots() const { return listSnapshots(m_fixture->path); }

    std::unique_ptr<StoreFixture> m_fixture;
};

DAYBOOK_TEST(TestSnapshots)

} // namespace daybook::tst_snapshots

#include "tst_snapshots.moc"
