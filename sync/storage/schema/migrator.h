#pragma once

#include "sync/record/schema.h"

#include <functional>
#include <span>

/// \file
/// Creates and migrates the tables of a client database. Applications call openDatabase() instead.

namespace daybook {

class Connection;
class Transaction;

/// The `PRAGMA user_version` of a database that matches schema.sql.
constexpr int latestSchemaVersion = 14;

/// Upgrades the tables of schema.sql by one version.
using SchemaMigration = Result<void> (*)(Connection &, Transaction &);

/// Returns the migrations. The item at index n upgrades version oldestSchemaVersion + n. recoverDatabase()
/// runs none of them, because it copies the rows of a damaged file into the current tables by column name.
std::span<const SchemaMigration> schemaMigrations();

/// Creates the tables of schema.sql and of \p schema in the empty database of \p connection.
Result<void> createDatabase(Connection &connection, const Schema &schema);

/// Fails with StoreCorrupt if the attached \p database has a view or a virtual table in place of a table of
/// schema.sql, of \p schema or of the main database. Reading such an object could take forever.
Result<void> checkTables(Connection &connection, const QString &database, const Schema &schema = {});

/// Runs the outstanding \p migrations and adapts the collections to \p schema, in one transaction.
///
/// Takes no write lock if the database is up to date. Several processes may call this concurrently.
/// Calls \p onAboutToMigrate, if it is set, before the transaction.
Result<void> migrate(Connection &connection, const Schema &schema,
                     const std::function<void()> &onAboutToMigrate = {},
                     std::span<const SchemaMigration> migrations = schemaMigrations());

} // namespace daybook
