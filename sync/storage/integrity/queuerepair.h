#pragma once

#include "sync/core/result.h"
#include "sync/record/databasehandle.h"

namespace daybook {

/// Makes the queues of all accounts consistent again after a recovery has lost rows.
///
/// A missing record is rebuilt from its unfinished operations. Missing operations are replaced by a new
/// operation that sends the local state.
Result<void> repairQueue(const DatabaseHandle &database);

} // namespace daybook
