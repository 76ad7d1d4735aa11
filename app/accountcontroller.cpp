#include "app/accountcontroller.h"

#include "app/accounterrortext.h"
#include "app/jobs/whenfinished.h"
#include "app/preferences.h"
#include "app/profile/accountregistry.h"
#include "sync/client/database.h"
#include "ui/mainwindow/mainwindow.h"

namespace daybook {

AccountController::AccountController(ProfilePaths paths, Preferences &preferences, Database &database,
                                     MainWindow &window, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_preferences(preferences),
      m_database(database),
      m_window(window),
      m_transfer(m_paths),
      m_removal(m_paths, database, window)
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
    if (const auto reloaded = m_database.reload(); !reloaded)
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
    connect(&m_window, &MainWindow::signInRequested, this,
            [this](const QString &server, const QString &username, const QString &password, bool allowsFile) {
                watchSignIn(m_database.accounts().signIn({server, username, password, allowsFile}));
            });
    connect(&m_window, &MainWindow::signUpRequested, this,
            [this](const QString &server, const QString &username, const QString &password,
                   const QString &displayName, bool allowsFile) {
                watchSignIn(
                    m_database.accounts().signUp({server, username, password, allowsFile}, displayName),
                    true);
            });
    connect(&m_window, &MainWindow::serverChangeRequested, this,
            [this](const QString &accountId, const QString &server, const QString &username,
                   const QString &password, bool allowsFile) {
                watchSignIn(
                    m_database.accounts().changeServer({server, username, password, allowsFile}, accountId));
            });
    connect(&m_window, &MainWindow::signInCanceled, this, [this] { m_signIn.cancel(); });
    connect(&m_window, &MainWindow::trustRequested, this, [this](const ServerCertificate &certificate) {
        if (const auto trusted = m_database.accounts().trustCertificate(certificate); !trusted)
            Q_EMIT failed(trusted.error());
    });
    connect(&m_window, &MainWindow::signedOutAccountsRequested, this, [this] {
        if (const auto summary = profileSummary(m_paths)) {
            m_window.setSignedOutAccounts(summary->signedOutAccounts);
            m_window.setLastAccount(summary->lastAccount);
        }
    });
}

void AccountController::watchSignIn(const AccountFuture<SignInResult> &future, bool isSignUp)
{
    m_signIn = future;
    whenFinished(future, this, [this, isSignUp](const AccountResult<SignInResult> &result) {
        if (result)
            return finishSignIn(*result, isSignUp);
        const AccountError error = result.error();
        if (error.untrustedCertificate)
            m_window.askAboutCertificate(*error.untrustedCertificate);
        m_window.signInFailed(toFormError(error));
    });
}

void AccountController::finishSignIn(const SignInResult &result, bool isSignUp)
{
    if (result.outcome == SignInResult::Outcome::ServerMoved)
        return m_window.offerServerChange(result.previous);
    if (result.outcome == SignInResult::Outcome::DifferentAccount)
        return m_window.showDifferentAccountError();
    m_window.signedIn();
    promptAboutLocalData(isSignUp);
    if (result.isNew)
        offerToReplaceAccounts(result.previous.id);
    if (result.outcome == SignInResult::Outcome::ServerChanged)
        m_window.showServerChanged(result.account.serverOrigin, result.arePreviousTokensRemoved);
    if (result.duplicate)
        moveLocalEntries(result.duplicate);
}

void AccountController::connectSignOut()
{
    connect(&m_window, &MainWindow::signOutRequested, this, &AccountController::signOut);
    connect(&m_window, &MainWindow::removeDataRequested, &m_removal, &DataRemovalController::remove);
    connect(&m_removal, &DataRemovalController::removalEnded, this,
            &AccountController::updateLocalEntryCount);
    connect(&m_window, &MainWindow::discardUnsyncedRequested, this,
            [this](const QString &exportPath) { m_transfer.exportUnsynced(account().id, exportPath); });
    connect(&m_database.accounts(), &AccountManager::sessionEnded, this, [this](const EndedSession &session) {
        if (!session.removal)
            m_window.showTokenRemovalWarning();
        if (session.hadTokens && !session.isRevoked)
            m_window.showRevocationWarning();
    });
    connect(&m_transfer, &AccountTransferJob::exported, this, &AccountController::signOutAndDiscard);
    connect(&m_transfer, &AccountTransferJob::failed, this, &AccountController::handleSignOutError);
    connect(&m_transfer, &AccountTransferJob::discardFailed, this, &AccountController::failed);
}

void AccountController::connectLocalEntries()
{
    connect(&m_window, &MainWindow::moveLocalEntriesRequested, this, [this] { moveLocalEntries(); });
    connect(&m_window, &MainWindow::replaceAccountRequested, this, [this](AccountId source) {
        if (const auto marked = m_database.accounts().markReplaced(source, account().id); !marked)
            Q_EMIT failed(marked.error());
        else
            moveLocalEntries(source);
    });
    connect(&m_window, &MainWindow::keepLocalEntriesRequested, this,
            [this] { m_preferences.setDeclinedLocalEntryCount(m_localEntryCount); });
    connect(&m_database, &Database::accountAboutToChange, &m_transfer, &AccountTransferJob::cancelMove);
    connect(&m_transfer, &AccountTransferJob::entriesMoved, this, [this] {
        Q_EMIT entriesMoved();
        updateLocalEntryCount();
    });
}

void AccountController::signOut()
{
    if (const auto signedOut = m_database.signOut(); !signedOut)
        handleSignOutError(signedOut.error());
}

/// Signs out first, so that the sync service cannot send the changes while they are being discarded.
void AccountController::signOutAndDiscard(AccountId id, const QList<Record> &unsynced, bool isExported)
{
    if (account().id == id) // Another process may have switched accounts during the export.
        signOut();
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
    m_database.store().takeUndoHistory();
    m_transfer.moveLocalEntries(account().id, onlySource);
}

Account AccountController::account() const { return m_database.account(); }

} // namespace daybook
