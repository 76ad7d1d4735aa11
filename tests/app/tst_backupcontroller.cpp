#include "app/desktop/recoveryflow.h"
#include "app/profile/automaticbackup.h"
#include "app/profile/conversion.h"
#include "sync/storage/maintenance/dailysnapshot_p.h"
#include "tests/app/applicationhelpers.h"
#include "tests/support/files.h"
#include "tests/support/filesearch.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "ui/backup/restoredialog.h"
#include "ui/diagnostics/databaseerrordialog.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTreeView>

namespace daybook::tst_backupcontroller {

using namespace Qt::StringLiterals;

class TestBackupController : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void backupsOfWindowAndCliAreInterchangeable()
    {
        const QTemporaryDir folder;
        qputenv("XDG_CONFIG_HOME", folder.filePath(u"config"_s).toUtf8());
        const Installation cli(folder.filePath(u"cli"_s));
        const QString cliBackup = folder.filePath(u"cli.daybook"_s);
        QCOMPARE(cli.runCli({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, u"from the CLI"_s}).exitCode, 0);
        QCOMPARE(listSnapshots(ProfilePaths(cli.dataFolder()).databasePath()).size(), 1);
        QCOMPARE(cli.runCli({u"backup"_s, cliBackup}).exitCode, 0);
        QCOMPARE(cli.runCli({u"backup"_s, cliBackup}).exitCode, 2); // The file already exists.

        const ProfilePaths paths(folder.filePath(u"window"_s));
        Application application(paths);
        QVERIFY(application.start());
        const WindowDriver driver(application);
        driver.trigger("restoreAction");
        auto *dialog = driver.dialog<RestoreDialog>();
        QVERIFY(dialog);
        auto *restoreButton = dialog->findChild<QPushButton *>(u"restoreButton"_s);
        dialog->selectFile(cliBackup);
        WAIT_VERIFY(restoreButton->isEnabled());
        QVERIFY(storedNotes(application).isEmpty());
        restoreButton->click();
        WAIT_COMPARE(application.session()->model().rowCount(), 1);
        dialog->reject();

        addEntry(application, u"from the window"_s);
        const QString windowBackup = folder.filePath(u"window.daybook"_s);
        WAIT_VERIFY(!driver.dialog<RestoreDialog>());
        driver.trigger("backUpAction");
        Q_EMIT driver.dialog<QFileDialog>()->fileSelected(windowBackup);
        WAIT_VERIFY(QFileInfo::exists(windowBackup));
        for (const QString &option : {u"--dry-run"_s, u"--json"_s}) {
            const QJsonObject report = cli.runCli({u"restore"_s, windowBackup, option, u"--json"_s}).json();
            QCOMPARE(report["added"_L1].toInt(), 1);
            QCOMPARE(report["unchanged"_L1].toInt(), 1);
        }
        QVERIFY(overwriteFile(windowBackup, {}));
        QCOMPARE(cli.runCli({u"restore"_s, windowBackup}).exitCode, 2);
    }

    void restoresOnlySelectedDifferences()
    {
        const QTemporaryDir folder;
        const Installation cli(folder.path());
        const QString backup = folder.filePath(u"backup.daybook"_s);
        QStringList ids;
        for (int i = 0; i < 4; ++i)
            ids += cli.runCli({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, u"old"_s, u"--json"_s})
                       .json()
                       .value(u"clientEntryId")
                       .toString();
        QCOMPARE(cli.runCli({u"backup"_s, backup}).exitCode, 0);
        QCOMPARE(cli.runCli({u"delete"_s, ids.takeLast()}).exitCode, 0);
        for (const QString &id : std::as_const(ids))
            QCOMPARE(cli.runCli({u"edit"_s, id, u"--note"_s, u"new"_s}).exitCode, 0);
        const QByteArray listed = cli.runCli({u"restore"_s, backup, u"--select"_s, ids[0]}).output;
        QVERIFY(!listed.contains(ids[0].toLatin1()) && listed.contains(ids[1].toLatin1()));

        Application application((ProfilePaths(cli.dataFolder())));
        QVERIFY(application.start());
        QCOMPARE(storedNotes(application).count(u"old"_s), 1);
        const WindowDriver driver(application);
        driver.trigger("restoreAction");
        auto *dialog = driver.dialog<RestoreDialog>();
        dialog->selectFile(backup);
        QAbstractItemModel *model = dialog->findChild<QTreeView *>()->model();
        WAIT_COMPARE(model->rowCount(), 3);
        auto *restoreButton = dialog->findChild<QPushButton *>(u"restoreButton"_s);
        QVERIFY(!restoreButton->isEnabled());

        model->setData(model->index(0, 0), Qt::Checked, Qt::CheckStateRole);
        restoreButton->click();
        WAIT_COMPARE(model->rowCount(), 2);
        QCOMPARE(storedNotes(application).count(u"old"_s), 2);
        dialog->findChild<QCheckBox *>(u"selectAllCheckBox"_s)->click();
        restoreButton->click();
        WAIT_COMPARE(model->rowCount(), 0);
        QCOMPARE(storedNotes(application), QStringList(4, u"old"_s));
    }

