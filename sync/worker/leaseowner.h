#pragma once

#include "sync/internal/locks/filelock.h"

#include <QString>

namespace daybook {

/// Identifies a sync worker in its leases and lets other processes detect that the worker has ended.
///
/// Locks one byte of the database, which also works on a full disk, and must outlive the worker. If the
/// database is missing, the worker's leases are reclaimed only after they expire.
class LeaseOwner
{
public:
    explicit LeaseOwner(const QString &databasePath);

    /// Returns the unique name to pass to SyncStore::open().
    QString name() const { return m_name; }

    /// Returns true if \p owner, as stored in a lease, held a lock and no longer does.
    /// Returns false for a stopped or slow process, and for an owner that never had a lock.
    bool isDead(const QString &owner) const;

private:
    FileLock m_lock;
    QString m_name;
};

} // namespace daybook
