#include "ui/importexport/importexportcontroller.h"

#include "ui/importexport/exportscopedialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/savefiledialog.h"

#include <QDragEnterEvent>
#include <QFileDialog>
#include <QMimeData>
#include <QProgressDialog>
#include <QUrl>

namespace daybook {

namespace {

constexpr int exportProgressDelayMs = 500; // Shorter exports show no progress dialog.

/// Returns the dragged file's path, or an empty string unless exactly one local file is dragged.
QString draggedFile(const QDropEvent &event)
{
    const QList<QUrl> urls = event.mimeData()->urls();
    return urls.size() == 1 ? urls.first().toLocalFile() : QString();
}

} // namespace

ImportExportController::ImportExportController(QWidget *window) : QObject(window), m_window(window)
{
    window->setAcceptDrops(true);
    window->installEventFilter(this);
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
    auto *dialog = new QFileDialog(m_window, tr("Import Entries"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("CSV and JSON files (*.csv *.tsv *.txt *.json)"), tr("All files (*)")});
    dialog->setDirectory(defaultFileDialogFolder());
    connect(dialog, &QFileDialog::fileSelected, this, &ImportExportController::importFile);
    dialog->open();
}

/// Activates the dialog of an unfinished import or export. Returns false if there is none.
bool ImportExportController::activateBusyDialog()
{
    QDialog *busy = m_importDialog && !m_importDialog->isFinished() ? static_cast<QDialog *>(m_importDialog)
                                                                    : m_exportDialog;
    if (busy) {
        busy->raise();
        busy->activateWindow();
    }
    return busy != nullptr;
}

void ImportExportController::importFile(const QString &path) { openImportDialog(path, {}); }

void ImportExportController::importText(const QString &text)
{
    if (text.trimmed().isEmpty())
        Q_EMIT failed(tr("The clipboard contains no text."));
    else
        openImportDialog({}, text);
}

void ImportExportController::openImportDialog(const QString &path, const QString &text)
{
    if (activateBusyDialog())
        return;
    closeImportDialog();
    m_importDialog = new ImportDialog(path, m_trackers, m_window);
    m_importDialog->setAttribute(Qt::WA_DeleteOnClose);
    if (path.isEmpty())
        m_importDialog->setText(text);
    connect(m_importDialog, &ImportDialog::importRequested, this, &ImportExportController::importRequested);
    connect(m_importDialog, &ImportDialog::stopRequested, this, &ImportExportController::stopRequested);
    m_importDialog->show();
    m_importDialog->requestPreview();
}

void ImportExportController::chooseExportFile(const QString &username, const EntryFilter &viewFilter,
                                              const EntryOrder &viewOrder, const QList<RecordId> &selectedIds)
{
    if (activateBusyDialog())
        return;
    const bool isFiltered = viewFilter != EntryFilter{.dayStartHour = viewFilter.dayStartHour};
    if (!isFiltered && selectedIds.isEmpty() && viewOrder == EntryOrder()) {
        openExportFileDialog(username, {});
        return;
    }
    m_scopeDialog = new ExportScopeDialog({viewFilter, viewOrder}, selectedIds, m_trackers, m_window);
    m_scopeDialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_scopeDialog, &ExportScopeDialog::scopeChosen, this,
            [this, username](const ExportScope &scope) { openExportFileDialog(username, scope); });
    m_scopeDialog->open();
}

void ImportExportController::openExportFileDialog(const QString &username, const ExportScope &scope)
{
    const QString name =
        username.isEmpty() ? QStringLiteral("daybook") : QStringLiteral("daybook-") + username;
    openSaveFileDialog(m_window, tr("Export Entries"), {tr("CSV files (*.csv)"), tr("JSON files (*.json)")},
                       name, [this, scope](const QString &path) {
                           m_exportDialog = new QProgressDialog(tr("Exporting…"), tr("Stop"), 0, 0, m_window);
                           m_exportDialog->setWindowTitle(tr("Export Entries"));
                           m_exportDialog->setMinimumDuration(exportProgressDelayMs);
                           m_exportDialog->setValue(0); // Starts the minimum duration.
                           connect(m_exportDialog, &QProgressDialog::canceled, this,
                                   &ImportExportController::stopRequested);
                           Q_EMIT exportRequested(path, scope);
                       });
}

QString ImportExportController::pendingWorkWarning() const
{
    if (m_importDialog && m_importDialog->isImporting())
        return tr("An import is in progress. Entries that were already added are kept. Import the file again "
                  "to add the rest.");
    return m_exportDialog ? tr("An export is in progress. The file is not saved until the export finishes.")
                          : QString();
}

void ImportExportController::closeDialogs()
{
    if (m_scopeDialog)
        m_scopeDialog->reject();
    closeFileDialogs(*m_window);
    closeExportDialog();
    closeImportDialog();
}

void ImportExportController::closeImportDialog()
{
    if (!m_importDialog)
        return;
    m_importDialog->disconnect(this);
    m_importDialog->hide();
    m_importDialog->deleteLater();
    m_importDialog.clear();
    emitIdleIfDone();
}

void ImportExportController::closeExportDialog()
{
    if (!m_exportDialog)
        return;
    m_exportDialog->disconnect(this);
    m_exportDialog->deleteLater();
    m_exportDialog.clear();
    emitIdleIfDone();
}

void ImportExportController::emitIdleIfDone()
{
    if (pendingWorkWarning().isEmpty())
        Q_EMIT idle();
}

void ImportExportController::setImportProgress(qint64 added, double fraction)
{
    if (m_importDialog)
        m_importDialog->setProgress(added, fraction);
}

void ImportExportController::setImportReport(const ImportReport &report)
{
    if (m_importDialog)
        m_importDialog->setReport(report);
    emitIdleIfDone();
}

void ImportExportController::setExportProgress(qint64 count)
{
    if (m_exportDialog)
        m_exportDialog->setLabelText(tr("%Ln entry(s) exported so far…", nullptr, static_cast<int>(count)));
}

void ImportExportController::handleExportFinished(qint64 count, const QString &path)
{
    closeExportDialog();
    Q_EMIT succeeded(tr("%Ln entry(s) exported to %1.", nullptr, static_cast<int>(count)).arg(path));
}

void ImportExportController::handleExportFailed(const Error &error)
{
    closeExportDialog();
    if (error.kind != ErrorKind::Canceled)
        Q_EMIT failed(errorText(error));
}

} // namespace daybook
