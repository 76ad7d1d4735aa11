#pragma once

#include <DaybookSync/Result>

namespace daybook {

class ProfilePaths;

// These functions run modal dialogs while the database is closed and no main window exists.

/// Calls upgradeDataFolder(), and shows its progress. Fails with Canceled if the user stops it.
Result<void> upgradeWithDialog(const ProfilePaths &paths);
/// Explains \p error and performs the action that the user chooses.
/// \returns true if the caller should open the database again.
bool handleDatabaseError(const Error &error, const ProfilePaths &paths);
/// Recovers the readable data from a corrupt or missing database, restores the rest from the snapshots and
/// the automatic backups, and shows the result.
/// \returns true if the caller should open the database again.
bool runRecovery(const ProfilePaths &paths);

} // namespace daybook
