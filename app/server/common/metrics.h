#pragma once

#include "app/server/common/request.h"

#include <DaybookSync/Operation>

#include <chrono>
#include <memory>

namespace daybook::server {

/// Executor load, sampled when the metrics are requested.
struct LoadStats
{
    std::size_t pendingWrites = 0; ///< queued and not yet started
    std::size_t lastGroupSize = 0; ///< writes in the last commit
};

/// Collects the Prometheus metrics for `GET /metrics`. Labels never contain account names or keys.
/// Thread-safe.
class Metrics
{
public:
    Metrics();
    ~Metrics();

    /// Counts a response. \p route is the endpoint name from the router.
    void recordResponse(const QByteArray &route, int status);
    void recordDuration(const QByteArray &route, std::chrono::duration<double> duration);
    /// Counts the outcome of a record operation, standalone or in a batch.
    void recordOperation(OperationType type, const ServerResponse &response);
    void setConnectionCount(std::size_t count);
    /// Sets the number of undelivered webhook events and the age of the oldest.
    void setOutboxStats(qint64 depth, std::chrono::duration<double> oldestAge);
    /// Sets whether the last attempt to write the daily snapshot has failed.
    void setSnapshotFailing(bool isFailing);

    /// Returns all metrics in the Prometheus text format.
    QByteArray serialize(const LoadStats &load) const;

private:
    struct Private;
    const std::unique_ptr<Private> d;
};

} // namespace daybook::server
