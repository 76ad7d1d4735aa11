#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

/// Purges the expired operations and revisions of every account, including signed-out accounts and the
/// local-only account.
///
/// Blocks the calling thread, and lets other connections write between its transactions.
/// Stops early if \p progress cancels it.
DAYBOOKSYNC_EXPORT Result<void> purgeExpiredData(const DatabaseHandle &database, const Progress &progress);

} // namespace daybook
