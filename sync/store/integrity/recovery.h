#pragma once

#include "sync/core/result.h"
#include "sync/record/recoveryreport.h"
#include "sync/store/databasehandle.h"

#include <QStringList>

namespace daybook {

/// Replaces the damaged \p database with a new database that contains every readable row.
///
/// The damaged file is kept in the same folder, and synced records are downloaded again on the next sync.
/// Fails with StoreBusy if another connection has the database open. On failure, the original file stays in
/// place.
///
/// Also accepts a missing database that has snapshots. Afterward, findLostRecords() searches the snapshots.
Result<RecoveryReport> recoverDatabase(const DatabaseHandle &database);

/// Returns the paths of the damaged files, including their WALs, that recoverDatabase() has kept for \p path.
QStringList damagedDatabaseFiles(const QString &path);

} // namespace daybook
