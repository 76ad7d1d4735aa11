#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/RestoreReport>
#include <DaybookSync/Result>

namespace daybook {

// Backups contain one account. A problem with the file is reported with a code from the namespace backupcode.

/// Writes a verified database to \p path that contains \p account and no data of other accounts.
///
/// Only the owner can read the file. An existing file is replaced atomically, and is unchanged on failure.
/// Needs no space in the folder of the database.
/// \returns the number of records in the backup.
DAYBOOKSYNC_EXPORT Result<qint64> writeBackup(const DatabaseHandle &database, const QString &path,
                                              const Progress &progress);

/// Restores the records of a backup or snapshot into \p account, or previews the effect.
///
/// Reads the records of the same server account or, if the file has none, of the local-only account. Reading
/// another account with the same username requires RestoreRequest::allowsOtherAccount. The file
/// may have an older schema version and is never modified. It is validated before anything is written.
///
/// Local-only records that have since been moved to another account are left out of a snapshot. In a backup,
/// they require RestoreRequest::allowsOtherAccount.
///
/// Adds the missing records. A record that was changed or deleted since is restored only if it is selected.
/// Each record keeps its id and is written as an ordinary mutation, so overwritten values become revisions.
/// No record is deleted. The records are written in batches; after a failure, restoring again writes the
/// rest.
DAYBOOKSYNC_EXPORT Result<RestoreReport>
restoreBackup(const DatabaseHandle &database, const RestoreRequest &request, const Progress &progress);

/// Calls writeBackup() for a new file in the existing \p folder, and rotates the files like snapshots. Does
/// nothing if the folder has a backup from the local date of \p now, and the records are unchanged.
///
/// \p stamp is the previous result, or empty. An empty account never follows an earlier backup.
/// \returns a text that identifies the state of the records, or nothing if no backup was written.
DAYBOOKSYNC_EXPORT Result<std::optional<QString>>
writeRotatingBackup(const DatabaseHandle &database, const QString &folder, const QString &stamp, Instant now);

} // namespace daybook
