#include "app/accountcontroller.h"

#include "app/accounterrortext.h"
#include "app/preferences.h"
#include "app/sessioncontroller.h"
#include "ui/mainwindow/mainwindow.h"

namespace daybook {

AccountController::AccountController(ProfilePaths paths, Preferences &preferences,
                                     SessionController &sessions, MainWindow &window, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_preferences(preferences),
      m_sessions(sessions),
      m_window(window),
      m_transfer(m_paths),
      m_removal(m_paths, sessions, window)
{
    connectSignIn();
    connectSignOut();
    connectLocalEntries();
}

void AccountController::startMaintenance()
{
    m_removal.resume();
    m_transfer.purgeExpiredData();
    warnAboutPreviousAddress();
}

void AccountController::reload()
{
    const AccountId previous = account().id;
    if (const auto reloaded = m_sessions.reloadCurrent(); !reloaded)
        Q_EMIT failed(reloaded.error());
    if (account().id != previous)
        promptAboutLocalData();
    else if (m_localEntryCount > 0)
        updateLocalEntryCount();
}

void AccountController::updateLocalEntryCount()
{
    m_localEntryCount = 0;
    m_hasReplacedEntries = false;
    m_signedOutAccounts.clear();
    // Counting can be slow, and without an account there is nowhere to move the entries.
    if (!account().isLocalOnly()) {
        if (const auto summary = profileSummary(m_paths)) {
            m_localEntryCount = summary->localEntryCount;
            m_hasReplacedEntries = summary->hasReplacedEntries;
            m_signedOutAccounts = summary->signedOutAccounts;
            // Some entries that the user declined to move no longer exist. Lower the stored count, so that
            // new local entries cause a prompt.
            if (m_localEntryCount < m_preferences.declinedLocalEntryCount())
                m_preferences.setDeclinedLocalEntryCount(m_localEntryCount);
        }
    }
    Q_EMIT localEntryCountUpdated();
}

void AccountController::connectSignIn()
{
    connect(&m_window, &MainWindow::signUpRequested, this, [this] { m_isSignUp = true; });
    connect(&m_window, &MainWindow::signInRequested, this, [this] { m_isSignUp = false; });
    connect(&m_window, &MainWindow::serverChangeRequested, this, [this] { m_isSignUp = false; });
    connect(&m_window, &MainWindow::signInRequested, &m_sessions, &SessionController::signIn);
    connect(&m_window, &MainWindow::signUpRequested, &m_sessions, &SessionController::signUp);
    connect(&m_window, &MainWindow::signInCanceled, &m_sessions, &SessionController::cancelSignIn);
    connect(&m_window, &MainWindow::trustRequested, &m_sessions, &SessionController::trust);
    connect(&m_window, &MainWindow::signedOutAccountsRequested, this, [this] {
        if (const auto summary = profileSummary(m_paths)) {
            m_window.setSignedOutAccounts(summary->signedOutAccounts);
            m_window.setLastAccount(summary->lastAccount);
        }
    });
    connect(&m_sessions, &SessionController::certificateUntrusted, &m_window,
            &MainWindow::askAboutCertificate);
    connect(&m_sessions, &SessionController::signInFailed, this,
            [this](const AccountError &error) { m_window.signInFailed(toFormError(error)); });
    connect(&m_sessions, &SessionController::signedIn, this, [this] {
        m_window.signedIn();
        promptAboutLocalData(m_isSignUp);
    });
    connect(&m_sessions, &SessionController::accountAdded, this, &AccountController::offerToReplaceAccounts);
    connect(&m_window, &MainWindow::serverChangeRequested, &m_sessions, &SessionController::changeServer);
    connect(&m_sessions, &SessionController::serverChangeOffered, &m_window, &MainWindow::offerServerChange);
    connect(&m_sessions, &SessionController::differentAccountReported, &m_window,
            &MainWindow::showDifferentAccountError);
    connect(&m_sessions, &SessionController::serverChanged, this,
            [this](const ServerChange &change, bool arePreviousTokensRemoved) {
                m_window.showServerChanged(change.account.serverOrigin, arePreviousTokensRemoved);
                if (change.duplicate)
                    moveLocalEntries(change.duplicate);
            });
}

void AccountController::connectSignOut()
{
    connect(&m_window, &MainWindow::signOutRequested, &m_sessions, &SessionController::signOut);
    connect(&m_window, &MainWindow::removeDataRequested, &m_removal, &DataRemovalController::remove);
    connect(&m_removal, &DataRemovalController::removalEnded, this,
            &AccountController::updateLocalEntryCount);
    connect(&m_window, &MainWindow::discardUnsyncedRequested, this,
            [this](const QString &exportPath) { m_transfer.exportUnsynced(account().id, exportPath); });
    connect(&m_sessions, &SessionController::tokenRemovalFailed, &m_window,
            &MainWindow::showTokenRemovalWarning);
    connect(&m_sessions, &SessionController::revocationFailed, &m_window, &MainWindow::showRevocationWarning);
    connect(&m_sessions, &SessionController::failed, this, &AccountController::handleSignOutError);
    connect(&m_transfer, &AccountTransferJob::exported, this, &AccountController::signOutAndDiscard);
    connect(&m_transfer, &AccountTransferJob::failed, this, &AccountController::handleSignOutError);
    connect(&m_transfer, &AccountTransferJob::discardFailed, this, &AccountController::failed);
}

void AccountController::connectLocalEntries()
{
    connect(&m_window, &MainWindow::moveLocalEntriesRequested, this, [this] { moveLocalEntries(); });
    connect(&m_window, &MainWindow::replaceAccountRequested, this, [this](AccountId source) {
        if (const auto marked = markReplaced(m_paths, source, account().id); !marked)
            Q_EMIT failed(marked.error());
        else
            moveLocalEntries(source);
    });
    connect(&m_window, &MainWindow::keepLocalEntriesRequested, this,
            [this] { m_preferences.setDeclinedLocalEntryCount(m_localEntryCount); });
    connect(&m_sessions, &SessionController::sessionAboutToClose, &m_transfer,
            &AccountTransferJob::cancelMove);
    connect(&m_transfer, &AccountTransferJob::entriesMoved, this, [this] {
        Q_EMIT entriesMoved();
        updateLocalEntryCount();
    });
}

/// Signs out first, so that the sync service cannot send the changes while they are being discarded.
void AccountController::signOutAndDiscard(AccountId id, const QList<Record> &unsynced, bool isExported)
{
    if (account().id == id) // Another process may have switched accounts during the export.
        m_sessions.signOut();
    if (account().id != id) // Keep the changes if signing out failed.
        m_transfer.discardUnsynced(id, unsynced, isExported);
}

/// Shows \p error and cancels a pending export, because the sign-out dialog lets the user choose again.
void AccountController::handleSignOutError(const Error &error)
{
    m_transfer.cancelExport();
    m_window.signOutFailed(error);
}

/// Offers to move new local entries into the account, and warns if an earlier account with the same username
/// and server left entries. Called once after each sign-in.
void AccountController::promptAboutLocalData(bool isNewAccount)
{
    if (account().isLocalOnly())
        return;
    if (m_localEntryCount > m_preferences.declinedLocalEntryCount())
        m_window.askAboutLocalEntries(m_localEntryCount, isNewAccount);
    for (const SignedOutAccountSummary &summary : std::as_const(m_signedOutAccounts)) {
        if (summary.isReplaced && !summary.transferCommand.isEmpty())
            m_window.showOrphanedAccountWarning(summary);
    }
    warnAboutPreviousAddress();
}

/// Handles accounts with the username of the new current account at other addresses, whose server may have
/// lost its database. A username does not prove identity, so only the \p previous account, which was still
/// signed in, is offered for upload.
void AccountController::offerToReplaceAccounts(AccountId previous)
{
    for (const SignedOutAccountSummary &summary : std::as_const(m_signedOutAccounts)) {
        if (summary.transferCommand.isEmpty())
            continue;
        if (summary.account.id == previous)
            m_window.askAboutReplacedAccount(summary);
        else
            m_window.showOrphanedAccountWarning(summary);
    }
}

/// Warns about unsynced changes that an older release left behind when the user signed in at a new address.
void AccountController::warnAboutPreviousAddress()
{
    for (const SignedOutAccountSummary &summary : std::as_const(m_signedOutAccounts)) {
        if (summary.account.serverAccountId == account().serverAccountId && summary.unsyncedCount > 0)
            m_window.showPreviousAddressWarning(summary);
    }
}

void AccountController::moveLocalEntries(std::optional<AccountId> onlySource)
{
    // The move cannot be undone. Clear the undo history, or Undo would revert an earlier edit instead.
    m_sessions.session()->store().takeUndoHistory();
    m_transfer.moveLocalEntries(account().id, onlySource);
}

const Account &AccountController::account() const { return m_sessions.session()->account(); }

} // namespace daybook
