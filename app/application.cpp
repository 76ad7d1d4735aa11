#include "app/application.h"

#include "app/profile/accountregistry.h"
#include "models/store/daybookschema.h"
#include "sync/store/opendatabase.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/presentation/errortext.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <utility>

namespace daybook {

Application::Application(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_preferences(m_paths),
      m_window(m_clock),
      m_accounts(m_paths, m_preferences, m_database, m_window),
      m_comparison(m_window),
      m_credentials(m_clock, m_database, m_window),
      m_entries(m_paths, m_window),
      m_trackers(m_paths.database(), m_clock, m_preferences, m_window, m_entries),
      m_reports(m_paths.database(), m_clock, m_window),
      m_backups(m_paths, m_clock, m_window),
      m_inspector(m_paths, m_database, m_window),
      m_secondDevice(m_paths)
{
    connectControllers();
    connectPreferences();
    connectSyncControls();
    connectInspector();
}

Application::~Application()
{
    m_accounts.finishPendingSignOut();
    detachSession();
}

Result<void> Application::start()
{
    TRY(openProfile(nullptr));
    TRY_ASSIGN(const auto connection, openDatabase(m_paths.databasePath(), daybookSchema()));
    if (const auto writable = connection->checkWritable(); !writable)
        m_window.setProfileNotice(errorText(writable.error()));
    connectSingleInstance();
    connectNotifier();
    m_window.setTheme(m_preferences.theme());
    m_window.setLanguage(m_preferences.language());
    m_window.setDataFolder(m_paths.path());
    m_window.restoreUiState(m_preferences.windowState());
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
    m_window.setProfileNotice(notice);
    m_window.setDataFolder(m_paths.path());
    m_window.show();
    return {};
}

Result<void> Application::openProfile(const Database *sessionOwner)
{
    return m_database.open(m_paths.databasePath(), daybookSchema(),
                           {.accounts = accountOptions(m_paths),
                            .storeFactory = AccountSession::openStore,
                            .sessionOwner = sessionOwner});
}

void Application::finishBackups() { m_backups.finish(); }

void Application::connectControllers()
{
    connect(&m_database, &Database::accountAboutToChange, this, &Application::detachSession);
    connect(&m_database, &Database::accountChanged, this, &Application::attachSession);
    connect(&m_database, &Database::failed, &m_window, &MainWindow::syncFailed);
    connect(&m_database, &Database::failed, this, &Application::offerRecovery);
    connect(&m_window, &MainWindow::viewStateRequested, this, &Application::updateViewState);
    connect(&m_entries, &EntryController::bulkEditStateChanged, this, &Application::updateViewState);
    connect(&m_entries, &EntryController::failed, this, &Application::showError);
    connect(&m_trackers, &TrackerController::failed, this, &Application::showError);
    connect(&m_trackers, &TrackerController::storeFailed, this, &Application::offerRecovery);
    connect(&m_window, &MainWindow::reportRequested, &m_reports, &ReportController::openDialog);
    connect(&m_reports, &ReportController::succeeded, &m_window, &MainWindow::showSuccess);
    connect(&m_reports, &ReportController::failed, this, &Application::showError);
    connect(&m_accounts, &AccountController::localEntryCountUpdated, this, &Application::updateViewState);
    connect(&m_accounts, &AccountController::failed, this, &Application::showError);
    connect(&m_backups, &BackupController::recordsChanged, &m_database, &Database::reloadRecords);
    connect(&m_backups, &BackupController::localRecordsRestored, this, [this] {
        m_accounts.updateLocalEntryCount();
        m_accounts.promptAboutLocalData();
    });
    connect(&m_accounts, &AccountController::entriesMoved, &m_database, &Database::reloadRecords);
}

void Application::connectPreferences()
{
    connect(&m_window, &MainWindow::themeSelected, this, &Application::setTheme);
    connect(&m_window, &MainWindow::languageSelected, this,
            [this](const QString &language) { m_preferences.setLanguage(language); });
    connect(&m_window, &MainWindow::uiStateChanged, this,
            [this] { m_preferences.setWindowState(m_window.saveUiState()); });
}

void Application::connectSyncControls()
{
    m_database.setWorkingOffline(m_preferences.isWorkingOffline());
    connect(&m_window, &MainWindow::syncNowRequested, &m_database, &Database::syncNow);
    connect(&m_window, &MainWindow::workOfflineRequested, &m_database, &Database::setWorkingOffline);
    connect(&m_database, &Database::workingOfflineChanged, this, [this](bool offline) {
        if (const auto saved = m_preferences.setWorkingOffline(offline); !saved)
            showError(saved.error());
    });
}

void Application::connectInspector()
{
    connect(&m_inspector, &InspectorController::corruptionDetected, this, [this](const Error &error) {
        m_isRecoveryOffered = false; // The user ran the check, so offer recovery again.
        offerRecovery(error);
    });
    connect(&m_inspector, &InspectorController::secondDeviceRequested, this, &Application::openSecondDevice);
    connect(&m_secondDevice, &SecondDevice::stateChanged, this, &Application::updateViewState);
    connect(&m_database.accounts(), &AccountManager::signedIn, this, [this] {
        if (Application *second = m_secondDevice.application()) // It shares the renewed session.
            second->database().reloadRecords();
    });
}

void Application::connectNotifier()
{
#ifdef DAYBOOK_NOTIFICATIONS
    connect(&m_window, &MainWindow::notificationChanged, &m_notifier, &Notifier::setText);
    connect(&m_notifier, &Notifier::activated, &m_window, &MainWindow::showAndActivate);
#endif
}

/// Call this only after a session is open, because messages from other processes may already be queued.
void Application::connectSingleInstance()
{
    connect(&m_singleInstance, &SingleInstance::dataChanged, &m_accounts, &AccountController::reload);
    connect(&m_singleInstance, &SingleInstance::raiseRequested, &m_window, &MainWindow::showAndActivate);
}

void Application::attachSession()
{
    // Without an account, the window neither shows offline mode nor lets the user turn it off.
    if (m_database.account().isLocalOnly())
        m_database.setWorkingOffline(false);
    m_session = std::make_unique<AccountSession>(m_database, m_clock);
    AccountSession *session = m_session.get();
    connect(session, &AccountSession::viewStateChanged, this, &Application::showViewState);
    connect(&session->model(), &EntryTableModel::readFailed, this, &Application::offerRecovery);
    m_entries.setSession(session);
    m_trackers.setSession(session);
    m_reports.setStore(&session->store());
    m_backups.setAccount(session->account());
    m_comparison.setSession(session);
    m_accounts.updateLocalEntryCount();
    m_inspector.setSession(session);
    // A remaining profile may have unsynced changes. Its window opens after the main window.
    if (QFileInfo::exists(m_paths.secondDevicePath(session->account().id)))
        QTimer::singleShot(0, session, [this] { openSecondDevice(); });
}

void Application::openSecondDevice()
{
    if (const auto opened = m_secondDevice.open(m_database); !opened)
        m_window.requestFailed(opened.error());
}

/// Abandons the session's background jobs, so that their results cannot reach the next account.
void Application::detachSession()
{
    m_secondDevice.close();
    m_trackers.setSession(nullptr);
    m_reports.setStore(nullptr);
    m_inspector.setSession(nullptr);
    m_comparison.setSession(nullptr);
    m_entries.setSession(nullptr);
    m_backups.setAccount({});
}

void Application::showError(const Error &error)
{
    m_window.requestFailed(error);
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

void Application::updateViewState() { showViewState(m_session->viewState()); }

/// Adds the state of the controllers to \p state, which describes the session, and passes it to the window.
void Application::showViewState(ViewState state)
{
    state.localEntryCount = m_accounts.localEntryCount();
    state.hasReplacedEntries = m_accounts.hasReplacedEntries();
    state.isBulkEditRunning = m_entries.isBulkEditRunning();
    state.isTemporaryProfile = m_isTemporary;
    state.secondDeviceUnsyncedCount = m_secondDevice.unsyncedCount();
    if (m_window.isSigningOut())
        if (const auto count = m_session->store().awaitingResponseCount())
            state.unacknowledgedCount = *count;
    m_window.setViewState(state);
}

void Application::setTheme(Theme theme)
{
    applyTheme(theme);
    m_window.setTheme(theme);
    m_preferences.setTheme(theme);
}

} // namespace daybook
