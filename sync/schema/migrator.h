#pragma once

#include "sync/record/collection.h"

#include <functional>

/// \file
/// Creates and migrates the tables of a client database. Applications call openDatabase() instead.

namespace daybook {

class Connection;

/// The `PRAGMA user_version` of a database that matches schema.sql.
constexpr int latestSchemaVersion = 12;

/// Creates the tables of schema.sql and of \p schema in the empty database of \p connection.
Result<void> createDatabase(Connection &connection, const Schema &schema);

/// Migrates the database to latestSchemaVersion and adapts its collections to \p schema, in one transaction.
///
/// Takes no write lock if the database is up to date. Several processes may call this concurrently.
/// Calls \p onAboutToMigrate, if it is set, before the transaction.
Result<void> migrate(Connection &connection, const Schema &schema,
                     const std::function<void()> &onAboutToMigrate = {});

} // namespace daybook
