#pragma once

#include "sync/core/account.h"
#include "sync/core/result.h"
#include "sync/record/operation.h"

#include <QJsonArray>
#include <QList>

namespace daybook {

class Connection;
class Transaction;

/// \p operation in another state, without the lease and the wait that belong to the one it leaves.
Operation withState(Operation operation, OperationState state);

/// Which they are, for `seq IN (SELECT value FROM json_each(?))`: a statement for all of them costs a
/// fraction of one for each.
QJsonArray sequenceNumbers(const QList<Operation> &operations);

/// The operations of one account. Which state may follow which is decided by canTransition() alone.
/// **Thread:** that of its connection.
class OperationQueue
{
public:
    OperationQueue(Connection &connection, AccountId account) : m_connection(connection), m_account(account)
    {
    }

    Result<std::optional<Operation>> find(const OperationId &id) const;
    Result<QList<Operation>> operationsOf(const ClientEntryId &id) const; ///< all, in the order of intents
    Result<QList<Operation>>
    unfinishedOperations(const ClientEntryId &id) const; ///< those of an entry, in that order
    /// The first unfinished operation of an entry.
    Result<std::optional<Operation>> head(const ClientEntryId &id) const;

    /// Puts it behind all others; the sequence is given here.
    Result<void> append(Transaction &, const Operation &operation);

    /// Writes what may change of an operation (state, attempts, wait, lease, error, end), provided it still
    /// stands where \p from says: state, attempt count, lease owner, and whether it is wanted. False:
    /// somebody was faster.
    Result<bool> transition(Transaction &, const Operation &from, const Operation &to);
    /// Lets \p owner send those which were found ready in this transaction, and counts the attempts.
    Result<void> lease(Transaction &, const QList<Operation> &operations, const QString &owner, Instant now);
    /// The server has them; nobody leased them anew.
    Result<void> markDone(Transaction &, const QList<Operation> &operations, Instant now);
    /// Ends all unfinished operations of the entry that may become \p state, superseded or discarded;
    /// \p successor is null where nothing takes over.
    Result<void> closeAll(Transaction &, const ClientEntryId &id, OperationState state,
                          const OperationId &successor, Instant now);
    /// Supersedes an operation that never left. False where it was leased meanwhile.
    Result<bool> supersedeUnsent(Transaction &, const OperationId &id, const OperationId &successor,
                                 Instant now);
    Result<void> discardUnsent(Transaction &, const ClientEntryId &id, Instant now); ///< what never left
    /// Remembers that an operation which may have arrived is not wanted any more.
    Result<void> setCancelRequested(Transaction &, const OperationId &id);
    /// Marks the entry's first unfinished operation as the one whose turn it is.
    Result<void> promoteHead(Transaction &, const ClientEntryId &id);
    /// Gives the entry's first unfinished operation the version it starts from, where it has none yet.
    Result<void> setBaseVersion(Transaction &, const ClientEntryId &id, qint64 version);

    /// Those that may be sent now: in the order of intents, and behind them what failed before, so that
    /// whatever fails for ever stands in nobody's way. Costs the same however many wait, stand behind others,
    /// are parked or finished.
    Result<QList<Operation>> ready(Instant now, int limit) const;
    /// Those whose lease ended, or reaches further ahead than a lease can (the clock was set back).
    Result<QList<Operation>> withExpiredLease(Instant now) const;
    Result<QList<Operation>> leasedBy(const QString &owner) const;
    /// Returns the distinct owners of all leases, without \p owner.
    Result<QList<QString>> leaseOwnersExcept(const QString &owner) const;
    /// Returns up to \p limit operations whose backoff ends after \p now, in any order.
    Result<QList<Operation>> backingOff(Instant now, int limit) const;
    Result<QList<Operation>> quarantined() const;
    /// Returns the rejected operations, and the conflicting or quarantined creates, that precede a deletion.
    Result<QList<Operation>> deletionBlockers() const;

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
