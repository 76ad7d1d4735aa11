#pragma once

#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QMap>

namespace daybook {

/// Diagnostic counters for the queue of one account. Purged operations are not included.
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

/// A new or changed operation; see RecordStore::pollQueue().
struct OperationChange
{
    Operation operation;
    std::optional<OperationState> previousState; ///< empty if the operation has not been reported before
    /// The attempts that have finished since the previous poll, oldest first. They reveal the states that the
    /// operation has passed through in the meantime.
    QList<Attempt> attempts;
};

} // namespace daybook
