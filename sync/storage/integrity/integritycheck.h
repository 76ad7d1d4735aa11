#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/IntegrityReport>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

/// Checks the invariants listed in queue.md for all accounts, in one read transaction. Reads the whole
/// database, which takes seconds for a million records. Reports a fraction to \p progress. Cancellation
/// takes effect after the running SQL statement.
DAYBOOKSYNC_EXPORT Result<IntegrityReport> checkIntegrity(const DatabaseHandle &database,
                                                          const Progress &progress = {});

} // namespace daybook
