#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/Record>

#include <QSet>

namespace daybook {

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

} // namespace daybook
