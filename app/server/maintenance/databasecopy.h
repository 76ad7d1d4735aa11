#pragma once

#include "app/server/storage/database.h"

#include <functional>

namespace daybook::server {

/// Fails with StoreBusy if daybook-server has any other connection to the PostgreSQL database of \p database,
/// even from this process. Waits up to one second for such connections to close.
Result<void> checkPostgresIsUnused(Database &database);

/// Fails with Rejected if \p location is the target of an unfinished copy or the source of a finished copy.
/// Service::beginEpoch() makes a source usable again.
Result<void> checkCopyMarkers(const QString &location);

/// The callbacks of copyServerDatabase(), which run on the calling thread.
struct CopyObserver
{
    /// Receives a line of text after each table, and periodically within a large table.
    std::function<void(const QString &)> reportProgress = [](const QString &) {};
    std::function<bool()> isCanceled = [] { return false; };
};

/// Copies all rows from \p sourceLocation to \p targetLocation, and verifies them by reading them back. See
/// Database::open() for the locations. Memory use does not depend on the number of rows.
///
/// The source must have the current schema, and keeps its data. The target must be missing, have no tables,
/// or be a server database without accounts. Fails if a server uses either database.
///
/// All rows are written in one transaction, so a failure leaves at most the schema in the target, and the
/// source unmodified. See also checkCopyMarkers().
Result<void> copyServerDatabase(const QString &sourceLocation, const QString &targetLocation,
                                const CopyObserver &observer = {});

} // namespace daybook::server
