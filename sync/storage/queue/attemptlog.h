#pragma once

#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "sync/record/record.h"

#include <QList>

namespace daybook {

class Connection;
class Transaction;
struct AttemptOutcome;

/// Returns the sync status of the record whose first unfinished operation is \p head.
///
/// \p backoffAttempts is the number of attempts that count toward its backoff. After at least 8 such attempts
/// and 24 hours, the status is NeedsAttention, although the operation is still retried.
SyncStatus syncStatusOf(const Operation &head, qint64 backoffAttempts);

/// Returns a parenthesized subquery over all attempts, with the columns of `operation_attempts`.
QString allAttemptsSql();

/// Records the attempts to send the operations of one account.
///
/// A request that succeeds writes no row here. While an attempt is in flight, the operation's lease describes
/// it. After a plain acknowledgment, the operation's row in the FinishedOperations describes it.
///
/// Use it only in the thread of its connection.
class AttemptLog
{
public:
    AttemptLog(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// Records the outcome of attempt \p number. A recorded outcome is final, except that a late
    /// acknowledgment replaces LeaseExpired. End the lease of \p operation in the same transaction.
    Result<void> finish(Transaction &, const Operation &operation, int number, const AttemptOutcome &outcome,
                        Instant now);
    /// Adds \p count attempts with \p outcome to the totals of QueueMetrics. finish() does this itself.
    Result<void> addToTotals(Transaction &, const AttemptOutcome &outcome, qint64 count);
    /// Records a first attempt of \p operation with an unknown outcome, which no lease has started.
    Result<void> addUnknownAttempt(Transaction &, const Operation &operation, Instant now);

    Result<QList<Attempt>> attemptsOf(const Operation &operation) const; ///< oldest first
    /// Returns the account's \p limit most recently started attempts. Scans all attempts.
    Result<QList<Attempt>> latest(int limit) const;
    Result<qint64> backoffAttemptCount(const Operation &operation) const;
    /// Returns true if the server may have executed an attempt of \p operation whose outcome is inconclusive.
    Result<bool> mayHaveArrived(const Operation &operation) const;

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