    void opensFolderOfVersion2WithoutQuestion()
    {
        const QTemporaryDir folder;
        const ProfilePaths paths(folder.path());
        QVERIFY(QFile::copy(QFINDTESTDATA("../compatibility/data/laptop/daybook.sqlite"),
                            folder.filePath(u"daybook.sqlite"_s)));
        QVERIFY(upgradeWithDialog(paths));
        Application application(paths);
        QVERIFY(application.start());
        QCOMPARE(application.database().internals().account().username, u"ana"_s);
        const QStringList notes = storedNotes(application);
        QVERIFY(notes.contains(u"added") && !notes.contains(u"local") && !notes.contains(u"bob-synced"));
    }

    void restoresBackupOfVersion2()
    {
        const QTemporaryDir folder;
        Application application((ProfilePaths(folder.path())));
        QVERIFY(application.start());
        const WindowDriver driver(application);
        driver.trigger("restoreAction");
        auto *dialog = driver.dialog<RestoreDialog>();
        dialog->selectFile(QFINDTESTDATA("../compatibility/data/backup.daybook"));
        auto *consent = dialog->findChild<QCheckBox *>(u"otherAccountCheckBox"_s);
        WAIT_VERIFY(consent->isVisible());
        consent->click();
        auto *restoreButton = dialog->findChild<QPushButton *>(u"restoreButton"_s);
        WAIT_VERIFY(restoreButton->isEnabled());
        restoreButton->click();
        WAIT_VERIFY(storedNotes(application).contains(u"added"));
    }

    void writesSnapshotAtStart()
    {
        const QTemporaryDir folder;
        const Installation cli(folder.path());
        const ProfilePaths paths(cli.dataFolder());
        QCOMPARE(cli.runCli({u"add"_s, u"General"_s, u"1"_s}).exitCode, 0);
        QVERIFY(QDir(snapshotFolder(paths.databasePath())).removeRecursively());
        Application application(paths);
        QVERIFY(application.start());
        WAIT_COMPARE(listSnapshots(paths.databasePath()).size(), 1);
    }

    void restoresLostEntriesOnceAtStart()
    {
        const QTemporaryDir folder;
        const Installation cli(folder.path());
        const ProfilePaths paths(cli.dataFolder());
        std::optional<Application> application;
        restart(application, paths);
        WindowDriver(*application).addEntry(u"72"_s, u"Weight"_s, u"first day"_s);
        application->finishBackups();
        application.reset();
        const Instant copyTime = listSnapshots(paths.databasePath()).value(0).createdAt;
        QVERIFY(QFile::remove(paths.databasePath()));
        QVERIFY(!Application(paths).start());
        QCOMPARE(cli.runCli({u"rescue"_s}).exitCode, 0);
        QCOMPARE(cli.runCli({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, u"new"_s}).exitCode, 0);

        for (const QString &message :
             {restoredEntriesText(1, copyTime), QString()}) { // The tracker is no entry.
            restart(application, paths);
            QCOMPARE(application->window().message().text(), message);
            QCOMPARE(storedNotes(*application).size(), 2);
        }
    }

    void restoresLostLocalEntriesAfterSignIn()
    {
        const QTemporaryDir folder;
        qputenv("XDG_CONFIG_HOME", folder.filePath(u"config"_s).toUtf8());
        ServerProcess server(folder.filePath(u"server.sqlite"_s));
        QVERIFY(server.addAccount(u"ana"_s, u"a long password"_s) && server.start());
        const Installation cli(folder.path());
        const ProfilePaths paths(cli.dataFolder());
        QCOMPARE(cli.runCli({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, u"precious"_s}).exitCode, 0);
        QVERIFY(QFile::resize(paths.databasePath(), 0));
        QCOMPARE(cli.runCli({u"rescue"_s}).exitCode, 0);
        const QStringList signIn{u"sign-in"_s,    u"--server"_s, server.url().toString(),
                                 u"--username"_s, u"ana"_s,      u"--keep-session-in-file"_s};
        QCOMPARE(cli.runCli(signIn, "a long password\n").exitCode, 0);
        QCOMPARE(listSnapshots(paths.databasePath()).size(), 1); // An empty database needs none.
        Application application(paths);
        QVERIFY(application.start());
        WAIT_VERIFY(WindowDriver(application).dialog<QMessageBox>()); // Asks whether to move the entry.
        QVERIFY(storedNotes(application).isEmpty());
        QCOMPARE(cli.runCli({u"adopt"_s}).exitCode, 0);
        QCOMPARE(storedNotes(application), QStringList{u"precious"_s});
    }

