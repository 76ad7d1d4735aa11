#pragma once

#include "ui/widgets/dialogpointer.h"

#include <QObject>

namespace daybook {

class AccountController;
class AccountSession;
class MainWindow;
class SignOutDialog;
struct Error;
struct ViewState;

/// Opens the sign-out dialog of one account and keeps it current.
///
/// Signing out destroys this controller, so AccountController carries out the user's choice. Lives on the GUI
/// thread.
class SignOutController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller.
    SignOutController(AccountSession &session, MainWindow &window, AccountController &accounts,
                      QObject *parent = nullptr);

private:
    void openDialog();
    void updateDialog(ViewState state);
    void showError(const Error &error);

    AccountSession &m_session;
    MainWindow &m_window;
    AccountController &m_accounts;
    DialogPointer<SignOutDialog> m_dialog;
};

} // namespace daybook
