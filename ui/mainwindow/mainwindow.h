#pragma once

#include "sync/core/clock.h"
#include "sync/record/conflict.h"
#include "ui/chart/axisticks.h"
#include "ui/mainwindow/mainwindowactions.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/presentation/theme.h"
#include "ui/presentation/viewstate.h"

#include <QMainWindow>
#include <QPointer>
#include <QStringList>
#include <QVariantMap>

#include <functional>

class QDialog;

namespace daybook {

class Banner;
class DiagnosticsDialog;
class DialogController;
class EntryActions;
class EntryBrowser;
class EntryTableModel;
class FaultBanner;
class InvalidRecordsBanner;
class ImportExportController;
class InlineMessage;
class NetworkLabDialog;
class QuickEntryBar;
class SyncStatusBar;
class TrayIcon;

/// The main window: the quick entry bar, the entry browser and the status bar for one account.
///
/// The window does not access the database or the network. It emits a signal for each request, and the
/// application responds by calling a setter or slot.
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    /// \p clock must outlive the window.
    explicit MainWindow(const Clock &clock, QWidget *parent = nullptr);
    ~MainWindow() override;

    /// Shows the entries of another account, resets the filter and selection, and closes the previous
    /// account's dialogs.
    ///
    /// \p model may be null. It must outlive the window or be replaced first.
    void setEntryModel(EntryTableModel *model);
    void setViewState(const ViewState &viewState);
    void setCategories(const QStringList &categories);
    /// Sets the details of the selected entry, or std::nullopt if the entry no longer exists.
    ///
    /// Call this in response to detailsRequested() and whenever the details change.
    void setDetails(const std::optional<RecordDetails> &details);
    /// Checks \p theme in the menu. Does not apply the theme.
    void setTheme(Theme theme);
    /// Shows or hides the chart and sets its time span.
    void setChart(bool visible, TrendSpan span);
    /// Sets the chart data. Call this in response to trendRequested() and whenever the data changes.
    void setTrend(const TrendRange &range, const Trend &trend);
    /// Checks \p language in the menu. Does not load translations.
    void setLanguage(const QString &language);
    /// Returns true while the sign-out dialog is open. The dialog needs ViewState::unacknowledgedCount.
    bool isSigningOut() const;
    /// Lists \p accounts in the sign-in dialog, in response to signedOutAccountsRequested().
    void setSignedOutAccounts(const QList<SignedOutAccountSummary> &accounts);
    /// Passes the most recently used account to the open sign-in dialog.
    void setLastAccount(const Account &account);
    /// Asks whether to move \p count local entries to the account that has just signed in.
    void askAboutLocalEntries(qint64 count);
    /// Asks whether to upload the entries of the previous account, which the current account may replace.
    void askAboutReplacedAccount(const SignedOutAccountSummary &summary);
    /// Warns that this device has entries of a signed-out account with the username of the current account.
    void showOrphanedAccountWarning(const SignedOutAccountSummary &summary);
    /// Warns that this device has unsynced changes of the current account under its previous address.
    void showPreviousAddressWarning(const SignedOutAccountSummary &summary);
    /// Returns the window layout and desktop options as values that QSettings can store.
    QVariantMap saveUiState() const;
    /// Restores a \p state from saveUiState(). Missing and invalid values are ignored.
    void restoreUiState(const QVariantMap &state);
    /// Returns the Network Lab dialog, which is created on first use.
    NetworkLabDialog &networkLab();
    /// Returns the diagnostics dialog, which is created on first use.
    DiagnosticsDialog &diagnostics();
    ImportExportController &importExport();

public Q_SLOTS:
    void showAndActivate(); ///< Also restores a minimized or hidden window.
    void quit();            ///< Emits closed() without asking, even if the window would close to the tray.
    /// Completes addEntryRequested(): clears the quick entry bar and reveals the entry.
    void entryAdded(const daybook::RecordId &id);
    /// Completes editEntryRequested(): closes the edit dialog.
    void entryEdited(const daybook::RecordId &id);
    /// Completes resolveRequested(): closes the conflict dialog.
    void conflictResolved(const daybook::RecordId &id);
    /// Shows \p error in the form that made the request, or in the window. The user's input is kept.
    void requestFailed(const daybook::Error &error);
    /// Confirms a completed background task.
    void showSuccess(const QString &text);
    /// Reports a failed background task below the current message.
    void showWarning(const QString &text);
    /// Reports that background syncing is paused by \p error. See syncErrorText().
    void syncFailed(const daybook::Error &error);
    /// Shows \p error in the sign-in dialog, or in the window if the dialog is closed.
    void signInFailed(const daybook::Error &error);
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
    void addEntryRequested(const daybook::EntryFields &fields);
    void editEntryRequested(const daybook::RecordEdit &edit);
    void resolveRequested(const daybook::ConflictResolution &resolution);
    void deleteEntriesRequested(const QList<daybook::RecordId> &ids);
    void retryRequested(const daybook::RecordId &id);
    void discardRequested(const daybook::RecordId &id); ///< Already confirmed by the user.
    void undoDeletionRequested(const daybook::RecordId &id);
    void sendAsNewRequested(const daybook::RecordId &id);
    void retryCauseRequested(const QString &errorCode);                ///< For all entries with this error.
    void discardCauseRequested(const QString &errorCode);              ///< For all entries with this error.
    void detailsRequested(const std::optional<daybook::RecordId> &id); ///< See setDetails().
    void trendRequested(const std::optional<daybook::TrendRange> &range); ///< Empty if the chart is hidden.
    void chartSettingsChanged(bool visible, daybook::TrendSpan span);     ///< See setChart().
    void backupRequested();
    void restoreRequested();
    void undoRequested();
    void redoRequested();
    void faultsRequested(const QStringList &faults); ///< Replaces all active Network Lab faults.
    void themeSelected(daybook::Theme theme);
    void languageSelected(const QString &language); ///< Takes effect after a restart.
    void uiStateChanged();                          ///< The result of saveUiState() should be stored.
    void closed();                                  ///< The application should exit.
    /// Forwards NotificationPolicy::notificationChanged().
    void notificationChanged(daybook::Notification notification, const QString &text);
    void trustRequested(const daybook::ServerCertificate &certificate);
    void syncNowRequested();
    void comparisonRequested();
    void workOfflineRequested(bool offline);
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);
    /// See SignInDialog::serverChangeRequested().
    void serverChangeRequested(const QString &serverAccountId, const QString &serverOrigin,
                               const QString &username, const QString &password, bool keepSessionInFile);
    void signInCanceled();             ///< The sign-in dialog was closed; abort its request.
    void viewStateRequested();         ///< The receiver must call setViewState() before it returns.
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
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Identifies the form in which requestFailed() shows its error. The application completes each request
    /// before the user can make another.
    enum class PendingRequest { None, Add, Edit, Resolve };

    Banner *createSignInBanner() const;
    void setupUi();
    void connectActions();
    void connectViewActions();
    void connectWidgets();
    void connectDesktopIntegration();
    void connectEntryActions();

    void clearTransientMessage();
    void updateForWidth();
    void updateNetworkLab();

    void openEditor(const Entry &entry);
    void openConflictDialog(const RecordConflict &conflict);
    void openSignInDialog(const Account &account, bool hasLocalEntries, bool isServerChange = false);
    void openSignOutDialog();

    /// Calls \p onAccepted, which may close the current account. Asks \p question first if that would
    /// interrupt a job or, if \p discardsInput is true, lose unsaved input.
    /// \returns true if \p onAccepted was called without asking.
    bool confirmLeave(const QString &question, const QString &acceptText,
                      const std::function<void()> &onAccepted, bool discardsInput = true);
    /// Describes the work that closing the account would lose. Returns an empty string if there is none.
    QString pendingWorkWarning(bool discardsInput) const;
    /// Closes the message box of confirmLeave() if its warning no longer matches the pending work.
    void dismissOutdatedConfirmation();
    bool confirmQuit();
    void signIn(const Account &account);
    void signOut();

    const Clock &m_clock;
    MainWindowActions m_actions;
    DialogController *m_dialogs = nullptr;
    ImportExportController *m_importExport = nullptr;
    QuickEntryBar *m_quickEntry = nullptr;
    Banner *m_signInBanner = nullptr;
    FaultBanner *m_faultBanner = nullptr;
    InvalidRecordsBanner *m_invalidRecordsBanner = nullptr;
    InlineMessage *m_message = nullptr;
    EntryBrowser *m_browser = nullptr;
    EntryActions *m_entryActions = nullptr;
    SyncStatusBar *m_syncStatusBar = nullptr;
    TrayIcon *m_trayIcon = nullptr;
    NotificationPolicy *m_notificationPolicy = nullptr;
    NetworkLabDialog *m_networkLab = nullptr;
    DiagnosticsDialog *m_diagnostics = nullptr;

    ViewState m_viewState;
    QStringList m_categories;
    QString m_syncErrorText; ///< The last message of syncFailed().
    PendingRequest m_pendingRequest = PendingRequest::None;
    QPointer<QDialog> m_leaveConfirmation;
    std::function<bool()> m_isWarningOutdated;
    bool m_isSessionEnding = false;      ///< The user is logging out of the desktop.
    bool m_hasDetailsPreference = false; ///< The user has shown or hidden the Sync Details panel.
};

} // namespace daybook
