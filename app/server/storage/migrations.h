#pragma once

#include "app/server/storage/database.h"

namespace daybook::server {

/// One step in the history of the schema.
struct Migration
{
    int version = 0; ///< the result; the migration applies to databases with a lower version
    std::span<const char *const> statements; ///< in the SQLite dialect
};

/// The schema versions of the releases before 3.0. The other numbers below 10 were never released.
enum OldSchema { SchemaOfVersion01 = 4, SchemaOfVersion1 = 7, SchemaOfVersion2 = 8 };

bool isOldSchema(int version);

/// Turns an OldSchema into the result of the first migration. Returns false after a failure.
using OldSchemaUpgrade = std::function<bool(Database &, int version)>;

/// Returns the migrations of the server, oldest first. The first creates the schema.
std::span<const Migration> schemaMigrations();

/// Upgrades the schema to the current version in one transaction. Fails without writing if the schema is
/// newer (StoreTooNew) or unknown, or if it is an OldSchema and \p upgradeOld is not set.
///
/// \p database must be a connection to \p location. An SQLite database with an older schema is first copied
/// to `LOCATION.before-schema-N`, where N is the current version. If the copy fails, nothing is upgraded.
Result<void> migrate(Database &database, const QString &location,
                     std::span<const Migration> migrations = schemaMigrations(),
                     const OldSchemaUpgrade &upgradeOld = {});
/// Opens or creates the database at \p location, and calls migrate(). An unsupported file stays unchanged.
Result<std::unique_ptr<Database>> openAndMigrate(const QString &location);

/// Fails unless the tables of the SQLite \p database are exactly as \p migrations create them, and it has
/// nothing that makes the server's statements run other code, such as a trigger. Such code may never end.
/// Accepts additional views, and additional tables and indexes without expressions. Reads only the schema.
/// An OldSchema is checked only for such code.
Result<void> checkSchemaObjects(Database &database,
                                std::span<const Migration> migrations = schemaMigrations());

/// The schema versions that openReadOnly() accepts.
enum class RequiredSchema { Current, CurrentOrOlder };

/// Opens the database at \p location read-only. Fails unless it has a server schema of the \p required
/// version. Calls checkSchemaObjects() for SQLite.
Result<std::unique_ptr<Database>> openReadOnly(const QString &location, RequiredSchema required,
                                               std::span<const Migration> migrations = schemaMigrations());

} // namespace daybook::server
