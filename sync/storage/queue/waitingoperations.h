#pragma once

#include "sync/core/result.h"
#include "sync/record/operation.h"

namespace daybook {

class Connection;
class Transaction;

/// Keeps the pending operations of one account from being leased while they wait for another record.
///
/// The column `is_head` of such an operation has a negative hash of the awaited id. The index of the ready
/// operations therefore skips the operation, and also finds it by that id. This state only spares SendOrder
/// from examining the operation again, so resuming an operation is always safe.
///
/// Use it only in the thread of its connection.
class WaitingOperations
{
public:
    WaitingOperations(Connection &connection, AccountId account)
        : m_connection(connection),
          m_account(account)
    {
    }

    /// Makes \p head, which is pending, wait until resume() is called for its record or for \p awaited.
    Result<void> add(Transaction &, const Operation &head, const RecordId &awaited);
    /// Resumes the operation of the record \p id, and the operations that wait for that record.
    Result<void> resume(Transaction &, const RecordId &id);
    /// Resumes all operations. Runs its own transaction, and only if an operation waits.
    Result<void> resumeAll();

    /// Returns true if an operation waits for the record \p id.
    Result<bool> isAwaited(const RecordId &id) const;
    /// Returns the element of \p candidates for which \p head waits, or no value if there is none.
    Result<std::optional<RecordId>> awaitedAmong(const Operation &head,
                                                 const QList<RecordId> &candidates) const;

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
