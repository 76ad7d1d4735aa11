#pragma once

#include <DaybookSync/Result>
#include <DaybookSync/Snapshot>

#include <memory>

class QTemporaryDir;

namespace daybook {

/// Returns the folder with the snapshots of the database at \p databasePath. The folder may not exist.
DAYBOOKSYNC_EXPORT QString snapshotFolder(const QString &databasePath);
/// Returns the snapshots of the database, newest first. Reads only the file names.
DAYBOOKSYNC_EXPORT QList<Snapshot> listSnapshots(const QString &databasePath);

/// Creates a private folder for temporary copies of the database. If the process is killed, a later snapshot
/// or the erasure of data removes the folder.
DAYBOOKSYNC_EXPORT Result<std::unique_ptr<QTemporaryDir>> createScratchFolder(const QString &databasePath);

} // namespace daybook
