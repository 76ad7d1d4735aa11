#pragma once

#include "sync/core/result.h"
#include "sync/record/operation.h"
#include "sync/record/schema.h"

#include <QList>

namespace daybook {

class Connection;

/// Reads the unfinished operations of one account for display, in all collections. Changes nothing.
///
/// Use it only in the thread of its connection. Call several functions inside a ReadTransaction to get
/// consistent results.
class QueueListing
{
public:
    /// The members of an Operation that change while it is being sent.
    struct Progress
    {
        qint64 sequence = 0;
        OperationState state = OperationState::Pending;
        int attemptCount = 0;

        bool operator==(const Progress &) const = default;
    };

    /// \p connection and \p schema must outlive the object.
    QueueListing(Connection &connection, const Schema &schema, AccountId account)
        : m_connection(connection),
          m_schema(schema),
          m_account(account)
    {
    }

    /// Returns the first \p limit unfinished operations in queue order, or all of them if \p limit is -1. If
    /// \p state is set, returns only the operations in that state.
    Result<QList<Operation>> unfinished(std::optional<OperationState> state, int limit) const;
    /// Returns the operation with \p sequence, or an empty value if it has left the queue.
    Result<std::optional<Operation>> operationAt(qint64 sequence) const;
    /// Returns the progress of all operations in queue order. This is much faster than reading them.
    Result<QList<Progress>> progress() const;

private:
    template<typename... Values>
    Result<QList<Operation>> select(const QString &condition, const Values &...values) const;

    Connection &m_connection;
    const Schema &m_schema;
    AccountId m_account;
};

} // namespace daybook
