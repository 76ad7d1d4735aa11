#include "sync/store/maintenance/snapshots.h"
#include "tests/app/applicationhelpers.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"
#include "ui/backup/restoredialog.h"

#include <QFileDialog>
#include <QPushButton>
#include <QTemporaryDir>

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
        QCOMPARE(cli.runCli({u"add"_s, u"1"_s, u"--note"_s, u"from the CLI"_s}).exitCode, 0);
        QCOMPARE(listSnapshots(ProfilePaths(cli.dataFolder()).databasePath()).size(), 1);
        QCOMPARE(cli.runCli({u"backup"_s, cliBackup}).exitCode, 0);
        QCOMPARE(cli.runCli({u"backup"_s, cliBackup}).exitCode, 2); // The file already exists.

        const ProfilePaths paths(folder.filePath(u"window"_s));
        Application application(paths);
        QVERIFY(application.start());
        WAIT_COMPARE(listSnapshots(paths.databasePath()).size(), 1);
        const WindowDriver driver(application);
        driver.trigger("restoreAction");
        auto *dialog = driver.dialog<RestoreDialog>();
        QVERIFY(dialog);
        auto *restoreButton = dialog->findChild<QPushButton *>(u"restoreButton"_s);
        dialog->selectFile(cliBackup);
        WAIT_VERIFY(restoreButton->isEnabled());
        QVERIFY(storedNotes(application).isEmpty());
        restoreButton->click();
        WAIT_COMPARE(application.sessions().session()->model().rowCount(), 1);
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
};

DAYBOOK_TEST(TestBackupController)

} // namespace daybook::tst_backupcontroller

#include "tst_backupcontroller.moc"
