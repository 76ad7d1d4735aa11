#include "app/desktop/application.h"

#include "app/desktop/scenarios.h"
#include "app/profile/accountregistry.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/desktopintegration.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/mainwindow/trayicon.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/DatabaseInternals>

#include <QAction>
#include <QCoreApplication>

#include <utility>

namespace daybook {

Application::Application(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_preferences(m_paths),
      m_window(m_clock),
      m_accounts(m_paths, m_preferences, m_database, m_window),
      m_signIn(m_paths, m_database, m_window, m_accounts),
      m_backups(m_paths, m_clock, m_window.banners().backupBanners(), m_window.message()),
      m_diagnostics(m_paths.database()),
      m_scenarios(m_paths.path())
{
    m_window.setInspectedDatabase(&m_database);
    connectControllers();
    connectSyncControls();
}

Application::~Application()
{
    m_accounts.finishPendingSignOut();
    m_workspace.reset();
}

Result<void> Application::start(StartMode mode)
{
    TRY(openProfile(nullptr));
    if (const auto writable = m_database.internals().store().checkWritable(); !writable)
        m_window.banners().setProfileNotice(errorText(writable.error()));
    connectSingleInstance();
    connectNotifier();
    m_window.setDataFolder(m_paths.path());
    m_window.restoreUiState(m_preferences.windowState());
    if (mode == StartMode::Background)
        m_window.showInBackground();
    else
        m_window.show();
    m_accounts.startMaintenance();
    m_backups.start();
    return {};
}

Result<void> Application::startTemporary(const QString &title, const QString &notice,
                                         const Database *sessionOwner)
{
    m_isTemporary = true;
    TRY(openProfile(sessionOwner));
    m_window.setWindowTitle(title);
    m_window.banners().setProfileNotice(notice);
    m_window.setDataFolder(m_paths.path());
    m_window.show();
    return {};
}

Result<void> Application::openProfile(const Database *sessionOwner)
{
    return m_database.internals().open(m_paths.databasePath(), m_paths.database().schema,
                                       {.accounts = accountOptions(m_paths),
                                        .storeFactory = AccountSession::openStore,
                                        .sessionOwner = sessionOwner});
}

void Application::finishBackups() { m_backups.finish(); }

void Application::connectControllers()
{
    connect(&m_database, &Database::accountAboutToChange, this, [this] { m_workspace.reset(); });
    connect(&m_database, &Database::accountChanged, this, &Application::openWorkspace);
    connect(&m_database, &Database::failed, &m_window.message(), &ResultMessage::showSyncError);
    connect(&m_database, &Database::failed, this, &Application::offerRecovery);
    connect(&m_database.internals().accounts(), &AccountManager::signedIn, this, [this] {
        if (Application *second = m_workspace->secondDevice().application()) // It shares the renewed session.
            second->database().internals().reloadRecords();
    });
    connect(&m_window, &MainWindow::closed, this, &Application::closed);
    connect(&m_window, &MainWindow::inspectorCreated, this, &Application::connectInspector);
    connect(&m_window, &MainWindow::uiStateChanged, this,
            [this] { m_preferences.setWindowState(m_window.saveUiState()); });
    connect(&m_accounts, &AccountController::localEntryCountUpdated, this,
            [this] { session()->updateViewState(); });
    connect(&m_accounts, &AccountController::failed, this, &Application::showError);
}

void Application::connectSyncControls()
{
    m_database.setWorkingOffline(m_preferences.isWorkingOffline());
    connect(m_window.windowActions().syncNow, &QAction::triggered, this, [this] {
        const ServiceStatus &status = m_window.state().status().service;
        if (status.connection == ServiceStatus::Connection::SignInNeeded && !status.isKeychainLocked)
            m_signIn.signIn(m_database.internals().account());
        else
            m_database.syncNow();
    });
    connect(m_window.windowActions().workOffline, &QAction::triggered, &m_database,
            &Database::setWorkingOffline);
    connect(&m_database, &Database::workingOfflineChanged, this, [this](bool offline) {
        if (const auto saved = m_preferences.setWorkingOffline(offline); !saved)
            showError(saved.error());
    });
}

/// Connects the parts of the Sync Inspector that continue when the account changes. See InspectorController
/// for the other parts.
void Application::connectInspector()
{
    ScenariosView *scenarios = &m_window.inspector().scenarios();
    if (const auto supported = checkScenarioSupport())
        scenarios->setScenarios(scenarioInfos());
    else
        scenarios->setUnavailable(supported.error().detail);
    connect(scenarios, &ScenariosView::runRequested, &m_scenarios, &ScenarioLauncher::start);
    connect(&m_scenarios, &ScenarioLauncher::runChanged, scenarios, &ScenariosView::setRun);

    m_diagnostics.setView(m_window.inspector().diagnostics());
    connect(&m_diagnostics, &Diagnostics::corruptionDetected, this, [this](const Error &error) {
        m_isRecoveryOffered = false; // The user ran the check, so offer recovery again.
        offerRecovery(error);
    });
}

void Application::connectNotifier()
{
    DesktopIntegration &desktop = m_window.desktop();
#ifdef DAYBOOK_NOTIFICATIONS
    connect(&desktop.notificationPolicy(), &NotificationPolicy::notificationChanged, &m_notifier,
            &Notifier::setText);
    connect(&m_notifier, &Notifier::activated, &m_window, &MainWindow::showAndActivate);
#else
    connect(&desktop.notificationPolicy(), &NotificationPolicy::notificationChanged, &desktop.trayIcon(),
            [&desktop](Notification, const QString &text) { desktop.trayIcon().showMessage(text); });
#endif
}

/// Call this only after a session is open, because messages from other processes may already be queued.
void Application::connectSingleInstance()
{
    connect(&m_singleInstance, &SingleInstance::dataChanged, &m_accounts, &AccountController::reload);
    connect(&m_singleInstance, &SingleInstance::raiseRequested, &m_window, &MainWindow::showAndActivate);
}

void Application::openWorkspace()
{
    // Without an account, the window neither shows offline mode nor lets the user turn it off.
    if (m_database.internals().account().isLocalOnly())
        m_database.setWorkingOffline(false);
    m_workspace = std::make_unique<Workspace>(Workspace::Services{
        m_paths, m_clock, m_database, m_preferences, m_window, m_accounts, m_backups, m_diagnostics});
    connect(session(), &AccountSession::viewStateChanged, this, &Application::showViewState);
    connect(session(), &AccountSession::storeFailed, this, &Application::offerRecovery);
    m_accounts.updateLocalEntryCount(); // Also shows the first status.
}

void Application::showError(const Error &error)
{
    m_window.message().showError(error);
    offerRecovery(error);
}

/// Asks once whether to recover a corrupt database. The user can decline in order to copy unsaved input
/// first.
void Application::offerRecovery(const Error &error)
{
    if (error.kind != ErrorKind::StoreCorrupt || m_isTemporary || std::exchange(m_isRecoveryOffered, true))
        return;
    auto *dialog = new DatabaseErrorDialog(error, m_paths.path(), &m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &DatabaseErrorDialog::finished, this, [dialog] {
        if (dialog->selectedAction() == DatabaseErrorDialog::Action::Recover)
            QCoreApplication::exit(recoveryExitCode);
    });
    dialog->open();
}

/// Adds the state of the controllers to \p state, which describes the session, and passes it to the window.
void Application::showViewState(ViewState state)
{
    state.localEntryCount = m_accounts.localEntryCount();
    state.hasLocalRecords = m_accounts.hasLocalRecords();
    state.isTemporaryProfile = m_isTemporary;
    m_window.state().setStatus(state);
}

} // namespace daybook
