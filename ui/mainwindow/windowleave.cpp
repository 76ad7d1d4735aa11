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
            "Many entries are still being changed. Those not reached yet stay as they are.");
    warnings << importExport->pendingWorkWarning();
    if (discardsInput &&
        (quickEntry->hasUnsavedChanges() || (dialogs->editor() && dialogs->editor()->hasUnsavedChanges())))
        warnings << MainWindow::tr("What you have typed is not saved yet.");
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
    confirmLeave(MainWindow::tr("Sign in now?"), MainWindow::tr("Sign &in"), open,
                 !isLocalOnly); // it may be another one
}

/// What can still be sent is, as long as the person decides.
void WindowParts::signOut()
{
    confirmLeave(MainWindow::tr("Sign out now?"), MainWindow::tr("Sign &out"), [this] {
        Q_EMIT window->viewStateRequested();
        if (!viewState.isQueueKnown) {
            message->showError(
                MainWindow::tr("It cannot be read whether everything is synced, so you stay signed in. "
                               "Diagnostics, in the menu Sync, can check the data file."));
            return;
        }
        if (viewState.queue.unfinished() == 0) {
            const auto requestSignOut = [this] { Q_EMIT window->signOutRequested(); };
            if (viewState.connection == ViewState::Connection::Online)
                requestSignOut();
            else
                dialogs->confirm(MainWindow::tr("Sign out now?"),
                                 MainWindow::tr("Signing in again needs a connection to the server. You will "
                                                "not see the entries of this account until then."),
                                 MainWindow::tr("Sign &out"), requestSignOut);
            return;
        }
        dialogs->openSignOut(viewState);
        Q_EMIT window->viewStateRequested(); // with what is counted only now
        Q_EMIT window->syncNowRequested();
    });
}

} // namespace daybook
