#pragma once

#include "app/controllers/account/accountcontroller.h"
#include "app/controllers/account/signincontroller.h"
#include "app/controllers/backupscheduler.h"
#include "app/controllers/preferences.h"
#include "app/desktop/scenariolauncher.h"
#include "app/desktop/workspace.h"
#include "app/platform/notifier.h"
#include "app/profile/profilepaths.h"
#include "app/profile/singleinstance.h"
#include "ui/mainwindow/mainwindow.h"

#include <DaybookSync/Clock>

#include <QObject>

namespace daybook {

/// Creates the main window, the controllers and the services of the desktop application, and connects them.
///
/// The controllers of the current account belong to a Workspace, which is replaced when the account changes.
/// Lives on the GUI thread.
class Application final : public QObject
{
    Q_OBJECT

public:
    /// The exit code of the event loop if the user chooses to recover a corrupt database. Recovery replaces
    /// the file, so the caller must destroy the Application first.
    static constexpr int recoveryExitCode = 100;

    enum class StartMode {
        Foreground,
        Background, ///< See MainWindow::showInBackground().
    };

    explicit Application(ProfilePaths paths, QObject *parent = nullptr);
    ~Application() override;

    /// Opens the session of the current account and shows the window. Fails if the database cannot be opened.
    Result<void> start(StartMode mode = StartMode::Foreground);
    /// Works like start() for a profile that is deleted afterward, and shows \p title and \p notice in the
    /// window. The user cannot sign in or out, and the application writes no snapshots and shows no
    /// notifications. See DatabaseInternals::Options for \p sessionOwner.
    Result<void> startTemporary(const QString &title, const QString &notice,
                                const Database *sessionOwner = nullptr);
    /// Writes the snapshot and the automatic backup if they are due, and waits for them. Call this before
    /// quitting.
    void finishBackups();

    MainWindow &window() { return m_window; }
    Database &database() { return m_database; }
    /// Returns null until the application has started.
    AccountSession *session() { return m_workspace ? &m_workspace->session() : nullptr; }
    SingleInstance &singleInstance() { return m_singleInstance; }
    Workspace &workspace() { return *m_workspace; } ///< Valid after start() has succeeded.
    const Clock &clock() const { return m_clock; }

Q_SIGNALS:
    void closed(); ///< The owner should destroy the application.

private:
    Result<void> openProfile(const Database *sessionOwner);
    void connectControllers();
    void connectSyncControls();
    void connectInspector();
    void connectNotifier();
    void connectSingleInstance();

    void openWorkspace();
    void showViewState(ViewState state);
    void showError(const Error &error);
    void offerRecovery(const Error &error);

    ProfilePaths m_paths;
    Preferences m_preferences;
    SystemClock m_clock;
    SingleInstance m_singleInstance;
    Database m_database;
#ifdef DAYBOOK_NOTIFICATIONS
    Notifier m_notifier;
#endif
    bool m_isRecoveryOffered = false;
    bool m_isTemporary = false;
    // Members are destroyed in reverse order: the controllers before the window, the window before the
    // database.
    MainWindow m_window;
    AccountController m_accounts;
    SignInController m_signIn;
    BackupScheduler m_backups;
    Diagnostics m_diagnostics;
    ScenarioLauncher m_scenarios;
    std::unique_ptr<Workspace> m_workspace;
};

} // namespace daybook
