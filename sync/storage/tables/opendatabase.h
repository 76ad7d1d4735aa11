#pragma once

#include "sync/record/schema.h"
#include "sync/storage/sql/connection.h"

namespace daybook {

/// Opens the database at \p path, creating the file and its folder if necessary.
///
/// Migrates the tables of schema.sql, and adapts the table of each collection to its descriptor in \p schema.
/// No value is lost if a descriptor gains or loses a field. Several processes may call this concurrently.
///
/// Fails with InvalidArgument if a descriptor is invalid or changes the type of stored values, with
/// StoreTooNew if the database has a newer version or a collection that \p schema lacks, with
/// storecode::tooOld if it is from an earlier major version, and with StoreCorrupt if the file is empty or of
/// another kind, or is missing although it has snapshots. The file is not modified in these cases.
Result<std::unique_ptr<Connection>> openDatabase(const QString &path, const Schema &schema);

} // namespace daybook
