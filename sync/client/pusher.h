#pragma once

#include "sync/client/attemptrecorder.h"
#include "sync/client/operationbatch.h"
#include "sync/client/requestpool.h"
#include "sync/client/syncstatemachine.h"

namespace daybook {

/// What could leave at once.
struct PushStartResult
{
    bool hasLeased = false;
    ChangedEntries changed;
    std::optional<Error> error; ///< the store's, which ended it
};

/// What one exchange came to.
struct PushOutcome
{
    QList<FinishedAttempt> attempts; ///< as far as they could be written down
    TransportReply reply;
    Instant sentAt;
    QString accessToken;
    Result<ChangedEntries> changed;
};

/// Sends operations: leases what is ready, has the answers classified and writes down what came of them.
/// Whether it may is up to the pass. **Thread:** that of its transport. **Ends:** as its dispatcher.
class Pusher
{
public:
    using Handler = std::function<void(const PushOutcome &)>;

    Pusher(SyncStore &store, Transport &transport, const SyncStateMachine &stateMachine, const Clock &clock,
           Random &random, Handler handler);
    Q_DISABLE_COPY_MOVE(Pusher)

    /// As much as lanes are free.
    PushStartResult start(const QString &accessToken, AttemptTrigger trigger);
    bool hasFreeSlot() const { return freeSlots() > 0; }
    bool isIdle() const { return m_requestPool.isEmpty(); }
    void abortAll() { m_requestPool.abortAll(); }

private:
    /// Operations under way in one request, the token they were sent with, and when.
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
    AttemptTrigger m_trigger = AttemptTrigger::Start; ///< of what is leased next
    int m_batchSize = maxOperationsPerRequest;        ///< less after a batch was refused or took too long
};

} // namespace daybook
