#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/core/result.h"

namespace daybook {

class Connection;

/// Makes the queues of all accounts consistent again after a recovery has lost rows.
///
/// A missing entry is rebuilt from its unfinished operations. Missing operations are replaced by a new
/// operation that sends the local state.
Result<void> repairQueue(const QString &databasePath, Clock &clock, Random &random);

} // namespace daybook
