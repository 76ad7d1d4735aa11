#pragma once

#include "sync/storage/queue/finishedoperations.h"
#include "sync/storage/queue/queuelisting.h"

#include <functional>
#include <map>

namespace daybook {

/// Finds the operations of one account that have changed between two calls of poll().
class QueueWatcher
{
public:
    /// \p connection and \p schema must outlive the object.
    QueueWatcher(Connection &connection, const Schema &schema, AccountId account)
        : m_connection(connection),
          m_account(account),
          m_listing(connection, schema, account),
          m_finished(connection, schema, account)
    {
    }

    /// See RecordStore::pollQueue().
    Result<void> poll(const std::function<void(const OperationChange &)> &report);

private:
    /// The part of an operation that is needed to report its acknowledgment after the log has dropped it.
    struct KnownOperation
    {
        QueueListing::Progress progress;
        OperationId id = {};
        RecordId recordId = {};
        OperationType type = OperationType::Create;
        QString collection = {};
        Instant createdAt = {};

        Operation toAcknowledged() const;
    };
    using Known = std::map<qint64, KnownOperation>;

    Result<QList<Operation>> takeFinished(const QList<QueueListing::Progress> &unfinished);

    Result<QList<Attempt>> finishedAttempts(const Operation &operation,
                                            const QueueListing::Progress &before) const;

    Connection &m_connection;
    AccountId m_account;
    QueueListing m_listing;
    FinishedOperations m_finished;
    std::optional<FinishedOperations::Position> m_position; ///< empty before the first poll
    Known m_known; ///< the unfinished operations at the previous poll, by sequence
};

} // namespace daybook
