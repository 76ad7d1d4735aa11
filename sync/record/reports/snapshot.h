#pragma once

#include <DaybookSync/Clock>

#include <QList>
#include <QString>

#include <optional>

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

/// The state of the automatic backup of one account.
struct AutomaticBackupStatus
{
    QString folder; ///< empty if the backup is off
    std::optional<Instant> lastSuccessAt;
    bool isFailing = false;   ///< the first attempt, or several consecutive attempts, have failed
    bool isUndecided = false; ///< the account has no setting yet, but the local-only account has a folder
};

} // namespace daybook
