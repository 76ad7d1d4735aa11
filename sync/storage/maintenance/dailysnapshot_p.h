#pragma once

#include "sync/record/databasehandle.h"
#include "sync/storage/maintenance/dailysnapshot.h"
#include "sync/storage/snapshots/snapshotfolder_p.h"

#include <functional>
#include <memory>

/// \file
/// Erases data from snapshots. The functions block, and several threads and
/// processes may call them concurrently.

namespace daybook {

/// Erases data from all snapshots. Call this after erasing the same data from the database itself.
///
/// Waits for a snapshot that is being written, and removes temporary files. Then migrates each snapshot to
/// \p schema, calls \p erase with a connection to it, and compacts it. Accounts have the same ids as in the
/// database, unless the database was recreated. A damaged snapshot cannot be edited, and is moved to the
/// damagedDatabaseFiles().
///
/// Fails if a snapshot that may contain the data remains.
Result<void> eraseFromSnapshots(const DatabaseHandle &database,
                                const std::function<Result<void>(Connection &)> &erase);

/// Opens and migrates the existing snapshot or temporary copy at \p path without taking a snapshot of it.
Result<std::unique_ptr<Connection>> openDatabaseCopy(const QString &path, const Schema &schema);

} // namespace daybook
