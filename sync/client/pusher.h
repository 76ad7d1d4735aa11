#pragma once

#include "sync/client/attemptrecorder.h"
#include "sync/client/operationbatch.h"
#include "sync/client/requestpool.h"
#include "sync/client/syncstatemachine.h"

namespace daybook {

/// The result of Pusher::start().
struct PushStartResult
{
    bool hasLeased = false;
    ChangedEntries changed;
    std::optional<Error> error; ///< the store error that stopped leasing
};

/// The outcome of one push request.
struct PushOutcome
{
    QList<FinishedAttempt> attempts; ///< empty if the results could not be committed
    TransportReply reply;
    Instant sentAt;
    QString accessToken;
    Result<ChangedEntries> changed;
};

/// Sends operations: leases them, builds the requests, classifies the responses and commits the results.
///
/// The phase of the SyncStateMachine limits the number of concurrent requests. Use it only in the thread of
/// the transport. The destructor aborts all requests without calling the handler.
class Pusher
{
public:
    using Handler = std::function<void(const PushOutcome &)>;

    Pusher(SyncStore &store, Transport &transport, const SyncStateMachine &stateMachine, const Clock &clock,
           Random &random, Handler handler);
    Q_DISABLE_COPY_MOVE(Pusher)

    /// Leases and sends ready operations until all slots are occupied or no operation is ready.
    PushStartResult start(const QString &accessToken, AttemptTrigger trigger);
    bool hasFreeSlot() const { return freeSlots() > 0; }
    bool isIdle() const { return m_requestPool.isEmpty(); }
    void abortAll() { m_requestPool.abortAll(); }

private:
    struct InFlightRequest
    {
        QList<Lease> leases;
        QString accessToken;
        Instant sentAt;
    };

    int freeSlots() const { return m_requestPool.freeSlots(maxRequestsInFlight(m_stateMachine.phase())); }
    bool isBatchingEnabled() const
    {
        return m_stateMachine.phase() == SyncPhase::Sending && m_transport.supportsBatches();
    }
    int distribute(int slotCount, const QList<Lease> &leases, const QString &accessToken);
    void sendRequest(const QList<Lease> &leases, const QString &accessToken);
    void handleReply(const InFlightRequest &request, const TransportReply &reply);
    void handleReceiptReply(const InFlightRequest &request, const TransportReply &reply);
    bool isBatchFullyAcknowledged(const QList<ClassifiedResponse> &responses) const;
    void commitResults(const InFlightRequest &request, const QList<ClassifiedResponse> &responses,
                       const TransportReply &reply);
    void adjustBatchSize(const QList<ClassifiedResponse> &responses, const TransportReply &reply);

    SyncStore &m_store;
    Transport &m_transport;
    const SyncStateMachine &m_stateMachine;
    const Clock &m_clock;
    Random &m_random;
    Handler m_handler;

    RequestPool m_requestPool;
    AttemptTrigger m_trigger = AttemptTrigger::Start; ///< recorded for the next leases
    int m_batchSize = maxOperationsPerRequest;        ///< see adjustBatchSize()
};

} // namespace daybook
