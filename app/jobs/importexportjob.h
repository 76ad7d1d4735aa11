#pragma once

#include "app/jobs/jobqueue.h"
#include "app/profile/profilepaths.h"
#include "models/io/exportscope.h"
#include "models/io/importtypes.h"
#include "sync/core/ids.h"

#include <QObject>

namespace daybook {

/// Imports and exports files in the background.
///
/// Each request cancels the previous request. The destructor cancels the current request and waits for its
/// current batch. Lives on the GUI thread.
class ImportExportJob final : public QObject
{
    Q_OBJECT

public:
    explicit ImportExportJob(ProfilePaths paths, QObject *parent = nullptr);

    /// Starts an import or a preview, then emits imported(). A canceled preview emits nothing.
    void startImport(AccountId account, const ImportRequest &request);
    /// Exports the entries in \p scope, then emits exported() or exportFailed(). Replaces an existing file.
    void startExport(AccountId account, const QString &path, const ExportScope &scope);
    /// Cancels the current request. Entries that are already imported are kept and reported.
    void cancel() { m_queue.cancelAll(); }
    /// Cancels the current request and emits no further signals for it.
    void abandon() { m_queue.abandonAll(); }

Q_SIGNALS:
    /// \p fraction is the completed part of the import or the preview, from 0 to 1.
    void importProgressed(qint64 added, double fraction);
    /// Emitted at most twice a second during an import, and once at its end.
    void recordsChanged();
    void imported(const daybook::ImportReport &report);
    void exportProgressed(qint64 count);
    void exported(qint64 count, const QString &path);
    /// The error kind is Stale if the export was canceled.
    void exportFailed(const daybook::Error &error);

private:
    ProfilePaths m_paths;
    JobQueue m_queue;
};

} // namespace daybook
