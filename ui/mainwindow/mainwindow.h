#pragma once

#include "models/statistics/statistics.h"
#include "models/tracker/trackerlist.h"
#include "sync/core/clock.h"
#include "sync/record/conflict.h"
#include "ui/account/formutils.h"
#include "ui/mainwindow/mainwindowactions.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/presentation/viewstate.h"
#include "ui/settings/settingsdialog.h"

#include <QMainWindow>
#include <QPointer>
#include <QStringList>
#include <QVariantMap>

#include <functional>

class QDialog;

namespace daybook {

class BackupBanners;
class BannerArea;
class DialogController;
class EntryActions;
class EntryBrowser;
class EntryLookup;
class EntryTableModel;
class ImportExportController;
class InlineMessage;
class PageArea;
class StatusBarButtons;
class SyncInspector;
class SyncStatusBar;
class TrackerActions;
class TrayIcon;

/// The main window: the menus, the PageArea and the status bar for one account.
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

    /// Shows the entries of another account, and removes the previous account's trackers, search, selection
    /// and dialogs. Call setTrackers() and then setViewState(), which opens the account's last page.
    ///
    /// \p model may be null. It must outlive the window or be replaced first.
    void setEntryModel(EntryTableModel *model);
    void setViewState(const ViewState &viewState);
    /// Sets the source of labels and earlier values for the forms. \p lookup may be null and is not owned.
    void setEntryLookup(const EntryLookup *lookup);
    /// Sets the trackers of the account. Leaves the page of a tracker that is no longer listed.
    ///
    /// Call this after setEntryModel() and whenever the trackers change.
    void setTrackers(const TrackerList &trackers);
    void setCalendar(const Calendar &calendar);
    void setSummaries(const TrackerSummaries &summaries);
    void setStatistics(const TrackerStatistics &statistics); ///< See statisticsRequested().
    /// Sets the records of trackers and settings that have unsynced changes.
    void setUnsyncedRecords(const QList<Record> &records);
    /// Shows a reminder for the tracker \p trackerKey, or removes the reminder if \p text is empty.
    void setReminder(const QString &text, const QString &trackerKey);
    Destination currentPage() const;
    /// Opens \p destination and focuses its first input.
    void showPage(const Destination &destination);
    void showTracker(const QString &key) { showPage(Destination::forTracker(key)); }
    /// Sets the details of the selected entry, or std::nullopt if the entry no longer exists.
    ///
    /// Call this in response to detailsRequested() and whenever the details change.
    void setDetails(const std::optional<RecordDetails> &details);
    /// Sets the theme that the Settings dialog shows. Does not apply the theme.
    void setTheme(Theme theme) { m_deviceSettings.theme = theme; }
    /// Sets the language that the Settings dialog shows. Does not load translations.
    void setLanguage(const QString &language) { m_deviceSettings.language = language; }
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
    void setInspectorVisible(bool visible);
    /// Shows \p text above the page, to explain that the window belongs to a temporary profile.
    void setProfileNotice(const QString &text);
    /// Asks whether to discard the unsynced changes of \p record, and then emits discardRequested().
    void confirmDiscard(const Record &record);
    /// Selects the listed entries among the records \p ids. Leaves the Overview, which lists none.
    void selectEntries(const QList<RecordId> &ids);
    ImportExportController &importExport();
    BackupBanners &backupBanners();
    TrackerActions &trackerActions() { return *m_trackerActions; }

public Q_SLOTS:
    void showAndActivate(); ///< Also restores a minimized or hidden window.
    void quit();            ///< Emits closed() without asking, even if the window would close to the tray.
    /// Completes addEntryRequested(): clears the form and reveals the entry.
    void entryAdded(const daybook::RecordId &id);
    /// Completes editEntryRequested(): closes the edit dialog.
    void entryEdited(const daybook::RecordId &id);
    /// Completes resolveRequested(): closes the conflict dialog.
    void conflictResolved(const daybook::RecordId &id);
    /// Shows \p error in the form that made the request, or in the window. The user's input is kept.
    void requestFailed(const daybook::Error &error);
    /// Confirms a completed background task.
    void showSuccess(const QString &text);
    /// Completes undoRequested() or redoRequested(): names the effect of reverting \p changes, which must not
    /// be empty. Offers Redo if \p isUndo is true.
    void showReverted(const QList<daybook::RecordChange> &changes, bool isUndo);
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
    void addEntryRequested(const daybook::EntryFields &fields);
    void editEntryRequested(const daybook::RecordEdit &edit);
    void resolveRequested(const daybook::ConflictResolution &resolution);
    void resolveAllRequested(daybook::KeptVersion kept);
    void deleteEntriesRequested(const QList<daybook::RecordId> &ids);
    void retryRequested(const daybook::RecordId &id);
    void discardRequested(const daybook::RecordId &id); ///< Already confirmed by the user.
    void undoDeletionRequested(const daybook::RecordId &id);
    void sendAsNewRequested(const daybook::RecordId &id);
    void retryCauseRequested(const QString &errorCode);                ///< For all entries with this error.
    void discardCauseRequested(const QString &errorCode);              ///< For all entries with this error.
    void detailsRequested(const std::optional<daybook::RecordId> &id); ///< See setDetails().
    /// Requests setStatistics(), now and after each change. \p request is empty if no tracker page is open.
    void statisticsRequested(const std::optional<daybook::StatisticsRequest> &request);
    void reminderDismissed();
    /// Requests the report dialog. \p trackerKey is empty if no tracker page is open.
    void reportRequested(const std::optional<QString> &trackerKey, const daybook::Period &period);
    void settingsSaveRequested(const daybook::AccountSettings &settings);
    void moveEntriesRequested(const QList<daybook::RecordId> &ids, const daybook::Tracker &target);
    void labelChangeRequested(const QList<daybook::RecordId> &ids, const QString &label);
    void inspectorCreated(); ///< Emitted during the first call of inspector().
    void settingsAboutToOpen(daybook::SettingsDialog *dialog);
    void backupRequested();
    void restoreRequested();
    void undoRequested();
    void redoRequested();
    void recentlyDeletedRequested(); ///< Requests the Recently Deleted dialog.
    void inspectorResetRequested();  ///< Requests to remove all faults and to resume syncing.
    void themeSelected(daybook::Theme theme);
    void languageSelected(const QString &language); ///< Takes effect after a restart.
    void uiStateChanged();                          ///< The result of saveUiState() should be stored.
    void closed();                                  ///< The application should exit.
    /// Forwards NotificationPolicy::notificationChanged().
    void notificationChanged(daybook::Notification notification, const QString &text);
    void trustRequested(const daybook::ServerCertificate &certificate);
    void syncNowRequested();
    void comparisonRequested();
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
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Identifies the form in which requestFailed() shows its error. The application completes each request
    /// before the user can make another.
    enum class PendingRequest { None, Add, QuickAdd, Edit, Resolve, Settings };

