#pragma once

#include "app/server/api/service.h"

#include <QStringList>

namespace daybook::server {

/// The outcome of a successful backup.
struct BackupReport
{
    /// The messages of checkIntegrity(). They do not cause a failure, because an inconsistent copy may be the
    /// only copy.
    QStringList violations;
};

/// The outcome of a successful restore.
struct RestoreReport
{
    QStringList warnings; ///< includes the messages of checkIntegrity()
    QString replacedPath; ///< the new path of the replaced database, if any
    /// The result of carryOverChanges(). Has no value if the replaced database is missing or unreadable.
    std::optional<QStringList> laterChanges;
    qsizetype erasedAccountCount = 0; ///< the accounts of the backup that were deleted later
    RestoredAccess access;
};

/// Writes a verified snapshot of the SQLite database in \p options to the new file \p path, with owner-only
/// permissions. A server may be running. The snapshot keeps the schema version of the database.
///
/// Fails if \p path exists, the database is damaged, or \p isCanceled returns true. The file appears only
/// after it is complete. Until then, it is in the folder `PATH.partial-XXXXXX`.
Result<BackupReport> backUpDatabase(const ServiceOptions &options, const QString &path,
                                    const CancelCheck &isCanceled);

/// Replaces the SQLite database in \p options, which may be damaged or missing, with a copy of the backup at
/// \p path. Upgrades the schema of the copy, erases the accounts that were deleted later, and calls
/// carryOverChanges() and Service::recordRestore() on it. Keeps the replaced database under a new name.
///
/// Fails without changes if another process has the database open, or if the backup is damaged, belongs to
/// another application or has a newer schema. Calls \p isCanceled between steps, and never after the first
/// change.
Result<RestoreReport> restoreDatabase(const ServiceOptions &options, const QString &path, const Clock &clock,
                                      const CancelCheck &isCanceled);

/// Prepares the database of \p service, which another tool has restored. Erases the accounts that the
/// snapshots record as deleted, and calls Service::recordRestore(). A server may be running.
Result<RestoreReport> recordExternalRestore(Service &service, const ServiceOptions &options);

} // namespace daybook::server
