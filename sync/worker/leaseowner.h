#pragma once

#include <QLockFile>
#include <QString>

#include <optional>

namespace daybook {

/// Identifies a sync worker in its leases and lets other processes detect that the worker has ended.
///
/// Holds a lock file next to the database, and must outlive the worker. If the file cannot be created, the
/// worker's leases are reclaimed only after they expire.
class LeaseOwner
{
public:
    /// Creates the lock file and removes the lock files of dead processes.
    explicit LeaseOwner(const QString &databasePath);

    /// Returns the unique name to pass to SyncStore::open().
    QString name() const { return m_name; }

    /// Returns true if \p owner, as stored in a lease, held a lock file and no longer does.
    /// Returns false for a stopped or slow process, for an owner that never had a lock file, and on I/O
    /// errors.
    bool isDead(const QString &owner) const;

private:
    QString m_name;
    QString m_lockPrefix; ///< the path of a lock file without the id; empty if the database is missing
    std::optional<QLockFile> m_lock;
};

} // namespace daybook
