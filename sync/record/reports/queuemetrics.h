#pragma once

#include <DaybookSync/Operation>

#include <QMap>

namespace daybook {

/// Diagnostic counters for the queue of one account. Only `operations` omits the purged operations.
struct QueueMetrics
{
    QMap<OperationState, qint64> operations; ///< only states that occur
    QMap<AttemptResult, qint64> attempts;    ///< finished attempts by result
    QMap<QString, qint64> permanentFailures; ///< rejected operations by error code
    qint64 replays = 0;                      ///< attempts that received a stored response
    qint64 leaseRecoveries = 0;              ///< attempts whose lease expired
    qint64 databaseBytes = 0;                ///< size of the database and its WAL, for all accounts
    std::optional<Instant> oldestQueuedAt;
};

} // namespace daybook
