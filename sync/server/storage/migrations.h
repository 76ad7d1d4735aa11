#pragma once

#include "sync/server/storage/database.h"

namespace daybook::server {

/// Upgrades the schema to the current version in one transaction. Fails without writing if the schema is
/// newer (StoreTooNew) or older than that of Daybook 1.0.
///
/// \p database must be a connection to \p location. An SQLite database with an older schema is first copied
/// to `LOCATION.before-schema-N`, where N is the current version. If the copy fails, nothing is upgraded.
Result<void> migrate(Database &database, const QString &location);

/// The schema versions that openReadOnly() accepts.
enum class RequiredSchema { Current, CurrentOrOlder };

/// Opens the database at \p location read-only. Fails unless it has a server schema of the \p required
/// version.
Result<std::unique_ptr<Database>> openReadOnly(const QString &location, RequiredSchema required);

} // namespace daybook::server
