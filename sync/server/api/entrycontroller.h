#pragma once

#include "sync/server/api/changefeed.h"
#include "sync/server/api/inflightkeys.h"
#include "sync/server/common/metrics.h"
#include "sync/server/records/idempotencygate.h"

namespace daybook::server {

/// What somebody who has signed in asks about entries: read on the caller's thread, decided and stored in one
/// transaction, answered when that is durable. **Thread:** any. **Ends:** behind the storage.
class EntryController
{
public:
    EntryController(TransactionExecutor &executor, Authenticator &authenticator, const Clock &clock,
                    IdempotencyGate::Retention retention, Metrics &metrics, TimerThread &timer,
                    ChangeFeed &changes);

    void handleOperation(OperationType type, const ClientEntryId &pathId, const ServerRequest &request,
                         ResponseCallback respond);
    void handleBatch(const ServerRequest &request, ResponseCallback respond);
    void handleRead(const ClientEntryId &id, const ServerRequest &request, ResponseCallback respond);
    void handleReceipt(const ServerRequest &request, ResponseCallback respond);
    void handleWithdraw(const ServerRequest &request, ResponseCallback respond);

private:
    using ResponseFactory = std::function<ServerResponse()>;
    using GateQuery = ServerResponse (IdempotencyGate::*)(const QByteArray &);

    /// Whoever may ask gets \p answer; the others learn nothing from it.
    void respondIfAuthenticated(const ServerRequest &request, const ResponseFactory &makeResponse,
                                ResponseCallback respond);
    void submitWrite(const ServerRequest &request, TransactionalHandler handler, ResponseCallback respond);
    void queryGate(GateQuery query, AccountHeader accountHeader, const ServerRequest &request,
                   ResponseCallback respond);
    /// \p done for the operations \p ids, which are handed to the writer next; \p inProgress is the answer
    /// while their first copies run.
    ResponseCallback trackInFlight(const QByteArrayList &ids, const ServerRequest &request,
                                   const ResponseFactory &inProgress, ResponseCallback respond);
    /// \p done, which gets the reply \p instead when it has waited for two seconds.
    ResponseCallback withTimeout(const ServerRequest &request, const ResponseFactory &timeoutResponse,
                                 ResponseCallback respond);
    IdempotencyGate gate(Transaction &transaction, const Actor &actor) const
    {
        return {transaction, actor.id, m_clock.now(), m_retention};
    }

    TransactionExecutor &m_executor;
    Authenticator &m_authenticator;
    const Clock &m_clock;
    const IdempotencyGate::Retention m_retention;
    Metrics &m_metrics;
    TimerThread &m_timer;
    InFlightKeys m_inFlight;
    ChangeFeed &m_changes;
};

} // namespace daybook::server
