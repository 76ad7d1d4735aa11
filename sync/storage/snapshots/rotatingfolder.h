#pragma once

#include "sync/core/result.h"
#include "sync/record/reports/snapshot.h"

#include <functional>

namespace daybook {

class Connection;

/// The number of recent copies that are kept of each Snapshot::Reason.
constexpr int maxSnapshotsPerReason = 7;

/// Names and rotates the copies of one database in a folder. Serves the snapshots and the automatic backups.
///
/// The recent copies are the last daily copy of each of the last maxSnapshotsPerReason days that have one,
/// and as many migration copies. A migration copy is no longer recent after 30 days and a full set of daily
/// copies. Any other copy is removed only if later, verified copies cover it; see RecordInventory::covers().
/// An unreadable copy is never removed.
class RotatingFolder
{
public:
    /// Uses the folder at \p path, and does not create it.
    explicit RotatingFolder(QString path) : m_path(std::move(path)) {}

    /// Returns the copies in the reverse order of their creation. Reads only the file names.
    QList<Snapshot> copies() const;
    /// Returns true unless the last daily copy is from the local date of \p now.
    bool isDailyCopyDue(Instant now) const;
    /// Calls \p write, which must write and flush a copy at the given path. Then verifies the copy through
    /// \p connection, and rotates. If \p write or the verification fails, all earlier copies are kept.
    Result<void> add(Connection &connection, Instant now, Snapshot::Reason reason,
                     const std::function<Result<void>(const QString &)> &write) const;
    /// Removes the incomplete copies that killed processes have left.
    Result<void> removePartialFiles() const;

private:
    QString m_path;
};

/// Deletes the file of \p snapshot, and its journals.
Result<void> removeSnapshot(const Snapshot &snapshot);

} // namespace daybook
