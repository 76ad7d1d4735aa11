#include "app/controllers/account/accountcontroller.h"
#include "app/profile/accountregistry.h"
#include "sync/databaseinternals.h"
#include "tests/app/applicationfixture.h"
#include "tests/support/testtrackers.h"
#include "ui/account/downloaddialog.h"
#include "ui/account/removedatadialog.h"
#include "ui/mainwindow/leaveconfirmation.h"

#include <QTcpServer>
#include <QTcpSocket>

namespace daybook::tst_accountdialogs {

using namespace Qt::StringLiterals;

/// Tests how the application opens and closes the dialogs for signing in and out.
class TestAccountDialogs : public QObject
{
    Q_OBJECT

    bool reportsDiscardedInput()
    {
        return window().message().text().contains(AccountController::tr(
            "Another program changed the account, so the unsaved input was discarded."));
    }

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<ApplicationFixture>();
        m_fixture->add(1);
        m_fixture->add(2);
        m_fixture->start();
    }
    void cleanup() { m_fixture.reset(); }

    void signInDialogShowsErrorAndCancelsRequest()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        driver().submitSignIn(QUrl(u"http://127.0.0.1:%1"_s.arg(server.serverPort())), u"ann"_s, u"secret"_s);
        auto *dialog = driver().dialog<SignInDialog>();
        WAIT_VERIFY(server.hasPendingConnections());
        QTcpSocket *first = server.nextPendingConnection();
        WAIT_VERIFY(first->bytesAvailable() > 0);
        first->write("HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        WAIT_VERIFY(!visibleChildren<InlineMessage>(*dialog).isEmpty());
        QVERIFY(dialog->isVisible());

        dialog->submit();
        WAIT_VERIFY(server.hasPendingConnections());
        const QTcpSocket *second = server.nextPendingConnection();
        dialog->reject();
        WAIT_COMPARE(second->state(), QAbstractSocket::UnconnectedState);
    }

    void signInDialogSurvivesAccountChange()
    {
        driver().trigger("switchAccountAction");
        const auto *dialog = driver().dialog<SignInDialog>();
        QVERIFY(
            visibleText(*dialog, "localEntriesHintLabel").contains(u"ada")); // The account's data remains.
        m_fixture->switchAccount();
        QCOMPARE(driver().dialog<SignInDialog>(), dialog);
    }

    /// Signing in hides the local entries, so the dialog must say that they are not lost.
    void signInDialogMentionsLocalEntries()
    {
        driver().signOut();
        driver().trigger("signInAction");
        QVERIFY(visibleText(*driver().dialog<SignInDialog>(), "localEntriesHintLabel").isEmpty());
        closeSignInDialog();
        driver().addEntry(u"1"_s);
        WAIT_COMPARE(m_fixture->table().model()->rowCount(), 1);
        driver().trigger("signInAction");
        QVERIFY(!visibleText(*driver().dialog<SignInDialog>(), "localEntriesHintLabel").isEmpty());
    }

    void signInDialogListsSignedOutAccounts()
    {
        driver().signOut();
        driver().trigger("signInAction");
        const auto *dialog = driver().dialog<SignInDialog>();
        auto *button = childNamed<QPushButton>(*dialog, "signedOutAccountButton");
        QVERIFY(button->text().contains(u'2') && button->text().contains(u"ada"));
        childNamed<QLineEdit>(*dialog, "serverEdit")->clear();
        childNamed<QLineEdit>(*dialog, "usernameEdit")->clear();
        button->click();
        QCOMPARE(childNamed<QLineEdit>(*dialog, "serverEdit")->text(), u"https://sync.example"_s);
        QCOMPARE(childNamed<QLineEdit>(*dialog, "usernameEdit")->text(), u"ada"_s);
    }

