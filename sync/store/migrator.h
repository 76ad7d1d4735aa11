#pragma once

#include "sync/record/collection.h"

#include <functional>

/// \file
/// Creates and migrates the tables of a client database. Applications call openDatabase() instead.

namespace daybook {

/// The `PRAGMA user_version` of a database that matches schema.sql.
constexpr int latestSchemaVersion = 11;
/// Earlier versions have other tables, which Schema::upgradeLegacy converts to those of schema.sql.
constexpr int firstCollectionsVersion = 9;

/// Creates the tables of schema.sql with their initial rows, and the tables of \p collections. Creates no
/// indexes, because filling a table is faster without them.
Result<void> createTables(Connection &connection, Transaction &, const QList<Collection> &collections);
/// Creates the indexes of the tables from createTables().
Result<void> createIndexes(Connection &connection, Transaction &, const QList<Collection> &collections);

/// Creates schema \p version in the empty database of \p connection. Versions from firstCollectionsVersion on
/// get the current tables; earlier versions require Schema::upgradeLegacy.
Result<void> createDatabase(Connection &connection, const Schema &schema, int version = latestSchemaVersion);

/// Migrates the database to latestSchemaVersion and adapts its collections to \p schema, in one transaction.
///
/// Takes no write lock if the database is up to date. Several processes may call this concurrently.
/// Calls \p onAboutToMigrate, if it is set, before the transaction.
Result<void> migrate(Connection &connection, const Schema &schema,
                     const std::function<void()> &onAboutToMigrate = {});

} // namespace daybook
