#pragma once

#include "sync/core/clock.h"
#include "sync/record/backuptypes.h"
#include "sync/record/collection.h"

#include <functional>
#include <memory>

class QTemporaryDir;

/// \file
/// Keeps rotating copies of a database in a private folder next to it. A snapshot is a complete database with
/// all accounts. The functions block, and several threads and processes may call them concurrently.

namespace daybook {

/// The number of snapshots that are kept of each Snapshot::Reason.
constexpr int maxSnapshotsPerReason = 7;
/// A snapshot that is older than this is removed after the next snapshot has been written.
constexpr std::chrono::days maxSnapshotAge(30);

/// Returns the folder with the snapshots of the database at \p databasePath. The folder may not exist.
QString snapshotFolder(const QString &databasePath);
/// Returns the snapshots of the database, newest first. Reads only the file names.
QList<Snapshot> listSnapshots(const QString &databasePath);

/// Returns true if the database exists and has no daily snapshot from the local date of \p now.
bool isDailySnapshotDue(const QString &databasePath, Instant now);
/// Writes the daily snapshot if it is due, and then removes expired snapshots. Does not block writers.
///
/// Does nothing while another caller is changing the snapshots. On failure, all snapshots are kept.
Result<void> createDailySnapshot(const QString &databasePath, const Schema &schema, Instant now);
/// Writes a snapshot through \p connection, whose database at \p databasePath is about to be migrated.
Result<void> createMigrationSnapshot(Connection &connection, const QString &databasePath, Instant now);

/// Erases data from all snapshots. Call this after erasing the same data from the database itself.
///
/// Waits for a snapshot that is being written, and removes temporary files. Then migrates each snapshot to
/// \p schema, calls \p erase with a connection to it, and compacts it. Accounts have the same ids as in the
/// database, unless the database was recreated. A snapshot for which any step fails is deleted.
///
/// Fails if a file that may contain the data remains.
Result<void> eraseFromSnapshots(const QString &databasePath, const Schema &schema,
                                const std::function<Result<void>(Connection &)> &erase);

/// Creates a private folder for temporary copies of the database. If the process is killed, a later snapshot
/// or eraseFromSnapshots() removes the folder.
Result<std::unique_ptr<QTemporaryDir>> createScratchFolder(const QString &databasePath);
/// Opens and migrates the existing snapshot or temporary copy at \p path without taking a snapshot of it.
Result<std::unique_ptr<Connection>> openDatabaseCopy(const QString &path, const Schema &schema);
/// Writes a consistent, compact copy of the database of \p connection to \p path and flushes it to disk.
///
/// Only the owner can read the copy. An existing file is replaced atomically, and is unchanged on failure.
Result<void> copyDatabase(Connection &connection, const QString &path);
/// Works like copyDatabase(), but calls \p write with the path of an empty file to produce the content.
Result<void> writeDatabaseFile(const QString &path,
                               const std::function<Result<void>(const QString &)> &write);

} // namespace daybook
