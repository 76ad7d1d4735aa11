#pragma once

#include "app/profile/profilepaths.h"

#include <DaybookSync/Clock>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/RestoreReport>

namespace daybook {

/// Works like restoreBackup(), but a selected record keeps the newer data on which other records depend.
///
/// The file can be from any earlier version. A tracker keeps its later fields and formulas, a rule its
/// skipped days, and an entry its period and imported row. If a tracker becomes active again, nothing is due
/// for the time in which it was not.
Result<RestoreReport> restoreAccount(const DatabaseHandle &database, const RestoreRequest &request,
                                     const Progress &progress);

/// Works like restoreAccount() for a file of Daybook 2.0 or earlier. See convertOldFile() for \p accountKey.
Result<RestoreReport> restoreOldFile(const DatabaseHandle &database, const RestoreRequest &request,
                                     const Progress &progress, std::optional<qint64> accountKey = {});

/// The result of restoreLostData().
struct RestoredData
{
    qint64 entryCount = 0; ///< 0 if only trackers or settings were restored
    Instant copyTime = {}; ///< the time of the newest snapshot or backup that was used
};

/// Restores the records of \p account that a recovery has lost, from the snapshots and the automatic backups.
/// Blocks, and may be called on any thread. See findLostRecords().
/// \returns no value if nothing was restored.
Result<std::optional<RestoredData>> restoreLostData(const ProfilePaths &paths, const Account &account,
                                                    const Progress &progress);

} // namespace daybook
