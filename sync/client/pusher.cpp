#include "sync/client/pusher.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/testhooks/failpoint.h"

#include <algorithm>

namespace daybook {

namespace {

/// Returns \p response as Unexpected if it is a gateway's 5xx response without Retry-After. The content of
/// the request may have caused such a response, so it must not throttle the account.
ClassifiedResponse withoutGatewayThrottling(ClassifiedResponse response)
{
    if (response.kind == ClassifiedResponse::Kind::Throttled && !response.retryAfter &&
        response.outcome.httpStatus >= 500 && response.outcome.errorCode == clientcode::unexpectedReply)
        response.kind = ClassifiedResponse::Kind::Unexpected;
    return response;
}

} // namespace

// An attempt makes at most two requests, for the operation and its receipt. The lease must outlast both.
static_assert(leaseDuration > 2 * requestTimeout);

Pusher::Pusher(SyncStore &store, Transport &transport, const SyncStateMachine &stateMachine,
               const Clock &clock, Random &random, Handler handler)
    : m_store(store),
      m_transport(transport),
      m_stateMachine(stateMachine),
      m_clock(clock),
      m_random(random),
      m_handler(std::move(handler)),
      m_requestPool(transport)
{
}

PushStartResult Pusher::start(const QString &accessToken, AttemptTrigger trigger)
{
    m_trigger = trigger;
    PushStartResult result;
    bool leaseAsBatch = isBatchingEnabled();
    for (int slotCount = freeSlots(); slotCount > 0;) {
        const auto leased =
            leaseAsBatch ? m_store.leaseBatch(m_batchSize, m_trigger) : m_store.lease(slotCount, m_trigger);
        if (!leased) {
            result.error = leased.error();
            break;
        }
        result.changed += leased->changed;
        result.hasLeased |= !leased->leases.isEmpty();
        const bool fitsInSlots = leased->leases.size() <= slotCount;
        slotCount -= distribute(slotCount, leased->leases, accessToken);
        if (fitsInSlots && !std::exchange(leaseAsBatch, false))
            break;
    }
    return result;
}

/// Sends \p leases as individual requests if they fit into \p slotCount slots, otherwise as one batch.
/// \returns the number of slots used.
int Pusher::distribute(int slotCount, const QList<Lease> &leases, const QString &accessToken)
{
    if (leases.size() > slotCount) {
        sendRequest(leases, accessToken);
        return 1;
    }
    for (const Lease &lease : leases)
        sendRequest({lease}, accessToken);
    return static_cast<int>(leases.size());
}

void Pusher::sendRequest(const QList<Lease> &leases, const QString &accessToken)
{
    QList<OperationId> operations;
    for (const Lease &lease : leases)
        operations.append(lease.operation.id);
    m_requestPool.send(operations, buildPushRequest(m_store.account(), leases, accessToken),
                       [this, request = InFlightRequest{leases, accessToken, m_clock.now()}](
                           const TransportReply &reply) { handleReply(request, reply); });
}

void Pusher::handleReply(const InFlightRequest &request, const TransportReply &reply)
{
    failpoint(Failpoint::ReplyReceived);
    const QList<ClassifiedResponse> responses = classifyPushResponse(request.leases, reply, m_clock.now());
    if (responses.first().kind != ClassifiedResponse::Kind::ReceiptRequired)
        return commitResults(request, responses, reply);
    const OperationId &operation = request.leases.first().operation.id;
    m_requestPool.send(
        {operation}, receiptRequest(m_store.account(), operation, request.accessToken),
        [this, receipt = InFlightRequest{request.leases, request.accessToken, m_clock.now()}](
            const TransportReply &receiptReply) { handleReceiptReply(receipt, receiptReply); });
}

void Pusher::handleReceiptReply(const InFlightRequest &request, const TransportReply &reply)
{
    ClassifiedResponse response = classifyReceipt(request.leases.first().operation, reply, m_clock.now());
    // The server reported that it applied the operation, so a missing receipt must not reject it.
    if (response.kind == ClassifiedResponse::Kind::Rejected)
        response.kind = ClassifiedResponse::Kind::ServerError;
    commitResults(request, {response}, reply);
}

bool Pusher::isBatchFullyAcknowledged(const QList<ClassifiedResponse> &responses) const
{
    return isBatchingEnabled() && responses.size() > 1 &&
           std::all_of(responses.begin(), responses.end(), [](const ClassifiedResponse &response) {
               return response.kind == ClassifiedResponse::Kind::Acknowledged;
           });
}

/// Commits the results of \p request and calls the handler.
///
/// If the commit fails, the operations remain leased and are sent again later, and the server replays its
/// responses. After a fully acknowledged batch, the next batch is leased in the same transaction, which
/// halves the number of fsyncs.
void Pusher::commitResults(const InFlightRequest &request, const QList<ClassifiedResponse> &responses,
                           const TransportReply &reply)
{
    QList<FinishedAttempt> attempts;
    for (qsizetype i = 0; i < responses.size(); ++i)
        attempts.append({request.leases[i], withoutGatewayThrottling(responses[i])});
    QList<Lease> nextLeases;
    const auto changed = m_store.inTransaction([&]() -> Result<ChangedEntries> {
        TRY_ASSIGN(const auto recorded,
                   recordAttempts(attempts, m_stateMachine.backoffState().probeStep, m_store, m_random));
        if (!isBatchFullyAcknowledged(responses))
            return recorded;
        TRY_ASSIGN(const auto leased, m_store.leaseBatch(m_batchSize, m_trigger));
        nextLeases = leased.leases;
        return recorded + leased.changed;
    });
    if (changed) {
        distribute(freeSlots(), nextLeases, request.accessToken);
        adjustBatchSize(responses, reply);
    } else {
        attempts.clear();
    }
    m_handler({attempts, reply, request.sentAt, request.accessToken, changed});
}

/// Halves the batch size after a batch is rejected or times out, and doubles it after a full batch succeeds.
///
/// Halving isolates an invalid operation, because only the rejection of a single request is final. It also
/// adapts to slow connections.
void Pusher::adjustBatchSize(const QList<ClassifiedResponse> &responses, const TransportReply &reply)
{
    const int size = static_cast<int>(responses.size());
    const bool timedOut = reply.status == 408 || reply.completion == TransportReply::Completion::NoReply;
    if (responses.first().kind == ClassifiedResponse::Kind::BatchRejected || (timedOut && size > 1))
        m_batchSize = std::clamp(size / 2, 1, m_batchSize);
    else if (reply.status / 100 == 2 && size >= m_batchSize)
        m_batchSize = std::min(2 * m_batchSize, maxOperationsPerRequest);
}

} // namespace daybook
