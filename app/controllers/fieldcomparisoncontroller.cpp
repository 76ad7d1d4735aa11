#include "app/controllers/fieldcomparisoncontroller.h"

#include "app/controllers/reportcontroller.h"
#include "models/store/readingquery.h"
#include "ui/pages/fieldcomparisondialog.h"

#include <DaybookSync/RecordReader>

#include <QAction>

namespace daybook {

FieldComparisonController::FieldComparisonController(const ControllerContext &context,
                                                     ReportController &reports)
    : m_context(context),
      m_reports(reports)
{
    connect(context.actions.compare, &QAction::triggered, this, &FieldComparisonController::openDialog);
}

void FieldComparisonController::openDialog()
{
    m_dialog.reset(new FieldComparisonDialog(*m_context.store.handle().clock, m_context.state,
                                             m_context.pages.currentTrackerId(), &m_context.window));
    connect(m_dialog.get(), &FieldComparisonDialog::requestChanged, this, &FieldComparisonController::load);
    connect(m_dialog.get(), &QDialog::finished, &m_jobs, &JobQueue::abandonAll);
    connect(m_dialog.get(), &FieldComparisonDialog::reportRequested, this, [this] {
        const auto request = m_dialog->request();
        m_dialog->accept();
        m_reports.openDialog({}, {request->range}, request);
    });
    m_dialog->open();
    load();
}

void FieldComparisonController::load()
{
    m_jobs.abandonAll();
    const auto request = m_dialog->request();
    if (!request)
        return;
    m_jobs.run(
        [database = m_context.store.handle(), request,
         now = m_context.store.handle().clock->now()](const Progress &progress) -> Result<FieldComparison> {
            TRY_ASSIGN(const auto reader, RecordReader::open(database));
            return ReadingQuery(*reader, progress).comparison(*request, now);
        },
        [this](const Result<FieldComparison> &result, bool) { m_dialog->setResult(result); });
}

} // namespace daybook
