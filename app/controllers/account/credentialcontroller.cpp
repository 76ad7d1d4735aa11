#include "app/controllers/account/credentialcontroller.h"

#include "app/controllers/account/accountcontroller.h"
#include "app/controllers/account/accounterrortext.h"
#include "app/jobs/whenfinished.h"
#include "app/profile/accountselector.h"
#include "ui/account/addcomputerdialog.h"
#include "ui/account/addphonedialog.h"
#include "ui/account/changepassworddialog.h"
#include "ui/account/credentialsdialog.h"
#include "ui/account/deleteaccountdialog.h"
#include "ui/account/newtokendialog.h"
#include "ui/account/tokensecretdialog.h"
#include "ui/mainwindow/leaveconfirmation.h"
#include "ui/widgets/prompts.h"

#include <DaybookSync/Revocation>

#include <QAction>
#include <QMessageBox>

namespace daybook {

using namespace Qt::StringLiterals;

CredentialController::CredentialController(const ControllerContext &context, const Clock &clock,
                                           AccountController &accounts)
    : m_context(context),
      m_clock(clock),
      m_management(context.database),
      m_accounts(accounts)
{
    connect(context.actions.addComputer, &QAction::triggered, this, [this, &context] {
        if (checkAccount(*context.actions.signIn))
            openDialog(new AddComputerDialog(currentLink(), &m_context.window));
    });
    connect(context.actions.addPhone, &QAction::triggered, this, [this, &context] {
        if (checkAccount(*context.actions.signIn))
            openAddPhoneDialog();
    });
    connect(context.actions.changePassword, &QAction::triggered, this,
            &CredentialController::openPasswordDialog);
    connect(context.actions.credentials, &QAction::triggered, this,
            &CredentialController::openCredentialsDialog);
    connect(context.actions.deleteAccount, &QAction::triggered, this, [this] {
        m_context.window.leaveConfirmation().confirm(tr("Deleting the account signs you out. Continue?"),
                                                     tr("C&ontinue"), [this] { openDeletionDialog(); });
    });
}

/// Opens \p dialog. Deletes it when it is closed, or together with this controller.
void CredentialController::openDialog(QDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    m_dialogs.add(dialog);
    dialog->open();
}

/// Calls \p function of the AccountManagement with \p arguments, and later \p onSuccess or \p onError. In
/// offline mode, only calls \p onError.
template<typename Handler, typename T, typename... Parameters, typename... Arguments>
void CredentialController::request(const Handler &onSuccess, const ErrorHandler &onError,
                                   QFuture<AccountResult<T>> (AccountManagement::*function)(Parameters...),
                                   const Arguments &...arguments)
{
    if (m_context.database.isWorkingOffline())
        return onError(Error{ErrorKind::Network, {}, workingOfflineCode});
    whenFinished((m_management.*function)(arguments...), this,
                 [onSuccess, onError](const AccountResult<T> &result) {
                     if (!result)
                         onError(result.error());
                     else if constexpr (std::is_void_v<T>)
                         onSuccess();
                     else
                         onSuccess(*result);
                 });
}

void CredentialController::openPasswordDialog()
{
    m_passwordDialog = new ChangePasswordDialog(&m_context.window);
    connect(m_passwordDialog, &ChangePasswordDialog::changeRequested, this,
            &CredentialController::changePassword);
    openDialog(m_passwordDialog);
    const auto showNotice = [dialog = m_passwordDialog](const QList<Credential> &devices,
                                                        const QList<Credential> &tokens) {
        if (dialog)
            dialog->setRevocationNotice(revocationNotice(affectedByPasswordChange(devices + tokens).revoked));
    };
    requestCredentials(showNotice, [](const AccountError &) {}); // The dialog also states the general rule.
}

void CredentialController::changePassword(const QString &currentPassword, const QString &newPassword)
{
    const auto onSuccess = [this, dialog = m_passwordDialog] {
        if (dialog)
            dialog->accept();
        m_context.message.showSuccess(
            tr("Your password was changed, and your other devices were signed out."));
        completeRevocation(affectedByPasswordChange);
    };
    const auto onError = [this, dialog = m_passwordDialog](const AccountError &error) {
        FormError formError = toFormError(error);
        if (error.reason == AccountError::Reason::WrongPassword)
            formError = {tr("The current password is incorrect."), FormError::Field::CurrentPassword};
        else if (error.code == clientcode::noReply)
            formError = {tr("The server did not respond, so the password may or may not have been changed. "
                            "Try again with the same passwords.")};
        if (dialog)
            dialog->showError(formError);
        else
            m_context.message.showWarning(
                tr("The password change was not confirmed. %1").arg(formError.text));
    };
    request(onSuccess, onError, &AccountManagement::changePassword, currentPassword, newPassword);
}

void CredentialController::openDeletionDialog()
{
    if (!m_accounts.prepareAccountChange())
        return;
    m_deletionDialog = new DeleteAccountDialog(m_context.database.internals().account(), &m_context.window);
    connect(m_deletionDialog, &DeleteAccountDialog::deletionRequested, this,
            &CredentialController::deleteAccount);
    openDialog(m_deletionDialog);
}

void CredentialController::deleteAccount(const QString &password)
{
    // Signing out destroys this controller.
    const auto onSuccess = [&database = m_context.database, &message = m_context.message,
                            dialog = m_deletionDialog] {
        if (dialog)
            dialog->accept();
        const Result<void> signedOut = database.internals().signOut();
        message.showSuccess(tr("The account was deleted. To export or remove the copy on this device, choose "
                               "Account > Sign In."));
        if (!signedOut)
            message.showError(signedOut.error());
    };
    const auto onError = [this, dialog = m_deletionDialog](const AccountError &error) {
        QString text = toFormError(error).text;
        if (error.reason == AccountError::Reason::WrongPassword)
            text = tr("The current password is incorrect.");
        else if (error.reason == AccountError::Reason::SessionEnded || error.code == clientcode::noReply)
            text = tr("The server did not confirm the deletion. Sign in if asked, and try again. If your "
                      "password is no longer accepted, the account may already be deleted.");
        if (dialog)
            dialog->showError(text);
        else
            m_context.message.showWarning(text);
    };
    request(onSuccess, onError, &AccountManagement::deleteAccount, password);
}

void CredentialController::openCredentialsDialog()
{
    m_credentialsDialog = new CredentialsDialog(m_clock, &m_context.window);
    connect(m_credentialsDialog, &CredentialsDialog::refreshRequested, this,
            &CredentialController::loadCredentials);
    connect(m_credentialsDialog, &CredentialsDialog::revokeRequested, this,
            [this](const Credential &credential) { revoke({credential}); });
    connect(m_credentialsDialog, &CredentialsDialog::newTokenRequested, this,
            &CredentialController::openNewTokenDialog);
    openDialog(m_credentialsDialog);
    loadCredentials();
}

void CredentialController::loadCredentials()
{
    if (!m_credentialsDialog)
        return;
    m_credentialsDialog->showBusy();
    const auto onError = [dialog = m_credentialsDialog](const AccountError &error) {
        if (dialog)
            dialog->showError(toFormError(error).text);
    };
    const auto onSuccess = [dialog = m_credentialsDialog](const QList<Credential> &devices,
                                                          const QList<Credential> &tokens) {
        if (dialog)
            dialog->setCredentials(devices, tokens);
    };
    requestCredentials(onSuccess, onError);
}

void CredentialController::requestCredentials(const ListHandler &onSuccess, const ErrorHandler &onError)
{
    const auto loadTokens = [this, onSuccess, onError](const QList<Credential> &devices) {
        const auto onListed = [onSuccess, devices](const QList<Credential> &tokens) {
            onSuccess(devices, tokens);
        };
        request(onListed, onError, &AccountManagement::apiTokens);
    };
    request(loadTokens, onError, &AccountManagement::devices);
}

/// Reloads the credentials after a sign-out or a password change, and offers to revoke the exposed tokens.
///
/// If the device has signed itself out in the meantime, its phones and read-only tokens are still valid. The
/// user has confirmed their revocation, so this function revokes them.
void CredentialController::completeRevocation(const CredentialFilter &selectAffected)
{
    const auto onSuccess = [this, selectAffected](const QList<Credential> &devices,
                                                  const QList<Credential> &tokens) {
        if (m_credentialsDialog)
            m_credentialsDialog->setCredentials(devices, tokens);
        const AffectedCredentials affected = selectAffected(devices + tokens);
        if (!affected.revoked.isEmpty())
            revoke(affected.revoked);
        if (affected.exposed.isEmpty())
            return;
        const QMessageBox *box = openTokenRevocationOffer(
            affected.exposed, [this, affected] { revoke(affected.exposed); }, dialogParent());
        connect(this, &QObject::destroyed, box, &QDialog::reject);
    };
    requestCredentials(onSuccess, [this](const AccountError &error) {
        showAccessWarning(tr("The API tokens of signed-out devices could not be checked. Review them in "
                             "Account > Devices and API Tokens. %1")
                              .arg(toFormError(error).text));
    });
}

/// Revokes one device, or one or more phones and API tokens in order. Stops at the first error.
void CredentialController::revoke(const QList<Credential> &credentials)
{
    if (m_credentialsDialog)
        m_credentialsDialog->showBusy();
    const Credential &credential = credentials.first();
    const auto onSuccess = [this, credential, remaining = credentials.mid(1)] {
        if (m_credentialsDialog)
            m_credentialsDialog->showRevoked(credential);
        if (credential.scope == AccessScope::Device)
            completeRevocation(
                [id = credential.id](const QList<Credential> &all) { return affectedBySignOut(all, id); });
        else if (!remaining.isEmpty())
            revoke(remaining);
        else if (m_credentialsDialog)
            loadCredentials();
        else if (credential.isApiToken())
            m_context.message.showSuccess(tr("The API tokens were revoked."));
    };
    const auto onError = [this, onSuccess](const AccountError &error) {
        if (error.kind == ErrorKind::NotFound) // Another device or an earlier attempt has revoked it.
            onSuccess();
        else
            showAccessWarning(tr("The device or API token may still have access to your account. %1")
                                  .arg(toFormError(error).text));
    };
    if (credential.isApiToken())
        request(onSuccess, onError, &AccountManagement::revokeApiToken, credential.id);
    else
        request(onSuccess, onError, &AccountManagement::signOutDevice, credential.id);
}

void CredentialController::showAccessWarning(const QString &text)
{
    if (m_credentialsDialog)
        m_credentialsDialog->showError(text);
    else
        m_context.message.showWarning(text);
}

QWidget *CredentialController::dialogParent() const
{
    return m_credentialsDialog ? static_cast<QWidget *>(m_credentialsDialog) : &m_context.window;
}

void CredentialController::openNewTokenDialog()
{
    m_newTokenDialog = new NewTokenDialog(m_credentialsDialog);
    connect(m_newTokenDialog, &NewTokenDialog::createRequested, this, &CredentialController::createToken);
    openDialog(m_newTokenDialog);
}

void CredentialController::createToken(const QString &name, AccessScope scope)
{
    const auto onSuccess = [this, dialog = m_newTokenDialog](const NewApiToken &token) {
        if (dialog)
            dialog->accept();
        loadCredentials();
        showToken(token);
    };
    const auto onError = [this, dialog = m_newTokenDialog](const AccountError &error) {
        FormError formError = toFormError(error);
        if (error.code == clientcode::noReply) {
            formError = {tr("The server did not respond. If the token appears in the list, revoke it and "
                            "create it again.")};
            loadCredentials();
        }
        if (dialog)
            dialog->showError(formError);
    };
    request(onSuccess, onError, &AccountManagement::createApiToken, name, scope);
}

void CredentialController::showToken(const NewApiToken &token)
{
    const QString command =
        exampleTokenCommand(currentLink(), token.credential.scope, token.secret, CommandLayout::Wrapped);
    openDialog(new TokenSecretDialog(token, command, dialogParent()));
}

Invitation CredentialController::currentLink() const
{
    return computerLink(m_context.database.internals().accounts(), m_context.database.internals().account());
}

/// Returns true if there is an account. Otherwise, explains how to get one, and offers \p signIn.
bool CredentialController::checkAccount(QAction &signIn)
{
    if (!m_context.database.internals().account().isLocalOnly())
        return true;
    openConfirmation(
        &m_context.window, tr("Other computers and phones need an account on a Daybook server."),
        tr("To start your own server, run “daybook-server serve --home” on a Linux computer in your network. "
           "Then sign in with the link that it prints."),
        tr("&Sign In…"), [&signIn] { signIn.trigger(); });
    return false;
}

void CredentialController::openAddPhoneDialog()
{
    const Result<TrackerList> trackers = m_context.store.trackers();
    if (!trackers)
        return m_context.message.showWarning(toFormError(trackers.error()).text);
    m_addPhoneDialog = new AddPhoneDialog(trackers->ordered(), &m_context.window);
    connect(m_addPhoneDialog, &AddPhoneDialog::pairingRequested, this, &CredentialController::createPairing);
    openDialog(m_addPhoneDialog);
}

void CredentialController::createPairing(const QString &name, const QStringList &grants)
{
    const auto onSuccess = [this, dialog = m_addPhoneDialog](const Pairing &pairing) {
        if (dialog)
            dialog->showPairing(
                pairing,
                !m_context.database.internals().accounts().trustedKey(pairing.pageAddress).isEmpty());
        waitForPhone(dialog, pairing.credentialId, m_clock.now() + pairing.expiresIn);
    };
    const auto onError = [dialog = m_addPhoneDialog](const AccountError &error) {
        if (!dialog)
            return;
        if (error.code == "NOT_FOUND"_L1)
            dialog->showError(
                tr("This server does not support phones. Ask its administrator to upgrade it."));
        else
            dialog->showError(toFormError(error).text);
    };
    request(onSuccess, onError, &AccountManagement::createPairing, name, grants);
}

/// Polls the device list while \p dialog shows a valid code, and closes it when the phone \p id is listed.
void CredentialController::waitForPhone(const QPointer<AddPhoneDialog> &dialog, const QString &id,
                                        Instant expiresAt)
{
    if (!dialog || m_clock.now() > expiresAt)
        return;
    const auto onListed = [=, this](const QList<Credential> &devices) {
        if (!dialog || std::ranges::find(devices, id, &Credential::id) == devices.end())
            return waitForPhone(dialog, id, expiresAt);
        dialog->accept();
        m_context.message.showSuccess(tr("The phone is connected."));
    };
    constexpr std::chrono::seconds pollInterval(2);
    QTimer::singleShot(pollInterval, this, [this, onListed] {
        request(
            onListed, [onListed](const AccountError &) { onListed({}); }, &AccountManagement::devices);
    });
}

} // namespace daybook
