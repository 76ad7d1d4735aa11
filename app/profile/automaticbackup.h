#pragma once

#include "app/profile/profilepaths.h"

#include <DaybookSync/Account>
#include <DaybookSync/Result>
#include <DaybookSync/Snapshot>

class QSettings;

namespace daybook {

/// Keeps rotating backups of one account in a folder that the user has chosen.
///
/// Each account has its own setting, so that its records never reach the folder of another user. The setting
/// is stored outside the database, and survives its loss. The functions block, and may be called on any
/// thread.
class AutomaticBackup
{
public:
    /// A default-constructed \p account selects the setting of the local-only account.
    AutomaticBackup(ProfilePaths paths, Account account);

    /// Returns the stored state. Does not access the chosen folder.
    AutomaticBackupStatus status() const;
    /// Returns the folder with the backups of this installation and account, or an empty string if the backup
    /// is off. The folder may not exist.
    QString ownFolder() const;
    /// Selects the existing \p folder, or turns the backup off if \p folder is empty. Resets the status.
    Result<void> setFolder(const QString &folder) const;
    /// Deletes the setting. The backups are kept, because they may be the last copy of the records.
    Result<void> removeSetting() const;

    /// Calls writeRotatingBackup() and updates the status. Does nothing if the backup is off.
    Result<void> update(Instant now) const;

private:
    QString settingsPath() const;
    Result<void> writeIfDue(QSettings &settings, Instant now) const;

    ProfilePaths m_paths;
    Account m_account;
};

} // namespace daybook
