#pragma once

#include "sync/core/ids.h"
#include "sync/core/result.h"
#include "sync/storage/queue/historyposition.h"

namespace daybook {

class Connection;
class Transaction;

/// Stores the checkpoints that one account has received, and the progress of its repair after a server
/// rollback. See "Server rollback" in queue.md. Use it only in the thread of its connection.
class CheckpointLog
{
public:
    CheckpointLog(Connection &connection, AccountId account) : m_connection(connection), m_account(account) {}

    /// Returns the position for a new request.
    Result<HistoryPosition> position() const;
    /// Assigns the next serial to the response to a request at \p sent, and stores its checkpoint \p current.
    ///
    /// \returns false if the response must be ignored, because a repair has begun since the request or begins
    /// now.
    Result<bool> acceptResponse(Transaction &transaction, const HistoryPosition &sent,
                                const Checkpoint &current);
    /// Returns the serial of the first response that arrived while the request at \p sent was in flight and
    /// has another checkpoint than the response to that request. Returns the largest qint64 if there is none.
    ///
    /// A failover may have occurred between the two responses, so their versions cannot be compared. Call
    /// acceptResponse() first.
    Result<qint64> firstUnverifiedSerial(const HistoryPosition &sent) const;

    /// Specifies why all records must be compared with the server.
    enum class Cause {
        Check,    ///< as a precaution; the server must first confirm the cursor
        Rollback, ///< the server has shown that it was rolled back
    };

    /// Marks \p lost as missing from the server's history and starts a repair. Does nothing if another repair
    /// has begun since \p sent.
    Result<void> beginRepair(Transaction &transaction, const HistoryPosition &sent, Cause cause,
                             const QList<Checkpoint> &lost = {});
    Result<void> finishRepair(Transaction &transaction);
    /// Returns an empty value unless the checkpoint of the response \p serial is lost. Otherwise returns the
    /// highest change number that the lost history is known to share with the server's history.
    ///
    /// A response without a checkpoint counts as lost if the server has been rolled back.
    Result<std::optional<qint64>> lastSharedChange(qint64 serial) const;

    /// Increments HistoryPosition::reuploadedCount.
    Result<void> countReupload(Transaction &transaction);
    Result<void> clearReuploadedCount(Transaction &transaction);

private:
    Connection &m_connection;
    AccountId m_account;
};

} // namespace daybook
