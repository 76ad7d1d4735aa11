#pragma once

#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "sync/record/schema.h"

#include <QList>
#include <QMap>

namespace daybook {

class Connection;
class Transaction;
struct AttemptOutcome;

inline constexpr std::array finishedOperationStates = {OperationState::Done, OperationState::Superseded,
                                                       OperationState::Discarded};

/// The number of acknowledged operations that an account keeps for display.
constexpr int maxAcknowledgedOperations = 2'000;

/// Stores the operations of one account that have left the OperationQueue.
///
/// Acknowledged operations form a bounded log, so no rule may depend on finding one later. Superseded and
/// discarded operations are *abandoned*. They stay until Retention purges them, because the server may still
/// turn out to have executed them.
///
/// Use it only in the thread of its connection.
class FinishedOperations
{
public:
    /// Describes how operations have finished.
    struct Completion
    {
        OperationState state = OperationState::Done;
        Instant at;
        OperationId successor = {}; ///< the operation that supersedes them, if any
        /// Set if this outcome has acknowledged the attempts in flight, and the AttemptLog has not recorded
        /// it.
        const AttemptOutcome *acknowledgment = nullptr;
    };

    /// Marks the end of the log: the number of the newest operation in each state.
    using Position = QMap<OperationState, qint64>;

    /// \p connection and \p schema must outlive the object.
    FinishedOperations(Connection &connection, const Schema &schema, AccountId account)
        : m_connection(connection),
          m_schema(schema),
          m_account(account)
    {
    }

    /// Copies the operations with the \p sequences from the queue. Called by OperationQueue::finish().
    Result<void> add(Transaction &, const QList<qint64> &sequences, const Completion &completion);
    /// Marks the abandoned \p operation as done after a late acknowledgment.
    Result<void> markDone(Transaction &, const Operation &operation, Instant now);
    /// Deletes the abandoned \p operation, which has no attempts.
    Result<void> remove(Transaction &, const Operation &operation);
    /// Deletes the abandoned operations of the record \p id, with their attempts.
    Result<void> removeAbandoned(Transaction &, const RecordId &id);

    /// Returns the operations of the record \p id in queue order. Scans the acknowledged operations.
    Result<QList<Operation>> operationsOf(const RecordId &id) const;
    Result<QList<Operation>> abandonedOperationsOf(const RecordId &id) const; ///< in queue order
    /// Returns true if the last operation of the record \p id is a deletion. Call this right after finishing
    /// that operation, because only the newest acknowledged operation is considered.
    Result<bool> isLastDeletion(const RecordId &id) const;
    /// Returns the \p limit most recently finished operations, newest first.
    Result<QList<Operation>> newest(int limit) const;
    /// Returns when the oldest acknowledged operation has finished, if the log has dropped earlier ones.
    Result<std::optional<Instant>> truncatedAt() const;
    Result<Position> position() const;
    /// Returns the operations that have finished after \p position, in any order.
    Result<QList<Operation>> operationsAfter(const Position &position) const;

private:
    template<typename... Values>
    Result<QList<Operation>> select(const QString &source, const Values &...values) const;
    Result<qint64> lastNumber(OperationState state) const;
    Result<void> prepareAcknowledgment(qint64 number, Instant now);

    Connection &m_connection;
    const Schema &m_schema;
    AccountId m_account;
};

} // namespace daybook
