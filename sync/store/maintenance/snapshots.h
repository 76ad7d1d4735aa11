#pragma once

#include "sync/record/backuptypes.h"
#include "sync/record/collection.h"
#include "sync/store/databasehandle.h"
#include "sync/store/maintenance/rotatingfolder.h"

#include <functional>
#include <memory>

class QLockFile;
class QTemporaryDir;

/// \file
/// Keeps rotating copies of a database in a private folder next to it. A snapshot is a complete database with
/// all accounts. The functions block, and several threads and processes may call them concurrently.

namespace daybook {

class Connection;

/// Returns the folder with the snapshots of the database at \p databasePath. The folder may not exist.
QString snapshotFolder(const QString &databasePath);
/// Returns the snapshots of the database, newest first. Reads only the file names.
QList<Snapshot> listSnapshots(const QString &databasePath);
/// Returns true if the database does not exist, although it has snapshots.
Result<bool> isDatabaseMissing(const QString &databasePath);
/// Keeps other callers from changing the snapshots. Fails with StoreBusy after \p timeout.
Result<std::unique_ptr<QLockFile>> lockSnapshots(const QString &databasePath, Milliseconds timeout);

/// Returns true if the database exists, unless its last daily snapshot is from the local date of \p now.
bool isDailySnapshotDue(const QString &databasePath, Instant now);
/// Calls renewDailySnapshot() if the daily snapshot is due.
Result<void> createDailySnapshot(const DatabaseHandle &database, Instant now);
/// Writes a daily snapshot unless the database is empty, and then rotates; see RotatingFolder. Does not block
/// writers.
///
/// Does nothing while another caller is changing the snapshots. On failure, all snapshots are kept.
Result<void> renewDailySnapshot(const DatabaseHandle &database, Instant now);
/// Writes a snapshot through \p connection, whose database at \p databasePath is about to be migrated.
Result<void> createMigrationSnapshot(Connection &connection, const QString &databasePath, Instant now);

/// Erases data from all snapshots. Call this after erasing the same data from the database itself.
///
/// Waits for a snapshot that is being written, and removes temporary files. Then migrates each snapshot to
/// \p schema, calls \p erase with a connection to it, and compacts it. Accounts have the same ids as in the
/// database, unless the database was recreated. A snapshot that is damaged, or that version 1.0
/// took before it upgraded an older database, cannot be edited and is deleted.
///
/// Fails if a file that may contain the data remains.
Result<void> eraseFromSnapshots(const DatabaseHandle &database,
                                const std::function<Result<void>(Connection &)> &erase);

/// Creates a private folder for temporary copies of the database. If the process is killed, a later snapshot
/// or eraseFromSnapshots() removes the folder.
Result<std::unique_ptr<QTemporaryDir>> createScratchFolder(const QString &databasePath);
/// Opens and migrates the existing snapshot or temporary copy at \p path without taking a snapshot of it.
Result<std::unique_ptr<Connection>> openDatabaseCopy(const QString &path, const Schema &schema);
/// Writes a consistent, compact copy of the database of \p connection to \p path and flushes it to disk.
///
/// Only the owner can read the copy. An existing file is replaced atomically, by a flushed copy.
Result<void> copyDatabase(Connection &connection, const QString &path);
/// Works like copyDatabase(), but calls \p write with the path of an empty file to produce the content.
Result<void> writeDatabaseFile(const QString &path,
                               const std::function<Result<void>(const QString &)> &write);

} // namespace daybook
