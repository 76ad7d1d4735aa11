#pragma once

#include "app/dataremovalcontroller.h"
#include "app/jobs/accounttransferjob.h"
#include "app/profile/profilepaths.h"
#include "sync/client/accountmanager.h"

#include <QObject>

namespace daybook {

class Database;
class MainWindow;
class Preferences;

/// Carries out the main window's account commands: signing in and out, exporting or discarding unsynced
/// changes at sign-out, and moving local entries into an account.
///
/// Local entries are entries that were recorded while no user was signed in, and the entries of a deleted
/// account that the current account replaces. See AccountManager::transferSources(). Lives on the GUI
/// thread.
class AccountController final : public QObject
{
    Q_OBJECT

public:
    /// \p preferences, \p database and \p window must outlive the controller.
    AccountController(ProfilePaths paths, Preferences &preferences, Database &database, MainWindow &window,
                      QObject *parent = nullptr);

    /// Starts purging expired data and resuming interrupted account removals in the background.
    void startMaintenance();
    /// Updates the session and the local entry count after another process has signed in, signed out or moved
    /// local entries.
    void reload();
    /// Blocks until a sign-out that is waiting for its export has been carried out.
    ///
    /// Call this before the application exits. Otherwise the next start would send changes that the user has
    /// chosen to discard.
    void finishPendingSignOut() { m_transfer.finishExport(); }

    /// Returns the number of local entries, or 0 if no user is signed in.
    qint64 localEntryCount() const { return m_localEntryCount; }
    /// Returns true if some local entries belong to an account that the current account replaces.
    bool hasReplacedEntries() const { return m_hasReplacedEntries; }
    /// Counts the local entries and emits localEntryCountUpdated().
    void updateLocalEntryCount();
    /// Asks whether to move the counted local entries, and warns about the data of signed-out accounts.
    void promptAboutLocalData(bool isNewAccount = false);

Q_SIGNALS:
    void localEntryCountUpdated();
    /// Emitted when local entries have been moved into an account, also while the move is in progress.
    void entriesMoved();
    /// Emitted for errors that the sign-in and sign-out dialogs do not show.
    void failed(const daybook::Error &error);

private:
    void connectSignIn();
    void connectSignOut();
    void connectLocalEntries();
    void watchSignIn(const AccountFuture<SignInResult> &future, bool isSignUp = false);
    void finishSignIn(const SignInResult &result, bool isSignUp);
    void signOut();
    void signOutAndDiscard(AccountId id, const QList<Record> &unsynced, bool isExported);
    void handleSignOutError(const Error &error);
    void offerToReplaceAccounts(AccountId previous);
    void warnAboutPreviousAddress();
    void moveLocalEntries(std::optional<AccountId> onlySource = {});
    Account account() const;

    ProfilePaths m_paths;
    Preferences &m_preferences;
    Database &m_database;
    MainWindow &m_window;
    AccountTransferJob m_transfer;
    DataRemovalController m_removal;
    qint64 m_localEntryCount = 0;
    bool m_hasReplacedEntries = false;
    AccountFuture<SignInResult> m_signIn;               ///< The latest request of the sign-in dialog.
    QList<SignedOutAccountSummary> m_signedOutAccounts; ///< Updated together with the local entry count.
};

} // namespace daybook
