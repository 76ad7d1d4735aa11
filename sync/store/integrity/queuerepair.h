#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/core/result.h"

namespace daybook {

struct Schema;

/// Makes the queues of all accounts consistent again after a recovery has lost rows.
///
/// A missing record is rebuilt from its unfinished operations. Missing operations are replaced by a new
/// operation that sends the local state.
Result<void> repairQueue(const QString &databasePath, const Schema &schema, Clock &clock, Random &random);

} // namespace daybook
