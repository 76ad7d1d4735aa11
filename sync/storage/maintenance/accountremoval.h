#pragma once

#include "sync/core/result.h"
#include "sync/record/databasehandle.h"

namespace daybook {

/// Completes the removals that AccountRepository::scheduleRemoval() has recorded. Call this after scheduling
/// a removal, and at every start.
///
/// Erases each account from the database, its free pages, its WAL and its automatic snapshots. Keeps the
/// damagedDatabaseFiles(), which cannot be edited and may have the last copy of other accounts' records.
/// Rewrites the database and every snapshot, so a GUI must call it in a worker thread.
///
/// After a failure or a crash, the removal stays scheduled. Fails with StoreBusy if another connection keeps
/// reading or writing beyond the busy timeout.
Result<void> finishPendingRemovals(const DatabaseHandle &database);

} // namespace daybook
