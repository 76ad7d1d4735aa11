#pragma once

#include "sync/record/collection.h"
#include "sync/server/storage/database.h"

namespace daybook::server {

/// Upgrades the schema to the current version in one transaction. Fails with StoreTooNew, without writing, if
/// the schema is newer. The flat collection of \p schema describes the records of versions 1 to 4.
Result<void> migrate(Database &database, const Schema &schema);

/// The schema versions that openReadOnly() accepts.
enum class RequiredSchema { Current, CurrentOrOlder };

/// Opens the database at \p location read-only. Fails unless it has a server schema of the \p required
/// version.
Result<std::unique_ptr<Database>> openReadOnly(const QString &location, RequiredSchema required);

} // namespace daybook::server
