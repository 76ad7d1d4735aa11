#include "app/controllers/reportcontroller.h"

#include "app/jobs/reportloader.h"
#include "models/export/exporter.h"
#include "models/store/entryqueries.h"
#include "models/subjects/subject.h"
#include "ui/pages/entrypage.h"
#include "ui/report/reportdialog.h"

#include <QAction>
#include <QDir>

namespace daybook {

ReportController::ReportController(const ControllerContext &context) : m_context(context)
{
    connect(context.actions.report, &QAction::triggered, this,
            [this] { openDialog(m_context.pages.currentTrackerId(), m_context.pages.entryPage().period()); });
}

void ReportController::openDialog(const std::optional<RecordId> &trackerId, const Period &period,
                                  const std::optional<FieldComparisonRequest> &comparison)
{
    if (m_dialog)
        return;
    const Result<TrackerList> trackers = m_context.store.trackers();
    const Result<AccountSettings> settings = m_context.store.settings();
    if (!trackers || !settings) {
        const Error error = trackers ? settings.error() : trackers.error();
        m_context.message.showError(error);
        m_context.session.reportFailure(error);
        return;
    }
    const Calendar calendar(*settings);
    const QList<Tracker> listed = trackers->ordered();
    ReportRequest request{.range = period.range,
                          .paperSize = defaultPaperSize(),
                          .label = trackerId ? m_context.pages.entryPage().labelFilter() : std::nullopt,
                          .comparison = comparison};
    const auto isSelected = [&](const Tracker &tracker) {
        if (comparison)
            return tracker.id == comparison->first.trackerId || tracker.id == comparison->second.trackerId;
        if (trackerId)
            return tracker.id == *trackerId;
        const bool isDrug =
            traitsOf(tracker).hasPortions && !tracker.isSetupPending; // Its schedule suffices.
        return (tracker.stored.latestEntryAt || isDrug) && !tracker.isArchived();
    };
    for (const Tracker &tracker : listed) {
        if (isSelected(tracker))
            request.trackerIds += tracker.id;
    }
    const Tracker current = trackers->forId(trackerId.value_or(RecordId()));
    m_dialog.reset(new ReportDialog(listed, calendar.withMonthStart(current.monthStartDay),
                                    calendar.dayAt(m_context.store.handle().clock->now()), request,
                                    &m_context.window));
    constexpr int maxLabels = 100;
    if (const auto labels = trackerId ? recentLabels(m_context.store, current.id, maxLabels) : QStringList())
        m_dialog->addLabels(*labels);
    connect(m_dialog.get(), &ReportDialog::documentRequested, this,
            [this, calendar](const ReportRequest &changed) { load(changed, calendar); });
    connect(m_dialog.get(), &ReportDialog::saveRequested, this, &ReportController::save);
    connect(m_dialog.get(), &ReportDialog::printRequested, this, &ReportController::print);
    connect(m_dialog.get(), &QDialog::finished, this, [this] {
        m_jobs.abandonAll();
        m_dialog.reset();
    });
    m_dialog->open();
}

void ReportController::load(const ReportRequest &request, const Calendar &calendar)
{
    m_jobs.abandonAll();
    m_jobs.run(
        [database = m_context.store.handle(), request, calendar, now = m_context.store.handle().clock->now()](
            const Progress &progress) { return loadReport(database, request, calendar, now, progress); },
        [this, request](const Result<Document> &document, bool) {
            m_dialog->setDocument(request, document);
        });
}

void ReportController::save(const Document &document, const QString &path)
{
    m_jobs.run(
        [document, path](const Progress &progress) -> Result<void> {
            TRY_ASSIGN(const QByteArray pdf, document->toPdf(progress));
            return writeExportFile(path, pdf, ExistingFile::Replace);
        },
        [this, path](const Result<void> &result, bool) {
            if (finish(result))
                m_context.message.showSaved(
                    tr("The report was saved to %1.").arg(QDir::toNativeSeparators(path)), path);
        });
}

void ReportController::print(const Document &document, const std::shared_ptr<QPrinter> &printer)
{
    m_jobs.run([document, printer](const Progress &progress) { return document->print(*printer, progress); },
               [this](const Result<void> &result, bool) {
                   if (finish(result))
                       m_context.message.showSuccess(tr("The report was sent to the printer."));
               });
}

/// Closes the dialog and returns true, or shows the error in the dialog.
bool ReportController::finish(const Result<void> &result)
{
    if (!result) {
        m_dialog->showOutputError(result.error());
        return false;
    }
    std::ignore = rememberName(m_dialog->request()); // The report itself has succeeded.
    m_dialog->accept();
    return true;
}

Result<void> ReportController::rememberName(const ReportRequest &request)
{
    TRY_ASSIGN(const TrackerList trackers, m_context.store.trackers());
    return m_context.store.transaction([&]() -> Result<void> {
        for (const RecordId &id : request.trackerIds) {
            Tracker tracker = trackers.forId(id);
            if (request.name && std::exchange(tracker.person, *request.name) != *request.name)
                TRY(m_context.store.saveTracker(tracker));
        }
        return {};
    });
}

} // namespace daybook
