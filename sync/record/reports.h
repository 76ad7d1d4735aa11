#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/Collection>
#include <DaybookSync/Ids>

#include <QSet>
#include <QString>

#include <algorithm>
#include <array>
#include <optional>

/// \file
/// The requests and results of backups, verification and recovery.

namespace daybook {

/// An automatic copy of a database. See createDailySnapshot().
struct Snapshot
{
    enum class Reason { Daily, Migration, AutomaticBackup };

    QString path;
    Instant createdAt;
    Reason reason = Reason::Daily;
    qint64 serial = 0; ///< orders the copies regardless of the clock
};

/// Returns the folder with the snapshots of the database at \p databasePath. The folder may not exist.
DAYBOOKSYNC_EXPORT QString snapshotFolder(const QString &databasePath);
/// Returns the snapshots of the database, newest first. Reads only the file names.
DAYBOOKSYNC_EXPORT QList<Snapshot> listSnapshots(const QString &databasePath);

/// The state of the automatic backup of one account.
struct AutomaticBackupStatus
{
    QString folder; ///< empty if the backup is off
    std::optional<Instant> lastSuccessAt;
    bool isFailing = false;   ///< the first attempt, or several consecutive attempts, have failed
    bool isUndecided = false; ///< the account has no setting yet, but the local-only account has a folder
};

/// The source and options of restoreBackup().
struct RestoreRequest
{
    QString path; ///< a backup or a snapshot
    bool isPreview = true;
    /// Accepts a file that writeBackup() wrote for another account. Has no effect on snapshots.
    bool allowsOtherAccount = false;
    /// If not empty, only these records are restored. Their unsynced edits are merged with later changes.
    QSet<RecordId> lostIds = {};
    QSet<RecordId> selectedIds = {}; ///< the RestoreReport::differences to restore
    bool selectsAll = false;         ///< restores all differences
    /// If set, returns the fields to which an existing record is restored, so that it can keep newer data.
    Fields (*restoredFields)(const Fields &saved, const Record &current) = nullptr;

    bool isSelected(const RecordId &id) const { return selectsAll || selectedIds.contains(id); }
};

/// A record that was changed or deleted after a backup.
struct RestoreDifference
{
    Record saved;                  ///< has the fields that a restore writes
    std::optional<Fields> current; ///< empty if the record has been deleted
};

/// Counts the records of a restore or its preview, in all collections.
struct RestoreReport
{
    Account source;            ///< the account in the file from which the records were read
    qint64 added = 0;          ///< missing from the account
    qint64 changed = 0;        ///< selected, and reset to the state in the file
    qint64 unchanged = 0;      ///< equal in the account and the file
    qint64 skipped = 0;        ///< left alone because they are in conflict
    qint64 notInBackup = 0;    ///< exist only in the account, and are kept
    qint64 ofOtherAccount = 0; ///< left out because they have since been moved to another account
    QList<RestoreDifference> differences = {}; ///< left alone because they are not selected
};

/// The values of Error::code for a file that cannot be written or restored. The kind is InvalidArgument.
namespace backupcode {
constexpr QLatin1StringView unwritable("BACKUP_UNWRITABLE");
constexpr QLatin1StringView unreadable("BACKUP_UNREADABLE");
constexpr QLatin1StringView invalid("BACKUP_INVALID"); ///< empty, truncated, damaged or of another kind
constexpr QLatin1StringView tooNew("BACKUP_TOO_NEW");
constexpr QLatin1StringView otherAccount("BACKUP_OTHER_ACCOUNT"); ///< see RestoreRequest::allowsOtherAccount
constexpr QLatin1StringView noRecords("BACKUP_NO_RECORDS");       ///< has none that the account may read
} // namespace backupcode

/// Describes a row that violates an invariant.
struct Violation
{
    int invariant = 0; ///< 1 to 9 as listed in queue.md; 0 for SQLite's own checks
    QString detail;    ///< contains ids and counts, but no user data

    bool operator==(const Violation &) const = default;
};

constexpr int maxViolationsPerInvariant = 100;

/// The result of checkIntegrity().
struct DAYBOOKSYNC_EXPORT IntegrityReport
{
    qint64 records = 0;
    qint64 operations = 0;
    qint64 attempts = 0;
    std::array<qint64, 10> violationCounts{}; ///< per invariant, including unlisted violations
    QList<Violation> violations;              ///< at most maxViolationsPerInvariant per invariant

    void add(int invariant, const QString &detail);
    bool isClean() const { return violations.isEmpty(); }
};

/// The Error::code of a StoreCorrupt error if the database has snapshots, but the file itself is missing.
constexpr QLatin1StringView databaseMissingCode("DATABASE_MISSING");

/// The result of recovering a damaged database.
struct RecoveryReport
{
    QString damagedFilePath;         ///< the preserved damaged file; empty if the file was missing
    qint64 recordCount = 0;          ///< records in the recovered database
    qint64 unsyncedCount = 0;        ///< recovered records with unsynced changes
    std::optional<qint64> lostCount; ///< records that could not be read; empty if unknown
};

/// A record whose synced local state differs from its state on the server.
struct RecordDifference
{
    enum class Kind {
        MissingOnServer,  ///< the server has neither the record nor a tombstone
        DifferentContent, ///< the server has other fields or a tombstone, and no pull will deliver them
        MissingLocally,   ///< only the server has the record, and no pull will deliver it
        NotDownloaded,    ///< added, changed or deleted on the server; the next pull applies the change
    };

    Kind kind = Kind::MissingOnServer;
    Collection collection;
    RecordId id;
    std::optional<Fields> local;  ///< empty if the record does not exist locally
    std::optional<Fields> remote; ///< empty if the record is missing or deleted on the server
};

/// The result of compareWithServer().
struct DAYBOOKSYNC_EXPORT ServerComparison
{
    QList<RecordDifference> differences; ///< ordered by kind, then by id
    qint64 comparedCount = 0;            ///< synced local records
    qint64 unsyncedCount = 0;            ///< records with unfinished operations, which are not compared

    qint64 count(RecordDifference::Kind kind) const
    {
        return std::ranges::count(differences, kind, &RecordDifference::kind);
    }
    /// Returns the number of differences other than NotDownloaded. See RecordStore::requestRepair().
    qint64 mismatchCount() const { return differences.size() - count(RecordDifference::Kind::NotDownloaded); }
    /// Returns the number of records whose local state may exist nowhere else: unsynced records, and the
    /// differences MissingOnServer and DifferentContent.
    qint64 unconfirmedCount() const
    {
        using enum RecordDifference::Kind;
        return unsyncedCount + count(MissingOnServer) + count(DifferentContent);
    }
};

} // namespace daybook
