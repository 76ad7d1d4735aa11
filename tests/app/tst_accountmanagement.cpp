#include "app/controllers/account/accounterrortext.h"
#include "app/desktop/application.h"
#include "sync/databaseinternals.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/record/operation.h"
#include "tests/app/applicationhelpers.h"
#include "tests/app/windowdriver.h"
#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "ui/account/accountprompts.h"
#include "ui/account/addphonedialog.h"
#include "ui/account/changepassworddialog.h"
#include "ui/account/credentialsdialog.h"
#include "ui/account/deleteaccountdialog.h"
#include "ui/account/newtokendialog.h"
#include "ui/account/tokensecretdialog.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QProcess>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace daybook::tst_accountmanagement {

using namespace Qt::StringLiterals;

const QString ana = u"ana"_s;
const QString password = u"correct horse battery"_s;

QString messageIn(const QWidget &dialog)
{
    return dialog.findChild<InlineMessage *>(QString(), Qt::FindDirectChildrenOnly)->text();
}

QString messageFor(AccountError::Reason reason, const QString &code = {})
{
    return toFormError({Error{ErrorKind::Rejected, {}, code}, reason}).text;
}

/// Runs the curl \p command in a shell and returns the HTTP status.
int httpStatus(const QString &command)
{
    QProcess shell;
    shell.start(u"sh"_s, {u"-c"_s, command + u" --noproxy '*' -o /dev/null -w '%{http_code}'"_s});
    shell.waitForFinished(testTimeoutMs);
    return shell.readAllStandardOutput().toInt();
}

