#pragma once

#include <DaybookSync/DatabaseHandle>

#include <QString>

namespace daybook {

/// The key of the shown reminders in ProfilePaths::settingsPath(). Its value contains ids of trackers.
constexpr QLatin1StringView shownRemindersKey("reminders/shown");

/// Provides the paths of the files in a data folder.
///
/// The folder contains no tokens, so copying it does not copy a session.
class ProfilePaths
{
public:
    /// Uses the folder at \p path, or the user's default data folder if \p path is empty.
    explicit ProfilePaths(const QString &path);

    const QString &path() const { return m_path; }
    QString databasePath() const;
    DatabaseHandle database(AccountId account = {}) const; ///< has the collections of daybookSchema()
    QString settingsPath() const;                          ///< the file used by Preferences
    QString certificatesPath() const;                      ///< the file used by TrustedCertificates
    QString draftsPath(AccountId account) const;           ///< the folder used by JournalDrafts
    /// Returns the folder with the temporary profile of the second device of \p account.
    QString secondDevicePath(AccountId account) const;
    /// Returns the name of the single-instance socket. The name is a short hash, because the length of a
    /// socket path is limited.
    QString socketName() const;

private:
    QString m_path; ///< absolute and canonical; the folder may not exist yet
};

} // namespace daybook
