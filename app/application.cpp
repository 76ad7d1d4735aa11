#include "app/application.h"

#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/presentation/errortext.h"

#include <QCoreApplication>
#include <QTimer>

#include <utility>

namespace daybook {

namespace {

constexpr int maxCategorySuggestions = 200;
/// How soon those that came from other computers are offered, however many entries come.
constexpr std::chrono::seconds categoryUpdateInterval(1);

} // namespace

Application::Application(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_preferences(m_paths),
      m_sessions(m_paths, m_preferences, m_clock, m_random),
      m_diagnostics(m_paths.databasePath()),
      m_accountTransfer(m_paths),
      m_importExport(m_paths),
      m_bulkEdit(m_paths),
      m_trendLoader(m_paths.databasePath()),
      m_window(m_clock)
{
    connectWindow();
    connectAccounts();
    connectChart();
    connectDiagnostics();
    connectFiles();
    connectBulk();
    connectDesktop();
    connect(&m_sessions, &SessionController::sessionAboutToClose, this, [this] {
        m_detailsId.reset();
        m_accountTransfer.stopAdopting();
        m_importExport.stop();
        m_bulkEdit.stop();
        m_window.setCategories({});
        m_window.setEntryModel(nullptr);
    });
    connect(&m_sessions, &SessionController::sessionOpened, this, &Application::connectSession);
    connect(&m_sessions, &SessionController::certificateUntrusted, &m_window,
            &MainWindow::askAboutCertificate);
    connect(&m_sessions, &SessionController::signInFailed, &m_window, &MainWindow::signInFailed);
    connect(&m_sessions, &SessionController::failed, this, &Application::handleSignOutError);
}

Application::~Application()
{
    if (m_leaving) { // as confirmed: else the next start would send it
        m_accountTransfer.finish();
        QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);
    }
    m_window.setEntryModel(nullptr);
}

Result<void> Application::start()
{
    TRY(m_sessions.openCurrent());
    connectSingleInstance();
    m_window.setTheme(m_preferences.theme());
    m_window.setLanguage(m_preferences.language());
    m_window.setChart(m_preferences.isChartShown(), m_preferences.chartSpan());
    m_window.restoreUiState(m_preferences.windowState());
    m_window.show();
    m_accountTransfer.purgeSearchIndex();
    m_accountTransfer.purgeExpiredData();
    return {};
}

/// Once there is a session: others may have knocked already.
void Application::connectSingleInstance()
{
    connect(&m_singleInstance, &SingleInstance::dataChanged, this, [this] {
        const AccountId previous = m_sessions.session()->account().id;
        showErrorIfFailed(m_sessions.reloadCurrent());
        if (m_sessions.session()->account().id != previous)
            offerLocalData();
        else if (m_localEntryCount > 0)
            updateLocalEntryCount(); // they may have moved
        m_sessions.session()->reload();
        updateCategories();
        updateDetails();
    });
    connect(&m_singleInstance, &SingleInstance::raiseRequested, &m_window, &MainWindow::showAndActivate);
}

void Application::connectDesktop()
{
    connect(&m_window, &MainWindow::uiStateChanged, this,
            [this] { m_preferences.setWindowState(m_window.saveUiState()); });
#ifdef DAYBOOK_NOTIFICATIONS
    connect(&m_window, &MainWindow::notificationChanged, &m_notifier, &Notifier::setText);
    connect(&m_notifier, &Notifier::activated, &m_window, &MainWindow::showAndActivate);
#endif
}

void Application::connectWindow()
{
    connect(&m_window, &MainWindow::addEntryRequested, this, &Application::add);
    connect(&m_window, &MainWindow::editEntryRequested, this, &Application::edit);
    connect(&m_window, &MainWindow::resolveRequested, this, &Application::decide);
    connect(&m_window, &MainWindow::deleteEntriesRequested, this, &Application::remove);
    connect(&m_window, &MainWindow::retryRequested, this, &Application::retry);
    connect(&m_window, &MainWindow::retryCauseRequested, this, &Application::retryCause);
    connect(&m_window, &MainWindow::undoDeletionRequested, this, [this](const ClientEntryId &id) {
        showErrorIfFailed(m_sessions.session()->store().undoDeletion(id));
    });
    connect(&m_window, &MainWindow::sendAsNewRequested, this, [this](const ClientEntryId &id) {
        showErrorIfFailed(m_sessions.session()->store().sendAsNew(id));
    });
    connect(&m_window, &MainWindow::undoRequested, this,
            [this] { change(m_sessions.session()->store().undoState().undoEntryCount, &EntryStore::undo); });
    connect(&m_window, &MainWindow::redoRequested, this,
            [this] { change(m_sessions.session()->store().undoState().redoEntryCount, &EntryStore::redo); });
    connect(&m_window, &MainWindow::detailsRequested, this, [this](const std::optional<ClientEntryId> &id) {
        m_detailsId = id;
        updateDetails();
    });
    connect(&m_window, &MainWindow::themeSelected, this, &Application::setTheme);
    connect(&m_window, &MainWindow::languageSelected, this,
            [this](Language language) { m_preferences.setLanguage(language); });
    connect(&m_window, &MainWindow::discardRequested, this, [this](const ClientEntryId &id) {
        showErrorIfFailed(m_sessions.session()->store().discardChange(id));
    });
    connect(&m_window, &MainWindow::syncNowRequested, this, [this] {
        if (SyncService *service = m_sessions.session()->service())
            service->syncNow();
    });
    connect(&m_window, &MainWindow::workOfflineRequested, &m_sessions, &SessionController::setWorkingOffline);
    connect(&m_window, &MainWindow::faultsRequested, this, &Application::setFaults);
}

void Application::connectChart()
{
    connect(&m_window, &MainWindow::trendRequested, this, [this](const std::optional<TrendRange> &range) {
        if (range)
            m_trendLoader.load(m_sessions.session()->account().id, *range);
        else
            m_trendLoader.stop();
    });
    connect(&m_trendLoader, &TrendLoader::loaded, &m_window, &MainWindow::setTrend);
    connect(&m_window, &MainWindow::chartSettingsChanged, this,
            [this](bool isShown, TrendSpan span) { m_preferences.setChart(isShown, span); });
}

void Application::connectDiagnostics()
{
    DiagnosticsDialog &dialog = m_window.diagnostics();
    connect(&dialog, &DiagnosticsDialog::metricsRequested, this,
            [this] { m_diagnostics.loadMetrics(diagnosticsContext()); });
    connect(&dialog, &DiagnosticsDialog::verifyRequested, &m_diagnostics, &Diagnostics::verify);
    connect(&dialog, &DiagnosticsDialog::saveReportRequested, this,
            [this](const QString &path) { m_diagnostics.saveReport(diagnosticsContext(), path); });
    connect(&m_diagnostics, &Diagnostics::metricsLoaded, &dialog,
            [this, &dialog](AccountId account, const QList<DiagnosticMetric> &rows) {
                if (account == m_sessions.session()->account().id)
                    dialog.setMetrics(rows);
            });
    connect(&m_diagnostics, &Diagnostics::verified, &dialog, &DiagnosticsDialog::setVerificationResult);
    connect(&m_diagnostics, &Diagnostics::corruptionDetected, this, [this](const Error &error) {
        m_isRecoveryOffered = false; // somebody looked for it
        offerRecovery(error);
    });
    connect(&m_diagnostics, &Diagnostics::reportSaved, &dialog, &DiagnosticsDialog::showReportSaved);
    connect(&m_diagnostics, &Diagnostics::failed, &dialog, [&dialog](const Error &error) {
        const bool isWriteError = error.kind == ErrorKind::InvalidArgument; // it cannot be written there
        dialog.showError(isWriteError ? errorText(error) : readErrorText(error));
    });
}

void Application::connectFiles()
{
    ImportExportController &dialogs = m_window.importExport();
    connect(&dialogs, &ImportExportController::importRequested, this, [this](const ImportRequest &request) {
        if (request.writeEntries)
            m_historyBeforeImport = m_sessions.session()->store().takeUndoHistory();
        m_importExport.importFile(m_sessions.session()->account().id, request);
    });
    connect(&dialogs, &ImportExportController::exportRequested, this, [this](const QString &path) {
        m_importExport.exportFile(m_sessions.session()->account().id, path);
    });
    connect(&dialogs, &ImportExportController::stopRequested, &m_importExport, &ImportExportJob::stop);
    connect(&m_importExport, &ImportExportJob::importProgressed, &dialogs,
            &ImportExportController::setImportProgress);
    connect(&m_importExport, &ImportExportJob::imported, &dialogs, &ImportExportController::setImportReport);
    connect(&m_importExport, &ImportExportJob::imported, this,
            [this](const ImportReport &report, AccountId account) {
                if (!report.isWritten)
                    return;
                UndoHistory history = std::exchange(m_historyBeforeImport, {});
                if (!report.changes.isEmpty())
                    history.record(MutationKind::Import, report.changes);
                if (m_sessions.session()->account().id == account)
                    m_sessions.session()->store().restoreUndoHistory(history);
            });
    connect(&m_importExport, &ImportExportJob::exportProgressed, &dialogs,
            &ImportExportController::setExportProgress);
    connect(&m_importExport, &ImportExportJob::exported, &dialogs,
            &ImportExportController::handleExportFinished);
    connect(&m_importExport, &ImportExportJob::exportFailed, &dialogs,
            &ImportExportController::handleExportFailed);
    connect(&m_importExport, &ImportExportJob::entriesAdded, this, &Application::reload);
}

void Application::connectBulk()
{
    connect(&m_bulkEdit, &BulkEditJob::progressed, this, &Application::reload);
    connect(&m_bulkEdit, &BulkEditJob::finished, this,
            [this](AccountId account, const UndoHistory &history, const Result<void> &outcome) {
                updateViewState();
                if (m_sessions.session()->account().id != account)
                    return;
                m_sessions.session()->store().restoreUndoHistory(history);
                reload();
                showErrorIfFailed(outcome);
            });
}

/// Many entries changed behind the session's back.
void Application::reload()
{
    m_sessions.session()->reload(AttemptTrigger::NewOperation);
    updateCategories();
}

Diagnostics::Context Application::diagnosticsContext()
{
    AccountSession *session = m_sessions.session();
    return {session->account().id,
            session->service() ? session->service()->status().clockOffset : std::nullopt};
}

void Application::connectSession()
{
    AccountSession *session = m_sessions.session();
    connect(session, &AccountSession::viewStateChanged, this, &Application::updateViewState);
    connect(session, &AccountSession::storeFailed, &m_window, &MainWindow::syncFailed);
    connect(session, &AccountSession::storeFailed, this, &Application::offerRecovery);
    connect(&session->model(), &EntryTableModel::readFailed, this, &Application::offerRecovery);
    connect(session, &AccountSession::viewStateChanged, &m_trendLoader, &TrendLoader::scheduleReload);
    connect(session, &AccountSession::entriesChanged, this, [this](const QList<ClientEntryId> &ids) {
        if (m_detailsId && ids.contains(*m_detailsId))
            updateDetails();
    });
    connect(session, &AccountSession::faultHit, &m_window, [this](const FaultHit &hit) {
        m_window.networkLab().addLogEntry(hit.at, hit.request, hit.operationId, hit.fault);
    });
    auto *categoryTimer = new QTimer(session);
    categoryTimer->setSingleShot(true);
    categoryTimer->setInterval(categoryUpdateInterval);
    connect(categoryTimer, &QTimer::timeout, this, &Application::updateCategories);
    connect(session, &AccountSession::entriesChanged, categoryTimer, [categoryTimer] {
        if (!categoryTimer->isActive())
            categoryTimer->start();
    });
    m_window.setEntryModel(&session->model());
    updateCategories();
    updateLocalEntryCount();
    if (m_window.diagnostics().isVisible())
        m_diagnostics.loadMetrics(diagnosticsContext());
}

void Application::showErrorIfFailed(const Result<void> &done)
{
    if (done)
        return;
    m_window.requestFailed(done.error());
    offerRecovery(done.error());
}

/// Once. What is typed stays, and can be copied first.
void Application::offerRecovery(const Error &error)
{
    if (error.kind != ErrorKind::StoreCorrupt || std::exchange(m_isRecoveryOffered, true))
        return;
    auto *dialog = new DatabaseErrorDialog(error, m_paths.path(), &m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &DatabaseErrorDialog::finished, this, [dialog] {
        if (dialog->selectedAction() == DatabaseErrorDialog::Action::Recover)
            QCoreApplication::exit(recoveryExitCode);
    });
    dialog->open();
}

void Application::updateViewState()
{
    ViewState state = m_sessions.session()->viewState();
    state.localEntryCount = m_localEntryCount;
    state.isBulkEditRunning = m_bulkEdit.isBusy();
    if (m_window.isSigningOut())
        if (const auto unanswered = m_sessions.session()->store().awaitingResponseCount())
            state.unacknowledgedCount = *unanswered;
    m_window.setViewState(state);
}

/// Only who is signed in can take them along, and a start does not wait until a million are counted.
void Application::updateLocalEntryCount()
{
    m_localEntryCount = 0;
    if (!m_sessions.session()->account().isLocalOnly())
        if (const auto summary = profileSummary(m_paths)) {
            m_localEntryCount = summary->localEntryCount;
            if (m_localEntryCount <
                m_preferences.declinedLocalEntryCount()) // some moved: others that come are asked about
                m_preferences.setDeclinedLocalEntryCount(m_localEntryCount);
        }
    updateViewState();
}

void Application::updateCategories()
{
    if (const auto categories = m_sessions.session()->store().categories(maxCategorySuggestions))
        m_window.setCategories(*categories);
}

void Application::updateDetails()
{
    const auto details = m_detailsId ? m_sessions.session()->store().details(*m_detailsId)
                                     : Result<EntryDetails>(Error{ErrorKind::NotFound, {}});
    if (details || details.error().kind == ErrorKind::NotFound)
        m_window.setDetails(details ? std::optional(*details) : std::nullopt);
}

void Application::setTheme(Theme theme)
{
    applyTheme(theme);
    m_window.setTheme(theme);
    m_preferences.setTheme(theme);
}

void Application::setFaults(const QStringList &texts)
{
    QList<Fault> faults;
    for (const QString &text : texts) {
        const auto fault = Fault::fromText(text);
        if (!fault) {
            m_window.networkLab().showError(fault.error().detail);
            return;
        }
        faults.append(*fault);
    }
    m_sessions.session()->setFaults(faults);
}

} // namespace daybook
