#include "app/jobs/importexportjob.h"

#include "app/io/exporter.h"
#include "app/io/importer.h"
#include "app/jobs/reloadthrottle.h"
#include "sync/store/mutations/undohistory.h"

namespace daybook {

ImportExportJob::ImportExportJob(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths))
{
}

void ImportExportJob::startImport(AccountId account, const ImportRequest &request)
{
    cancel();
    m_queue.run(
        [paths = m_paths, account, request](const Progress &progress) -> Result<ImportReport> {
            ImportReport report = importFile(paths, account, request, progress);
            if (report.importedCount() + report.series.size() > UndoHistory::maxChanges)
                report.notices +=
                    tr("An import of more than %L1 entries cannot be undone.").arg(UndoHistory::maxChanges);
            return report;
        },
        [this, isPreview = !request.writeEntries](const Result<ImportReport> &report, bool isCanceled) {
            if (isPreview && isCanceled)
                return;
            if (!isPreview)
                Q_EMIT recordsChanged();
            ImportReport notStarted;
            notStarted.isWriteRequested = notStarted.isCanceled = true;
            Q_EMIT imported(report ? *report : notStarted);
        },
        [this, throttle = ReloadThrottle()](const Progress::Value &progress) mutable {
            Q_EMIT importProgressed(progress.count, progress.fraction);
            if (progress.count > 0 && throttle.tryAcquire())
                Q_EMIT recordsChanged();
        });
}

void ImportExportJob::startExport(AccountId account, const QString &path, const ExportScope &scope)
{
    cancel();
    m_queue.run(
        [paths = m_paths, account, path, scope](const Progress &progress) {
            return exportEntries(paths, account, scope, path, ExistingFile::Replace, progress);
        },
        [this, path](const Result<qint64> &count, bool) {
            if (count)
                Q_EMIT exported(*count, path);
            else
                Q_EMIT exportFailed(count.error());
        },
        [this](const Progress::Value &progress) { Q_EMIT exportProgressed(progress.count); });
}

} // namespace daybook
