#include "app/inspector/inspectorcontroller.h"

#include "app/accountsession.h"
#include "app/entrycontroller.h"
#include "app/io/exporter.h"
#include "sync/store/recordreader.h"
#include "sync/widgets/inspector/faultsview.h"
#include "sync/widgets/inspector/queueview.h"
#include "sync/widgets/inspector/trafficview.h"
#include "sync/widgets/syncinspector.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/presentation/errortext.h"

#include <QDir>

namespace daybook {

namespace {

constexpr int shownFinishedOperations = 50;
/// With this factor, refreshing uses a fifth of one core.
constexpr RefreshScheduler::Policy inspectorPolicy{.cooldownFactor = 4, .minCooldown = Milliseconds(100)};

struct QueuePage
{
    QList<Operation> operations;
    bool hasMore = false;
};

Result<QueuePage> readQueuePage(const DatabaseHandle &database, const QueueRequest &request)
{
    TRY_ASSIGN(const auto snapshot, RecordReader::open(database));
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

InspectorController::InspectorController(AccountSession &session, MainWindow &window,
                                         EntryController &entries, Diagnostics &diagnostics, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_window(window),
      m_entries(entries),
      m_database(session.database()),
      m_diagnostics(diagnostics),
      m_refresh(inspectorPolicy)
{
    connect(&m_refresh, &RefreshScheduler::due, this, &InspectorController::refresh);
    connect(&window, &MainWindow::inspectorCreated, this, &InspectorController::connectInspector);
    connect(&window.banners(), &BannerArea::inspectorResetRequested, this, [this] {
        m_database.setFaults({});
        m_database.setSingleStepping(false);
    });
    if (!window.hasInspector())
        return;
    connectInspector();
    m_refresh.schedule();
    if (m_inspector->diagnostics().isVisible())
        m_diagnostics.loadMetrics(diagnosticsContext());
}

InspectorController::~InspectorController() { m_diagnostics.abandonAccountJobs(); }

void InspectorController::connectInspector()
{
    m_inspector = &m_window.inspector();
    connect(&m_session, &AccountSession::viewStateChanged, &m_refresh, &RefreshScheduler::schedule);
    connect(m_inspector, &SyncInspector::shown, &m_refresh, &RefreshScheduler::schedule);
    connect(m_inspector, &SyncInspector::secondDeviceRequested, this,
            &InspectorController::secondDeviceRequested);
    connect(m_inspector, &SyncInspector::singleSteppingRequested, this,
            [this](bool enabled) { m_database.setSingleStepping(enabled); });
    connect(m_inspector, &SyncInspector::stepRequested, this, [this] { m_database.step(); });
    connect(&m_inspector->queue(), &QueueView::requestChanged, &m_refresh, &RefreshScheduler::schedule);
    connect(&m_inspector->queue(), &QueueView::discardRequested, &m_entries,
            &EntryController::confirmDiscard);
    connect(&m_inspector->queue(), &QueueView::retryRequested, &m_entries, &EntryController::retry);
    connect(&m_database, &Database::trafficChanged, &m_refresh, &RefreshScheduler::schedule);
    connect(&m_inspector->traffic(), &TrafficView::clearRequested, this,
            [this] { m_database.clearTraffic(); });
    connect(&m_inspector->traffic(), &TrafficView::exportRequested, this,
            &InspectorController::exportTraffic);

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
    connect(&view, &DiagnosticsView::saveReportRequested, this,
            [this](const QString &path) { m_diagnostics.saveReport(diagnosticsContext(), path); });
}

void InspectorController::refresh()
{
    if (!m_inspector->isVisible())
        return;
    m_inspector->traffic().setExchanges(m_database.traffic());
    m_refresh.run([database = m_session.store().handle(), request = m_inspector->queue().request()](
                      const Progress &) { return readQueuePage(database, request); },
                  [this](const Result<QueuePage> &page) {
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
    return {m_session.account().id, m_database.status().clockOffset};
}

} // namespace daybook
