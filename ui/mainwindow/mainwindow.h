#pragma once

#include "ui/actions/mainwindowactions.h"
#include "ui/mainwindow/resultmessage.h"
#include "ui/presentation/accountstate.h"

#include <DaybookSync/Clock>

#include <QMainWindow>
#include <QVariantMap>

class QDialog;

namespace daybook {

class BannerArea;
class Database;
class DesktopIntegration;
class EntryBrowser;
class EntryTableModel;
class InspectorDock;
class LeaveConfirmation;
class PageArea;
class TrackerActions;
class UndoKeyRouter;

/// The main window: the menus, the PageArea and the status bar for one account.
///
/// The window creates its parts and connects them to each other. It does not access the database or the
/// network. The controllers use its parts, which are valid until the window is destroyed.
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
    ResultMessage &message() { return *m_message; }
    UndoKeyRouter &undoKeys() { return *m_undoKeys; }
    DesktopIntegration &desktop() { return *m_desktop; }
    LeaveConfirmation &leaveConfirmation() { return *m_leaveConfirmation; }

    /// Shows the entries of another account. Resets state(), the search and the selection, dismisses prompts
    /// and file dialogs, and discards the input unless the previous account was local-only. Set the trackers
    /// and then the status, which opens the account's last page.
    ///
    /// \p model may be null. It must outlive the window or be replaced first.
    void setEntryModel(EntryTableModel *model);
    /// Sets the folder that the About dialog names.
    void setDataFolder(const QString &path) { m_dataFolder = path; }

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

public Q_SLOTS:
    void showAndActivate(); ///< Also restores a minimized or hidden window.
    /// Stays hidden if the system tray has an icon for the window, and otherwise shows it minimized.
    void showInBackground();
    void quit(); ///< Emits closed() without asking, even if the window would close to the tray.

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

    void showTracker(const RecordId &id);
    void selectEntries(const QList<RecordId> &ids);
    void updateStatus(const ViewState &status);
    void announceReminders();
    bool confirmQuit();

    const Clock &m_clock;
    AccountState m_state;
    MainWindowActions m_actions;
    TrackerActions *m_trackerActions = nullptr;
    BannerArea *m_banners = nullptr;
    ResultMessage *m_message = nullptr;
    PageArea *m_pages = nullptr;
    EntryBrowser *m_browser = nullptr;
    UndoKeyRouter *m_undoKeys = nullptr;
    DesktopIntegration *m_desktop = nullptr;
    LeaveConfirmation *m_leaveConfirmation = nullptr;
    Database *m_inspectedDatabase = nullptr;
    InspectorDock *m_inspector = nullptr;
    QDialog *m_userGuide = nullptr;
    QString m_dataFolder;
    QSet<std::pair<RecordId, qint64>> m_announcedReminders; ///< the tracker and the due time of each
};

} // namespace daybook
