#pragma once

#include "sync/record/collection.h"

/// \file
/// Creates and migrates the tables of a client database. Applications call openDatabase() instead.

namespace daybook {

/// The `PRAGMA user_version` of a database that matches schema.sql.
constexpr int latestSchemaVersion = 9;

/// Creates the tables of schema.sql with their initial rows, and the tables of \p collections. Creates no
/// indexes, because filling a table is faster without them.
Result<void> createTables(Connection &connection, Transaction &, const QList<Collection> &collections);
/// Creates the indexes of the tables from createTables().
Result<void> createIndexes(Connection &connection, Transaction &, const QList<Collection> &collections);

/// Creates schema \p version in the empty database of \p connection. An older version than
/// latestSchemaVersion requires Schema::upgradeLegacy.
Result<void> createDatabase(Connection &connection, const Schema &schema, int version = latestSchemaVersion);

/// Migrates the database to latestSchemaVersion and adapts its collections to \p schema, in one transaction.
///
/// Takes no write lock if the database is up to date. Several processes may call this concurrently.
Result<void> migrate(Connection &connection, const Schema &schema);

} // namespace daybook
