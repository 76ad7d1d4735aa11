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
    connect(&m_window, &MainWindow::factsRequested, this, &Application::showFacts);
    connect(&m_window, &MainWindow::keptWorkRequested, this, [this] {
        if (const auto left = leftHere(m_folder)) {
            m_window.setKeptWork(left->kept);
            m_window.setLatestAccount(left->latest);
        }
    });
    connect(&m_sessions, &SessionController::signedIn, this, [this] {
        m_window.signedIn();
        tellWhatWaits();
    });

    connect(&m_window, &MainWindow::removeUnsyncedRequested, this, [this](const QString &exportPath) {
        m_leaving = m_handover.exportUnsynced(m_sessions.session()->account().id, exportPath);
    });
    connect(&m_handover, &HandoverWork::exported, this,
            [this](int request, AccountId account, const QList<Entry> &unsynced, bool isWritten) {
                if (m_leaving != request) // something failed, and the person chooses anew
                    return;
                m_leaving.reset();
                // Another program may have changed who it is.
                if (account == m_sessions.session()->account().id)
                    m_sessions.signOut();
                if (account != m_sessions.session()->account().id) // else signing out has failed
                    m_handover.giveUp(account, unsynced, isWritten);
            });
    connect(&m_handover, &HandoverWork::notGivenUp, this, [this](const Error &error) { tell(error); });
    connect(&m_handover, &HandoverWork::failed, this, &Application::leavingFailed);

    connect(&m_window, &MainWindow::adoptLocalEntriesRequested, this, [this] {
        m_sessions.session()->store().takeHistory(); // nobody means what was done before that
        m_handover.adoptLocalEntries(m_sessions.session()->account().id);
    });
    connect(&m_window, &MainWindow::keepLocalEntriesApartRequested, this,
            [this] { m_preferences.setEntriesKeptApart(m_localEntries); });
    connect(&m_handover, &HandoverWork::adopted, this, [this] {
        readAnew();
        showLeftHere();
    });
}

void Application::leavingFailed(const Error &error)
{
    m_leaving.reset();
    m_window.signOutFailed(error);
}

/// Once after each sign-in, also with another program; not of entries that were to be left alone.
void Application::tellWhatWaits()
{
    const Account &account = m_sessions.session()->account();
    if (account.isLocalOnly())
        return;
    if (m_localEntries > m_preferences.entriesKeptApart())
        m_window.askAboutLocalEntries(m_localEntries);
    const AccountChoice namesake{account.username, account.serverOrigin, {}};
    if (const auto left = leftHere(m_folder))
        for (const KeptWork &work : left->kept)
            if (work.isReplaced && namesake.fits(work.account))
                m_window.tellOfEarlierAccount(work);
}

} // namespace daybook
