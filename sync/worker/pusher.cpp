#include "sync/worker/pusher.h"

#include "sync/internal/protocol/batchmessages.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/network/requestbuilder.h"
#include "sync/worker/retrypolicy.h"

#include <algorithm>

namespace daybook {

using Kind = ClassifiedResponse::Kind;

namespace {

/// The time without batches after the server seemed to lack their route.
constexpr Milliseconds batchPauseDuration = std::chrono::minutes(10);

} // namespace

// An attempt makes at most two requests, for the operation and its receipt. The lease must outlast both.
static_assert(leaseDuration > 2 * requestTimeout);
// The response to a batch repeats its records, so the limit for the request must also suit the response.
static_assert(maximumBatchBytes <= maximumReplyBytes);

Pusher::Pusher(SyncStore &store, Transport &transport, const SyncStateMachine &stateMachine,
               const Clock &clock, Random &random, RequestOutcome::Handler handler)
    : m_store(store),
      m_transport(transport),
      m_stateMachine(stateMachine),
      m_clock(clock),
      m_random(random),
      m_handler(std::move(handler)),
      m_batchSize(maximumBatchOperations)
{
}

int Pusher::freeSlots() const
{
    if (isAwaitingFirstBatch())
        return 0;
    return maxRequestsInFlight(m_stateMachine.phase()) - static_cast<int>(m_requests.size());
}

bool Pusher::isBatchingEnabled() const
{
    return !m_isSingleStepping && m_stateMachine.phase() == SyncPhase::Sending &&
           m_transport.supportsBatches() && m_clock.steady() >= m_batchesResumeAt;
}

/// Returns true if a batch is in flight, with unexpired leases, and the server may not support batches.
bool Pusher::isAwaitingFirstBatch() const
{
    return !m_hasBatchSucceeded && std::ranges::any_of(m_requests, [this](const Request &request) {
        return request.leases.size() > 1 && m_clock.now() < request.sentAt + leaseDuration;
    });
}

Result<bool> Pusher::start(const QString &accessToken, AttemptTrigger trigger, ChangedRecords &changed)
{
    m_trigger = trigger;
    bool hasLeased = false;
    bool leaseAsBatch = isBatchingEnabled();
    for (int slotCount = freeSlots(); slotCount > 0; slotCount = freeSlots()) {
        TRY_ASSIGN(const auto leased, leaseAsBatch
                                          ? m_store.leaseBatch(m_batchSize.value(), m_trigger)
                                          : m_store.lease(m_isSingleStepping ? 1 : slotCount, m_trigger));
        changed += leased.changed;
        hasLeased |= !leased.leases.isEmpty();
        distribute(leased.leases, accessToken);
        // After the last batch, lease the operations that need their own request.
        if (leased.leases.size() <= slotCount && !std::exchange(leaseAsBatch, false))
            break;
    }
    return hasLeased;
}

/// Sends \p leases as individual requests if they fit into the free slots, otherwise as a batch.
void Pusher::distribute(const QList<Lease> &leases, const QString &accessToken)
{
    if (leases.size() > std::max(freeSlots(), 0))
        return send({leases, accessToken});
    for (const Lease &lease : leases)
        send({{lease}, accessToken});
}

void Pusher::send(Request request)
{
    // A lease can expire in flight, for example while the system is suspended. Abort the earlier request, so
    // that an operation is never in flight twice.
    for (const Lease &lease : std::as_const(request.leases)) {
        const auto isSame = [&lease](const Lease &other) { return other.operation.id == lease.operation.id; };
        if (lease.attemptNumber > 1)
            m_requests.remove_if(
                [&](const Request &other) { return std::ranges::any_of(other.leases, isSame); });
    }
    const Account &account = m_store.account();
    const Operation &first = request.leases.constFirst().operation;
    TransportRequest message = request.leases.size() > 1
                                   ? batchRequest(account, request.leases, request.accessToken)
                               : request.isReceipt ? receiptRequest(account, first.id, request.accessToken)
                                                   : operationRequest(account, first, request.accessToken);
    for (const Lease &lease : std::as_const(request.leases)) {
        message.purpose.operations.append(lease.operation.id);
        message.purpose.records.append(lease.operation.recordId);
    }
    request.sentAt = m_clock.now();
    request.startedAt = m_clock.steady();
    const HistoryPosition history = request.leases.constFirst().history;
    const auto slot = m_requests.insert(m_requests.end(), std::move(request));
    slot->call =
        m_transport.sendForAccount(withHistory(message, history), [this, slot](const TransportReply &reply) {
            const Request finished = std::move(*slot); // Keeps the call alive, because it owns this lambda.
            m_requests.erase(slot);
            handleReply(finished, reply);
        });
}

void Pusher::handleReply(const Request &request, const TransportReply &reply)
{
    const Milliseconds elapsed = m_clock.steady() - request.startedAt;
    const Operation &first = request.leases.first().operation;
    QList<ClassifiedResponse> responses;
    if (request.isReceipt) {
        responses = {classifyReceipt(first, reply, m_clock.now())};
        // The server reported that it applied the operation, so a missing receipt must not reject it.
        if (responses.first().kind == Kind::Rejected)
            responses.first().kind = Kind::ServerError;
    } else {
        failpoint(Failpoint::ReplyReceived);
        responses = request.leases.size() > 1 ? classifyBatch(request.leases, reply, m_clock.now())
                                              : QList{classifyResponse(first, reply, m_clock.now())};
    }
    if (responses.first().kind == Kind::ReceiptRequired)
        return send({request.leases, request.accessToken, true});
    if (request.leases.size() > 1)
        updateBatchSupport(reply);

    QList<Lease> nextLeases;
    const auto changed = m_store.inTransaction([&]() -> Result<ChangedRecords> {
        TRY(checkHistory(request.leases, reply, responses));
        return commit(request.leases, responses, nextLeases);
    });
    if (changed) {
        distribute(nextLeases, request.accessToken);
        adjustBatchSize(responses, reply, elapsed);
    } else { // The operations remain leased and are sent again later. The server then replays its responses.
        responses.clear();
    }
    m_handler(
        {responses, reply, request.sentAt, request.accessToken, changed, request.leases.first().history});
}

/// Stores the checkpoint of \p reply, or begins a repair. Must run in SyncStore::inTransaction().
///
/// If a repair has begun since the request, replaces \p responses, because their states may be lost.
Result<void> Pusher::checkHistory(const QList<Lease> &leases, const TransportReply &reply,
                                  QList<ClassifiedResponse> &responses)
{
    const HistoryPosition &sent = leases.first().history;
    if (responses.first().kind == Kind::HistoryDiverged)
        return m_store.beginRepair(sent, lostCheckpoints(sent, reply));
    const auto revealsState = [](const ClassifiedResponse &response) {
        return response.serverState || response.kind == Kind::Conflict;
    };
    if (std::ranges::none_of(responses, revealsState))
        return {};
    // A server without checkpoints reveals a rollback only through a version below the base version.
    for (qsizetype i = 0; i < leases.size(); ++i)
        if (const ClassifiedResponse &response = responses.at(i);
            response.kind == Kind::Conflict && !response.outcome.replayed && response.serverState &&
            response.serverState->version < leases[i].operation.baseVersion)
            TRY(m_store.beginRepair(sent));
    TRY_ASSIGN(const bool isAccepted, m_store.acceptResponse(sent, responseCheckpoint(reply)));
    if (!isAccepted)
        responses.fill(classifyFailure({TransportReply::Completion::Aborted, 0, {}, {}, {}}, m_clock.now()));
    return {};
}

/// Records the \p responses to the \p leases of one request. Must run in SyncStore::inTransaction().
///
/// After a fully acknowledged batch, also leases the next batch and stores it in \p nextLeases. This halves
/// the number of fsyncs.
Result<ChangedRecords> Pusher::commit(const QList<Lease> &leases, QList<ClassifiedResponse> &responses,
                                      QList<Lease> &nextLeases)
{
    const bool isBatch = leases.size() > 1;
    ChangedRecords changed;
    QList<Acknowledgment> acknowledgments;
    acknowledgments.reserve(leases.size());
    bool isFullyAcknowledged = true;
    for (qsizetype i = 0; i < leases.size(); ++i) {
        ClassifiedResponse &response = responses[i];
        response.recordId = leases[i].operation.recordId;
        isFullyAcknowledged &= response.kind == Kind::Acknowledged;
        if (response.kind == Kind::Acknowledged || response.kind == Kind::AlreadyDeleted) {
            acknowledgments.append({leases[i], response.outcome, *response.serverState});
        } else {
            TRY_ASSIGN(const auto failed, recordFailure(leases[i], response, isBatch));
            changed += failed;
        }
    }
    TRY_ASSIGN(const auto acknowledged, m_store.recordAcknowledged(acknowledgments));
    changed += acknowledged;
    // Each completed operation suggests free space. Resuming two for each empties the queue quickly, but
    // wastes few attempts if the account is soon full again.
    const auto completedCount = acknowledgments.size() +
                                std::ranges::count(responses, Kind::Conflict, &ClassifiedResponse::kind) +
                                std::ranges::count(responses, Kind::Rejected, &ClassifiedResponse::kind);
    TRY_ASSIGN(const auto resumed, m_store.resumeHeld(2 * static_cast<int>(completedCount)));
    changed += resumed;
    if (!isBatch || !isFullyAcknowledged || !isBatchingEnabled())
        return changed;
    TRY_ASSIGN(const auto leased, m_store.leaseNextBatch(m_batchSize.value(), m_trigger));
    nextLeases = leased.leases;
    return changed + leased.changed;
}

/// Records an attempt that was not acknowledged, and sets the backoff in \p response.
Result<ChangedRecords> Pusher::recordFailure(const Lease &lease, ClassifiedResponse &response, bool isInBatch)
{
    const AttemptOutcome &outcome = response.outcome;
    // The content of the request may have caused a gateway's 5xx response without Retry-After, so such a
    // response must not throttle the account.
    if (response.kind == Kind::Throttled && !response.retryAfter && outcome.httpStatus >= 500 &&
        outcome.errorCode == clientcode::unexpectedReply)
        response.kind = Kind::Unexpected;

    switch (response.kind) {
    case Kind::Conflict: return m_store.recordConflict(lease, outcome, response.serverState);
    case Kind::Rejected: return m_store.recordRejected(lease, outcome);
    case Kind::OverQuota: return m_store.recordRetry(lease, outcome, {});
    case Kind::Throttled:
        response.backoff =
            throttleBackoff(response.retryAfter, m_stateMachine.backoffState().probeStep, m_random);
        // The operation of a disabled account stays pending, so that it never counts as failing.
        return outcome.countsTowardBackoff ? m_store.recordRetry(lease, outcome, response.backoff)
                                           : m_store.recordImmediateRetry(lease, outcome);
    case Kind::InProgress:
        if (response.retryAfter)
            return m_store.recordRetry(lease, outcome, retryAfterWithJitter(*response.retryAfter, m_random));
        break;
    case Kind::Unexpected:
        if (isInBatch) // Another operation may be the cause. The next attempt is a single request.
            return m_store.recordRetry(lease, outcome, {});
        break;
    case Kind::ServerError:
    case Kind::Unknown: break;
    case Kind::Acknowledged:
    case Kind::AlreadyDeleted:
    case Kind::ReceiptRequired:
    case Kind::DependencyFailed:
    case Kind::HistoryDiverged:
    case Kind::BatchRejected:
    case Kind::SessionExpired:
    case Kind::AccountMismatch:
    case Kind::NotReachable:
    case Kind::Aborted: return m_store.recordImmediateRetry(lease, outcome);
    }
    TRY_ASSIGN(const auto backoffAttempts, m_store.backoffAttemptCount(lease.operation));
    const int step = backoffAttempts + 1; // This attempt is not recorded yet.
    // An unexpected response often means an outage. Use the probe backoff (at most 5 minutes) instead of
    // the operation backoff (at most 1 hour), so that syncing resumes soon after the outage ends.
    return m_store.recordRetry(lease, outcome,
                               response.kind == Kind::Unexpected ? probeBackoff(step, m_random)
                                                                 : operationBackoff(step, m_random));
}

/// Notes whether the \p reply to a batch shows that the server supports batches. A missing route only pauses
/// them, because the response may be from a proxy, and the server may be updated.
void Pusher::updateBatchSupport(const TransportReply &reply)
{
    if (isBatchRouteMissing(reply)) {
        m_batchesResumeAt = m_clock.steady() + batchPauseDuration;
        m_hasBatchSucceeded = false;
    } else if (isServerOk(reply)) {
        m_hasBatchSucceeded = true;
    }
}

/// Halves the batch size after a rejection or a timeout, and lets it grow after a success.
///
/// Halving a rejected batch isolates an invalid operation, because only the rejection of a single request is
/// final. It also adapts to the server's limit for the number of JSON values.
void Pusher::adjustBatchSize(const QList<ClassifiedResponse> &responses, const TransportReply &reply,
                             Milliseconds elapsed)
{
    if (isBatchRouteMissing(reply))
        return;
    if (responses.first().kind == Kind::BatchRejected || (reply.mayHaveTimedOut() && responses.size() > 1))
        m_batchSize.recordFailure(responses.size());
    else if (reply.status / 100 == 2)
        m_batchSize.recordSuccess(responses.size(), elapsed);
}

} // namespace daybook
