#include "ui/mainwindow/dialogcontroller.h"

#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/help/aboutdialog.h"
#include "ui/help/userguidewindow.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/inlinemessage.h"

#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QSignalSpy>

namespace daybook::tst_dialogcontroller {

using OpenDialog = std::function<void(MainWindow &)>;

/// Tests how the main window opens and closes its dialogs.
class TestDialogController : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }

    void init() { m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListEntrySource>()); }
    void cleanup() { m_fixture.reset(); }

    void signInDialogStaysOpenUntilSuccess()
    {
        window().state().setStatus({});
        QSignalSpy signInSpy(&window(), &MainWindow::signInRequested);
        m_fixture->action("signInAction").trigger();
        const QPointer<SignInDialog> dialog = signInDialog();
        QVERIFY(dialog);
        childNamed<QLineEdit>(*dialog, "serverEdit")->setText(QStringLiteral("http://localhost"));
        childNamed<QLineEdit>(*dialog, "usernameEdit")->setText(QStringLiteral("ann"));
        childNamed<QLineEdit>(*dialog, "passwordEdit")->setText(QStringLiteral("secret"));
        childNamed<QPushButton>(*dialog, "signInButton")->click();
        QCOMPARE(signInSpy.size(), 1);
        const Error error{ErrorKind::Credentials, {}, QStringLiteral("INVALID_CREDENTIALS")};
        window().signInFailed({errorText(error)});
        QVERIFY(dialog->isVisible());
        QCOMPARE(dialog->findChild<InlineMessage *>()->text(), errorText(error));
        QVERIFY(errorText(error) != errorText({ErrorKind::Credentials, {}}));
        window().signedIn();
        WAIT_VERIFY(!dialog);
    }

    /// Signing in hides the local entries, so the dialog must say that they are not lost.
    void signInDialogMentionsLocalEntries()
    {
        const auto showsHint = [this] {
            m_fixture->action("signInAction").trigger();
            const bool hasHint = !visibleChildren<QLabel>(*signInDialog(), "localEntriesHintLabel").isEmpty();
            signInDialog()->reject();
            return hasHint;
        };
        window().state().setStatus({});
        QVERIFY(!showsHint());
        WAIT_VERIFY(!signInDialog());
        m_fixture->putEntry(static_cast<ListEntrySource &>(*m_fixture->source),
                            SyntheticEntrySource::entry(1));
        QVERIFY(showsHint());
    }

    void closingSignInDialogCancelsRequest()
    {
        window().state().setStatus({});
        QSignalSpy cancelSpy(&window(), &MainWindow::signInCanceled);
        m_fixture->action("signInAction").trigger();
        signInDialog()->reject();
        QCOMPARE(cancelSpy.size(), 1);
        WAIT_VERIFY(!signInDialog());
        m_fixture->action("signInAction").trigger();
        window().signedIn();
        QCOMPARE(cancelSpy.size(), 1);
    }

    void confirmsSignOut()
    {
        QSignalSpy signOutSpy(&window(), &MainWindow::signOutRequested);
        QSignalSpy syncSpy(&window(), &MainWindow::syncNowRequested);
        ViewState viewState = WindowFixture::signedInState();
        viewState.queue.pending = 2;
        window().state().setStatus(viewState);
        m_fixture->action("signOutAction").trigger();
        QVERIFY(window().isSigningOut());
        QCOMPARE(syncSpy.size(), 1); // The dialog starts a sync.
        signOutDialog()->reject();
        WAIT_VERIFY(!window().isSigningOut());
        QCOMPARE(signOutSpy.size(), 0);

        window().state().setStatus(WindowFixture::signedInState()); // The queue is now empty.
        m_fixture->action("signOutAction").trigger();
        QCOMPARE(signOutSpy.size(), 0);
        childNamed<QPushButton>(*signOutDialog(), "signOutButton")->click();
        QCOMPARE(signOutSpy.size(), 1);
    }

    void warnsAboutPendingWorkBeforeLeavingAccount()
    {
        const auto runningJob = [] { return PendingWork{{QStringLiteral("A job is running.")}}; };
        window().setPendingWorkSource(runningJob);
        m_fixture->action("switchAccountAction").trigger();
        QVERIFY(m_fixture->messageBox() && !signInDialog());
        const QString bulkChangeWarning = confirmationDetails();
        QVERIFY(!bulkChangeWarning.isEmpty());
        m_fixture->clickMessageBoxButton(QDialogButtonBox::AcceptRole);
        QVERIFY(signInDialog());
        signInDialog()->reject();
        WAIT_VERIFY(!signInDialog());

        window().setPendingWorkSource({});
        ViewState sessionExpired = WindowFixture::signedInState();
        sessionExpired.service.connection = ServiceStatus::Connection::SignInNeeded;
        window().state().setStatus(sessionExpired);
        // The user may sign in to another account.
        QTest::keyClicks(&m_fixture->valueEdit(), QStringLiteral("12"));
        m_fixture->action("signInAction").trigger();
        QVERIFY(m_fixture->messageBox());
        QVERIFY(confirmationDetails() != bulkChangeWarning);
        m_fixture->clickMessageBoxButton(QDialogButtonBox::RejectRole);
        QVERIFY(!signInDialog());

        window().setPendingWorkSource(runningJob);
        m_fixture->action("signOutAction").trigger();
        QVERIFY(confirmationDetails().contains(bulkChangeWarning));
        m_fixture->clickMessageBoxButton(QDialogButtonBox::RejectRole);
        QVERIFY(!window().isSigningOut());
        m_fixture->action("signOutAction").trigger();
        m_fixture->clickMessageBoxButton(QDialogButtonBox::AcceptRole);
        QVERIFY(window().isSigningOut());
    }

    /// The application handles a confirmed sign-out synchronously, while the dialog is still emitting its
    /// signal.
    void dismissesSignOutDialogDuringItsSignal()
    {
        connect(&window(), &MainWindow::signOutRequested, &window(),
                [this] { window().setEntryModel(nullptr); });
        ViewState viewState = WindowFixture::signedInState();
        viewState.queue.pending = 1;
        window().state().setStatus(viewState);
        m_fixture->action("signOutAction").trigger();
        const QPointer<SignOutDialog> dialog = signOutDialog();
        childNamed<QPushButton>(*dialog, "signOutButton")->click();
        QVERIFY(!window().isSigningOut());
        WAIT_VERIFY(!dialog);
    }

    void offersToMoveLocalEntries()
    {
        QSignalSpy moveSpy(&window(), &MainWindow::moveLocalEntriesRequested);
        QSignalSpy keepSpy(&window(), &MainWindow::keepLocalEntriesRequested);
        ViewState viewState = WindowFixture::signedInState();
        QVERIFY(!m_fixture->action("moveLocalEntriesAction").isVisible());
        viewState.localEntryCount = 12;
        window().state().setStatus(viewState);
        for (const int role : {QDialogButtonBox::RejectRole, QDialogButtonBox::DestructiveRole,
                               QDialogButtonBox::AcceptRole}) {
            m_fixture->action("moveLocalEntriesAction").trigger();
            QVERIFY(m_fixture->messageBox()->text().contains(QStringLiteral("12")));
            m_fixture->clickMessageBoxButton(role);
        }
        QCOMPARE(moveSpy.size(), 1);
        QCOMPARE(keepSpy.size(), 1);
        m_fixture->action("moveLocalEntriesAction").trigger();
        // If the user opened the message box, its default button moves the entries.
        QTest::keyClick(m_fixture->messageBox(), Qt::Key_Return);
        QCOMPARE(moveSpy.size(), 2);
    }

    void unpromptedDialogsIgnoreTyping_data()
    {
        QTest::addColumn<OpenDialog>("openDialog");
        const auto row = [](const char *name, const OpenDialog &openDialog) {
            QTest::newRow(name) << openDialog;
        };
        row("local entries", [](MainWindow &window) { window.askAboutLocalEntries(12); });
        row("certificate", [](MainWindow &window) { window.askAboutCertificate({}); });
        row("corrupt database", [](MainWindow &window) {
            auto *dialog =
                new DatabaseErrorDialog({ErrorKind::StoreCorrupt, {}}, QStringLiteral("/data"), &window);
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            connect(dialog, &DatabaseErrorDialog::finished, dialog,
                    [dialog] { QCOMPARE(dialog->selectedAction(), DatabaseErrorDialog::Action::None); });
            dialog->open();
        });
    }

    /// These dialogs open without user action, possibly while the user is typing.
    void unpromptedDialogsIgnoreTyping()
    {
        QFETCH(const OpenDialog, openDialog);
        QSignalSpy moveSpy(&window(), &MainWindow::moveLocalEntriesRequested);
        QSignalSpy keepSpy(&window(), &MainWindow::keepLocalEntriesRequested);
        QSignalSpy trustSpy(&window(), &MainWindow::trustRequested);
        openDialog(window());
        const QPointer<QMessageBox> box = m_fixture->messageBox();
        QTest::keyClicks(box, QStringLiteral("72.4,abcdefghijklmnopqrstuvwxyz"));
        for (const QAbstractButton *button : box->buttons())
            QVERIFY(!button->isDown());
        QTest::keyClick(box, Qt::Key_Return);
        WAIT_VERIFY(!box);
        QCOMPARE(moveSpy.size() + keepSpy.size() + trustSpy.size(), 0);
    }

    void confirmsQuitWithUnsavedInput()
    {
        const QSignalSpy closedSpy(&window(), &MainWindow::closed);
        auto *noteEdit = window().findChild<QLineEdit *>(QStringLiteral("quickEntryNote"));
        QTest::keyClicks(noteEdit, QStringLiteral("a long one"));
        QVERIFY(!window().close());
        QVERIFY(!confirmationDetails().isEmpty());
        m_fixture->messageBox()->reject();
        QVERIFY(closedSpy.isEmpty());
        noteEdit->clear();
        QVERIFY(window().close());
        QCOMPARE(closedSpy.size(), 1);
    }

    void signInDialogListsSignedOutAccounts()
    {
        connect(&window(), &MainWindow::signedOutAccountsRequested, &window(), [this] {
            SignedOutAccountSummary summary{WindowFixture::signedInState().account, 2};
            summary.account.username = QStringLiteral("ana");
            window().setSignedOutAccounts({summary});
        });
        window().state().setStatus({});
        m_fixture->action("signInAction").trigger();
        auto *button = childNamed<QPushButton>(*signInDialog(), "signedOutAccountButton");
        QVERIFY(button->text().contains(u'2') && button->text().contains(QStringLiteral("ana")));
        button->click();
        QStringList texts;
        for (const QLineEdit *lineEdit : signInDialog()->findChildren<QLineEdit *>())
            texts += lineEdit->text();
        QVERIFY(texts.contains(QStringLiteral("ana")));
        QVERIFY(texts.contains(QStringLiteral("http://127.0.0.1:8640")));
    }

    void opensHelpWindows()
    {
        QTest::keyClick(&window(), Qt::Key_F1);
        const auto *guide = window().findChild<UserGuideWindow *>();
        QVERIFY(guide && guide->isVisible() && !guide->isModal());
        m_fixture->action("aboutAction").trigger();
        QVERIFY(window().findChild<AboutDialog *>()->isVisible());
    }

private:
    MainWindow &window() const { return m_fixture->window; }
    SignInDialog *signInDialog() const { return window().findChild<SignInDialog *>(); }
    SignOutDialog *signOutDialog() const { return window().findChild<SignOutDialog *>(); }
    /// Returns the text that follows the first paragraph of the open confirmation.
    QString confirmationDetails() const
    {
        return m_fixture->messageBox()->text().section(QStringLiteral("\n\n"), 1);
    }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestDialogController)

} // namespace daybook::tst_dialogcontroller

#include "tst_dialogcontroller.moc"
