#pragma once

#include "sync/core/account/queuesummary.h"
#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "sync/record/reports/queuemetrics.h"

namespace daybook {

class Connection;

/// Counts the unfinished operations by state. The cost does not depend on the number of finished operations.
Result<QueueSummary> queueSummary(Connection &connection, AccountId account, Instant now);
/// Returns the number of operations that are in flight, or that await a retry after an attempt without a
/// response.
Result<qint64> awaitingResponseCount(Connection &connection, AccountId account);
/// Returns when the next operation can be sent, ignoring the account's backoff. Returns \p now if an
/// operation is ready, or an empty value if there is nothing to send.
Result<std::optional<Instant>> nextReadyAt(Connection &connection, AccountId account, Instant now);
/// Computes the metrics by scanning all operations and attempts.
Result<QueueMetrics> queueMetrics(Connection &connection, AccountId account, Instant now);

} // namespace daybook
