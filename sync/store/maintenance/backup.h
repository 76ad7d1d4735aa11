#pragma once

#include "sync/core/progress.h"
#include "sync/record/backuptypes.h"
#include "sync/record/collection.h"
#include "sync/store/databasehandle.h"

#include <functional>

/// \file
/// Writes and restores backups. The functions block and open their own connections. A problem with the backup
/// file is reported with a code from the namespace backupcode.

namespace daybook {

class Connection;

/// Returns a text that changes when a record of \p account is added, edited or deleted. The text is empty
/// if the account has neither records nor revisions.
Result<QString> changeStamp(Connection &connection, const Schema &schema, AccountId account);

/// Writes a verified database to \p path that contains \p account and no data of other accounts.
///
/// Only the owner can read the file. An existing file is replaced atomically, and is unchanged on failure.
/// Needs no space in the folder of the database.
/// \returns the number of records in the backup.
Result<qint64> writeBackup(const DatabaseHandle &database, const QString &path, const Progress &progress);

/// Restores the records of a backup or snapshot into \p account, or previews the effect.
///
/// Reads the records of the same server account or, if the file has none, of the local-only account. Reading
/// another account with the same username requires RestoreRequest::allowsOtherAccount. The file
/// may have an older schema version and is never modified. It is validated before anything is written.
///
/// Local-only records that have since been moved to another account are left out of a snapshot. In a backup,
/// they require RestoreRequest::allowsOtherAccount.
///
/// Each record keeps its id and is written as an ordinary mutation, so overwritten values become revisions.
/// No record is deleted. The records are written in batches; after a failure, restoring again writes the
/// rest.
Result<RestoreReport> restoreBackup(const DatabaseHandle &database, const RestoreRequest &request,
                                    const Progress &progress);

} // namespace daybook
