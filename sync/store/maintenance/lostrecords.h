#pragma once

#include "sync/core/progress.h"
#include "sync/store/databasehandle.h"
#include "sync/store/maintenance/backup.h"

/// \file
/// Offers the records and edits that a recovered database lacks and that a snapshot or an automatic backup
/// contains. The offer is stored in the database, and applies to each account until its records are restored
/// or its user declines. The functions block.

namespace daybook {

class Connection;

/// The lost records whose last state is in one snapshot.
struct LostRecords
{
    Snapshot snapshot;
    QSet<RecordId> ids;
};

/// Returns the total number of records in \p lost.
qint64 lostRecordCount(const QList<LostRecords> &lost);

/// Opens the offer for all accounts of the recovered database of \p connection.
Result<void> offerLostRecords(Connection &connection);
/// Returns the snapshots of the database and the automatic backups in \p backupFolder, newest first.
/// \p backupFolder is empty if the automatic backup is off.
QList<Snapshot> listCopies(const QString &databasePath, const QString &backupFolder);
/// Returns the lost records of \p account in listCopies(), or an empty list if the offer is closed.
///
/// Skips damaged copies. Omits deleted records, and synced records, which the next sync downloads again.
Result<QList<LostRecords>> findLostRecords(const DatabaseHandle &database, const Account &account,
                                           const QString &backupFolder);
/// Restores the result of findLostRecords() like restoreBackup(), and returns the number of records.
Result<qint64> restoreLostRecords(const DatabaseHandle &database, const Account &account,
                                  const QString &backupFolder, const Progress &progress);
/// Closes the offer for \p account. The snapshots that contain the lost records are kept.
Result<void> closeLostRecordsOffer(const DatabaseHandle &database);

} // namespace daybook
