#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/RecoveryReport>
#include <DaybookSync/Result>

namespace daybook {

/// Replaces the damaged \p database with a new database that contains every readable row.
///
/// The damaged file is kept in the same folder, and synced records are downloaded again on the next sync.
/// Fails with StoreBusy if another connection has the database open, and with Canceled if \p progress cancels
/// it between two tables. On failure, the original file stays in place.
///
/// Also accepts a missing database that has snapshots. Afterward, findLostRecords() searches the snapshots.
DAYBOOKSYNC_EXPORT Result<RecoveryReport> recoverDatabase(const DatabaseHandle &database,
                                                          const Progress &progress = {});

/// Returns the paths of the damaged files, including their WALs, that recoverDatabase() has kept for \p path,
/// and of the damaged snapshots from which data could not be erased.
DAYBOOKSYNC_EXPORT QStringList damagedDatabaseFiles(const QString &path);

} // namespace daybook