    void setupUi();
    void connectActions();
    void connectPages();
    void connectTrackerActions();
    void connectWidgets();
    void connectDesktopIntegration();
    void connectEntryActions();

    void clearTransientMessage();
    void setDeviceSettings(const DeviceSettings &settings);

    void openEditor(const Entry &entry);
    void openConflictDialog(const RecordConflict &conflict);
    void openSignInDialog(const Account &account, bool hasLocalEntries, bool isServerChange = false);
    void openSignOutDialog();
    void openSettingsDialog();
    void exportEntries();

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
    TrackerActions *m_trackerActions = nullptr;
    BannerArea *m_banners = nullptr;
    InlineMessage *m_message = nullptr;
    PageArea *m_pages = nullptr;
    EntryBrowser *m_browser = nullptr;
    EntryActions *m_entryActions = nullptr;
    SyncStatusBar *m_syncStatusBar = nullptr;
    StatusBarButtons *m_statusBarButtons = nullptr;
    TrayIcon *m_trayIcon = nullptr;
    NotificationPolicy *m_notificationPolicy = nullptr;
    SyncInspector *m_inspector = nullptr;
    QDialog *m_userGuide = nullptr;
    QPointer<SettingsDialog> m_settingsDialog;

    ViewState m_viewState;
    Calendar m_calendar;
    DeviceSettings m_deviceSettings;
    QString m_dataFolder;
    QString m_syncErrorText; ///< The last message of syncFailed().
    QString m_revertedText;  ///< The last message of showReverted().
    PendingRequest m_pendingRequest = PendingRequest::None;
    QPointer<QDialog> m_leaveConfirmation;
    std::function<bool()> m_isWarningOutdated;
    bool m_isSessionEnding = false; ///< The user is logging out of the desktop.
};

} // namespace daybook
