#pragma once

#include "sync/storage/integrity/integritycheck_p.h"

namespace daybook {

/// Checks each payload against its fingerprint (invariant 5), and each record's local state and sync status
/// against its unfinished operations (invariant 7). Must run inside the read transaction of checkIntegrity().
/// Calls \p onOperation for each operation, and stops if it fails.
Result<void> checkOperations(Connection &connection, const Schema &schema, IntegrityReport &report,
                             const std::function<Result<void>()> &onOperation);

} // namespace daybook
