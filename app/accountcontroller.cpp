// What the window asks to be done with accounts.

#include "app/application.h"

#include "app/profile/accountselector.h"

namespace daybook {

void Application::connectAccounts()
{
    connect(&m_window, &MainWindow::signInRequested, &m_sessions, &SessionController::signIn);
    connect(&m_window, &MainWindow::trustRequested, &m_sessions, &SessionController::trust);
    connect(&m_window, &MainWindow::signUpRequested, &m_sessions, &SessionController::signUp);
    connect(&m_window, &MainWindow::signInCancelled, &m_sessions, &SessionController::cancelSignIn);
    connect(&m_window, &MainWindow::signOutRequested, &m_sessions, &SessionController::signOut);
    connect(&m_sessions, &SessionController::tokenRemovalFailed, &m_window,
            &MainWindow::showTokenRemovalWarning);
    connect(&m_sessions, &SessionController::revocationFailed, &m_window, &MainWindow::showRevocationWarning);
    connect(&m_window, &MainWindow::viewStateRequested, this, &Application::updateViewState);
    connect(&m_window, &MainWindow::unsyncedAccountsRequested, this, [this] {
        if (const auto summary = profileSummary(m_paths)) {
            m_window.setUnsyncedAccounts(summary->unsyncedAccounts);
            m_window.setLastAccount(summary->lastAccount);
        }
    });
    connect(&m_sessions, &SessionController::signedIn, this, [this] {
        m_window.signedIn();
        offerLocalData();
    });

    connect(&m_window, &MainWindow::discardUnsyncedRequested, this, [this](const QString &exportPath) {
        m_leaving = m_accountTransfer.exportUnsynced(m_sessions.session()->account().id, exportPath);
    });
    connect(&m_accountTransfer, &AccountTransferJob::exported, this,
            [this](int request, AccountId account, const QList<Entry> &unsynced, bool isWritten) {
                if (m_leaving != request) // something failed, and the person chooses anew
                    return;
                m_leaving.reset();
                // Another program may have changed who it is.
                if (account == m_sessions.session()->account().id)
                    m_sessions.signOut();
                if (account != m_sessions.session()->account().id) // else signing out has failed
                    m_accountTransfer.discardUnsynced(account, unsynced, isWritten);
            });
    connect(&m_accountTransfer, &AccountTransferJob::discardFailed, this,
            [this](const Error &error) { showErrorIfFailed(error); });
    connect(&m_accountTransfer, &AccountTransferJob::failed, this, &Application::handleSignOutError);

    connect(&m_window, &MainWindow::moveLocalEntriesRequested, this, [this] {
        m_sessions.session()->store().takeUndoHistory(); // nobody means what was done before that
        m_accountTransfer.adoptLocalEntries(m_sessions.session()->account().id);
    });
    connect(&m_window, &MainWindow::keepLocalEntriesRequested, this,
            [this] { m_preferences.setDeclinedLocalEntryCount(m_localEntryCount); });
    connect(&m_accountTransfer, &AccountTransferJob::adopted, this, [this] {
        reload();
        updateLocalEntryCount();
    });
}

void Application::handleSignOutError(const Error &error)
{
    m_leaving.reset();
    m_window.signOutFailed(error);
}

/// Once after each sign-in, also with another program; not of entries that were to be left alone.
void Application::offerLocalData()
{
    const Account &account = m_sessions.session()->account();
    if (account.isLocalOnly())
        return;
    if (m_localEntryCount > m_preferences.declinedLocalEntryCount())
        m_window.askAboutLocalEntries(m_localEntryCount);
    const AccountSelector sameUser{account.username, account.serverOrigin, {}};
    if (const auto summary = profileSummary(m_paths))
        for (const UnsyncedAccountSummary &unsynced : summary->unsyncedAccounts)
            if (unsynced.isReplaced && sameUser.matches(unsynced.account))
                m_window.showOrphanedAccountWarning(unsynced);
}

} // namespace daybook
