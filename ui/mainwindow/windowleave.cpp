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

bool WindowParts::leave(const QString &question, const QString &yes, const std::function<void()> &then,
                        bool losesTyped)
{
    const QString left = isSessionEnding ? QString() : leftHalfDone(losesTyped);
    if (left.isEmpty()) {
        then();
        return true;
    }
    window->bringUp();
    leaveQuestion = dialogs->confirm(question, left, yes, then);
    isLeftOtherwise = [this, left, losesTyped] { return leftHalfDone(losesTyped) != left; };
    return false;
}

QString WindowParts::leftHalfDone(bool losesTyped) const
{
    QStringList left;
    if (known.isChangingMany)
        left << MainWindow::tr(
            "Many entries are still being changed. Those not reached yet stay as they are.");
    left << files->leftHalfDone();
    if (losesTyped && (quickEntry->isBegun() || (dialogs->editor() && dialogs->editor()->isBegun())))
        left << MainWindow::tr("What you have typed is not saved yet.");
    left.removeAll(QString());
    return left.join(QLatin1Char(' '));
}

void WindowParts::withdrawLeaveQuestion()
{
    if (leaveQuestion && isLeftOtherwise())
        leaveQuestion->reject();
}

bool WindowParts::quit()
{
    return leave(MainWindow::tr("Quit now?"), MainWindow::tr("&Quit"), [this] { window->quit(); });
}

void WindowParts::signIn(const Account &account)
{
    const bool isFirst = known.account.isLocalOnly();
    const auto open = [this, account, isFirst] {
        const bool hasEntries = browser->table().model()->rowCount() > 0;
        dialogs->openSignIn(account, isFirst && hasEntries);
    };
    leave(MainWindow::tr("Sign in now?"), MainWindow::tr("Sign &in"), open,
          !isFirst); // it may be another one
}

/// What can still be sent is, as long as the person decides.
void WindowParts::signOut()
{
    leave(MainWindow::tr("Sign out now?"), MainWindow::tr("Sign &out"), [this] {
        Q_EMIT window->factsRequested();
        if (!known.isQueueKnown) {
            message->show(
                MainWindow::tr("It cannot be read whether everything is synced, so you stay signed in. "
                               "Diagnostics, in the menu Sync, can check the data file."));
            return;
        }
        if (known.queue.unfinished() == 0) {
            const auto requestSignOut = [this] { Q_EMIT window->signOutRequested(); };
            if (known.connection == WindowFacts::Connection::Online)
                requestSignOut();
            else
                dialogs->confirm(MainWindow::tr("Sign out now?"),
                                 MainWindow::tr("Signing in again needs a connection to the server. You will "
                                                "not see the entries of this account until then."),
                                 MainWindow::tr("Sign &out"), requestSignOut);
            return;
        }
        dialogs->openSignOut(known);
        Q_EMIT window->factsRequested(); // with what is counted only now
        Q_EMIT window->syncNowRequested();
    });
}

} // namespace daybook