    void signInByOtherProcessDoesNotSkipRemovalConfirmation()
    {
        driver().signOut();
        driver().trigger("signInAction");
        auto *dialog = driver().dialog<SignInDialog>();
        QCOMPARE(visibleChildren<QPushButton>(*dialog, "removeAccountButton").size(), 1);
        const Account listed =
            unwrap(profileSummary(ProfilePaths(m_fixture->folder.path()))).signedOutAccounts.first().account;
        m_fixture->signIn(listed.serverAccountId);
        m_fixture->reload();
        QCOMPARE(account().id, listed.id);
        QVERIFY(visibleChildren<QPushButton>(*dialog, "removeAccountButton").isEmpty());

        Q_EMIT dialog->removeDataRequested(listed); // A request from an outdated list.
        const auto *removal = driver().dialog<RemoveDataDialog>();
        QVERIFY(removal && childNamed<QLineEdit>(*removal, "confirmationEdit")->isVisible());
        QCOMPARE(liveEntryCount(*m_fixture->store), 2);
    }

    void doesNotCountTrackersAsEntries()
    {
        const auto addTracker = [this] {
            Tracker tracker = testtrackers::simple("Weight");
            tracker.name = u"Body weight"_s;
            unwrap(m_fixture->application->session()->store().saveTracker(tracker));
        };
        driver().signOut();
        addTracker();
        m_fixture->switchAccount();
        const auto *prompt = driver().dialog<QMessageBox>("localEntriesMessageBox");
        const QString question = QCoreApplication::translate(
            "AccountPrompts", "Move the local trackers and settings to the account “%1”?");
        QVERIFY(prompt && prompt->text().startsWith(question.section(u'%', 0, 0)));
        driver().clickMessageBoxButton(QMessageBox::RejectRole);
        QVERIFY(driver().action("moveLocalEntriesAction").isVisible());

        addTracker();
        driver().signOut();
        driver().trigger("signInAction");
        const auto buttons =
            visibleChildren<QPushButton>(*driver().dialog<SignInDialog>(), "signedOutAccountButton");
        QVERIFY(!buttons.isEmpty() && buttons.first()->text().contains(u": 0 "));
    }

    void reportsInputDiscardedByOtherProcess_data()
    {
        QTest::addColumn<QByteArray>("input");
        QTest::addColumn<bool>("isSignedOut");
        QTest::addColumn<bool>("isReported");
        QTest::newRow("no input") << QByteArray() << false << false;
        QTest::newRow("add row") << QByteArray("quickEntryValue") << false << true;
        QTest::newRow("editor") << QByteArray("editorValue") << false << true;
        QTest::newRow("add row is kept") << QByteArray("quickEntryValue") << true << false;
    }

    void reportsInputDiscardedByOtherProcess()
    {
        QFETCH(QByteArray, input);
        QFETCH(bool, isSignedOut);
        QFETCH(bool, isReported);
        const QString accountId = isSignedOut ? account().serverAccountId : u"a-2"_s;
        if (isSignedOut)
            driver().signOut();
        driver().showTracker();
        if (input == "editorValue") {
            driver().selectEntry(allEntries(*m_fixture->store).first().id);
            driver().trigger("editAction");
        }
        if (!input.isEmpty())
            childNamed<QLineEdit>(window(), input.constData())->insert(u"4711"_s);
        m_fixture->signIn(accountId); // The draft without an account is kept if the account has its tracker.
        m_fixture->reload();
        QCOMPARE(reportsDiscardedInput(), isReported);
        QVERIFY(!window().message().text().contains(u"4711"));
    }

    void reportsDiscardedCardInputAlthoughAddRowIsKept()
    {
        const QString accountId = account().serverAccountId;
        driver().signOut();
        driver().addEntry(u"1"_s);
        driver().showTracker();
        childNamed<QLineEdit>(window(), "quickEntryValue")->insert(u"4711"_s);
        driver().trigger("todayPageAction");
        WAIT_VERIFY(window().findChild<QLineEdit *>(u"cardInput"_s));
        childNamed<QLineEdit>(window(), "cardInput")->insert(u"71"_s);
        m_fixture->signIn(accountId);
        m_fixture->reload();
        QVERIFY(reportsDiscardedInput());
    }

    void syncNowAsksToSignInAfterSessionEnds()
    {
        endSession();
        driver().trigger("syncNowAction");
        QVERIFY(driver().dialog<SignInDialog>());
    }

