#pragma once

#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "sync/record/record.h"

#include <QList>

namespace daybook {

class Connection;
class Transaction;
struct AttemptOutcome;
struct Acknowledgment;
struct Operation;

/// Returns the sync status of the record whose first unfinished operation is \p head.
///
/// \p backoffAttempts is the number of attempts that count toward its backoff. After at least 8 such attempts
/// and 24 hours, the status is NeedsAttention, although the operation is still retried.
SyncStatus syncStatusOf(const Operation &head, qint64 backoffAttempts);

/// Records each attempt to send an operation of one account. Use it only in the thread of its connection.
class AttemptLog
{
public:
    AttemptLog(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// Inserts an unfinished attempt for each of \p operations, which must have just been leased.
    Result<void> begin(Transaction &, const QList<Operation> &operations, AttemptTrigger trigger,
                       Instant now);
    /// Records the outcome of attempt \p number. A recorded outcome is final, except that a late
    /// acknowledgment replaces LeaseExpired.
    Result<void> finish(Transaction &, const Operation &operation, int number, const AttemptOutcome &outcome,
                        Instant now);
    /// Marks the attempts of \p acknowledgments as successful. Their operations must still be leased.
    Result<void> finish(Transaction &, const QList<Acknowledgment> &acknowledgments, Instant now);

    Result<QList<Attempt>> attemptsOf(const Operation &operation) const; ///< oldest first
    /// Returns the account's \p limit most recently started attempts. Scans the whole table.
    Result<QList<Attempt>> latest(int limit) const;
    Result<qint64> backoffAttemptCount(const Operation &operation) const;
    /// Returns true if the server may have executed an attempt of \p operation whose outcome is inconclusive.
    Result<bool> mayHaveArrived(const Operation &operation) const;

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
