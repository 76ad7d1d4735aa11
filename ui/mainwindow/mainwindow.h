#pragma once

#include "ui/actions/mainwindowactions.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/mainwindow/toast.h"
#include "ui/presentation/accountstate.h"

#include <DaybookSync/Clock>

#include <QMainWindow>
#include <QPointer>
#include <QStringList>
#include <QVariantMap>

#include <functional>

class QDialog;

namespace daybook {

class BannerArea;
class Database;
class EntryBrowser;
class EntryTableModel;

class InspectorDock;
class PageArea;
class TrackerActions;
class TrayIcon;
class UndoKeyRouter;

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
    Toast &message() { return *m_message; } ///< The message about the last action.
    TrayIcon &trayIcon() { return *m_trayIcon; }
    UndoKeyRouter &undoKeys() { return *m_undoKeys; }
    NotificationPolicy &notificationPolicy() { return *m_notificationPolicy; }

    /// Shows the entries of another account. Resets state(), the search and the selection, dismisses prompts
    /// and file dialogs, and discards the input unless the previous account was local-only. Set the trackers
    /// and then the status, which opens the account's last page.
    ///
    /// \p model may be null. It must outlive the window or be replaced first.
    void setEntryModel(EntryTableModel *model);
    /// Shows a reminder for the tracker \p trackerId, or removes the reminder if \p text is empty.
    void setReminder(const QString &text, const RecordId &trackerId);
    Destination currentPage() const;
    /// Opens \p destination and focuses its first input.
    void showPage(const Destination &destination);
    void showTracker(const RecordId &id) { showPage(Destination::forTracker(id)); }
    const QString &dataFolder() const { return m_dataFolder; }
    void setDataFolder(const QString &path) { m_dataFolder = path; }
    /// Stays hidden if the system tray has an icon for the window, and otherwise shows it minimized.
    void showInBackground();

    /// Confirms the user's last change with \p text, and offers to undo it.
    void showUndoable(const QString &text);
    /// Removes the message of showUndoable(). Call this after each change.
    void withdrawUndoOffer();
    /// Confirms with \p text that a file was written, and offers to open the file or folder \p path.
    void showSaved(const QString &text, const QString &path);
    /// Returns the layout, the last pages and the desktop options as values that QSettings can store.
    QVariantMap saveUiState() const;
    /// Restores a \p state from saveUiState(). Missing and invalid values are ignored.
    void restoreUiState(const QVariantMap &state);
    /// Sets the database that the Sync Inspector shows. Call this before inspector().
    void setInspectedDatabase(Database *database) { m_inspectedDatabase = database; }
    /// Returns the Sync Inspector, which is created on first use and is initially hidden.
    InspectorDock &inspector();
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
    /// Returns how many of these have unsaved input: each page, the entry editor and the tracker editor.
    int unsavedInputCount() const;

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

Q_SIGNALS:
    void inspectorCreated(); ///< Emitted during the first call of inspector().
    void uiStateChanged();   ///< The result of saveUiState() should be stored.
    void closed();           ///< The application should exit.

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

    /// Describes the work that closing the account would lose. Returns an empty string if there is none.
    QString pendingWorkWarning(bool discardsInput) const;
    bool confirmQuit();

    const Clock &m_clock;
    AccountState m_state;
    MainWindowActions m_actions;
    TrackerActions *m_trackerActions = nullptr;
    BannerArea *m_banners = nullptr;
    Toast *m_message = nullptr;
    PageArea *m_pages = nullptr;
    EntryBrowser *m_browser = nullptr;
    TrayIcon *m_trayIcon = nullptr;
    UndoKeyRouter *m_undoKeys = nullptr;
    NotificationPolicy *m_notificationPolicy = nullptr;
    Database *m_inspectedDatabase = nullptr;
    InspectorDock *m_inspector = nullptr;
    QDialog *m_userGuide = nullptr;

    ViewState m_viewState; ///< The status that updateStatus() has handled last.
    bool m_showsNotifications = true;
    bool m_keepsRunning = false;
    std::function<PendingWork()> m_pendingWork;
    QString m_dataFolder;
    QString m_syncErrorText; ///< The last message of syncFailed().
    QString m_undoableText;  ///< The last message of showUndoable().
    QPointer<QDialog> m_leaveConfirmation;
    std::function<bool()> m_isWarningOutdated;
    bool m_isSessionEnding = false; ///< The user is logging out of the desktop.
};

} // namespace daybook
