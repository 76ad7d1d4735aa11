#pragma once

#include "ui/mainwindow/mainwindowactions.h"
#include "ui/presentation/viewstate.h"

#include <QDialog>
#include <QPointer>

#include <functional>

namespace daybook {

class Banner;
class Clock;
class DiagnosticsDialog;
class EntryBrowser;
class EntryActions;
class SyncStatusBar;
class FaultBanner;
class ImportExportController;
class MainWindow;
class InlineMessage;
class NetworkLabDialog;
class NotificationPolicy;
class QuickEntryBar;
class TrayIcon;
class DialogController;

/// What the main window is made of, laid out and connected: what the parts ask for leaves by the signals of
/// the window.
struct WindowParts
{
    /// Which form an answer belongs to. Requests are answered before the next one can be made.
    enum class PendingRequest { None, Add, Edit, Resolve };

    WindowParts(MainWindow *w, const Clock &c);

    void updateForWidth();
    bool quit();                        ///< see leave()
    void dismissOutdatedConfirmation(); ///< once nothing is left to be asked
    void updateNetworkLab();

    MainWindow *window;
    const Clock &clock;
    MainWindowActions actions;
    DialogController *dialogs;
    ImportExportController *importExport;
    QuickEntryBar *quickEntry;
    Banner *signInBanner;
    FaultBanner *faultBanner;
    InlineMessage *message;
    EntryBrowser *browser;
    EntryActions *entryActions;
    SyncStatusBar *statusBar;
    TrayIcon *tray;
    NotificationPolicy *notifications;
    NetworkLabDialog *lab = nullptr;
    DiagnosticsDialog *diagnostics = nullptr;
    QPointer<QDialog> leaveConfirmation;
    std::function<bool()> isWarningOutdated;        ///< than it says
    std::function<QString()> unusedWarningProvider; ///< what it asks about, as it is by now
    ViewState viewState;
    QString syncErrorText; ///< the message line says so until syncing goes on
    PendingRequest pendingRequest = PendingRequest::None;
    bool isSessionEnding = false;      ///< on the desktop
    bool hasDetailsPreference = false; ///< the person showed or hid the panel; else its width decides

private:
    Banner *createSignInBanner() const;
    InlineMessage *createInlineMessage();
    void clearTransientMessage();
    void setupUi();
    void connectActions();
    void connectViewActions();
    void connectWidgets();
    void connectDesktopIntegration();
    void connectEntryActions();
    void connectDialogs();
    /// Does \p then, with which all that is under way for this account ends or is about to. Asks first where
    /// that leaves something half done, and says so by false.
    bool confirmLeave(const QString &question, const QString &acceptText,
                      const std::function<void()> &onAccepted, bool discardsInput = true);
    QString pendingWorkWarning(bool discardsInput = true) const; ///< in words; empty where nothing is
    void signIn(const Account &account);
    void signOut();
};

} // namespace daybook
