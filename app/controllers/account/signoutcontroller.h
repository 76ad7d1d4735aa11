#pragma once

#include "ui/widgets/dialogpointer.h"

#include <QObject>

namespace daybook {

class AccountController;
class AccountSession;
class LeaveConfirmation;
class ResultMessage;
class SignOutDialog;
struct Error;
struct MainWindowActions;
struct ViewState;

/// Opens the sign-out dialog of one account and keeps it current.
///
/// Signing out destroys this controller, so AccountController carries out the user's choice. Lives on the GUI
/// thread.
class SignOutController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    SignOutController(AccountSession &session, const MainWindowActions &actions,
                      LeaveConfirmation &leaveConfirmation, ResultMessage &message, QWidget &window,
                      AccountController &accounts, QObject *parent = nullptr);

private:
    void openDialog();
    void updateDialog(ViewState state);
    void showError(const Error &error);

    AccountSession &m_session;
    LeaveConfirmation &m_leaveConfirmation;
    ResultMessage &m_message;
    QWidget &m_window;
    AccountController &m_accounts;
    DialogPointer<SignOutDialog> m_dialog;
};

} // namespace daybook
