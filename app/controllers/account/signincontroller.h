#pragma once

#include "app/profile/profilepaths.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/AccountManager>

#include <QObject>

namespace daybook {

class AccountController;
class Database;
class MainWindow;
class SignInDialog;

/// Carries out Sign In, Switch Account, Change Server Address and Review Certificate.
///
/// The sign-in dialog stays open while the account changes, so this controller does not belong to a
/// Workspace. Lives on the GUI thread.
class SignInController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    SignInController(ProfilePaths paths, Database &database, MainWindow &window, AccountController &accounts);

    /// Opens the dialog with the server and username of \p account, which is empty for another account. Asks
    /// first if changing the account would lose work.
    void signIn(const Account &account);

private:
    void changeServer();
    void createDialog(const Account &account, bool hasLocalEntries);
    void openDialog(const Account &account);
    void watch(const AccountFuture<SignInResult> &future, bool isSignUp = false);
    void showError(const AccountError &error);
    void finish(const SignInResult &result, bool isSignUp);
    void askAboutCertificate(const ServerCertificate &certificate);

    ProfilePaths m_paths;
    Database &m_database;
    MainWindow &m_window;
    AccountController &m_accounts;
    DialogPointer<SignInDialog> m_dialog;
    AccountFuture<SignInResult> m_request; ///< The latest request of the dialog.
};

} // namespace daybook
