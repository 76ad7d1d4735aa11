#include "app/controllers/importexportcontroller.h"

#include "models/export/exporter.h"
#include "models/import/importer.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/importexport/exportscopedialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/mainwindow/leaveconfirmation.h"
#include "ui/pages/entrypage.h"
#include "ui/widgets/progressdialog.h"
#include "ui/widgets/undokeyrouter.h"

#include <QAction>
#include <QClipboard>
#include <QDir>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QGuiApplication>
#include <QMimeData>
#include <QUrl>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the dragged file's path, or an empty string unless exactly one local file is dragged.
QString draggedFile(const QDropEvent &event)
{
    const QList<QUrl> urls = event.mimeData()->urls();
    return urls.size() == 1 ? urls.first().toLocalFile() : QString();
}

} // namespace

ImportExportController::ImportExportController(const ControllerContext &context)
    : m_context(context),
      m_jobs(this)
{
    context.window.setAcceptDrops(true);
    context.window.installEventFilter(this);
    connect(context.actions.importEntries, &QAction::triggered, this,
            &ImportExportController::chooseImportFile);
    connect(context.actions.pasteEntries, &QAction::triggered, this,
            &ImportExportController::importClipboard);
    connect(context.actions.exportEntries, &QAction::triggered, this,
            &ImportExportController::chooseExportScope);
    connect(&m_reload, &RefreshScheduler::due, this,
            [this] { m_context.database.internals().reloadRecords(); });
}

bool ImportExportController::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop)
        return QObject::eventFilter(watched, event);
    auto *drop = static_cast<QDropEvent *>(event);
    const QString path = draggedFile(*drop);
    if (path.isEmpty())
        return QObject::eventFilter(watched, event);
    drop->acceptProposedAction();
    if (event->type() == QEvent::Drop)
        importFile(path);
    return true;
}

void ImportExportController::chooseImportFile()
{
    if (activateBusyDialog())
        return;
    auto *dialog = new QFileDialog(&m_context.window, tr("Import Entries"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Tables, statements and archives (%1)")
                                .arg("*.csv *.tsv *.txt *.xlsx *.ods *.json *.ofx *.qfx *.xml *.zip"_L1),
                            tr("All files (*)")});
    dialog->setDirectory(defaultFileDialogFolder());
    connect(dialog, &QFileDialog::fileSelected, this, &ImportExportController::importFile);
    dialog->open();
}

/// Activates the dialog of an unfinished import or export. Returns false if there is none.
bool ImportExportController::activateBusyDialog()
{
    QDialog *busy = m_exportDialog.get();
    if (m_importDialog && !m_importDialog->isFinished())
        busy = m_importDialog.get();
    if (busy) {
        busy->raise();
        busy->activateWindow();
    }
    return busy != nullptr;
}

void ImportExportController::importClipboard()
{
    const QString text = QGuiApplication::clipboard()->text();
    if (text.trimmed().isEmpty())
        m_context.message.showError(tr("The clipboard contains no text."));
    else
        requestImport({}, text);
}

void ImportExportController::requestImport(const QString &path, const QString &text)
{
    if (activateBusyDialog())
        return;
    m_mayBeBehind = m_context.download.mayBeBehind();
    m_context.download.runAfterDownload([this, path, text] { openImportDialog(path, text); });
}

/// Closes the dialog of \p request, whose rows have no ids, and opens it again after a download.
void ImportExportController::postponeImport(const ImportRequest &request)
{
    m_importDialog.reset();
    m_mayBeBehind = false;
    m_context.download.runAfterLatestChanges([this, path = request.path, text = request.pastedText] {
        openImportDialog(path, QString::fromUtf8(text));
    });
}

void ImportExportController::openImportDialog(const QString &path, const QString &text)
{
    const auto trackers = m_context.store.trackers(); // The window can lag behind a download.
    auto *dialog =
        new ImportDialog(path, trackers ? *trackers : m_context.state.trackers(), &m_context.window);
    m_importDialog.reset(dialog);
    dialog->setPreferredTracker(
        m_context.pages.entryPage().browser().filter().trackerId.value_or(RecordId()));
    if (path.isEmpty())
        dialog->setText(text);
    connect(dialog, &ImportDialog::importRequested, this, &ImportExportController::startImport);
    connect(dialog, &ImportDialog::stopRequested, &m_jobs, &JobQueue::cancelAll);
    dialog->show();
    dialog->requestPreview();
}

/// Starts an import or a preview. A canceled import keeps and reports the entries that it has added.
void ImportExportController::startImport(ImportRequest request)
{
    request.stopsAtSpreadsheetExport = m_mayBeBehind && !request.writeEntries;
    if (request.writeEntries)
        m_historyBeforeImport = m_context.store.takeUndoHistory();
    m_jobs.cancelAll();
    m_jobs.run(
        [paths = m_context.paths, account = m_context.session.account().id,
         request](const Progress &progress) -> Result<ImportReport> {
            ImportReport report = daybook::importFile(paths.database(account), request, progress);
            if (report.importedCount() + report.series.size() > UndoHistory::maxChanges)
                report.notices +=
                    tr("An import of more than %L1 entries cannot be undone.").arg(UndoHistory::maxChanges);
            return report;
        },
        [this, request](const Result<ImportReport> &report, bool isCanceled) {
            const bool isPreview = !request.writeEntries;
            if (isPreview && isCanceled)
                return;
            if (report && report->isStopped) {
                if (m_importDialog)
                    postponeImport(request);
                return;
            }
            if (!isPreview) {
                m_reload.cancel();
                m_context.database.internals().reloadRecords();
            }
            ImportReport notStarted;
            notStarted.isWriteRequested = notStarted.isCanceled = true;
            finishImport(report ? *report : notStarted);
        },
        [this](const Progress::Value &progress) {
            if (m_importDialog)
                m_importDialog->setProgress(progress.count, progress.fraction);
            if (progress.count > 0)
                m_reload.schedule();
        });
}

