#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Result>

namespace daybook {

// Snapshots are rotating copies of the database, with all accounts, in a private folder next to it.

/// Returns true if the database exists, unless its last daily snapshot is from the local date of \p now.
DAYBOOKSYNC_EXPORT bool isDailySnapshotDue(const QString &databasePath, Instant now);
/// Calls renewDailySnapshot() if the daily snapshot is due.
DAYBOOKSYNC_EXPORT Result<void> createDailySnapshot(const DatabaseHandle &database, Instant now);
/// Writes a daily snapshot unless the database is empty, and then rotates. Does not block
/// writers.
///
/// Does nothing while another caller is changing the snapshots. On failure, all snapshots are kept.
DAYBOOKSYNC_EXPORT Result<void> renewDailySnapshot(const DatabaseHandle &database, Instant now);

} // namespace daybook
