#pragma once

#include "sync/core/clock.h"
#include "ui/account/formutils.h"
#include "ui/mainwindow/mainwindowactions.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/presentation/accountstate.h"

#include <QMainWindow>
#include <QPointer>
#include <QStringList>
#include <QVariantMap>

#include <functional>

class QDialog;

namespace daybook {

class BannerArea;
class DialogController;
class EntryBrowser;
class EntryTableModel;
class InlineMessage;
class PageArea;
class SyncInspector;
class TrackerActions;
class TrayIcon;

/// Describes the work of the controllers that closing the account would lose.
struct PendingWork
{
    QStringList warnings;        ///< One sentence for each job that would be interrupted.
    bool hasUnsavedEdit = false; ///< The entry editor has unsaved input.
};

/// The main window: the menus, the PageArea and the status bar for one account.
///
/// The window does not access the database or the network. Controllers connect to its actions and widgets,
/// open their own dialogs, and update its AccountState.
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    /// \p clock must outlive the window.
    explicit MainWindow(const Clock &clock, QWidget *parent = nullptr);
    ~MainWindow() override;

    AccountState &state() { return m_state; }
    const MainWindowActions &windowActions() const { return m_actions; }
    TrackerActions &trackerActions() { return *m_trackerActions; }
    PageArea &pages() { return *m_pages; }
    EntryBrowser &browser() { return *m_browser; }
    BannerArea &banners() { return *m_banners; }
    InlineMessage &message() { return *m_message; } ///< The message about the last action.
    NotificationPolicy &notificationPolicy() { return *m_notificationPolicy; }

    /// Shows the entries of another account. Resets state(), the search and the selection, dismisses prompts
    /// and file dialogs, and discards the input unless the previous account was local-only. Set the trackers
    /// and then the status, which opens the account's last page.
    ///
    /// \p model may be null. It must outlive the window or be replaced first.
    void setEntryModel(EntryTableModel *model);
    /// Shows a reminder for the tracker \p trackerKey, or removes the reminder if \p text is empty.
    void setReminder(const QString &text, const QString &trackerKey);
    Destination currentPage() const;
    /// Opens \p destination and focuses its first input.
    void showPage(const Destination &destination);
    void showTracker(const QString &key) { showPage(Destination::forTracker(key)); }
    void setDataFolder(const QString &path) { m_dataFolder = path; } ///< For the About dialog.
    /// Returns true while the sign-out dialog is open. The dialog needs ViewState::unacknowledgedCount.
    bool isSigningOut() const;
    /// Lists \p accounts in the sign-in dialog, in response to signedOutAccountsRequested().
    void setSignedOutAccounts(const QList<SignedOutAccountSummary> &accounts);
    /// Passes the most recently used account to the open sign-in dialog.
    void setLastAccount(const Account &account);
    /// Asks whether to move \p count local entries to the account that has just signed in. If the user
    /// has just created the account, \p isNewAccount makes moving the default.
    void askAboutLocalEntries(qint64 count, bool isNewAccount = false);
    /// Asks whether to upload the entries of the previous account, which the current account may replace.
    void askAboutReplacedAccount(const SignedOutAccountSummary &summary);
    /// Warns that this device has entries of a signed-out account with the username of the current account.
    void showOrphanedAccountWarning(const SignedOutAccountSummary &summary);
    /// Warns that this device has unsynced changes of the current account under its previous address.
    void showPreviousAddressWarning(const SignedOutAccountSummary &summary);
    /// Returns the layout, the last pages and the desktop options as values that QSettings can store.
    QVariantMap saveUiState() const;
    /// Restores a \p state from saveUiState(). Missing and invalid values are ignored.
    void restoreUiState(const QVariantMap &state);
    /// Returns the Sync Inspector, which is created on first use and is initially hidden.
    SyncInspector &inspector();
    bool hasInspector() const { return m_inspector != nullptr; }
    void setInspectorVisible(bool visible);
    /// Shows \p text above the page, to explain that the window belongs to a temporary profile.
    void setProfileNotice(const QString &text);
    /// Selects the listed entries among the records \p ids. Leaves the Overview, which lists none.
    void selectEntries(const QList<RecordId> &ids);

    bool showsNotifications() const { return m_showsNotifications; }
    bool keepsRunning() const { return m_keepsRunning; } ///< Closing the window hides it in the system tray.
    void setDesktopOptions(bool showsNotifications, bool keepsRunning);

