#pragma once

#include "sync/record/collection.h"
#include "sync/server/storage/database.h"

namespace daybook::server {

// Up to schema version 4, the only collection had a table of its own with a column per field, and IDs were
// stored as text. Both functions run in the transaction of migrate(), and log the reason if they fail.

/// Renames the old tables. With PostgreSQL, this also locks out server processes that are still running.
bool renameLegacyTables(Database &database);
/// Copies the renamed tables into the current tables, and drops them. The FlatEndpoint in \p schema describes
/// the columns of the fields.
bool convertLegacyTables(Database &database, const Schema &schema);

} // namespace daybook::server
