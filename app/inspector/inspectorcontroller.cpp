#include "app/inspector/inspectorcontroller.h"

#include "app/accountsession.h"
#include "app/io/exporter.h"
#include "app/scenarios/scenarios.h"
#include "sync/store/recordreader.h"
#include "ui/inspector/faultsview.h"
#include "ui/inspector/queueview.h"
#include "ui/inspector/syncinspector.h"
#include "ui/inspector/trafficview.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/presentation/errortext.h"

#include <QDir>
#include <QElapsedTimer>

namespace daybook {

namespace {

constexpr int shownFinishedOperations = 50;
/// The cooldown is this multiple of the duration of the last refresh, so refreshing uses a fifth of one core.
constexpr int refreshCooldownFactor = 4;
constexpr Milliseconds minRefreshCooldown(100);

struct QueuePage
{
    QList<Operation> operations;
    bool hasMore = false;
};

Result<QueuePage> readQueuePage(const DatabaseHandle &database, AccountId account,
                                const QueueRequest &request)
{
    TRY_ASSIGN(const auto snapshot, RecordReader::open(database.withAccount(account)));
    QueuePage page;
    TRY_ASSIGN(page.operations, snapshot->unfinishedOperations(request.limit, request.state));
    page.hasMore = page.operations.size() == request.limit;
    if (request.state)
        return page;
    if (!page.hasMore) {
        TRY_ASSIGN(const auto finished, snapshot->finishedOperations(shownFinishedOperations));
        page.operations += finished;
    }
    if (!request.record)
        return page;
    TRY_ASSIGN(const auto related, snapshot->operations(*request.record));
    for (const Operation &operation : related) {
        if (std::ranges::count(page.operations, operation.sequence, &Operation::sequence) == 0)
            page.operations.append(operation);
    }
    return page;
}

} // namespace

InspectorController::InspectorController(ProfilePaths paths, Database &database, MainWindow &window,
                                         QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_database(database),
      m_window(window),
      m_diagnostics(m_paths.database()),
      m_scenarios(m_paths.path())
{
    m_cooldown.setSingleShot(true);
    connect(&m_cooldown, &QTimer::timeout, this, &InspectorController::refresh);
    connect(&window, &MainWindow::inspectorCreated, this, &InspectorController::connectInspector);
    connect(&window, &MainWindow::inspectorResetRequested, this, [this] {
        m_database.setFaults({});
        m_database.setSingleStepping(false);
    });
}

void InspectorController::setSession(AccountSession *session)
{
    m_refreshQueue.abandonAll();
    m_diagnostics.abandonAccountJobs();
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    if (!session)
        return;
    connect(session, &AccountSession::viewStateChanged, this, &InspectorController::scheduleRefresh);
    scheduleRefresh();
    if (m_inspector && m_inspector->diagnostics().isVisible())
        m_diagnostics.loadMetrics(diagnosticsContext());
}

void InspectorController::connectInspector()
{
    m_inspector = &m_window.inspector();
    connect(m_inspector, &SyncInspector::shown, this, &InspectorController::scheduleRefresh);
    connect(m_inspector, &SyncInspector::secondDeviceRequested, this,
            &InspectorController::secondDeviceRequested);
    connect(m_inspector, &SyncInspector::singleSteppingRequested, &m_database, &Database::setSingleStepping);
    connect(m_inspector, &SyncInspector::stepRequested, &m_database, &Database::step);
    connect(&m_inspector->queue(), &QueueView::requestChanged, this, &InspectorController::scheduleRefresh);
    connect(&m_inspector->queue(), &QueueView::discardRequested, this, [this](const RecordId &id) {
        if (const auto record = m_session->store().record(id))
            m_window.confirmDiscard(*record);
        else
            m_window.requestFailed(record.error());
    });
    connect(&m_database, &Database::trafficChanged, this, &InspectorController::scheduleRefresh);
    connect(&m_inspector->traffic(), &TrafficView::clearRequested, &m_database, &Database::clearTraffic);
    connect(&m_inspector->traffic(), &TrafficView::exportRequested, this,
            &InspectorController::exportTraffic);

    ScenariosView &scenarios = m_inspector->scenarios();
    scenarios.setScenarios(scenarioInfos());
    connect(&scenarios, &ScenariosView::runRequested, &m_scenarios, &ScenarioLauncher::start);
    connect(&m_scenarios, &ScenarioLauncher::runChanged, &scenarios, &ScenariosView::setRun);
    connectFaults();
    connectDiagnostics();
}

void InspectorController::connectFaults()
{
    connect(&m_inspector->faults(), &FaultsView::addRequested, this, [this](const Fault &fault) {
        m_database.setFaults(QList{fault} + m_database.faults()); // The first fault has priority.
    });
    connect(&m_inspector->faults(), &FaultsView::removeRequested, this, [this](const Fault &removed) {
        QList<Fault> faults = m_database.faults();
        const auto match = std::ranges::find_if(faults, [&removed](Fault fault) {
            if (fault.remainingHits > 0 && fault.remainingHits < removed.remainingHits)
                fault.remainingHits = removed.remainingHits;
            return fault == removed;
        });
        if (match != faults.end())
            faults.removeAt(match - faults.begin());
        m_database.setFaults(faults);
    });
}

void InspectorController::connectDiagnostics()
{
    DiagnosticsView &view = m_inspector->diagnostics();
    connect(&view, &DiagnosticsView::metricsRequested, this,
            [this] { m_diagnostics.loadMetrics(diagnosticsContext()); });
    connect(&view, &DiagnosticsView::verifyRequested, &m_diagnostics, &Diagnostics::verify);
    connect(&view, &DiagnosticsView::saveReportRequested, this,
            [this](const QString &path) { m_diagnostics.saveReport(diagnosticsContext(), path); });
    connect(&m_diagnostics, &Diagnostics::metricsLoaded, &view, &DiagnosticsView::setMetrics);
    connect(&m_diagnostics, &Diagnostics::verified, &view, &DiagnosticsView::setVerificationResult);
    connect(&m_diagnostics, &Diagnostics::corruptionDetected, this, &InspectorController::corruptionDetected);
    connect(&m_diagnostics, &Diagnostics::reportSaved, &view, &DiagnosticsView::showReportSaved);
    connect(&m_diagnostics, &Diagnostics::failed, &view,
            [&view](const Error &error) { view.showError(diagnosticsErrorText(error)); });
}

void InspectorController::scheduleRefresh()
{
    m_isOutdated = true;
    if (m_inspector && !m_refreshQueue.isBusy() && !m_cooldown.isActive())
        m_cooldown.start(0);
}

void InspectorController::refresh()
{
    if (!m_session || !m_inspector->isVisible() || !std::exchange(m_isOutdated, false))
        return;
    m_inspector->traffic().setExchanges(m_database.traffic());
    QElapsedTimer timer;
    timer.start();
    m_refreshQueue.run([database = m_paths.database(), account = m_session->account().id,
                        request = m_inspector->queue().request()](
                           const Progress &) { return readQueuePage(database, account, request); },
                       [this, timer](const Result<QueuePage> &page, bool) {
                           m_cooldown.start(std::max(Milliseconds(timer.elapsed()) * refreshCooldownFactor,
                                                     minRefreshCooldown));
                           if (page)
                               m_inspector->queue().setOperations(page->operations, page->hasMore);
                           else
                               m_window.showWarning(diagnosticsErrorText(page.error()));
                       });
}

void InspectorController::exportTraffic(const QString &path, HarContent content)
{
    m_exportQueue.run(
        [path, content, exchanges = m_database.traffic()](const Progress &) {
            return writeExportFile(path, toHar(exchanges, content), ExistingFile::Replace);
        },
        [this, path](const Result<void> &written, bool) {
            if (written)
                m_window.showSuccess(
                    tr("The traffic was exported to %1.").arg(QDir::toNativeSeparators(path)));
            else
                m_window.showWarning(errorText(written.error()));
        });
}

Diagnostics::Context InspectorController::diagnosticsContext() const
{
    return {m_session->account().id, m_database.status().clockOffset};
}

} // namespace daybook
