#pragma once

#include "sync/store/integrity/integritycheck.h"

namespace daybook {

/// The part of audit() that compares the search index with the entries (invariant 7). FTS5's own check is a
/// write to SQLite and would hold up every Save for as long as it takes; this makes the words anew in a
/// temporary table instead. An index that cannot be read is a finding (0). Inside the read transaction of its
/// caller, whose end takes the table away.
Result<void> checkSearchIndex(Connection &connection, IntegrityReport &report);

} // namespace daybook
