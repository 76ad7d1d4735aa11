#pragma once

#include "sync/core/progress.h"
#include "sync/core/result.h"
#include "sync/storage/integrity/integritycheck.h"

#include <QList>
#include <QString>

namespace daybook {

class Connection;

/// Implements the public checkIntegrity(). Stops early if SQLite's
/// own integrity check fails.
///
/// Invariants 3, 4 and 9 describe behavior over time, so only their consequences for a snapshot are checked.
Result<IntegrityReport> checkIntegrity(Connection &connection, const Schema &schema,
                                       const Progress &progress = {});

} // namespace daybook