void ImportExportController::finishImport(const ImportReport &report)
{
    if (m_importDialog)
        m_importDialog->setReport(report);
    m_context.window.leaveConfirmation().dismissIfOutdated();
    if (report.isWriteRequested)
        recordUndo(report);
    if (!report.isWritten || report.importedCount() == 0)
        return;
    if (!report.series.isEmpty())
        Q_EMIT imported(report.series.first().tracker.id);
    QList<EntryFields> entries = report.oldestEntries.values();
    entries += report.newestEntries.values();
    m_context.pages.entryPage().revealEntries(entries);
    m_context.window.undoKeys().routeToWindow();
}

void ImportExportController::recordUndo(const ImportReport &report)
{
    UndoHistory history = std::exchange(m_historyBeforeImport, {});
    if (report.changes.size() > UndoHistory::maxChanges) // The list is incomplete.
        history = {};
    else if (!report.changes.isEmpty())
        history.record(MutationKind::BulkInsert, report.changes);
    m_context.store.restoreUndoHistory(history);
}

/// Asks which entries to export if the view is filtered or sorted, or has a selection.
void ImportExportController::chooseExportScope()
{
    if (activateBusyDialog())
        return;
    EntryBrowser &browser = m_context.pages.entryPage().browser();
    const EntryFilter filter = browser.filter();
    const QList<RecordId> selectedIds = browser.table().selectedIds();
    const bool isFiltered =
        filter != EntryFilter{.dayStartHour = filter.dayStartHour, .trackers = filter.trackers};
    if (!isFiltered && selectedIds.isEmpty() && browser.order() == EntryOrder()) {
        chooseExportFile({});
        return;
    }
    auto *dialog = new ExportScopeDialog({filter, browser.order()}, selectedIds, m_context.state.trackers(),
                                         &m_context.window);
    m_scopeDialog.reset(dialog);
    connect(dialog, &ExportScopeDialog::scopeChosen, this, &ImportExportController::chooseExportFile);
    dialog->open();
}

void ImportExportController::chooseExportFile(const ExportScope &scope)
{
    const QString &username = m_context.session.account().username;
    const QString name = username.isEmpty() ? u"daybook"_s : u"daybook-"_s + username;
    const QStringList filters = {tr("CSV files with all details (*.csv)"),
                                 tr("CSV files for spreadsheets (*.csv)"), tr("JSON files (*.json)")};
    const auto layout = std::make_shared<ExportLayout>(ExportLayout::Complete);
    const QFileDialog *dialog =
        openSaveFileDialog(&m_context.window, tr("Export Entries"), filters, name,
                           [this, scope, layout](const QString &path) { startExport(path, scope, *layout); });
    connect(dialog, &QFileDialog::filterSelected, this, [layout, filters](const QString &filter) {
        *layout = filter == filters.at(1) ? ExportLayout::Spreadsheet : ExportLayout::Complete;
    });
}

void ImportExportController::startExport(const QString &path, const ExportScope &scope, ExportLayout layout)
{
    m_exportDialog.reset(new ProgressDialog(tr("Export Entries"), tr("Exporting…"), &m_context.window));
    connect(m_exportDialog.get(), &QProgressDialog::canceled, &m_jobs, &JobQueue::cancelAll);
    m_jobs.cancelAll();
    m_jobs.run(
        [paths = m_context.paths, account = m_context.session.account().id, path, scope,
         layout](const Progress &progress) {
            return exportEntries(paths.database(account), scope, path, ExistingFile::Replace, progress,
                                 layout);
        },
        [this, path](const Result<qint64> &count, bool) {
            m_exportDialog.reset();
            m_context.window.leaveConfirmation().dismissIfOutdated();
            if (count)
                m_context.message.showSaved(
                    tr("%Ln entry(s) exported to %1.", nullptr, static_cast<int>(*count))
                        .arg(QDir::toNativeSeparators(path)),
                    path);
            else if (count.error().kind != ErrorKind::Canceled)
                m_context.message.showError(count.error());
        },
        [this](const Progress::Value &progress) {
            if (!m_exportDialog)
                return;
            m_exportDialog->setFraction(progress.fraction);
            m_exportDialog->setLabelText(
                tr("%Ln entry(s) exported so far…", nullptr, static_cast<int>(progress.count)));
        });
}

QString ImportExportController::pendingWorkWarning() const
{
    if (m_importDialog && m_importDialog->isImporting())
        return tr("An import is in progress. Entries that were already added are kept. Import the file again "
                  "to add the rest.");
    if (m_exportDialog)
        return tr("An export is in progress. The file is not saved until the export finishes.");
    return {};
}

} // namespace daybook
