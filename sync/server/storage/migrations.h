#pragma once

#include "sync/server/storage/database.h"

namespace daybook::server {

/// Brings the schema up to date in one transaction . A newer one is refused
/// (StoreTooNew) and not touched.
Result<void> migrate(Database &database);

enum class RequiredSchema { Current, CurrentOrOlder };

/// Opens the database at \p where read-only. Fails unless it has a server schema of the \p required version.
Result<std::unique_ptr<Database>> openReadOnly(const QString &location, RequiredSchema required);

} // namespace daybook::server
