#pragma once

#include "sync/storage/syncstore.h"
#include "sync/worker/adaptivelimit.h"
#include "sync/worker/requestoutcome.h"
#include "sync/worker/syncstatemachine.h"

#include <list>

namespace daybook {

/// Sends operations: leases them, builds the requests, classifies the responses and commits the results.
///
/// Each request occupies one slot until it completes, and the phase of the SyncStateMachine determines the
/// number of slots. Batches are optional for a server, so the first batch occupies all slots. Use the pusher
/// only in the thread of the transport. The destructor aborts all requests without calling the handler.
class Pusher
{
public:
    /// Constructs a pusher that calls \p handler after committing the results of each request.
    Pusher(SyncStore &store, Transport &transport, const SyncStateMachine &stateMachine, const Clock &clock,
           Random &random, RequestOutcome::Handler handler);
    Q_DISABLE_COPY_MOVE(Pusher)

    /// Leases and sends ready operations until all slots are occupied or no operation is ready. Appends the
    /// affected records to \p changed, even if a later lease fails.
    /// \returns true if an operation was leased.
    Result<bool> start(const QString &accessToken, AttemptTrigger trigger, ChangedRecords &changed);
    /// If \p enabled is true, start() sends at most one operation, and no response starts another operation.
    void setSingleStepping(bool enabled) { m_isSingleStepping = enabled; }
    bool hasFreeSlot() const { return freeSlots() > 0; }
    bool isIdle() const { return m_requests.empty(); }
    /// Aborts all requests without calling the handler. Their operations remain leased.
    void abortAll() { m_requests.clear(); }

private:
    struct Request
    {
        QList<Lease> leases;
        QString accessToken;
        bool isReceipt = false; ///< asks for the outcome of an operation whose stored response has expired
        Instant sentAt = {};
        Milliseconds startedAt = {}; ///< steady time
        std::unique_ptr<TransportCall> call = {};
    };

    int freeSlots() const;
    bool isBatchingEnabled() const;
    bool isAwaitingFirstBatch() const;
    void distribute(const QList<Lease> &leases, const QString &accessToken);
    void send(Request request);
    void handleReply(const Request &request, const TransportReply &reply);
    Result<void> checkHistory(const QList<Lease> &leases, const TransportReply &reply,
                              QList<ClassifiedResponse> &responses);
    Result<ChangedRecords> commit(const QList<Lease> &leases, QList<ClassifiedResponse> &responses,
                                  QList<Lease> &nextLeases);
    Result<ChangedRecords> recordFailure(const Lease &lease, ClassifiedResponse &response, bool isInBatch);
    void updateBatchSupport(const TransportReply &reply);
    void adjustBatchSize(const QList<ClassifiedResponse> &responses, const TransportReply &reply,
                         Milliseconds elapsed);

    SyncStore &m_store;
    Transport &m_transport;
    const SyncStateMachine &m_stateMachine;
    const Clock &m_clock;
    Random &m_random;
    RequestOutcome::Handler m_handler;

    std::list<Request> m_requests;                    ///< in flight
    AttemptTrigger m_trigger = AttemptTrigger::Start; ///< recorded for the next leases
    AdaptiveLimit m_batchSize;                        ///< see adjustBatchSize()
    Milliseconds m_batchesResumeAt{};                 ///< steady time; see updateBatchSupport()
    bool m_hasBatchSucceeded = false;
    bool m_isSingleStepping = false;
};

} // namespace daybook
