#include "app/controllers/diagnostics/inspectorcontroller.h"

#include "app/controllers/entries/entrycontroller.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/errortext.h"

namespace daybook {

InspectorController::InspectorController(const ControllerContext &context, EntryController &entries,
                                         Diagnostics &diagnostics)
    : m_context(context),
      m_entries(entries),
      m_diagnostics(diagnostics)
{
    connect(&context.window.banners(), &BannerArea::inspectorResetRequested, this, [this] {
        m_context.database.internals().setFaults({});
        m_context.database.internals().setSingleStepping(false);
    });
}

InspectorController::~InspectorController()
{
    m_diagnostics.abandonAccountJobs();
    if (m_inspector)
        m_inspector->syncInspector().setHooks({});
}

void InspectorController::setInspector(InspectorDock &inspector)
{
    m_inspector = &inspector;
    m_inspector->syncInspector().setHooks({
        .describeRecord =
            [this](const Collection &collection, const Fields &fields) {
                return headlineText(collection, fields, m_context.state.trackers(), QLocale());
            },
        .confirmDiscard = [this](const RecordId &id) { m_entries.confirmDiscard(id); },
        .showError = [this](SyncInspector::Task task, const Error &error) { showError(task, error); },
        .showSuccess = [this](const QString &text) { m_context.message.showSuccess(text); },
    });
    connect(m_inspector, &InspectorDock::secondDeviceRequested, this,
            &InspectorController::secondDeviceRequested);

    DiagnosticsView &view = m_inspector->diagnostics();
    connect(&view, &DiagnosticsView::metricsRequested, this,
            [this] { m_diagnostics.loadMetrics(diagnosticsContext()); });
    connect(&view, &DiagnosticsView::saveReportRequested, this,
            [this](const QString &path) { m_diagnostics.saveReport(diagnosticsContext(), path); });
    if (view.isVisible())
        m_diagnostics.loadMetrics(diagnosticsContext());
}

void InspectorController::showError(SyncInspector::Task task, const Error &error)
{
    switch (task) {
    case SyncInspector::Task::ReadQueue: m_context.message.showWarning(diagnosticsErrorText(error)); break;
    case SyncInspector::Task::ExportTraffic: m_context.message.showWarning(errorText(error)); break;
    case SyncInspector::Task::ChangeRecord:
        m_context.message.showError(error);
        m_context.session.reportFailure(error);
    }
}

Diagnostics::Context InspectorController::diagnosticsContext() const
{
    return {m_context.session.account().id, m_context.database.internals().status().clockOffset};
}

} // namespace daybook
