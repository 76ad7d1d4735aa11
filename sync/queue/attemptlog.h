#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"
#include "sync/record/attempt.h"
#include "sync/record/syncstate.h"

#include <QList>

namespace daybook {

class Connection;
class Transaction;
struct AttemptOutcome;
struct Acknowledgment;
struct Operation;

/// What the attempts of an operation tell about where it is.
struct DeliveryStatus
{
    bool hasFinalResponse = false; ///< the server said whether it has it: confirmed, or in conflict
    bool mayHaveArrived = false; ///< an attempt without an answer of the server may have been executed there
};

/// The badge of an entry by the first of its unfinished operations. One that still waits after a day and
/// \p charged attempts, several of them, needs attention, though it goes on.
SyncStatus syncStatusOf(const Operation &head, qint64 backoffAttempts);

/// Every transmission of every operation of one account. **Thread:** that of its connection.
class AttemptLog
{
public:
    AttemptLog(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// The attempt that each of \p operations was just leased for.
    Result<void> begin(Transaction &, const QList<Operation> &operations, AttemptTrigger trigger,
                       Instant now);
    /// Writes how it ended. What is written stays, except that a confirmation may come after the lease ran
    /// out.
    Result<void> finish(Transaction &, const OperationId &id, int number, const AttemptOutcome &outcome,
                        Instant now);
    Result<void> finish(Transaction &, const QList<Acknowledgment> &acknowledgments, Instant now);

    Result<QList<Attempt>> attemptsOf(const OperationId &id) const; ///< in their order
    /// Of all operations, as the clock tells their order. Reads every attempt.
    Result<QList<Attempt>> latest(int limit) const;
    Result<qint64> backoffAttemptCount(const OperationId &id) const;
    Result<DeliveryStatus> deliveryStatus(const OperationId &id) const;

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
