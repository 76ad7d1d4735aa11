#pragma once

#include "app/controllers/controllercontext.h"

#include <DaybookSync/AccountManagement>
#include <DaybookSync/Invitation>

#include <QObjectCleanupHandler>
#include <QPointer>

#include <functional>

class QAction;

namespace daybook {

class AccountController;
class AddPhoneDialog;
class ChangePasswordDialog;
class CredentialsDialog;
class DeleteAccountDialog;
class NewTokenDialog;
struct AffectedCredentials;

/// Carries out Change Password, Delete Account, Add Computer, Add Phone, and Devices and API Tokens by
/// connecting their dialogs to AccountManagement.
///
/// Closing a dialog does not abort its request, because the server may already have executed it. The
/// destructor closes the dialogs and ignores the remaining responses. Lives on the GUI thread.
class CredentialController final : public QObject
{
    Q_OBJECT

public:
    CredentialController(const ControllerContext &context, const Clock &clock, AccountController &accounts);

private:
    using ErrorHandler = std::function<void(const AccountError &)>;
    using ListHandler =
        std::function<void(const QList<Credential> &devices, const QList<Credential> &tokens)>;
    using CredentialFilter = std::function<AffectedCredentials(const QList<Credential> &)>;

    void openDialog(QDialog *dialog);
    void openPasswordDialog();
    void changePassword(const QString &currentPassword, const QString &newPassword);
    void openDeletionDialog();
    void deleteAccount(const QString &password);
    void openCredentialsDialog();
    void loadCredentials();
    void requestCredentials(const ListHandler &onSuccess, const ErrorHandler &onError);
    void completeRevocation(const CredentialFilter &selectAffected);
    void revoke(const QList<Credential> &credentials);
    void showAccessWarning(const QString &text);
    QWidget *dialogParent() const;
    void openNewTokenDialog();
    void createToken(const QString &name, AccessScope scope);
    void showToken(const NewApiToken &token);
    Invitation currentLink() const;
    bool checkAccount(QAction &signIn);
    void openAddPhoneDialog();
    void createPairing(const QString &name, const QStringList &grants);
    void waitForPhone(const QPointer<AddPhoneDialog> &dialog, const QString &id, Instant expiresAt);

    template<typename Handler, typename T, typename... Parameters, typename... Arguments>
    void request(const Handler &onSuccess, const ErrorHandler &onError,
                 QFuture<AccountResult<T>> (AccountManagement::*function)(Parameters...),
                 const Arguments &...arguments);

    const ControllerContext &m_context;
    const Clock &m_clock;
    AccountManagement m_management;
    AccountController &m_accounts;
    QPointer<AddPhoneDialog> m_addPhoneDialog;
    QPointer<ChangePasswordDialog> m_passwordDialog;
    QPointer<CredentialsDialog> m_credentialsDialog;
    QPointer<DeleteAccountDialog> m_deletionDialog;
    QPointer<NewTokenDialog> m_newTokenDialog;
    QObjectCleanupHandler m_dialogs;
};

} // namespace daybook
