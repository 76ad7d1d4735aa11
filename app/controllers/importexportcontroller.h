#pragma once

#include "app/controllers/controllercontext.h"
#include "models/export/exporter.h"
#include "models/import/types/importtypes.h"
#include "sync/internal/widgets/refreshscheduler.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/UndoHistory>

namespace daybook {

class ImportDialog;
class ProgressDialog;

/// Carries out Import, Paste and Export for one account, and imports files that are dropped on the window.
///
/// Only one import or export runs at a time, in the background. The destructor cancels it and waits for its
/// current batch. Lives on the GUI thread.
class ImportExportController final : public QObject
{
    Q_OBJECT

public:
    explicit ImportExportController(const ControllerContext &context);

    /// Opens the import dialog with a preview of the file \p path, after the account is downloaded.
    void importFile(const QString &path) { requestImport(path, {}); }
    /// Describes the effect of quitting during the running import or export. Returns an empty string if
    /// neither is running.
    QString pendingWorkWarning() const;

Q_SIGNALS:
    /// Emitted after an import has changed entries of the tracker \p key, which can be new.
    void imported(const daybook::RecordId &key);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool activateBusyDialog();
    void chooseImportFile();
    void importClipboard();
    void requestImport(const QString &path, const QString &text);
    void openImportDialog(const QString &path, const QString &text);
    void postponeImport(const ImportRequest &request);
    void startImport(ImportRequest request);
    void finishImport(const ImportReport &report);
    void recordUndo(const ImportReport &report);
    void chooseExportScope();
    void chooseExportFile(const ExportScope &scope);
    void startExport(const QString &path, const ExportScope &scope, ExportLayout layout);

    const ControllerContext &m_context;
    /// The undo history from before the running import. Keeping it apart lets recordUndo() record the
    /// import before any edit that the user made in the meantime.
    UndoHistory m_historyBeforeImport;
    bool m_mayBeBehind = false; ///< the current import has not waited for a download
    DialogPointer<ImportDialog> m_importDialog;
    DialogPointer<QDialog> m_scopeDialog;
    DialogPointer<ProgressDialog> m_exportDialog;
    RefreshScheduler m_reload{RefreshScheduler::duringJob()};
    JobQueue m_jobs;
};

} // namespace daybook
