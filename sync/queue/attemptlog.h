#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"
#include "sync/record/attempt.h"
#include "sync/record/syncstate.h"

#include <QList>

namespace daybook {

class Connection;
class Transaction;
struct AttemptEnd;
struct Confirmation;
struct Operation;

/// What the attempts of an operation tell about where it is.
struct AttemptTraces
{
    bool answered = false;       ///< the server said whether it has it: confirmed, or in conflict
    bool mayHaveArrived = false; ///< an attempt without an answer of the server may have been executed there
};

/// The badge of an entry by the first of its unfinished operations. One that still waits after a day and
/// \p charged attempts, several of them, needs attention, though it goes on.
SyncStatus statusOf(const Operation &head, qint64 charged);

/// Every transmission of every operation of one account. **Thread:** that of its connection.
class AttemptLog
{
public:
    AttemptLog(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// The attempt that each of \p operations was just leased for.
    Result<void> open(Transaction &, const QList<Operation> &operations, AttemptTrigger trigger, Instant now);
    /// Writes how it ended. What is written stays, except that a confirmation may come after the lease ran
    /// out.
    Result<void> close(Transaction &, const OperationId &id, int number, const AttemptEnd &end, Instant now);
    Result<void> close(Transaction &, const QList<Confirmation> &confirmations, Instant now);

    Result<QList<Attempt>> of(const OperationId &id) const; ///< in their order
    /// Of all operations, as the clock tells their order. Reads every attempt.
    Result<QList<Attempt>> latest(int limit) const;
    Result<qint64> charged(const OperationId &id) const;
    Result<AttemptTraces> traces(const OperationId &id) const;

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