    void restoresLostEntriesOfAutomaticBackup()
    {
        const QTemporaryDir folder;
        const Installation cli(folder.path());
        const ProfilePaths paths(cli.dataFolder());
        const QString drive = folder.filePath(u"drive"_s);
        const QString unplugged = folder.filePath(u"unplugged"_s);
        QVERIFY(QDir().mkdir(drive));
        QCOMPARE(cli.runCli({u"add"_s, u"General"_s, u"1"_s, u"--note"_s, u"in the snapshot"_s}).exitCode, 0);
        QVERIFY(AutomaticBackup(paths, {}).setFolder(drive));
        std::optional<Application> application;
        restart(application, paths);
        addEntry(*application, u"only in the backup"_s);
        application->finishBackups();
        application.reset();
        QVERIFY(QFile::resize(paths.databasePath(), 0));
        QCOMPARE(cli.runCli({u"rescue"_s}).exitCode, 0);
        QVERIFY(QDir().rename(drive, unplugged));

        for (const int entryCount : {1, 2}) {
            for (const bool isReported : {true, false}) {
                restart(application, paths);
                QCOMPARE(storedNotes(*application).size(), entryCount);
                QCOMPARE(application->window().message().text().isEmpty(), !isReported);
            }
            QDir().rename(unplugged, drive);
        }
    }

    void backsUpToChosenFolderAndWarnsAcrossRestarts()
    {
        const QTemporaryDir folder;
        const ProfilePaths paths(folder.filePath(u"data"_s));
        const QString drive = folder.filePath(u"drive #1, 100%?"_s);
        const QString unplugged = folder.filePath(u"unplugged"_s);
        QVERIFY(QDir().mkdir(drive));
        std::optional<Application> application(paths);
        QVERIFY(application->start());
        const WindowDriver driver(*application);
        driver.trigger("settingsAction");
        WindowDriver::click(application->window(), "chooseBackupFolderButton");
        Q_EMIT driver.dialog<QFileDialog>()->fileSelected(drive);
        driver.dialog<QFileDialog>()->close();
        driver.dialog<SettingsDialog>()->accept();
        WAIT_VERIFY(AutomaticBackup(paths, {}).status().lastSuccessAt.has_value());
        addEntry(*application, u"precious"_s);
        application->finishBackups();
        const Installation newComputer(folder.filePath(u"new"_s));
        QCOMPARE(newComputer.runCli({u"restore"_s, filesContaining(drive, "precious").value(0)}).exitCode, 0);
        QVERIFY(newComputer.runCli({u"list"_s}).output.contains("precious"));

        QVERIFY(QDir().rename(drive, unplugged));
        for (const bool isWarningExpected : {false, true, true}) {
            restart(application, paths);
            QCOMPARE(showsButton(*application, "retryBackupButton"), isWarningExpected);
        }
        QVERIFY(QDir().rename(unplugged, drive));
        WindowDriver::click(application->window(), "retryBackupButton");
        WAIT_VERIFY(!showsButton(*application, "retryBackupButton"));
    }

    void reportsThatNewAccountHasNoAutomaticBackup()
    {
        const QTemporaryDir folder;
        qputenv("XDG_CONFIG_HOME", folder.filePath(u"config"_s).toUtf8());
        ServerProcess server(folder.filePath(u"server.sqlite"_s));
        QVERIFY(server.addAccount(u"ana"_s, u"a long password"_s) && server.start());
        const ProfilePaths paths(folder.filePath(u"data"_s));
        QVERIFY(AutomaticBackup(paths, {}).setFolder(folder.path()));
        Application application(paths);
        QVERIFY(application.start());
        WindowDriver(application).signIn(server.url(), u"ana"_s, u"a long password"_s);
        WAIT_VERIFY(showsButton(application, "declineBackupButton"));
        WindowDriver::click(application.window(), "declineBackupButton");
        WAIT_VERIFY(!showsButton(application, "declineBackupButton"));
    }

private:
    /// Starts a new application, and waits for its snapshots and backups.
    static void restart(std::optional<Application> &application, const ProfilePaths &paths)
    {
        QVERIFY(application.emplace(paths).start());
        application->finishBackups();
    }

    static bool showsButton(Application &application, const char *name)
    {
        return childNamed<QPushButton>(application.window(), name)->isVisible();
    }
};

DAYBOOK_TEST(TestBackupController)

} // namespace daybook::tst_backupcontroller

#include "tst_backupcontroller.moc"
