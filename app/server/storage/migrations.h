#pragma once

#include "app/server/storage/database.h"

namespace daybook::server {

/// One step in the history of the schema.
struct Migration
{
    int version = 0; ///< the result; the migration applies to databases with a lower version
    std::span<const char *const> statements; ///< in the SQLite dialect
};

/// Returns the migrations of the server, oldest first. The first creates the schema.
std::span<const Migration> schemaMigrations();

/// Upgrades the schema to the current version in one transaction. Fails without writing if the schema is
/// newer (StoreTooNew) or older than the first of \p migrations.
///
/// \p database must be a connection to \p location. An SQLite database with an older schema is first copied
/// to `LOCATION.before-schema-N`, where N is the current version. If the copy fails, nothing is upgraded.
Result<void> migrate(Database &database, const QString &location,
                     std::span<const Migration> migrations = schemaMigrations());
/// Opens or creates the database at \p location, and calls migrate(). An unsupported file stays unchanged.
Result<std::unique_ptr<Database>> openAndMigrate(const QString &location);

/// Fails unless the tables of the SQLite \p database are exactly as \p migrations create them, and it has
/// nothing that makes the server's statements run other code, such as a trigger. Such code may never end.
/// Accepts additional views, and additional tables and indexes without expressions. Reads only the schema.
Result<void> checkSchemaObjects(Database &database,
                                std::span<const Migration> migrations = schemaMigrations());

/// The schema versions that openReadOnly() accepts.
enum class RequiredSchema { Current, CurrentOrOlder };

/// Opens the database at \p location read-only. Fails unless it has a server schema of the \p required
/// version. Calls checkSchemaObjects() for SQLite.
Result<std::unique_ptr<Database>> openReadOnly(const QString &location, RequiredSchema required,
                                               std::span<const Migration> migrations = schemaMigrations());

} // namespace daybook::server
