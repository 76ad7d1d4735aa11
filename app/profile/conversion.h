#pragma once

#include "app/profile/profilepaths.h"

#include <DaybookSync/Progress>

#include <optional>

/// \file
/// Converts the databases of Daybook 2.0 and earlier; see compatibility.md. The functions block, may be
/// called on any thread, and report a problem with an old file like Version2File.

namespace daybook {

/// Returns true if the data folder has an old database that upgradeDataFolder() has not read in its present
/// state. Opens no database.
bool needsUpgrade(const ProfilePaths &paths);

/// Adds the accounts of the old database to the database of the data folder, except those that version 3.0
/// has converted. If an old program has changed an account since, adds these changes.
///
/// A new database appears only when it is complete. After a failure, calling the function again is safe.
Result<void> upgradeDataFolder(const ProfilePaths &paths, const Progress &progress);

/// Returns true if the current account has records, so that it can be used although the upgrade has failed.
bool isCurrentAccountInUse(const ProfilePaths &paths);

/// Converts the old database or backup at \p path to the new file of \p target. The result is meant for a
/// restore into \p account. If \p accountKey is set, the result is a backup of that Version2Account.
Result<void> convertOldFile(const QString &path, const DatabaseHandle &account, const DatabaseHandle &target,
                            const Progress &progress, std::optional<qint64> accountKey = {});

/// Prepares the transfer of the upgraded account \p source to \p target, its successor on a new server. If
/// version 3.0 has converted the synced records of \p source on another computer, removes them, because they
/// would revert the changes and deletions since then.
Result<void> dropRecordsConvertedElsewhere(const ProfilePaths &paths, AccountId source, AccountId target);

} // namespace daybook