    /// Sets the function through which confirmLeave() learns about the work of the controllers. It may be
    /// empty.
    void setPendingWorkSource(const std::function<PendingWork()> &source) { m_pendingWork = source; }
    /// Calls \p onAccepted, which may close the current account. Asks \p question first if that would
    /// interrupt a job or, if \p discardsInput is true, lose unsaved input.
    /// \returns true if \p onAccepted was called without asking.
    bool confirmLeave(const QString &question, const QString &acceptText,
                      const std::function<void()> &onAccepted, bool discardsInput = true);
    /// Closes the prompt of confirmLeave() if its warning no longer matches the pending work.
    void dismissOutdatedConfirmation();

public Q_SLOTS:
    void showAndActivate(); ///< Also restores a minimized or hidden window.
    void quit();            ///< Emits closed() without asking, even if the window would close to the tray.
    /// Reports a failed command that has no form of its own.
    void showError(const daybook::Error &error);
    /// Confirms a completed background task.
    void showSuccess(const QString &text);
    /// Reports a failed background task below the current message.
    void showWarning(const QString &text);
    /// Reports that background syncing is paused by \p error. See syncErrorText().
    void syncFailed(const daybook::Error &error);
    /// Shows \p error in the sign-in dialog, or in the window if the dialog is closed.
    void signInFailed(const daybook::FormError &error);
    /// Asks whether to trust the \p certificate that made the sign-in fail.
    void askAboutCertificate(const daybook::ServerCertificate &certificate);
    /// Closes the sign-in dialog.
    void signedIn();
    /// Asks in the sign-in dialog whether \p account has moved to the entered address.
    void offerServerChange(const daybook::Account &account);
    /// Reports that serverChangeRequested() failed because the server has a different account.
    void showDifferentAccountError();
    void showServerChanged(const QString &serverOrigin, bool arePreviousTokensRemoved);
    /// Shows \p error in the sign-out dialog, or in the window if the dialog is closed.
    void signOutFailed(const daybook::Error &error);
    /// Warns that the tokens of a signed-out account may remain on this device.
    void showTokenRemovalWarning();
    /// Warns that the session of a signed-out account may remain valid on the server.
    void showRevocationWarning();

Q_SIGNALS:
    void inspectorCreated(); ///< Emitted during the first call of inspector().
    void uiStateChanged();   ///< The result of saveUiState() should be stored.
    void closed();           ///< The application should exit.
    void trustRequested(const daybook::ServerCertificate &certificate);
    void syncNowRequested();
    void passwordChangeRequested();
    void credentialsRequested(); ///< Requests the Devices and API Tokens dialog.
    void workOfflineRequested(bool offline);
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);
    /// See SignInDialog::serverChangeRequested().
    void serverChangeRequested(const QString &serverAccountId, const QString &serverOrigin,
                               const QString &username, const QString &password, bool keepSessionInFile);
    void signInCanceled();             ///< The sign-in dialog was closed; abort its request.
    void viewStateRequested();         ///< The receiver must update the status before it returns.
    void signedOutAccountsRequested(); ///< The sign-in dialog is about to open.
    void signOutRequested();           ///< Already confirmed by the user.
    /// Requests to export the unsynced changes to \p exportPath unless it is empty, discard them, and sign
    /// out.
    void discardUnsyncedRequested(const QString &exportPath);
    /// Requests to sign out \p account if necessary, and to remove its data from this device. The receiver
    /// must warn the user if data would be lost.
    void removeDataRequested(const daybook::Account &account);
    void moveLocalEntriesRequested();
    void replaceAccountRequested(daybook::AccountId source); ///< See askAboutReplacedAccount().
    void keepLocalEntriesRequested();                        ///< Do not ask about these entries again.

protected:
    void closeEvent(QCloseEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setupUi();
    void connectActions();
    void connectPages();
    void connectTrackerActions();
    void connectWidgets();
    void connectDesktopIntegration();

    void clearTransientMessage();
    void updateStatus(const ViewState &status);

    void openSignInDialog(const Account &account, bool hasLocalEntries, bool isServerChange = false);
    void openSignOutDialog();

    /// Describes the work that closing the account would lose. Returns an empty string if there is none.
    QString pendingWorkWarning(bool discardsInput) const;
    bool confirmQuit();
    void signIn(const Account &account);
    void signOut();

    const Clock &m_clock;
    AccountState m_state;
    MainWindowActions m_actions;
    DialogController *m_dialogs = nullptr;
    TrackerActions *m_trackerActions = nullptr;
    BannerArea *m_banners = nullptr;
    InlineMessage *m_message = nullptr;
    PageArea *m_pages = nullptr;
    EntryBrowser *m_browser = nullptr;
    TrayIcon *m_trayIcon = nullptr;
    NotificationPolicy *m_notificationPolicy = nullptr;
    SyncInspector *m_inspector = nullptr;
    QDialog *m_userGuide = nullptr;

    ViewState m_viewState; ///< The status that updateStatus() has handled last.
    bool m_showsNotifications = true;
    bool m_keepsRunning = false;
    std::function<PendingWork()> m_pendingWork;
    QString m_dataFolder;
    QString m_syncErrorText; ///< The last message of syncFailed().
    QPointer<QDialog> m_leaveConfirmation;
    std::function<bool()> m_isWarningOutdated;
    bool m_isSessionEnding = false; ///< The user is logging out of the desktop.
};

} // namespace daybook
