#pragma once

#include "sync/storage/queue/finishedoperations.h"

#include <QList>

namespace daybook {

class Connection;
class Transaction;

/// Returns a copy of \p operation in \p state, with its lease and backoff cleared.
Operation withState(Operation operation, OperationState state);

/// Stores the unfinished operations of one account. An operation moves to the FinishedOperations in the
/// transaction that finishes it. All state changes follow canTransition().
///
/// Use it only in the thread of its connection.
class OperationQueue
{
public:
    /// \p schema must outlive the queue.
    OperationQueue(Connection &connection, const Schema &schema, AccountId account)
        : m_connection(connection),
          m_schema(schema),
          m_account(account)
    {
    }

    /// Reads \p operation again. Returns an empty value if it has left the queue.
    Result<std::optional<Operation>> reload(const Operation &operation) const;
    Result<QList<Operation>> unfinishedOperations(const RecordId &id) const; ///< in queue order
    /// Returns the unfinished operations of the distinct \p ids. Those of one record are in queue order.
    Result<QList<Operation>> unfinishedOperationsOfAll(const QList<RecordId> &ids) const;
    /// Returns the first unfinished operation of a record.
    Result<std::optional<Operation>> head(const RecordId &id) const;

    /// Appends \p operation to the queue, with a sequence number that no operation has had.
    /// \p isHead saves a query if the caller knows whether the record has no other unfinished operation.
    Result<void> append(Transaction &, const Operation &operation, std::optional<bool> isHead = {});
    /// Deletes the operations of the record \p id and their attempts, without finishing them.
    Result<void> removeAll(Transaction &, const RecordId &id);

    /// Writes the mutable fields of \p to, which is unfinished, as a compare-and-swap.
    /// \returns false if the stored state, attempt count, lease owner or cancel flag differs from \p from.
    Result<bool> transition(Transaction &, const Operation &from, const Operation &to);
    /// Leases \p operations to \p owner, which starts an attempt for each. They must come from ready() in the
    /// same transaction.
    Result<void> lease(Transaction &, const QList<Operation> &operations, const QString &owner,
                       AttemptTrigger trigger, Instant now);
    /// Moves the operations with the \p sequences out of the queue. They must have been read in the same
    /// transaction.
    Result<void> finish(Transaction &, const QList<qint64> &sequences,
                        const FinishedOperations::Completion &completion);
    /// Moves each unfinished operation of the record to \p state if canTransition() allows it. \p state must
    /// be Superseded or Discarded. \p successor may be a null id.
    Result<void> finishAll(Transaction &, const RecordId &id, OperationState state,
                           const OperationId &successor, Instant now);
    /// Supersedes an unsent operation. Returns false if it has been leased.
    Result<bool> supersedeUnsent(Transaction &, const Operation &operation, const OperationId &successor,
                                 Instant now);
    /// Discards the unsent operations of the record \p id.
    Result<void> discardUnsent(Transaction &, const RecordId &id, Instant now);
    /// Marks an operation that may have reached the server for cancellation.
    Result<void> setCancelRequested(Transaction &, const Operation &operation);
    /// Sets `is_head` on the record's first unfinished operation, which makes it eligible for leasing.
    Result<void> promoteHead(Transaction &, const RecordId &id);
    /// Sets the base version of the record's first unfinished operation if it has none.
    Result<void> setBaseVersion(Transaction &, const RecordId &id, qint64 version);

    /// Returns up to \p limit operations that can be sent now. Pending operations come first, in queue order,
    /// so that an operation that keeps failing cannot block them. Due retries follow.
    ///
    /// The cost does not depend on the size of the queue.
    Result<QList<Operation>> ready(Instant now, int limit) const;
    /// Returns the operations whose lease has expired, or ends more than leaseDuration from now because the
    /// clock was set back.
    Result<QList<Operation>> withExpiredLease(Instant now) const;
    Result<QList<Operation>> leasedBy(const QString &owner) const;
    /// Returns the distinct owners of all leases, without \p owner.
    Result<QList<QString>> leaseOwnersExcept(const QString &owner) const;
    /// Returns up to \p limit operations whose backoff ends after \p now, in any order.
    Result<QList<Operation>> backingOff(Instant now, int limit) const;
    /// Returns up to \p limit held operations in queue order. A held operation has exceeded the quota and
    /// waits without a due time.
    Result<QList<Operation>> held(int limit) const;
    /// Returns true if operations are held, and no retry that tests the quota is scheduled or in flight.
    Result<bool> needsQuotaProbe() const;
    /// Returns the operations that have been attempted, and are canceled or followed by another operation.
    Result<QList<Operation>> attemptedAndOutdated() const;
    /// Returns the records whose first operation the server has rejected. Omits the deletions that a rollback
    /// has undone.
    Result<QList<RecordId>> rejectedRecords() const;
    Result<QList<Operation>> quarantined() const;
    /// Returns the rejected and conflicting operations whose last error is \p errorCode.
    Result<QList<Operation>> failedWith(QLatin1StringView errorCode) const;
    /// Returns the rejected operations, and the conflicting or quarantined creates, that precede a deletion.
    Result<QList<Operation>> deletionBlockers() const;

private:
    template<typename... Values>
    Result<QList<Operation>> select(QLatin1StringView source, const Values &...values) const;
    template<typename... Values>
    Result<QList<qint64>> sequencesOf(const RecordId &id, const QString &condition,
                                      const Values &...values) const;

    Connection &m_connection;
    const Schema &m_schema;
    AccountId m_account;
};

} // namespace daybook
