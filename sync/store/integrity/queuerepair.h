#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/core/result.h"

namespace daybook {

class Connection;

/// Makes whole what lost some of its rows, in every account: an entry follows from its unfinished operations,
/// and where those are lost, a new one from the entry.
Result<void> repairQueue(const QString &databasePath, Clock &clock, Random &random);

} // namespace daybook
