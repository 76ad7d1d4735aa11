#pragma once

#include "app/controllers/controllercontext.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class AccountController;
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
    SignOutController(const ControllerContext &context, AccountController &accounts);

private:
    void openDialog();
    void updateDialog(ViewState state);
    void showError(const Error &error);

    const ControllerContext &m_context;
    AccountController &m_accounts;
    DialogPointer<SignOutDialog> m_dialog;
};

} // namespace daybook
