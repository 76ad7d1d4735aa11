#pragma once

#include "app/server/api/changefeed.h"
#include "app/server/api/inflightkeys.h"
#include "app/server/api/router.h"
#include "app/server/common/metrics.h"
#include "app/server/records/idempotencygate.h"
#include "app/server/records/recorddraft.h"

namespace daybook::server {

inline constexpr AccessRule phoneAccess{AccountHeader::Required, AccessScope::Phone};

/// Handles the record, batch and receipt endpoints.
///
/// A request is parsed on the calling thread and executed in one transaction. The response is sent after the
/// commit. Thread-safe. Must outlive the executor.
class RecordController
{
public:
    RecordController(TransactionExecutor &executor, const Schema &schema, Authenticator &authenticator,
                     const Clock &clock, IdempotencyGate::Retention retention, qint64 quotaBytes,
                     OperationCheck check, Metrics &metrics, TimerThread &timer, ChangeFeed &changes);

    void handleOperation(OperationType type, const Route &route, const ServerRequest &request,
                         ResponseCallback respond);
    void handleBatch(const ServerRequest &request, ResponseCallback respond);
    /// Creates a record from the draft that \p decode returns for the body of \p request. If \p editedPhoneId
    /// is set, replaces the record with that RecordDraft::id instead, unless another device has changed it.
    void handleDraft(const DraftDecoder &decode, AccessRule rule, const ServerRequest &request,
                     ResponseCallback respond, const RecordId &editedPhoneId = {});
    void handlePhoneRead(const PhoneReader &read, const ServerRequest &request, ResponseCallback respond);
    /// Deletes the record with the RecordDraft::id \p phoneId, unless another device has changed it.
    void handlePhoneDeletion(const RecordId &phoneId, const ServerRequest &request, ResponseCallback respond);
    void handleRead(const Route &route, const ServerRequest &request, ResponseCallback respond);
    void handleReceipt(const ServerRequest &request, ResponseCallback respond);
    void handleWithdraw(const ServerRequest &request, ResponseCallback respond);

private:
    using ResponseFactory = std::function<ServerResponse()>;
    using KeyedHandler = std::function<ServerResponse(Transaction &, const Actor &, const QByteArray &key)>;
    using GateCall = ServerResponse (IdempotencyGate::*)(const QByteArray &);

    /// Responds with the result of \p makeResponse if \p request passes authentication and the rate limit.
    void respondIfAuthenticated(const ServerRequest &request, const ResponseFactory &makeResponse,
                                ResponseCallback respond);
    ServerResponse executeDraft(Transaction &transaction, const Actor &actor, const QByteArray &key,
                                const RecordDraft &draft) const;
    ServerResponse executePhoneEdit(Transaction &transaction, const Actor &actor, const QByteArray &key,
                                    const RecordDraft &draft, QByteArrayList knownHashes) const;
    ServerResponse executeWithCompanions(Transaction &transaction, const Actor &actor,
                                         const RecordOperation &operation,
                                         const QList<Record> &companions) const;
    void writeCompanion(Transaction &transaction, const Actor &actor, const RecordOperation &cause,
                        const Record &companion) const;
    DraftContext draftContext(const RecordRepository &records, const Actor &actor) const;
    /// Runs \p handler with the idempotency key of \p request, and wakes the long polls of its account.
    void submitKeyedWrite(OperationType type, AccessRule rule, const ServerRequest &request,
                          KeyedHandler handler, ResponseCallback respond);
    void submitWrite(const ServerRequest &request, TransactionalHandler handler, ResponseCallback respond);
    void submitGateCall(GateCall call, AccountHeader accountHeader, const ServerRequest &request,
                        ResponseCallback respond);
    /// Marks the operations \p ids as in flight, and returns a callback that unmarks them, wakes long polls
    /// and calls \p respond. If all of them are already in flight, the request is a duplicate: it gets the
    /// response from \p inProgress unless it finishes within two seconds.
    ResponseCallback trackInFlight(const QByteArrayList &ids, const ServerRequest &request,
                                   const ResponseFactory &inProgress, ResponseCallback respond);
    /// Returns a callback that forwards to \p respond. If the callback is not called within two seconds,
    /// \p respond receives the result of \p timeoutResponse instead.
    ResponseCallback withTimeout(const ServerRequest &request, const ResponseFactory &timeoutResponse,
                                 ResponseCallback respond);
    IdempotencyGate gate(Transaction &transaction, const Actor &actor) const
    {
        return {transaction, m_schema, actor.id, m_clock.now(), m_retention, quotaOf(actor), m_check};
    }
    qint64 quotaOf(const Actor &actor) const { return actor.quotaBytes.value_or(m_quotaBytes); }

    TransactionExecutor &m_executor;
    const Schema &m_schema;
    Authenticator &m_authenticator;
    const Clock &m_clock;
    const IdempotencyGate::Retention m_retention;
    const qint64 m_quotaBytes;
    const OperationCheck m_check;
    Metrics &m_metrics;
    TimerThread &m_timer;
    InFlightKeys m_inFlight;
    ChangeFeed &m_changes;
};

} // namespace daybook::server
