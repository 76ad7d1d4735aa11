#include "app/controllers/diagnostics/inspectorcontroller.h"

#include "app/controllers/accountsession.h"
#include "app/controllers/entrycontroller.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/resultmessage.h"
#include "ui/presentation/accountstate.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/DatabaseInternals>

namespace daybook {

InspectorController::InspectorController(AccountSession &session, const AccountState &state,
                                         const BannerArea &banners, ResultMessage &message,
                                         EntryController &entries, Diagnostics &diagnostics, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_state(state),
      m_message(message),
      m_entries(entries),
      m_database(session.database()),
      m_diagnostics(diagnostics)
{
    connect(&banners, &BannerArea::inspectorResetRequested, this, [this] {
        m_database.internals().setFaults({});
        m_database.internals().setSingleStepping(false);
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
                return headlineText(collection, fields, m_state.trackers(), QLocale());
            },
        .confirmDiscard = [this](const RecordId &id) { m_entries.confirmDiscard(id); },
        .showError = [this](SyncInspector::Task task, const Error &error) { showError(task, error); },
        .showSuccess = [this](const QString &text) { m_message.showSuccess(text); },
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
    case SyncInspector::Task::ReadQueue: m_message.showWarning(diagnosticsErrorText(error)); break;
    case SyncInspector::Task::ExportTraffic: m_message.showWarning(errorText(error)); break;
    case SyncInspector::Task::ChangeRecord: m_message.showError(error); Q_EMIT storeFailed(error);
    }
}

Diagnostics::Context InspectorController::diagnosticsContext() const
{
    return {m_session.account().id, m_database.internals().status().clockOffset};
}

} // namespace daybook
