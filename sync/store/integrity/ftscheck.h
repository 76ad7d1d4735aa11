#pragma once

#include "sync/store/integrity/integritycheck.h"

namespace daybook {

/// Compares the search index with the entries (invariant 7). An unreadable index violates invariant 0.
///
/// FTS5's own integrity check needs the write lock and would block saves, so this function builds a temporary
/// reference index. It must run inside the read transaction of checkIntegrity(), whose rollback drops that
/// index.
Result<void> checkSearchIndex(Connection &connection, IntegrityReport &report);

} // namespace daybook
