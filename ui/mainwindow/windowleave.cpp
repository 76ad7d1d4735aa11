#include "ui/editor/entryeditdialog.h"
#include "ui/editor/quickentrybar.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/dialogcontroller.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/mainwindow/windowparts.h"
#include "ui/widgets/inlinemessage.h"

namespace daybook {

bool WindowParts::confirmLeave(const QString &question, const QString &acceptText,
                               const std::function<void()> &onAccepted, bool discardsInput)
{
    const QString warning = isSessionEnding ? QString() : pendingWorkWarning(discardsInput);
    if (warning.isEmpty()) {
        onAccepted();
        return true;
    }
    window->showAndActivate();
    leaveConfirmation = dialogs->confirm(question, warning, acceptText, onAccepted);
    isWarningOutdated = [this, warning, discardsInput] {
        return pendingWorkWarning(discardsInput) != warning;
    };
    return false;
}

QString WindowParts::pendingWorkWarning(bool discardsInput) const
{
    QStringList warnings;
    if (viewState.isBulkEditRunning)
        warnings << MainWindow::tr(
            "A bulk change is still running. The remaining entries will not be changed.");
    warnings << importExport->pendingWorkWarning();
    if (discardsInput &&
        (quickEntry->hasUnsavedChanges() || (dialogs->editor() && dialogs->editor()->hasUnsavedChanges())))
        warnings << MainWindow::tr("Your input has not been saved.");
    warnings.removeAll(QString());
    return warnings.join(QLatin1Char(' '));
}

void WindowParts::dismissOutdatedConfirmation()
{
    if (leaveConfirmation && isWarningOutdated())
        leaveConfirmation->reject();
}

bool WindowParts::quit()
{
    return confirmLeave(MainWindow::tr("Quit now?"), MainWindow::tr("&Quit"), [this] { window->quit(); });
}

void WindowParts::signIn(const Account &account)
{
    const bool isLocalOnly = viewState.account.isLocalOnly();
    const auto open = [this, account, isLocalOnly] {
        const bool hasEntries = browser->table().model()->rowCount() > 0;
        dialogs->openSignIn(account, isLocalOnly && hasEntries);
    };
    confirmLeave(MainWindow::tr("Sign in now?"), MainWindow::tr("Sign &In"), open,
                 !isLocalOnly); // The user may sign in to another account.
}

void WindowParts::signOut()
{
    confirmLeave(MainWindow::tr("Sign out now?"), MainWindow::tr("Sign &Out"), [this] {
        Q_EMIT window->viewStateRequested();
        if (!viewState.isQueueKnown) {
            message->showError(
                MainWindow::tr("You are still signed in because Daybook could not check for unsynced "
                               "changes. Use Sync > Diagnostics to check the database."));
            return;
        }
        if (viewState.queue.unfinished() == 0) {
            const auto requestSignOut = [this] { Q_EMIT window->signOutRequested(); };
            if (viewState.connection == ViewState::Connection::Online)
                requestSignOut();
            else
                dialogs->confirm(MainWindow::tr("Sign out now?"),
                                 MainWindow::tr("Signing in again requires a connection to the server. You "
                                                "will not see the entries of this account until then."),
                                 MainWindow::tr("Sign &Out"), requestSignOut);
            return;
        }
        dialogs->openSignOut(viewState);
        Q_EMIT window->viewStateRequested(); // The open dialog needs the unacknowledged count.
        Q_EMIT window->syncNowRequested();
    });
}

} // namespace daybook