    void confirmsSignOut()
    {
        driver().trigger("signOutAction");
        driver().dialog<SignOutDialog>()->reject();
        WAIT_VERIFY(!window().findChild<SignOutDialog *>());
        QVERIFY(!account().isLocalOnly());

        // The sign-out is synchronous, and dismisses the dialog while it is still emitting its signal.
        driver().trigger("signOutAction");
        const QPointer dialog = driver().dialog<SignOutDialog>();
        WindowDriver::click(*dialog, "signOutButton");
        QVERIFY(account().isLocalOnly() && !dialog->isVisible());
        WAIT_VERIFY(!dialog);
    }

    void warnsAboutPendingWork_data()
    {
        QTest::addColumn<QByteArray>("action");
        QTest::addColumn<bool>("hasJob");
        for (const char *action :
             {"signInAction", "switchAccountAction", "changeServerAction", "signOutAction"}) {
            QTest::addRow("%s, job", action) << QByteArray(action) << true;
            QTest::addRow("%s, input", action) << QByteArray(action) << false;
        }
    }

    void warnsAboutPendingWork()
    {
        QFETCH(QByteArray, action);
        QFETCH(bool, hasJob);
        driver().showTracker();
        endSession();
        if (hasJob)
            window().leaveConfirmation().setPendingWorkSource(
                [] { return PendingWork{{u"A job is running."_s}}; });
        else
            childNamed<QLineEdit>(window(), "quickEntryValue")->setText(u"12"_s);
        for (const auto role : {QMessageBox::RejectRole, QMessageBox::AcceptRole}) {
            driver().trigger(action.constData());
            const auto *box = driver().dialog<QMessageBox>();
            QVERIFY(box && box->text().contains(
                               hasJob ? u"A job is running."_s
                                      : LeaveConfirmation::tr(
                                            "The entry that you are adding or editing has not been saved.")));
            driver().clickMessageBoxButton(role);
            QCOMPARE(driver().dialog<SignInDialog>() || driver().dialog<SignOutDialog>(),
                     role == QMessageBox::AcceptRole);
        }
    }

    void offersToMoveLocalEntries()
    {
        QVERIFY(!driver().action("moveLocalEntriesAction").isVisible());
        driver().signOut();
        driver().addEntry(u"12"_s);
        m_fixture->switchAccount();
        const Preferences preferences(ProfilePaths(m_fixture->folder.path()));
        driver().clickMessageBoxButton(QMessageBox::RejectRole);
        QCOMPARE(preferences.declinedLocalEntryCount(), 0);
        driver().trigger("moveLocalEntriesAction");
        QVERIFY(driver().dialog<QMessageBox>()->text().contains(u'1'));
        driver().clickMessageBoxButton(QMessageBox::DestructiveRole);
        QCOMPARE(preferences.declinedLocalEntryCount(), 1);
        const EntryStore &store = m_fixture->application->session()->store();
        QCOMPARE(liveEntryCount(store), 0);

        // If the user opened the message box, its default button moves the entries.
        driver().trigger("moveLocalEntriesAction");
        QTest::keyClick(driver().dialog<QMessageBox>(), Qt::Key_Return);
        QVERIFY(driver().dialog<DownloadDialog>());
        QCOMPARE(liveEntryCount(store), 0);
        childNamed<QPushButton>(*driver().dialog<DownloadDialog>(), "continueButton")->click();
        WAIT_COMPARE(liveEntryCount(store), 1);
    }

private:
    MainWindow &window() const { return m_fixture->window(); }
    WindowDriver driver() const { return m_fixture->driver(); }
    Account account() const { return m_fixture->application->database().internals().account(); }

    void closeSignInDialog() const
    {
        driver().dialog<SignInDialog>()->reject();
        WAIT_VERIFY(!window().findChild<SignInDialog *>());
    }

    /// Shows that the server has ended the session, until the event loop runs.
    void endSession() const
    {
        ViewState status = window().state().status();
        status.service.connection = ServiceStatus::Connection::SignInNeeded;
        window().state().setStatus(status);
    }

    std::unique_ptr<ApplicationFixture> m_fixture;
};

DAYBOOK_TEST(TestAccountDialogs)

} // namespace daybook::tst_accountdialogs

#include "tst_accountdialogs.moc"
