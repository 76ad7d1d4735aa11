#pragma once

#include "app/controllers/account/dataremovalcontroller.h"
#include "app/jobs/accounttransferjob.h"
#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/AccountManager>

#include <QObject>

namespace daybook {

class Database;
class MainWindow;
class Preferences;
class ProgressDialog;
class ResultMessage;
struct MainWindowActions;

/// Carries out the work that follows a sign-in or sign-out, and that can continue when the account changes:
/// moving local entries into an account, exporting or discarding unsynced changes, and removing data.
///
/// Local entries are entries that were recorded while no user was signed in, and the entries of a deleted
/// account that the current account replaces. See AccountManager::transferSources(). Lives on the GUI
/// thread.
class AccountController final : public QObject
{
    Q_OBJECT

public:
    /// The default button of the prompt about local entries.
    enum class DefaultChoice { Keep, Move };

    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    AccountController(ProfilePaths paths, Preferences &preferences, Database &database, MainWindow &window);

    /// Starts purging expired data and resuming interrupted moves and account removals in the background.
    void startMaintenance();
    /// Updates the session and the local entry count after another process has signed in, signed out or moved
    /// local entries. Shows a warning if that has discarded unsaved input.
    void reload();
    /// Offers to move the data of earlier accounts into the account of \p result, which has just signed in.
    void finishSignIn(const SignInResult &result, bool isSignUp);

    /// Returns true if the user can leave the account now. If a move of local entries is unfinished, resumes
    /// it in the background, asks the user to wait, and returns false.
    bool prepareAccountChange();
    /// Signs out, and keeps the unsynced changes on this device.
    void signOut();
    /// Exports the unsynced changes to \p exportPath, signs out, and discards the changes.
    void discardAndSignOut(const QString &exportPath);
    /// See DataRemovalController::remove().
    void removeData(const Account &account) { m_removal.remove(account); }
    /// Blocks until a sign-out that is waiting for its export has been carried out.
    ///
    /// Call this before the application exits. Otherwise the next start would send changes that the user has
    /// chosen to discard.
    void finishPendingSignOut() { m_transfer.finishExport(); }

    /// Returns the number of local entries, or 0 if no user is signed in.
    qint64 localEntryCount() const { return m_summary.localEntryCount; }
    /// Returns true if a user is signed in and there are local entries, trackers or settings.
    bool hasLocalRecords() const { return m_summary.localRecordCount > 0; }
    /// Counts the local entries and emits localEntryCountUpdated().
    void updateLocalEntryCount();
    /// Asks whether to move the counted local entries, and warns about the data of signed-out accounts.
    void promptAboutLocalData(DefaultChoice defaultChoice = DefaultChoice::Keep);
    /// Moves the entries of \p sources into the current account in the background.
    void moveLocalEntries(const QList<AccountId> &sources);

Q_SIGNALS:
    /// Emitted when the user agrees to a move. Call moveLocalEntries() after the download of the account.
    void moveConfirmed(const QList<daybook::AccountId> &sources);
    void localEntryCountUpdated();
    /// Emitted if signing out, the export before it, or moving local entries fails.
    void signOutFailed(const daybook::Error &error);
    void failed(const daybook::Error &error); ///< Emitted for other errors.

private:
    void connectSignOut();
    void connectLocalEntries(const MainWindowActions &actions);
    void showSignOutProgress(const QString &text, const std::function<void()> &stop);
    void finishDiscard(AccountId id, const QList<Record> &unsynced);
    void handleSignOutError(const Error &error);
    void askAboutLocalEntries(DefaultChoice defaultChoice);
    void offerToReplaceAccounts(AccountId previous);
    void askAboutReplacedAccount(const SignedOutAccount &summary);
    void warnAboutOrphanedAccount(const SignedOutAccount &summary);
    bool resumeMove();
    void showMoveProgress();
    qint64 offeredCount() const;
    Account account() const;

    ProfilePaths m_paths;
    Preferences &m_preferences;
    Database &m_database;
    ResultMessage &m_message;
    MainWindow &m_window;
    AccountTransferJob m_transfer;
    DataRemovalController m_removal;
    DialogPointer<ProgressDialog> m_moveProgress;
    DialogPointer<ProgressDialog> m_signOutProgress;
    ProfileSummary m_summary; ///< Empty if no user is signed in. See updateLocalEntryCount().
};

} // namespace daybook
