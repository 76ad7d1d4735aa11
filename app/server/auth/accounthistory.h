#pragma once

#include "app/server/common/request.h"
#include "app/server/storage/transaction.h"
#include "sync/internal/protocol/checkpoint.h"

namespace daybook::server {

/// The checkpoints of one account: one for each transaction that has changed its records.
///
/// A restore or failover removes the checkpoints together with their changes, so a client that holds one of
/// them can detect the loss. The history must never be pruned, because that would look like a rollback.
class AccountHistory
{
public:
    AccountHistory(Transaction &transaction, qint64 actorId) : m_transaction(transaction), m_actorId(actorId)
    {
    }

    /// Returns the checkpoint that covers everything that the transaction has read or written so far, and
    /// appends it if it is new. A read transaction must then restart as a write, and gets a null checkpoint.
    Checkpoint current();
    bool contains(const Checkpoint &checkpoint) const;
    /// Returns the error response if the Daybook-Checkpoint header of \p request is malformed or has a
    /// checkpoint that is not in the history.
    std::optional<ServerResponse> checkRequest(const ServerRequest &request) const;

private:
    Transaction &m_transaction;
    const qint64 m_actorId;
};

} // namespace daybook::server
