#include "ui/importexport/importexportcontroller.h"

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

constexpr int quickExport = 500; ///< milliseconds: needs no progress

/// The one local file that is dragged; empty where it is something else.
QString draggedFile(const QDropEvent &event)
{
    const QList<QUrl> urls = event.mimeData()->urls();
    return urls.size() == 1 ? urls.first().toLocalFile() : QString();
}

} // namespace

FileDialogs::FileDialogs(QWidget *window) : QObject(window), m_window(window)
{
    window->setAcceptDrops(true);
    window->installEventFilter(this);
}

bool FileDialogs::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop)
        return QObject::eventFilter(watched, event);
    auto *drop = static_cast<QDropEvent *>(event);
    const QString path = draggedFile(*drop);
    if (path.isEmpty())
        return QObject::eventFilter(watched, event);
    drop->acceptProposedAction();
    if (event->type() == QEvent::Drop)
        importFrom(path);
    return true;
}

void FileDialogs::askForImport()
{
    if (isBusy())
        return;
    auto *choice = new QFileDialog(m_window, tr("Import entries"));
    choice->setAttribute(Qt::WA_DeleteOnClose);
    choice->setFileMode(QFileDialog::ExistingFile);
    choice->setNameFilters({tr("Tables and JSON (*.csv *.tsv *.txt *.json)"), tr("All files (*)")});
    choice->setDirectory(documentsFolder());
    connect(choice, &QFileDialog::fileSelected, this, &FileDialogs::importFrom);
    choice->open();
}

/// One file after the other: what is there comes to the front, unless it only tells what came of it.
bool FileDialogs::isBusy()
{
    QDialog *busy = m_import && !m_import->isDone() ? static_cast<QDialog *>(m_import) : m_export;
    if (busy) {
        busy->raise();
        busy->activateWindow();
    }
    return busy != nullptr;
}

void FileDialogs::importFrom(const QString &path) { openImport(path, {}); }

void FileDialogs::importRows(const QString &text)
{
    if (text.trimmed().isEmpty())
        Q_EMIT failed(tr("There is no text to paste."));
    else
        openImport({}, text);
}

void FileDialogs::openImport(const QString &path, const QString &text)
{
    if (isBusy())
        return;
    endImport();
    m_import = new ImportDialog(path, m_categories, m_window);
    m_import->setAttribute(Qt::WA_DeleteOnClose);
    if (path.isEmpty())
        m_import->setText(text);
    connect(m_import, &ImportDialog::importRequested, this, &FileDialogs::importRequested);
    connect(m_import, &ImportDialog::stopRequested, this, &FileDialogs::stopRequested);
    m_import->show();
    m_import->look();
}

void FileDialogs::askForExport(const QString &username)
{
    if (isBusy())
        return;
    const QString name =
        username.isEmpty() ? QStringLiteral("daybook") : QStringLiteral("daybook-") + username;
    askForNewFile(m_window, tr("Export entries"), {tr("Table (*.csv)"), tr("JSON (*.json)")}, name,
                  [this](const QString &path) {
                      m_export = new QProgressDialog(tr("Exporting…"), tr("Stop"), 0, 0, m_window);
                      m_export->setWindowTitle(tr("Export entries"));
                      m_export->setMinimumDuration(quickExport);
                      m_export->setValue(0); // it counts from here
                      connect(m_export, &QProgressDialog::canceled, this, &FileDialogs::stopRequested);
                      Q_EMIT exportRequested(path);
                  });
}

QString FileDialogs::leftHalfDone() const
{
    if (m_import && m_import->isImporting())
        return tr(
            "Entries are still being imported. Those added so far stay, and importing the same file again "
            "adds the rest.");
    return m_export ? tr("Entries are still being exported. The file is written only when that ends.")
                    : QString();
}

void FileDialogs::dismiss()
{
    dismissChoosers(*m_window);
    endExport();
    endImport();
}

void FileDialogs::endImport()
{
    if (!m_import)
        return;
    m_import->disconnect(this);
    m_import->hide();
    m_import->deleteLater();
    m_import.clear();
    tellIfIdle();
}

void FileDialogs::endExport()
{
    if (!m_export)
        return;
    m_export->disconnect(this);
    m_export->deleteLater();
    m_export.clear();
    tellIfIdle();
}

void FileDialogs::tellIfIdle()
{
    if (leftHalfDone().isEmpty())
        Q_EMIT idle();
}

void FileDialogs::setImportProgress(qint64 added, double done)
{
    if (m_import)
        m_import->setProgress(added, done);
}

void FileDialogs::setImportReport(const ImportReport &report)
{
    if (m_import)
        m_import->setReport(report);
    tellIfIdle();
}

void FileDialogs::setExportProgress(qint64 count)
{
    if (m_export)
        m_export->setLabelText(tr("Entries written so far: %1").arg(QLocale().toString(count)));
}

void FileDialogs::exported(qint64 count, const QString &path)
{
    endExport();
    Q_EMIT done(count == 1 ? tr("1 entry was exported to %1.").arg(path)
                           : tr("%1 entries were exported to %2.").arg(QLocale().toString(count), path));
}

void FileDialogs::exportFailed(const Error &error)
{
    endExport();
    if (error.kind != ErrorKind::Stale) // somebody stopped it
        Q_EMIT failed(errorText(error));
}

} // namespace daybook
