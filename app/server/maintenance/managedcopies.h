#pragma once

#include <DaybookSync/Result>

#include <QDate>
#include <QSet>

#include <functional>
#include <stop_token>

namespace daybook::server {

/// The copies that the server makes of an SQLite database: the daily snapshots, the copies from before an
/// upgrade, and the databases that a restore has replaced. A PostgreSQL database has none. Thread-safe.
///
/// The snapshots of `server.sqlite` are named `server-YYYY-MM-DD.sqlite`.
class ManagedCopies
{
public:
    /// An empty \p snapshotFolder selects the folder `snapshots` next to the database.
    ManagedCopies(const QString &databaseLocation, const QString &snapshotFolder);

    const QString &snapshotFolder() const { return m_snapshotFolder; }
    QString snapshotPath(QDate date) const;
    /// Returns the dates of the existing snapshots, oldest first.
    QList<QDate> snapshotDates() const;
    /// Returns the path of the readable snapshot with the latest changes, or an empty string if no snapshot
    /// has a record.
    QString latestSnapshot() const;
    /// Returns the accounts that a snapshot records as removed, and that no snapshot has. This evidence
    /// outlasts a lost database.
    QSet<qint64> accountsRemovedFromSnapshots() const;

    /// Calls \p work while no other thread or process writes a snapshot or erases an account from the copies.
    Result<void> runExclusively(const std::function<Result<void>()> &work,
                                const std::stop_token &stopToken) const;
    /// Removes the incomplete copies that a crash or a power failure has left. Call it in runExclusively().
    void removePartialCopies() const;
    /// Erases the accounts that were removed from the database from all copies. Changes only the copies that
    /// need it, so it can be called at any time. The error names the copies that could not be changed.
    Result<void> eraseRemovedAccounts(const std::stop_token &stopToken = {}) const;

private:
    /// Returns the files and folders whose names consist of the name of a copy and the pattern \p rest.
    QStringList pathsEndingWith(const QString &rest) const;

    QString m_databaseLocation;
    QString m_snapshotFolder;
    QString m_snapshotPrefix; ///< the part of a file name before the date
    QString m_snapshotSuffix; ///< the part after the date
};

} // namespace daybook::server