/// Operates the account dialogs of an Application that is signed in to a real server.
class TestAccountManagement : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CONFIG_HOME", m_folder->filePath(u"config"_s).toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS"); // Disables the keychain.
        m_server = std::make_unique<ServerProcess>(m_folder->filePath(u"server.sqlite"_s),
                                                   QStringList{u"--registration"_s, u"open"_s});
        QVERIFY(m_server->start());
        QVERIFY(m_server->addAccount(ana, password));
        m_application = std::make_unique<Application>(ProfilePaths(m_folder->filePath(u"data"_s)));
        QVERIFY(m_application->start());
        driver().signIn(m_server->url(), ana, password);
    }

    void cleanup() { m_application.reset(); }

    void changesPassword()
    {
        QCOMPARE(signInOtherDevice(password), 0);
        driver().trigger("changePasswordAction");
        const QPointer dialog(driver().dialog<ChangePasswordDialog>());
        const QString newPassword = u"a new password"_s;
        for (QLineEdit *edit : dialog->findChildren<QLineEdit *>())
            edit->setText(newPassword);
        WindowDriver::click(*dialog, "changePasswordButton");
        WAIT_COMPARE(messageIn(*dialog), CredentialController::tr("The current password is incorrect."));

        childNamed<QLineEdit>(*dialog, "currentPasswordEdit")->setText(password);
        WindowDriver::click(*dialog, "changePasswordButton");
        WAIT_VERIFY(!dialog);
        QVERIFY(otherDevice().runCli({u"sync"_s}).exitCode > 0);
        QCOMPARE(signInOtherDevice(newPassword), 0);
    }

    void passwordResetKeepsUnsentChanges()
    {
        const AccountId id = m_application->database().internals().account().id;
        QCOMPARE(m_server->run({u"session"_s, u"revoke"_s, u"--all"_s}), 0);
        addEntry(*m_application, u"kept"_s);
        WAIT_VERIFY(driver().action("signInAction").isVisible());
        driver().trigger("signInAction");
        const QPointer dialog(driver().dialog<SignInDialog>());
        QVERIFY(dialog);
        childNamed<QLineEdit>(*dialog, "passwordEdit")->insert(m_server->passwordResetLink(ana));
        for (const char *name : {"passwordEdit", "confirmationEdit"})
            childNamed<QLineEdit>(*dialog, name)->setText(u"a new password"_s);
        WindowDriver::click(*dialog, "signInButton");
        WAIT_VERIFY(!dialog);
        QCOMPARE(m_application->database().internals().account().id, id);
        WAIT_COMPARE(m_application->session()->viewState().queue.unfinished(), 0);
        QCOMPARE(signInOtherDevice(u"a new password"_s), 0);
        QCOMPARE(otherDevice().runCli({u"sync"_s}).exitCode, 0);
        QVERIFY(otherDevice().runCli({u"list"_s, u"--json"_s}).output.contains("kept"));
    }

    void deletesAccountAndKeepsLocalCopy()
    {
        addEntry(*m_application, u"kept"_s);
        driver().trigger("deleteAccountAction");
        const QPointer dialog(driver().dialog<DeleteAccountDialog>());
        childNamed<QLineEdit>(*dialog, "passwordEdit")->setText(u"wrong"_s);
        WindowDriver::click(*dialog, "deleteAccountButton");
        WAIT_VERIFY(!messageIn(*dialog).isEmpty());
        childNamed<QLineEdit>(*dialog, "passwordEdit")->setText(password);
        WindowDriver::click(*dialog, "deleteAccountButton");
        WAIT_VERIFY(m_application->database().internals().account().isLocalOnly());
        QCOMPARE(m_application->database().internals().accounts().signedOutAccounts()->size(), 1);
        QCOMPARE(signInOtherDevice(password), 5);
    }

    void signsOutOtherDevice()
    {
        QCOMPARE(signInOtherDevice(password), 0);
        QCOMPARE(otherDevice().runCli({u"sync"_s}).exitCode, 0);
        const CredentialsDialog &dialog = openCredentials();
        auto *devices = childNamed<QTreeWidget>(dialog, "deviceList");
        WAIT_COMPARE(devices->topLevelItemCount(), 2);
        const bool isFirstCurrent = devices->topLevelItem(0)->font(0).bold();
        devices->setCurrentItem(devices->topLevelItem(isFirstCurrent ? 1 : 0));
        WindowDriver::click(dialog, "signOutButton");
        driver().clickMessageBoxButton(QMessageBox::AcceptRole);
        WAIT_COMPARE(devices->topLevelItemCount(), 1);
        QVERIFY(otherDevice().runCli({u"sync"_s}).exitCode > 0);
    }

    void offersToRevokeTokensOfLostDevice_data()
    {
        QTest::addColumn<bool>("isPasswordChange");
        QTest::addColumn<bool>("isAccepted");
        QTest::newRow("sign-out, keep") << false << false;
        QTest::newRow("sign-out, revoke") << false << true;
        QTest::newRow("password, keep") << true << false;
        QTest::newRow("password, revoke") << true << true;
    }

    void offersToRevokeTokensOfLostDevice()
    {
        QFETCH(bool, isPasswordChange);
        QFETCH(bool, isAccepted);
        QCOMPARE(signInOtherDevice(password), 0);
        const auto createToken = [this](const QString &name, const QString &scope) -> QString {
            const QByteArray secret =
                otherDevice().runCli({u"token"_s, u"create"_s, name, u"--scope"_s, scope}).output;
            return u"curl %1/v1/changes -H 'Authorization: Bearer %2'"_s.arg(
                m_server->url().toString(), QString::fromLatin1(secret.trimmed()));
        };
        const QString reader = createToken(u"Spy"_s, u"read"_s);
        const QStringList sensors = {createToken(u"Scale"_s, u"add"_s), createToken(u"Meter"_s, u"add"_s)};

        if (isPasswordChange) {
            driver().trigger("changePasswordAction");
            const auto *dialog = driver().dialog<ChangePasswordDialog>();
            WAIT_VERIFY(childNamed<QLabel>(*dialog, "revocationNotice")->text().contains(u"Spy"));
            childNamed<QLineEdit>(*dialog, "currentPasswordEdit")->setText(password);
            for (const char *name : {"newPasswordEdit", "confirmationEdit"})
                childNamed<QLineEdit>(*dialog, name)->setText(u"a new password"_s);
            WindowDriver::click(*dialog, "changePasswordButton");
        } else {
            const CredentialsDialog &dialog = openCredentials();
            auto *devices = childNamed<QTreeWidget>(dialog, "deviceList");
            WAIT_COMPARE(devices->topLevelItemCount(), 2);
            devices->setCurrentItem(devices->topLevelItem(devices->topLevelItem(0)->font(0).bold() ? 1 : 0));
            WindowDriver::click(dialog, "signOutButton");
            QVERIFY(dialog.findChild<QMessageBox *>()->informativeText().contains(u"Spy"));
            driver().clickMessageBoxButton(QMessageBox::AcceptRole);
        }
        const auto offer = [this] {
            return m_application->window().findChild<QMessageBox *>(u"tokenRevocationOffer"_s);
        };
        WAIT_VERIFY(offer());
        QCOMPARE(httpStatus(reader), 401);
        QVERIFY(offer()->text().contains(u"Scale") && !offer()->text().contains(u"Spy"));
        if (isAccepted)
            driver().clickMessageBoxButton(QMessageBox::AcceptRole);
        else
            QTest::keyClick(offer(), Qt::Key_Return);
        WAIT_VERIFY(!offer());
        for (const QString &sensor : sensors) // A valid add-only token gets 403 for a read.
            WAIT_COMPARE(httpStatus(sensor), isAccepted ? 401 : 403);
    }

    void copiedCommandWorksUntilTokenIsRevoked_data()
    {
        QTest::addColumn<bool>("isReadOnly");
        QTest::newRow("add-only") << false;
        QTest::newRow("read-only") << true;
    }

    void copiedCommandWorksUntilTokenIsRevoked()
    {
        QFETCH(bool, isReadOnly);
        const CredentialsDialog &dialog = openCredentials();
        submitToken(isReadOnly);
        WAIT_VERIFY(driver().dialog<TokenSecretDialog>());
        WindowDriver::click(*driver().dialog<TokenSecretDialog>(), "copyCommandButton");
        driver().dialog<TokenSecretDialog>()->reject();
        const QString command = QApplication::clipboard()->text();
        QCOMPARE(httpStatus(command), isReadOnly ? 200 : 201);
        WAIT_COMPARE(storedNotes(*m_application).size(), isReadOnly ? 0 : 1);

        submitToken(isReadOnly); // The name is now taken.
        NewTokenDialog *form = driver().dialog<NewTokenDialog>();
        WAIT_VERIFY(messageIn(*form).contains(u"is used by another token"));
        form->reject();

        auto *tokens = childNamed<QTreeWidget>(dialog, "tokenList");
        QCOMPARE(tokens->topLevelItemCount(), 1);
        tokens->setCurrentItem(tokens->topLevelItem(0));
        WindowDriver::click(dialog, "revokeButton");
        driver().clickMessageBoxButton(QMessageBox::AcceptRole);
        WAIT_COMPARE(tokens->topLevelItemCount(), 0);
        QCOMPARE(httpStatus(command), 401);
    }

    void explainsUnavailableList_data()
    {
        using enum AccountError::Reason;
        QTest::addColumn<QString>("message");
        QTest::newRow("offline") << messageFor(Other, workingOfflineCode);
        QTest::newRow("unreachable") << messageFor(NoConnection, clientcode::notReachable);
        QTest::newRow("session ended") << messageFor(SessionEnded);
    }

    void explainsUnavailableList()
    {
        const QByteArray cause = QTest::currentDataTag();
        if (cause == "offline")
            driver().setWorkingOffline(true);
        else if (cause == "unreachable")
            m_server->kill();
        else
            QCOMPARE(m_server->run({u"session"_s, u"revoke"_s, u"--all"_s}), 0);
        const CredentialsDialog &dialog = openCredentials();
        WAIT_VERIFY(!messageIn(dialog).isEmpty());
        QTEST(messageIn(dialog), "message");
    }

    void accountChangeClosesDialogs()
    {
        openCredentials();
        submitToken(false);
        WAIT_VERIFY(driver().dialog<TokenSecretDialog>());
        driver().trigger("changePasswordAction");
        QVERIFY(m_application->database().internals().signOut());
        QVERIFY(!driver().dialog<QDialog>());
        QVERIFY(!driver().action("credentialsAction").isVisible());
    }

    void disabledAccountKeepsChanges()
    {
        const auto *banner = childNamed<QWidget>(m_application->window(), "accountDisabledBanner");
        const auto queue = [this] { return m_application->session()->viewState().queue; };
        QCOMPARE(m_server->run({u"account"_s, u"disable"_s, u"--username"_s, ana}), 0);
        addEntry(*m_application, u"kept"_s);
        WAIT_VERIFY(banner->isVisible());
        QCOMPARE(queue().queued(), 1);

        driver().submitSignIn(m_server->url(), ana, password);
        SignInDialog *dialog = driver().dialog<SignInDialog>();
        WAIT_COMPARE(messageIn(*dialog), messageFor(AccountError::Reason::AccountDisabled));
        dialog->reject();

        QCOMPARE(m_server->run({u"account"_s, u"enable"_s, u"--username"_s, ana}), 0);
        WindowDriver::click(*banner, "accountDisabledButton");
        WAIT_COMPARE(queue().unfinished(), 0);
        WAIT_VERIFY(!banner->isVisible());
    }

    void keepsEntriesOfEarlierAccountByDefault()
    {
        QWidget parent;
        openLocalEntriesPrompt(
            &parent, {.username = ana, .count = 1, .hasReplacedEntries = true, .movesByDefault = true}, [] {},
            [] {});
        const auto *prompt = parent.findChild<QMessageBox *>();
        QCOMPARE(prompt->buttonRole(prompt->defaultButton()), QMessageBox::RejectRole);
    }

    void movesLocalEntriesByDefaultOnlyToNewAccount()
    {
        const auto prompt = [this] { return driver().dialog<QMessageBox>("localEntriesMessageBox"); };
        driver().signOut();
        driver().addEntry(u"72"_s);
        driver().signIn(m_server->url(), ana, password);
        QVERIFY(prompt());
        QCOMPARE(prompt()->buttonRole(prompt()->defaultButton()), QMessageBox::RejectRole);
        driver().signOut();

        driver().trigger("signInAction");
        SignInDialog *dialog = driver().dialog<SignInDialog>();
        WindowDriver::click(*dialog, "signUpCheckBox");
        childNamed<QLineEdit>(*dialog, "usernameEdit")->setText(u"bob"_s);
        for (const char *name : {"passwordEdit", "confirmationEdit"})
            childNamed<QLineEdit>(*dialog, name)->setText(password);
        childNamed<QAbstractButton>(*dialog, "keepInFileCheckBox")->setChecked(true);
        dialog->submit();
        WAIT_VERIFY(prompt());
        QCOMPARE(prompt()->buttonRole(prompt()->defaultButton()), QMessageBox::AcceptRole);
        QTest::keyClick(prompt(), Qt::Key_Return);
        WAIT_COMPARE(m_application->session()->store().entries({}, {}, 10)->size(), 1);
    }

    void signUpShowsReasonAtField_data()
    {
        QTest::addColumn<QString>("username");
        QTest::addColumn<QString>("displayName");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("text");
        QTest::newRow("taken") << ana << ana << u"usernameEdit"_s
                               << messageFor(AccountError::Reason::InvalidField, u"USERNAME_TAKEN"_s);
        QTest::newRow("too long") << u"bob"_s << QString(500, u'x') << u"displayNameEdit"_s
                                  << u"at most 64"_s;
    }

    void signUpShowsReasonAtField()
    {
        QFETCH(QString, username);
        QFETCH(QString, displayName);
        QFETCH(QString, text);
        driver().trigger("switchAccountAction");
        SignInDialog *dialog = driver().dialog<SignInDialog>();
        WindowDriver::click(*dialog, "signUpCheckBox");
        childNamed<QLineEdit>(*dialog, "usernameEdit")->setText(username);
        childNamed<QLineEdit>(*dialog, "displayNameEdit")->setText(displayName);
        for (const char *name : {"passwordEdit", "confirmationEdit"})
            childNamed<QLineEdit>(*dialog, name)->setText(u"another password"_s);
        childNamed<QLineEdit>(*dialog, "serverEdit")->setFocus();
        dialog->submit();
        WAIT_VERIFY(!messageIn(*dialog).isEmpty());
        VERIFY_CONTAINS(messageIn(*dialog), text);
        QTEST(dialog->focusWidget()->objectName(), "field");
    }

    void addsPhone()
    {
        driver().trigger("addPhoneAction");
        const QPointer dialog(driver().dialog<AddPhoneDialog>());
        WindowDriver::click(*dialog, "showCodeButton");
        const auto *codeEdit = childNamed<QLineEdit>(*dialog, "codeEdit");
        WAIT_VERIFY(!codeEdit->text().isEmpty());
        const QString server = m_server->url().toString();
        QCOMPARE(childNamed<QLineEdit>(*dialog, "linkEdit")->text(),
                 server + u"/phone/#"_s + codeEdit->text());
        QCOMPARE(httpStatus(uR"(curl %1/v1/phone/session --json '{"code":"%2","nonce":"%3"}')"_s.arg(
                     server, codeEdit->text(), QString(32, u'n'))),
                 201);
        WAIT_VERIFY(!dialog);
        const CredentialsDialog &credentials = openCredentials();
        WAIT_COMPARE(childNamed<QTreeWidget>(credentials, "deviceList")->topLevelItemCount(), 2);
        QCOMPARE(childNamed<QTreeWidget>(credentials, "tokenList")->topLevelItemCount(), 0);
    }

