#include "tests/app/applicationfixture.h"
#include "tests/support/testing.h"
#include "ui/account/downloaddialog.h"
#include "ui/backup/restoredialog.h"
#include "ui/importexport/importdialog.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QProgressBar>

#include <memory>

namespace daybook::tst_downloadwaiter {

using namespace Qt::StringLiterals;

/// Tests that Import and Restore in the window wait for the download of the account.
class TestDownloadWaiter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QByteArray>("action");
        QTest::newRow("import") << "pasteEntriesAction"_ba;
        QTest::newRow("restore") << "restoreAction"_ba;
    }

    void init()
    {
        QFETCH_GLOBAL(const QByteArray, action);
        m_fixture = std::make_unique<ApplicationFixture>();
        m_fixture->start();
        QGuiApplication::clipboard()->setText(u"2026-04-03\t5\n"_s);
        m_fixture->driver().trigger(action.constData());
        m_dialog = m_fixture->driver().dialog<DownloadDialog>();
        QVERIFY(m_dialog && !hasStarted());
    }

    void cleanup() { m_fixture.reset(); }

    void startsAfterLastPage()
    {
        m_fixture->download(false);
        m_fixture->application->session()->updateViewState();
        QVERIFY(m_dialog->isVisible() && !hasStarted());
        m_fixture->download();
        m_fixture->reload();
        WAIT_VERIFY(hasStarted());
        QVERIFY(!m_fixture->driver().dialog<DownloadDialog>());
    }

    void enterCancels()
    {
        WAIT_VERIFY(continueButton().isVisible());
        QTest::keyClick(m_dialog, Qt::Key_Return);
        QVERIFY(!m_dialog->isVisible());
        m_fixture->download();
        m_fixture->application->session()->updateViewState();
        QVERIFY(!hasStarted());
    }

    void asksOnlyWhileDownloadIsImpossible()
    {
        ViewState state;
        m_dialog->setViewState(state);
        QVERIFY(!continueButton().isVisible() && m_dialog->findChild<QProgressBar *>()->isVisible());
        state.service.connection = ServiceStatus::Connection::Online;
        state.service.lastErrorCode = u"FORBIDDEN"_s;
        m_dialog->setViewState(state);
        QVERIFY(continueButton().isVisible());
        continueButton().click();
        QVERIFY(hasStarted());
    }

    void accountChangeCancels()
    {
        m_fixture->switchAccount();
        WAIT_VERIFY(!m_dialog);
        QVERIFY(!hasStarted());
    }

    void onlySpreadsheetExportNeedsLatestChanges()
    {
        m_dialog->reject();
        m_fixture->download();
        m_fixture->driver().trigger("pasteEntriesAction");
        WAIT_VERIFY(canImport());
        m_fixture->driver().dialog<ImportDialog>()->reject();
        WAIT_VERIFY(!m_fixture->window().findChild<ImportDialog *>());

        QGuiApplication::clipboard()->setText(u"Date\tTracker\tWeight (kg)\n2026-04-03\tWeight\t72\n"_s);
        m_fixture->driver().trigger("pasteEntriesAction");
        WAIT_VERIFY(m_fixture->driver().dialog<DownloadDialog>());
        m_dialog = m_fixture->driver().dialog<DownloadDialog>();
        WAIT_VERIFY(continueButton().isVisible());
        QVERIFY(!hasStarted());
        continueButton().click();
        WAIT_VERIFY(canImport());
    }

private:
    bool canImport() const
    {
        const auto *dialog = m_fixture->driver().dialog<ImportDialog>();
        return dialog && childNamed<QPushButton>(*dialog, "importButton")->isEnabled();
    }

    QPushButton &continueButton() const { return *childNamed<QPushButton>(*m_dialog, "continueButton"); }

    bool hasStarted() const
    {
        return m_fixture->driver().dialog<ImportDialog>() || m_fixture->driver().dialog<RestoreDialog>();
    }

    std::unique_ptr<ApplicationFixture> m_fixture;
    QPointer<DownloadDialog> m_dialog;
};

DAYBOOK_TEST(TestDownloadWaiter)

} // namespace daybook::tst_downloadwaiter

#include "tst_downloadwaiter.moc"
