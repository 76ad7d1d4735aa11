#pragma once

#include "app/server/api/service.h"

#include <QStringList>

namespace daybook::server {

/// The outcome of a successful backup or restore.
struct BackupReport
{
    /// The messages of checkIntegrity(). They do not cause a failure, because an inconsistent copy may be the
    /// only copy.
    QStringList violations;
    QString replacedPath;         ///< the new path of the database that a restore replaced, if any
    QStringList discardedChanges; ///< lines of text about the changes that the restored backup lacks
};

/// Writes a verified snapshot of the SQLite database in \p options to the new file \p path, with owner-only
/// permissions. A server may be running. The snapshot keeps the schema version of the database.
///
/// Fails if \p path exists, the database is damaged, or \p isCanceled returns true. The file appears only
/// after it is complete. Until then, it is in the folder `PATH.partial-XXXXXX`.
Result<BackupReport> backUpDatabase(const ServiceOptions &options, const QString &path,
                                    const CancelCheck &isCanceled);

/// Replaces the SQLite database in \p options, which may be damaged or missing, with a copy of the backup at
/// \p path. Upgrades the schema of the copy, calls Service::beginEpoch() on it and revokes all credentials.
/// Keeps the replaced database under a new name.
///
/// Fails without changes if another process has the database open, or if the backup is damaged, belongs to
/// another application or has a newer schema. Calls \p isCanceled between steps, and never after the first
/// change.
Result<BackupReport> restoreDatabase(const ServiceOptions &options, const QString &path, const Clock &clock,
                                     const CancelCheck &isCanceled);

} // namespace daybook::server