private:
    WindowDriver driver() const { return WindowDriver(*m_application); }
    Installation otherDevice() const { return Installation(m_folder->filePath(u"other"_s)); }

    /// Returns the exit code of `daybook-cli sign-in`.
    int signInOtherDevice(const QString &input) const
    {
        return otherDevice()
            .runCli({u"sign-in"_s, u"--keep-session-in-file"_s, u"--username"_s, ana, u"--server"_s,
                     m_server->url().toString()},
                    input.toUtf8() + '\n')
            .exitCode;
    }

    const CredentialsDialog &openCredentials() const
    {
        driver().trigger("credentialsAction");
        return *driver().dialog<CredentialsDialog>();
    }

    /// Waits until the open CredentialsDialog is idle, and requests a token named "scale".
    void submitToken(bool isReadOnly) const
    {
        auto *button = childNamed<QPushButton>(*driver().dialog<CredentialsDialog>(), "newTokenButton");
        WAIT_VERIFY(button->isEnabled());
        button->click();
        const auto *form = driver().dialog<NewTokenDialog>();
        childNamed<QLineEdit>(*form, "nameEdit")->setText(u"scale"_s);
        if (isReadOnly)
            WindowDriver::click(*form, "readOnlyButton");
        WindowDriver::click(*form, "createButton");
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ServerProcess> m_server;
    std::unique_ptr<Application> m_application;
};

DAYBOOK_TEST(TestAccountManagement)

} // namespace daybook::tst_accountmanagement

#include "tst_accountmanagement.moc"
