#include "sync/internal/widgets/inlinemessage.h"
#include "tests/app/applicationhelpers.h"
#include "tests/support/serverprocess.h"
#include "tests/support/sqlitefile.h"
#include "tests/ui/textchecks.h"
#include "ui/diagnostics/comparisondialog.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace daybook::tst_serverrepair {

using namespace Qt::StringLiterals;

/// Tests Compare with Server and the repair after a restore, through the main window and with a real server.
class TestServerRepair : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CONFIG_HOME", m_folder->path().toUtf8());
        m_server = std::make_unique<ServerProcess>(serverDatabase());
        QVERIFY(m_server->addAccount(u"ana"_s, u"a long password"_s) && m_server->start());
        m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(u"data"_s)));
        QVERIFY(m_application->start());
        driver().signIn(m_server->url(), u"ana"_s, u"a long password"_s);
        addEntry(*m_application, u"first"_s);
        WAIT_COMPARE(viewState().queue.unfinished(), 0);
    }

    void cleanup()
    {
        m_application.reset();
        m_server.reset();
    }

    void repairUploadsMissingEntry()
    {
        QCOMPARE(modifySqliteFile(serverDatabase(), u"DELETE FROM records"_s), 1);
        driver().trigger("compareWithServerAction");
        const auto *dialog = driver().dialog<ComparisonDialog>();
        QVERIFY(dialog);
        const auto *tree = dialog->findChild<QTreeWidget *>();
        WAIT_COMPARE(tree->topLevelItemCount(), 1);
        VERIFY_CONTAINS(tree->topLevelItem(0)->text(1), "first");

        WindowDriver::click(*dialog, "repairButton");
        WAIT_VERIFY(childNamed<QPushButton>(*dialog, "compareButton")->isEnabled());
        QCOMPARE(tree->topLevelItemCount(), 0);
        QCOMPARE(dialog->findChild<InlineMessage *>()->text(), QString());
        QCOMPARE(modifySqliteFile(serverDatabase(), u"UPDATE records SET deleted = deleted"_s), 1);

        // Changing the account closes the dialog and abandons the running comparison.
        WindowDriver::click(*dialog, "compareButton");
        QVERIFY(m_application->database().internals().signOut());
        QVERIFY(!driver().dialog<ComparisonDialog>());
    }

    void restoreShowsMessageAndOffersToKeepDeletedEntry()
    {
        const QString backup = m_folder->filePath(u"backup.sqlite"_s);
        QVERIFY(modifySqliteFile(serverDatabase(), u"VACUUM INTO '%1'"_s.arg(backup)) >= 0);
        driver().selectEntry(m_application->session()->store().entries({}, {}, 1)->first().id);
        driver().deleteSelectedEntries();
        addEntry(*m_application, u"second"_s);
        WAIT_COMPARE(viewState().queue.unfinished(), 0);
        driver().setWorkingOffline(true);
        m_server->terminate();
        QVERIFY(QFile::remove(serverDatabase()) && QFile::rename(backup, serverDatabase()) &&
                m_server->start());
        driver().setWorkingOffline(false);

        const MainWindow &window = m_application->window();
        const auto *message = childNamed<InlineMessage>(window, "windowMessage");
        WAIT_VERIFY(message->isVisible());
        VERIFY_CONTAINS(message->text(), "1");
        driver().trigger("notSyncedAction");
        QCOMPARE(visibleChildren<QPushButton>(window, "discardCauseButton").size(), 1);
        WindowDriver::click(window, "discardCauseButton");
        QCOMPARE(storedNotes(*m_application).size(), 2);
        QCOMPARE(viewState().queue.unfinished(), 0);
    }

private:
    QString serverDatabase() const { return m_folder->filePath(u"server.sqlite"_s); }
    WindowDriver driver() const { return WindowDriver(*m_application); }
    ViewState viewState() const { return m_application->session()->viewState(); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
};

DAYBOOK_TEST(TestServerRepair)

} // namespace daybook::tst_serverrepair

#include "tst_serverrepair.moc"
