#pragma once

#include "app/server/api/service.h"
#include "app/server/maintenance/managedcopies.h"

#include <thread>

namespace daybook::server {

/// The configuration of DailySnapshots.
struct SnapshotOptions
{
    int count = 30; ///< the number of snapshots to keep; 0 to write none
    std::chrono::milliseconds checkInterval = std::chrono::minutes(10);
    std::chrono::milliseconds retryInterval =
        std::chrono::hours(1); ///< replaces checkInterval after a failure
};

/// Writes one verified snapshot of an SQLite database per UTC day, and removes old snapshots. Does nothing
/// for PostgreSQL.
///
/// An old snapshot is removed only if the new snapshot has each of its records, or if the account of the
/// record was removed on purpose.
class DailySnapshots
{
public:
    /// \p clock and \p metrics must outlive this object. The destructor cancels an unfinished snapshot.
    DailySnapshots(const ServiceOptions &service, const SnapshotOptions &options, const Clock &clock,
                   Metrics &metrics);

    /// Starts a thread that calls update() now and then periodically. There is no fixed time of day, because
    /// the computer may be off at that time.
    void start();
    /// Writes the snapshot of today, unless it exists or the database has no records. After a failure, logs
    /// it, sets the metric `snapshot_failing` and returns false. Must not be called after start().
    bool update(const std::stop_token &stopToken = {});
    /// Returns a message that names the snapshot with the latest changes if the database has no records, or
    /// an empty string.
    QString restoreHint() const;

private:
    bool isEnabled() const;
    Result<void> writeIfDue(const CancelCheck &isCanceled) const;
    void removeOldSnapshots(QDate today, const CancelCheck &isCanceled) const;

    const ServiceOptions m_service;
    const SnapshotOptions m_options;
    const Clock &m_clock;
    Metrics &m_metrics;
    const ManagedCopies m_copies;
    std::jthread m_thread;
};

} // namespace daybook::server
