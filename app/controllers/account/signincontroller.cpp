#include "app/controllers/account/signincontroller.h"

#include "app/controllers/account/accountcontroller.h"
#include "app/controllers/account/accounterrortext.h"
#include "app/jobs/whenfinished.h"
#include "app/profile/accountregistry.h"
#include "ui/account/accountprompts.h"
#include "ui/account/signindialog.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/mainwindow/leaveconfirmation.h"
#include "ui/mainwindow/mainwindow.h"

#include <DaybookSync/DatabaseInternals>

#include <QAction>

#include <algorithm>

namespace daybook {

SignInController::SignInController(ProfilePaths paths, Database &database, MainWindow &window,
                                   AccountController &accounts)
    : m_paths(std::move(paths)),
      m_database(database),
      m_window(window),
      m_accounts(accounts)
{
    const MainWindowActions &actions = window.windowActions();
    connect(actions.signIn, &QAction::triggered, this, [this] { signIn(m_database.internals().account()); });
    connect(actions.switchAccount, &QAction::triggered, this, [this] { signIn({}); });
    connect(actions.changeServer, &QAction::triggered, this, &SignInController::changeServer);
    connect(actions.certificate, &QAction::triggered, this,
            [this] { askAboutCertificate(m_window.state().status().service.untrustedCertificate.value()); });
}

void SignInController::signIn(const Account &account)
{
    if (m_window.state().status().isTemporaryProfile)
        return m_window.message().showError(
            tr("A temporary profile cannot sign in. Sign in from the main window."));
    // The user may sign in to another account, which discards the input unless it belongs to no account.
    using enum LeaveConfirmation::Input;
    const auto input = m_database.internals().account().isLocalOnly() ? Kept : Discarded;
    m_window.leaveConfirmation().confirm(
        tr("Sign in now? Switching to another account discards unsaved input."), tr("Sign &In"),
        [this, account] { openDialog(account); }, input);
}

void SignInController::changeServer()
{
    m_window.leaveConfirmation().confirm(tr("Change the server address now?"), tr("&Change Address"), [this] {
        if (m_dialog || !m_accounts.prepareAccountChange())
            return;
        createDialog(m_database.internals().account(), false);
        m_dialog->startServerChange(m_database.internals().account());
        m_dialog->open();
    });
}

void SignInController::openDialog(const Account &account)
{
    if (m_dialog || !m_accounts.prepareAccountChange())
        return;
    const Account current = m_database.internals().account();
    const bool hasEntries =
        m_window.browser().table().model()->rowCount() > 0 ||
        std::ranges::any_of(m_window.state().trackers().listed(),
                            [](const Tracker &tracker) { return tracker.stored.latestEntryAt.has_value(); });
    createDialog(account, current.isLocalOnly() && hasEntries);
    if (const auto summary = summarizeAccounts(m_paths)) { // The list affects the size of the dialog.
        m_dialog->setSignedOutAccounts(summary->signedOutAccounts);
        m_dialog->setLastAccount(summary->lastAccount);
    }
    // Another process can sign in or out while the dialog is open.
    connect(
        &m_database, &Database::accountChanged, m_dialog.get(), [paths = m_paths, dialog = m_dialog.get()] {
            const auto summary = summarizeAccounts(paths);
            dialog->setSignedOutAccounts(summary ? summary->signedOutAccounts : QList<SignedOutAccount>());
        });
    m_dialog->open();
    if (!current.isLocalOnly() && account.isLocalOnly())
        m_dialog->showSwitchHint(current.username);
}

void SignInController::createDialog(const Account &account, bool hasLocalEntries)
{
    auto *dialog = new SignInDialog(account, hasLocalEntries, &m_window);
    m_dialog.reset(dialog);
    connect(dialog, &SignInDialog::signInRequested, this,
            [this](const QString &server, const QString &username, const QString &password, bool allowsFile) {
                watch(m_database.internals().accounts().signIn(
                    {server, username, password, allowsFile, m_dialog->invitation().key}));
            });
    connect(dialog, &SignInDialog::signUpRequested, this,
            [this](const QString &server, const QString &username, const QString &password,
                   const QString &displayName, bool allowsFile) {
                const Invitation invitation = m_dialog->invitation();
                watch(m_database.internals().accounts().signUp(
                          {server, username, password, allowsFile, m_dialog->invitation().key}, displayName,
                          invitation.code),
                      !invitation.isPasswordReset());
            });
    connect(dialog, &SignInDialog::serverChangeRequested, this,
            [this](const QString &accountId, const QString &server, const QString &username,
                   const QString &password, bool allowsFile) {
                watch(m_database.internals().accounts().changeServer(
                    {server, username, password, allowsFile, m_dialog->invitation().key}, accountId));
            });
    connect(dialog, &SignInDialog::removeDataRequested, &m_accounts, &AccountController::removeData);
    connect(dialog, &QDialog::rejected, this, [this] {
        if (!m_request.isFinished()) // Otherwise, Qt 6.4 would write to the freed continuation.
            m_request.cancel();
    });
}

void SignInController::watch(const AccountFuture<SignInResult> &future, bool isSignUp)
{
    m_request = future;
    whenFinished(future, this, [this, isSignUp](const AccountResult<SignInResult> &result) {
        if (result)
            finish(*result, isSignUp);
        else
            showError(result.error());
    });
}

void SignInController::showError(const AccountError &error)
{
    if (error.untrustedCertificate)
        askAboutCertificate(*error.untrustedCertificate);
    const FormError formError = toFormError(error);
    if (m_dialog)
        m_dialog->showError(formError.text, formError.field);
    else
        m_window.message().showError(formError.text);
}

void SignInController::finish(const SignInResult &result, bool isSignUp)
{
    if (result.outcome == SignInResult::Outcome::ServerMoved) {
        if (m_dialog)
            m_dialog->offerServerChange(result.previous);
    } else if (result.outcome == SignInResult::Outcome::DifferentAccount) {
        if (m_dialog)
            m_dialog->showError(
                tr("This server has a different account, so the address was not changed. If the server "
                   "lost its database, sign in with Account > Switch Account to upload your entries."));
    } else {
        m_window.message().clear();
        if (m_dialog)
            m_dialog->accept();
        m_accounts.finishSignIn(result, isSignUp);
    }
}

/// Asks whether to trust \p certificate. If the user agrees while the dialog is open, the sign-in is retried.
void SignInController::askAboutCertificate(const ServerCertificate &certificate)
{
    QWidget *dialogParent = m_dialog ? static_cast<QWidget *>(m_dialog.get()) : &m_window;
    const auto retry = [this](const Result<void> &trusted) {
        if (!trusted && m_dialog)
            m_dialog->showError(toFormError(trusted.error()).text);
        else if (!trusted)
            m_window.message().showError(trusted.error());
        else if (m_dialog)
            m_dialog->submit();
    };
    AccountManager &accounts = m_database.internals().accounts();
    openCertificatePrompt(
        dialogParent, certificate,
        [&accounts, certificate, retry] { retry(accounts.trustCertificate(certificate)); },
        [&accounts, certificate, retry](const QString &path) {
            retry(accounts.trustAuthority(certificate.server, path));
        });
}

} // namespace daybook
