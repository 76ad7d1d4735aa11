#include "app/controllers/fieldcomparisoncontroller.h"

#include "app/controllers/reportcontroller.h"
#include "models/store/readingquery.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/pages/fieldcomparisondialog.h"
#include "ui/pages/pagearea.h"
#include "ui/presentation/accountstate.h"

#include <DaybookSync/RecordReader>

#include <QAction>

namespace daybook {

FieldComparisonController::FieldComparisonController(DatabaseHandle database,
                                                     const MainWindowActions &actions,
                                                     const AccountState &state, const PageArea &pages,
                                                     QWidget &window, ReportController &reports,
                                                     QObject *parent)
    : QObject(parent),
      m_database(std::move(database)),
      m_state(state),
      m_pages(pages),
      m_window(window),
      m_reports(reports)
{
    connect(actions.compare, &QAction::triggered, this, &FieldComparisonController::openDialog);
}

void FieldComparisonController::openDialog()
{
    m_dialog.reset(
        new FieldComparisonDialog(*m_database.clock, m_state, m_pages.currentTrackerId(), &m_window));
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
        [database = m_database, request,
         now = m_database.clock->now()](const Progress &progress) -> Result<FieldComparison> {
            TRY_ASSIGN(const auto reader, RecordReader::open(database));
            return ReadingQuery(*reader, progress).comparison(*request, now);
        },
        [this](const Result<FieldComparison> &result, bool) { m_dialog->setResult(result); });
}

} // namespace daybook
