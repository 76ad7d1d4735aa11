#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Operation>
#include <DaybookSync/Reports>
#include <DaybookSync/Result>

/// \file
/// Snapshots, backups, verification and recovery; see data-safety.md. The functions block and open their own
/// connections, so a GUI calls them in a worker thread. Several threads and processes may call them
/// concurrently.

namespace daybook {

// Snapshots are rotating copies of the database, with all accounts, in a private folder next to it.

/// Returns true if the database exists, unless its last daily snapshot is from the local date of \p now.
DAYBOOKSYNC_EXPORT bool isDailySnapshotDue(const QString &databasePath, Instant now);
/// Calls renewDailySnapshot() if the daily snapshot is due.
DAYBOOKSYNC_EXPORT Result<void> createDailySnapshot(const DatabaseHandle &database, Instant now);
/// Writes a daily snapshot unless the database is empty, and then rotates. Does not block
/// writers.
///
/// Does nothing while another caller is changing the snapshots. On failure, all snapshots are kept.
DAYBOOKSYNC_EXPORT Result<void> renewDailySnapshot(const DatabaseHandle &database, Instant now);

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

/// The state of a record in a database that was synced with another server, or with none.
struct CarriedRecord
{
    /// Describes how `local` relates to `server`.
    enum class Relation {
        Original,   ///< the record was never changed, so any other state of it is newer
        Descendant, ///< `local` equals `server`, or is an unsent change of it
        Conflict,   ///< the user must choose one of them
    };

    QString collection; ///< can be empty if both states are empty
    RecordId id;
    std::optional<Fields> local = {};  ///< empty if the record is deleted
    std::optional<Fields> server = {}; ///< empty if that server lacked the record, or had deleted it
    Relation relation = Relation::Descendant;
};

/// Counts the records of carryRecords().
struct CarryReport
{
    qint64 written = 0;     ///< added, changed or deleted
    qint64 known = 0;       ///< the account has this state or a later one
    qint64 conflicting = 0; ///< the user must choose between two states
};

/// Writes \p records to the account of \p database under their ids. Other devices may carry the same records.
///
/// An unsent change is applied if the account has the state on which it is based. Two other states become a
/// conflict during the next sync; the local-only account keeps the second one as a revision.
///
/// Validates all records first, and then writes batches. After a failure, calling it again writes the rest.
DAYBOOKSYNC_EXPORT Result<CarryReport> carryRecords(const DatabaseHandle &database,
                                                    QList<CarriedRecord> records, const Progress &progress);

// Verification

/// Checks the invariants listed in queue.md for all accounts, in one read transaction. Reads the whole
/// database, which takes seconds for a million records. Reports a fraction to \p progress. Cancellation
/// takes effect after the running SQL statement.
DAYBOOKSYNC_EXPORT Result<IntegrityReport> checkIntegrity(const DatabaseHandle &database,
                                                          const Progress &progress = {});

/// Information about a database file for support reports.
struct DatabaseInfo
{
    qint64 schemaVersion = 0;
    QString sqliteVersion;       ///< of the library in use
    qint64 accounts = 0;         ///< excluding the local-only account
    QList<Attempt> lastAttempts; ///< of the requested account, newest first
};

constexpr int maxReportedAttempts = 20;

/// Returns information about the database, with up to maxReportedAttempts attempts of its account.
DAYBOOKSYNC_EXPORT Result<DatabaseInfo> readDatabaseInfo(const DatabaseHandle &database);

// Recovery

/// Replaces the damaged \p database with a new database that contains every readable row.
///
/// The damaged file is kept in the same folder, and synced records are downloaded again on the next sync.
/// Fails with StoreBusy if another connection has the database open, and with Canceled if \p progress cancels
/// it between two tables. On failure, the original file stays in place.
///
/// Also accepts a missing database that has snapshots. Afterward, findLostRecords() searches the snapshots.
DAYBOOKSYNC_EXPORT Result<RecoveryReport> recoverDatabase(const DatabaseHandle &database,
                                                          const Progress &progress = {});

/// Returns the paths of the damaged files, including their WALs, that recoverDatabase() has kept for \p path.
DAYBOOKSYNC_EXPORT QStringList damagedDatabaseFiles(const QString &path);

// A recovered database may lack records and edits that a snapshot or an automatic backup contains. The offer
// to restore them is stored in the database, and applies to each account until its user accepts or declines
// it.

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

// Housekeeping

/// Purges the expired operations and revisions of every account, including signed-out accounts and the
/// local-only account.
///
/// Blocks the calling thread, and lets other connections write between its transactions.
/// Stops early if \p progress cancels it.
DAYBOOKSYNC_EXPORT Result<void> purgeExpiredData(const DatabaseHandle &database, const Progress &progress);

} // namespace daybook
