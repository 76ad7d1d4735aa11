#include "app/controllers/account/signoutcontroller.h"

#include "app/controllers/account/accountcontroller.h"
#include "ui/account/signoutdialog.h"
#include "ui/mainwindow/leaveconfirmation.h"
#include "ui/presentation/errortext.h"

#include <QAction>

namespace daybook {

SignOutController::SignOutController(const ControllerContext &context, AccountController &accounts)
    : m_context(context),
      m_accounts(accounts)
{
    connect(context.actions.signOut, &QAction::triggered, this, [this] {
        m_context.window.leaveConfirmation().confirm(tr("Sign out now?"), tr("Sign &Out"),
                                                     [this] { openDialog(); });
    });
    connect(&context.session, &AccountSession::viewStateChanged, this, &SignOutController::updateDialog);
    connect(&accounts, &AccountController::signOutFailed, this, &SignOutController::showError);
}

void SignOutController::openDialog()
{
    if (m_dialog || !m_accounts.prepareAccountChange())
        return;
    // The window's status is throttled, so it may be outdated.
    const ViewState state = m_context.session.recentViewState();
    if (!state.isQueueKnown) {
        m_context.message.showError(
            tr("You are still signed in because Daybook could not check for unsynced "
               "changes. Check the database in the Diagnostics tab of the Sync Inspector."));
        return;
    }
    auto *dialog = new SignOutDialog(state, &m_context.window);
    m_dialog.reset(dialog);
    connect(dialog, &SignOutDialog::signOutRequested, &m_accounts, &AccountController::signOut);
    connect(dialog, &SignOutDialog::discardRequested, &m_accounts, &AccountController::discardAndSignOut);
    connect(dialog, &SignOutDialog::removeDataRequested, &m_accounts, &AccountController::removeData);
    dialog->open();
    updateDialog(state);
    if (state.queue.unfinished() > 0)
        m_context.database.syncNow();
}

void SignOutController::updateDialog(ViewState state)
{
    if (!m_dialog)
        return;
    if (const auto count = m_context.store.awaitingResponseCount())
        state.unacknowledgedCount = *count;
    m_dialog->setViewState(state);
}

void SignOutController::showError(const Error &error)
{
    if (!m_dialog)
        m_context.message.showError(error);
    else if (error.kind == ErrorKind::Canceled)
        m_dialog->showError(tr("You are still signed in, and no changes were discarded."));
    else
        m_dialog->showError(errorText(error));
}

} // namespace daybook
