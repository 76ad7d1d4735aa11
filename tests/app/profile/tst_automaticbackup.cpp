#include "app/profile/accountregistry.h"
#include "app/profile/automaticbackup.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "tests/support/filesearch.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_automaticbackup {

using namespace Qt::StringLiterals;

class TestAutomaticBackup : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        m_drive.emplace();
        m_id = unwrap(m_fixture->store->addEntry(testtrackers::checked(fieldsWith(1, u"precious"_s))));
        unwrap(backup().setFolder(m_drive->path()));
        unwrap(backup().update(day(0)));
        QCOMPARE(files().size(), 1);
    }

    void keepsLastBackupOfSevenDays()
    {
        const QStringList first = files();
        unwrap(backup().update(day(0)));
        QCOMPARE(files(), first);
        for (const char *note : {"first edit", "second edit"}) {
            unwrap(m_fixture->edit(m_id, fieldsWith(1, QString::fromLatin1(note))));
            unwrap(backup().update(day(0)));
            QCOMPARE(files().size(), 1);
            QCOMPARE(files(note).size(), 1);
        }
        updateForNineDays(backup());
        QCOMPARE(files().size(), 7);
    }

    void copiedDataFolderRotatesOnlyItsOwnFiles()
    {
        const QString original = files().constFirst();
        const QTemporaryDir copy;
        const ProfilePaths copyPaths(copy.path());
        unwrap(copyDatabase(*m_fixture->connection, copyPaths.databasePath()));
        for (const QFileInfo &file : QDir(paths().path()).entryInfoList({u"*.ini"_s}))
            QVERIFY(QFile::copy(file.filePath(), copy.filePath(file.fileName())));
        updateForNineDays({copyPaths, m_fixture->account});
        QCOMPARE(files().size(), 8);
        QVERIFY(QFile::exists(original));
    }

    void emptyDatabaseDoesNotDisplaceBackup()
    {
        for (const QString &table : {u"entries"_s, u"offline_operations"_s})
            unwrap(execute(*m_fixture->connection, u"DELETE FROM %1"_s.arg(table)));
        updateForNineDays(backup());
        QCOMPARE(files("precious").size(), 1);
    }

    void reportsEmptyMountPointAfterThreeAttempts()
    {
        QVERIFY(QDir(m_drive->path()).removeRecursively() && QDir().mkdir(m_drive->path()));
        for (int attempt = 1; attempt <= 3; ++attempt) {
            QVERIFY(!backup().update(day(1)));
            QCOMPARE(backup().status().isFailing, attempt == 3);
        }
        QVERIFY(QDir(m_drive->path()).isEmpty());
        unwrap(backup().setFolder(m_drive->path())); // The user has replaced the drive.
        unwrap(backup().update(day(1)));
        QVERIFY(!backup().status().isFailing);
        QCOMPARE(files("precious").size(), 1);
    }

    void omitsOtherAccounts()
    {
        const Account other = m_fixture->signIn(u"a-2"_s);
        const auto store = unwrap(EntryStore::open(m_fixture->handle().withAccount(other.id)));
        unwrap(store->addEntry(testtrackers::checked(fieldsWith(2, u"confidential"_s))));
        unwrap(AutomaticBackup(paths(), other).update(day(1)));
        unwrap(backup().update(day(1)));
        QCOMPARE(files("confidential"), QStringList());
    }

    void removingAccountDataKeepsBackupsAndRemovesSetting()
    {
        unwrap(AccountManager(paths().database()).scheduleRemoval(m_fixture->account.id, true));
        unwrap(finishRemovals(paths()));
        QCOMPARE(filesContaining(paths().path(), m_drive->path().toUtf8()), QStringList());
        QCOMPARE(files("precious").size(), 1);
    }

private:
    ProfilePaths paths() const { return ProfilePaths(m_fixture->folder.path()); }
    AutomaticBackup backup() const { return {paths(), m_fixture->account}; }
    Instant day(int number) const { return m_fixture->clock.now() + std::chrono::days(number); }
    QStringList files(const QByteArray &text = "SQLite") const
    {
        return filesContaining(m_drive->path(), text);
    }

    void updateForNineDays(const AutomaticBackup &target) const
    {
        for (int number = 0; number < 9; ++number)
            unwrap(target.update(day(number)));
    }

    std::optional<StoreFixture> m_fixture;
    std::optional<QTemporaryDir> m_drive;
    RecordId m_id;
};

DAYBOOK_TEST(TestAutomaticBackup)

} // namespace daybook::tst_automaticbackup

#include "tst_automaticbackup.moc"
