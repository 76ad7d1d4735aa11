#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"
#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QMap>

namespace daybook {

class Connection;

/// Everything there is to count in the queue of one account, for diagnostics. What was purged is gone from
/// it.
struct QueueMetrics
{
    QMap<OperationState, qint64> operations; ///< only states that occur
    QMap<AttemptResult, qint64> attempts;    ///< by how they ended; those under way are left out
    QMap<QString, qint64> permanentFailures; ///< refused operations by the code of the refusal
    qint64 replays = 0;                      ///< attempts answered with a stored response
    qint64 leaseRecoveries = 0;              ///< attempts whose lease ran out, so that another one took over
    qint64 databaseBytes = 0;                ///< of all accounts: the store's file and its write-ahead log
    std::optional<Instant> oldestWaitingAt;
};

/// Counts along the indexes of unfinished operations only.
Result<QueueSummary> queueSummary(Connection &connection, AccountId account, Instant now);
/// How many of those that wait were sent, or are being sent, without an answer so far. Looks at each one.
Result<qint64> awaitingResponseCount(Connection &connection, AccountId account);
/// When the next operation may be sent, not looking at the account's own block: now where one is ready,
/// nothing where none has to be sent.
Result<std::optional<Instant>> nextReadyAt(Connection &connection, AccountId account, Instant now);
/// Reads all operations and attempts.
Result<QueueMetrics> queueMetrics(Connection &connection, AccountId account, Instant now);

} // namespace daybook
