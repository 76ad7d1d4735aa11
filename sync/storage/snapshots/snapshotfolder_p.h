#pragma once

#include "sync/storage/snapshots/rotatingfolder.h"
#include "sync/storage/snapshots/snapshotfolder.h"

#include <functional>
#include <memory>

class QLockFile;

/// \file
/// Keeps rotating copies of a database in a private folder next to it. A snapshot is a complete database with
/// all accounts. The functions block, and several threads and processes may call them concurrently.

namespace daybook {

/// Returns true if the database does not exist, although it has snapshots.
Result<bool> isDatabaseMissing(const QString &databasePath);
/// Keeps other callers from changing the snapshots. Fails with StoreBusy after \p timeout.
Result<std::unique_ptr<QLockFile>> lockSnapshots(const QString &databasePath,
                                                 Milliseconds timeout = std::chrono::minutes(1));

/// Writes a snapshot through \p connection, and then rotates; see RotatingFolder. Requires lockSnapshots().
Result<void> writeSnapshot(Connection &connection, const QString &databasePath, Instant now,
                           Snapshot::Reason reason);
/// Writes a snapshot through \p connection, whose database at \p databasePath is about to be migrated.
Result<void> createMigrationSnapshot(Connection &connection, const QString &databasePath, Instant now);
/// Removes the files that killed processes have left, and the scratch folders from before \p scratchExpiry.
/// Requires lockSnapshots().
Result<void> removeSnapshotLeftovers(const QString &databasePath, Instant scratchExpiry);

/// Writes a consistent, compact copy of the database of \p connection to \p path and flushes it to disk.
///
/// Only the owner can read the copy. An existing file is replaced atomically, by a flushed copy.
Result<void> copyDatabase(Connection &connection, const QString &path);
/// Works like copyDatabase(), but calls \p write with the path of an empty file to produce the content.
Result<void> writeDatabaseFile(const QString &path,
                               const std::function<Result<void>(const QString &)> &write);

} // namespace daybook
