#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>
#include <DaybookSync/Snapshot>

#include <QSet>

namespace daybook {

// A recovered database may lack records and edits that a snapshot or an automatic backup contains. The offer
// to restore them is stored in the database, and applies to each account until the account lacks no
// record or the offer is closed.

/// The lost records whose last state is in one snapshot.
struct LostRecords
{
    Snapshot snapshot;
    QSet<RecordId> ids;
};

/// Returns the total number of records in \p lost.
DAYBOOKSYNC_EXPORT qint64 lostRecordCount(const QList<LostRecords> &lost);

/// Returns the snapshots of the database and the automatic backups in \p backupFolder, newest first.
/// \p backupFolder is empty if the automatic backup is off.
DAYBOOKSYNC_EXPORT QList<Snapshot> listCopies(const QString &databasePath, const QString &backupFolder);
/// Returns the lost records of \p account in listCopies(), or an empty list if the offer is closed.
///
/// Skips damaged copies. Omits deleted records, and synced records, which the next sync downloads again.
DAYBOOKSYNC_EXPORT Result<QList<LostRecords>>
findLostRecords(const DatabaseHandle &database, const Account &account, const QString &backupFolder);
/// Restores the result of findLostRecords() like restoreBackup(), and returns the number of records.
DAYBOOKSYNC_EXPORT Result<qint64> restoreLostRecords(const DatabaseHandle &database, const Account &account,
                                                     const QString &backupFolder, const Progress &progress);
/// Closes the offer for \p account. The snapshots that contain the lost records are kept.
DAYBOOKSYNC_EXPORT Result<void> closeLostRecordsOffer(const DatabaseHandle &database);

} // namespace daybook
