#pragma once

#include <DaybookSync/Result>
#include <DaybookSync/Schema>

#include <QStringList>

namespace daybook::server {

/// Copies the changes that no device can repeat from the SQLite database \p replacedPath to \p restoredPath.
/// Both must have the current schema, and no other process may use them.
///
/// These changes are the passwords, the disabled state of accounts, the add-only tokens, and the entries from
/// senders without a database: sensors, phones and `POST /v1/entries`. An entry that the backup lacks
/// keeps its later edits or its deletion. An entry brings its idempotency keys, and also its tracker and its
/// account if they are missing.
///
/// \returns lines of text that describe the kept entries, and the changes that \p restoredPath still lacks.
/// After a failure, either the entries or the credentials may have been copied.
Result<QStringList> carryOverChanges(const QString &replacedPath, const QString &restoredPath,
                                     const Schema &schema);

} // namespace daybook::server
