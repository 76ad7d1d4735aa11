#pragma once

#include "app/server/api/service.h"

#include <QDate>

#include <thread>

namespace daybook::server {

/// The configuration of DailySnapshots.
struct SnapshotOptions
{
    int count = 30;      ///< the number of snapshots to keep; 0 to write none
    QString folder = {}; ///< empty for the folder `snapshots` next to the database
    std::chrono::milliseconds checkInterval = std::chrono::minutes(10);
    std::chrono::milliseconds retryInterval =
        std::chrono::hours(1); ///< replaces checkInterval after a failure
};

/// Writes one verified snapshot of an SQLite database per UTC day, and removes old snapshots. Does nothing
/// for PostgreSQL.
///
/// The snapshots of `server.sqlite` are named `server-YYYY-MM-DD.sqlite`. An old snapshot is removed only if
/// the new snapshot has each of its records, or if the account of the record was removed on purpose.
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
    /// Returns a message that names the newest snapshot if the database has no records, or an empty string.
    QString restoreHint() const;

private:
    bool isEnabled() const;
    QString pathFor(QDate date) const;
    /// Returns the dates of the existing snapshots, oldest first.
    QList<QDate> dates() const;
    Result<void> writeIfDue(const CancelCheck &isCanceled) const;
    void removePartialSnapshots() const;
    void removeOldSnapshots(QDate today, const CancelCheck &isCanceled) const;

    const ServiceOptions m_service;
    const SnapshotOptions m_options;
    const Clock &m_clock;
    Metrics &m_metrics;
    QString m_folder;
    QString m_namePrefix; ///< the part of a file name before the date
    QString m_nameSuffix; ///< the part after the date
    std::jthread m_thread;
};

} // namespace daybook::server
