#include "app/controllers/account/accountcontroller.h"

#include "app/controllers/preferences.h"
#include "ui/account/accountprompts.h"
#include "ui/mainwindow/leaveconfirmation.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/widgets/progressdialog.h"
#include "ui/widgets/prompts.h"

#include <DaybookSync/DatabaseInternals>

#include <QAction>

namespace daybook {

AccountController::AccountController(ProfilePaths paths, Preferences &preferences, Database &database,
                                     MainWindow &window)
    : m_paths(std::move(paths)),
      m_preferences(preferences),
      m_database(database),
      m_message(window.message()),
      m_window(window),
      m_transfer(m_paths),
      m_removal(m_paths, database, window)
{
    connectSignOut();
    connectLocalEntries(window.windowActions());
}

void AccountController::startMaintenance()
{
    m_removal.resume();
    m_transfer.purgeExpiredData();
    resumeMove();
}

void AccountController::reload()
{
    const Account previous = account();
    const int inputCount = m_window.leaveConfirmation().unsavedInputCount();
    if (const auto reloaded = m_database.reload(); !reloaded)
        Q_EMIT failed(reloaded.error());
    if (account().id != previous.id)
        promptAboutLocalData();
    else if (hasLocalRecords())
        updateLocalEntryCount();
    // The notice must not reveal the input or the name of the previous account.
    if (account() != previous && m_window.leaveConfirmation().unsavedInputCount() < inputCount)
        m_message.showWarning(tr("Another program changed the account, so the unsaved input was discarded."));
}

void AccountController::updateLocalEntryCount()
{
    m_summary = {};
    // Counting can be slow, and without an account there is nowhere to move the entries.
    if (!account().isLocalOnly()) {
        if (const auto summary = profileSummary(m_paths)) {
            m_summary = *summary;
            // Some entries that the user declined to move no longer exist. Lower the stored count, so that
            // new local entries cause a prompt.
            if (offeredCount() < m_preferences.declinedLocalEntryCount())
                m_preferences.setDeclinedLocalEntryCount(offeredCount());
        }
    }
    Q_EMIT localEntryCountUpdated();
}

void AccountController::finishSignIn(const SignInResult &result, bool isSignUp)
{
    promptAboutLocalData(isSignUp ? DefaultChoice::Move : DefaultChoice::Keep);
    if (result.isNew)
        offerToReplaceAccounts(result.previous.id);
    if (result.outcome == SignInResult::Outcome::ServerChanged) {
        const QString &origin = result.account.serverOrigin;
        if (result.arePreviousTokensRemoved)
            m_message.showSuccess(tr("The server address is now %1.").arg(origin));
        else
            m_message.showError(
                tr("The server address is now %1. The previous session is no longer used, but "
                   "could not be removed from this device.")
                    .arg(origin));
    }
}

void AccountController::connectSignOut()
{
    connect(&m_removal, &DataRemovalController::removalEnded, this,
            &AccountController::updateLocalEntryCount);
    connect(&m_database.internals().accounts(), &AccountManager::sessionEnded, this,
            [this](const EndedSession &session) {
                if (!session.removal)
                    m_message.showWarning(
                        tr("The previous session could not be removed from this device. Check that "
                           "the keychain is unlocked, then restart Daybook to try again."));
                if (session.hadTokens && !session.isRevoked)
                    m_message.showWarning(
                        tr("The server did not confirm the sign-out, so the previous session may still "
                           "be valid. To end it, sign in and choose Account > Devices and API Tokens."));
            });
    connect(&m_transfer, &AccountTransferJob::exported, this, &AccountController::finishDiscard);
    connect(&m_transfer, &AccountTransferJob::failed, this, &AccountController::handleSignOutError);
    connect(&m_transfer, &AccountTransferJob::discardFinished, this, [this](const Result<void> &result) {
        m_signOutProgress.reset();
        showMoveProgress();
        if (!result && result.error().kind == ErrorKind::Canceled)
            m_message.showWarning(
                tr("Discarding was stopped. The remaining changes are synced when you sign in again."));
        else if (!result)
            Q_EMIT failed(result.error());
    });
}

void AccountController::connectLocalEntries(const MainWindowActions &actions)
{
    connect(actions.moveLocalEntries, &QAction::triggered, this,
            [this] { askAboutLocalEntries(DefaultChoice::Move); });
    connect(&m_database, &Database::accountAboutToChange, &m_transfer, &AccountTransferJob::cancelMove);
    connect(&m_transfer, &AccountTransferJob::entriesMoved, this, [this] {
        m_database.internals().reloadRecords();
        if (m_transfer.isMoving())
            return;
        m_moveProgress.reset();
        updateLocalEntryCount();
    });
    connect(&m_transfer, &AccountTransferJob::copiesRemoved, this, [this](qint64 count) {
        m_message.showSuccess(tr("%Ln imported duplicate(s) removed.", nullptr, static_cast<int>(count)));
    });
    connect(&m_transfer, &AccountTransferJob::moveProgressChanged, this, [this](qint64 recordCount) {
        if (m_moveProgress && hasLocalRecords())
            m_moveProgress->setFraction(double(recordCount) / double(m_summary.localRecordCount));
    });
}

bool AccountController::prepareAccountChange()
{
    if (!resumeMove())
        return true;
    m_message.showWarning(
        tr("Entries are still being moved into this account. Try again after the move has finished."));
    return false;
}

void AccountController::signOut()
{
    if (const auto signedOut = m_database.internals().signOut(); !signedOut)
        handleSignOutError(signedOut.error());
}

void AccountController::discardAndSignOut(const QString &exportPath)
{
    m_moveProgress.reset(); // The export cancels the move.
    m_transfer.exportUnsynced(account().id, exportPath);
    showSignOutProgress(tr("Collecting the unsynced changes…"),
                        [this] { handleSignOutError(Progress::canceledError()); });
}

void AccountController::showSignOutProgress(const QString &text, const std::function<void()> &stop)
{
    auto *dialog = new ProgressDialog(m_window.windowTitle(), text, &m_window);
    m_signOutProgress.reset(dialog);
    connect(dialog, &QProgressDialog::canceled, this, stop);
    connect(&m_transfer, &AccountTransferJob::signOutProgressChanged, dialog, &ProgressDialog::setFraction);
}

/// Signs out first, so that the sync service cannot send the changes while they are being discarded.
void AccountController::finishDiscard(AccountId id, const QList<Record> &unsynced)
{
    if (account().id == id) // Another process may have switched accounts during the export.
        signOut();
    if (account().id == id) // Keep the changes if signing out failed.
        return;
    m_transfer.discardUnsynced(id, unsynced);
    showSignOutProgress(tr("Discarding the unsynced changes…"), [this] { m_transfer.cancelDiscard(); });
}

/// Shows \p error and cancels a pending export, because the sign-out dialog lets the user choose again.
void AccountController::handleSignOutError(const Error &error)
{
    m_transfer.cancelExport();
    m_signOutProgress.reset();
    Q_EMIT signOutFailed(error);
}

/// Offers to move new local entries into the account, and warns if an earlier account with the same username
/// and server left entries. Called once after each sign-in.
void AccountController::promptAboutLocalData(DefaultChoice defaultChoice)
{
    if (account().isLocalOnly())
        return;
    if (offeredCount() > m_preferences.declinedLocalEntryCount())
        askAboutLocalEntries(defaultChoice);
    for (const SignedOutAccount &summary : std::as_const(m_summary.signedOutAccounts)) {
        if (summary.isReplaced && !summary.transferCommand.isEmpty())
            warnAboutOrphanedAccount(summary);
    }
}

void AccountController::askAboutLocalEntries(DefaultChoice defaultChoice)
{
    if (resumeMove())
        return;
    const bool movesByDefault = defaultChoice == DefaultChoice::Move;
    openLocalEntriesPrompt(
        &m_window,
        {account().username, m_summary.localEntryCount, m_summary.hasReplacedEntries, movesByDefault},
        [this, sources = m_summary.sources] { Q_EMIT moveConfirmed(sources); },
        [this] { m_preferences.setDeclinedLocalEntryCount(offeredCount()); });
}

/// Handles accounts with the username of the new current account at other addresses, whose server may have
/// lost its database. A username does not prove identity, so only the \p previous account, which was still
/// signed in, is offered for upload.
void AccountController::offerToReplaceAccounts(AccountId previous)
{
    for (const SignedOutAccount &summary : std::as_const(m_summary.signedOutAccounts)) {
        if (summary.transferCommand.isEmpty())
            continue;
        if (summary.account.id == previous)
            askAboutReplacedAccount(summary);
        else
            warnAboutOrphanedAccount(summary);
    }
}

/// Asks whether to upload the entries of the previous account, which the current account may replace.
void AccountController::askAboutReplacedAccount(const SignedOutAccount &summary)
{
    const auto replace = [this, source = summary.account.id] {
        if (const auto marked = m_database.internals().accounts().markReplaced(source, account().id); !marked)
            Q_EMIT failed(marked.error());
        else
            moveLocalEntries({source});
    };
    openConfirmation(&m_window,
                     tr("Does this account replace “%1” at %2?")
                         .arg(summary.account.username, summary.account.serverOrigin),
                     tr("If that server lost its database, you can upload the %Ln entry(s) on this device "
                        "to %1. Otherwise, cancel to keep the accounts separate.",
                        nullptr, static_cast<int>(summary.entryCount))
                         .arg(account().serverOrigin),
                     tr("Upload Entries"), replace);
}

/// Warns that this device has entries or trackers of a signed-out account with the current username.
void AccountController::warnAboutOrphanedAccount(const SignedOutAccount &summary)
{
    m_message.showError(tr("This device has data of an earlier account “%1” at %2. Choose Account > "
                           "Switch Account to see how to upload or export it.")
                            .arg(summary.account.username, summary.account.serverOrigin));
}

void AccountController::moveLocalEntries(const QList<AccountId> &sources)
{
    // The move cannot be undone. Clear the undo history, or Undo would revert an earlier edit instead.
    m_database.internals().store().takeUndoHistory();
    m_transfer.moveLocalEntries(account().id, sources);
    showMoveProgress();
}

/// Resumes an unfinished move of local entries. Returns false if there is none.
bool AccountController::resumeMove()
{
    const auto isUnfinished = m_database.internals().accounts().hasUnfinishedTransfer();
    if (!isUnfinished || !*isUnfinished)
        return false;
    if (const auto localOnly = m_database.internals().accounts().localOnly(); !localOnly)
        Q_EMIT failed(localOnly.error());
    else if (!m_transfer.isMoving())
        moveLocalEntries({localOnly->id});
    return true;
}

/// Shows the progress of a move, unless the move is still queued behind the discard of a sign-out.
void AccountController::showMoveProgress()
{
    if (m_signOutProgress || !m_transfer.isMoving())
        return;
    m_moveProgress.reset(
        new ProgressDialog(m_window.windowTitle(), tr("Moving entries into the account…"), &m_window));
    connect(m_moveProgress.get(), &QProgressDialog::canceled, this, [this] {
        m_transfer.cancelMove();
        m_message.showWarning(tr("The move was paused. To move the remaining entries now, choose Account > "
                                 "Move Local Entries to Account."));
    });
}

/// Returns the count to compare with Preferences::declinedLocalEntryCount(). Trackers and settings count only
/// if there are no entries, so that they are still offered.
qint64 AccountController::offeredCount() const
{
    return m_summary.localEntryCount > 0 ? m_summary.localEntryCount : m_summary.localRecordCount;
}

Account AccountController::account() const { return m_database.internals().account(); }

} // namespace daybook
