#pragma once

#include "models/io/exportscope.h"
#include "models/io/importtypes.h"
#include "models/tracker/trackerlist.h"

#include <QObject>
#include <QPointer>

class QProgressDialog;

namespace daybook {

class ExportScopeDialog;
class ImportDialog;

/// Manages the import and export dialogs of the main window, and imports files that are dropped on the
/// window.
///
/// Only one import or export runs at a time. The window owns the controller.
class ImportExportController final : public QObject
{
    Q_OBJECT

public:
    explicit ImportExportController(QWidget *window);

    void setTrackers(const TrackerList &trackers) { m_trackers = trackers; }
    void chooseImportFile();
    void importFile(const QString &path);
    /// Opens the import dialog for CSV rows from the clipboard.
    void importText(const QString &text);
    /// Asks for a target file and emits exportRequested(). The suggested name includes \p username, which may
    /// be empty.
    ///
    /// If the view is filtered or sorted, or has a selection, first asks which entries to export.
    void chooseExportFile(const QString &username, const EntryFilter &viewFilter = {},
                          const EntryOrder &viewOrder = {}, const QList<RecordId> &selectedIds = {});
    /// Describes the effect of quitting during the running import or export. Returns an empty string if
    /// neither is running.
    QString pendingWorkWarning() const;
    /// Closes all dialogs. Call this function when the account changes.
    void closeDialogs();

    // The owner reports progress and results of importRequested() and exportRequested() through these
    // functions.
    void setImportProgress(qint64 added, double fraction);
    void setImportReport(const ImportReport &report);
    void setExportProgress(qint64 count);
    void handleExportFinished(qint64 count, const QString &path);
    void handleExportFailed(const Error &error);

Q_SIGNALS:
    void importRequested(const daybook::ImportRequest &request);
    void exportRequested(const QString &path, const daybook::ExportScope &scope);
    void stopRequested();
    void succeeded(const QString &text);
    void failed(const QString &text);
    void idle(); ///< Emitted when an import or export ends and no other is running.

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool activateBusyDialog();
    void openImportDialog(const QString &path, const QString &text);
    void openExportFileDialog(const QString &username, const ExportScope &scope);
    void closeImportDialog();
    void closeExportDialog();
    void emitIdleIfDone();

    QWidget *m_window;
    TrackerList m_trackers;
    QPointer<ExportScopeDialog> m_scopeDialog;
    QPointer<ImportDialog> m_importDialog;
    QPointer<QProgressDialog> m_exportDialog;
};

} // namespace daybook
