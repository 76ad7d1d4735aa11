#pragma once

#include "sync/core/result.h"

namespace daybook {

class Connection;

/// The `PRAGMA application_id` of a Daybook database: "Dayb" in ASCII.
constexpr int storeApplicationId = 0x44617962;

/// Returns the `PRAGMA user_version` of a fully migrated database.
int latestSchemaVersion();

/// Applies the missing migrations up to \p targetVersion, each in its own transaction. Several processes may
/// migrate the same file concurrently.
Result<void> migrate(Connection &connection, int targetVersion = latestSchemaVersion());

} // namespace daybook
