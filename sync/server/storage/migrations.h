#pragma once

#include "sync/server/storage/database.h"

namespace daybook::server {

/// Upgrades the schema to the current version in one transaction. Fails with StoreTooNew, without writing, if
/// the schema is newer.
Result<void> migrate(Database &database);

/// The schema versions that openReadOnly() accepts.
enum class RequiredSchema { Current, CurrentOrOlder };

/// Opens the database at \p location read-only. Fails unless it has a server schema of the \p required
/// version.
Result<std::unique_ptr<Database>> openReadOnly(const QString &location, RequiredSchema required);

} // namespace daybook::server
