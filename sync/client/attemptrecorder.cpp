#include "sync/client/attemptrecorder.h"

#include "sync/client/retry/retrypolicy.h"

namespace daybook {

using Kind = ClassifiedResponse::Kind;

namespace {

Result<Milliseconds> backoffAfterAttempt(const ClassifiedResponse &response, const OperationId &operation,
                                         bool isInBatch, int probeStep, const SyncStore &store,
                                         Random &random)
{
    switch (response.kind) {
    case Kind::Throttled: return throttleBackoff(response, probeStep, random);
    case Kind::InProgress:
        if (response.retryAfter)
            return retryAfterWithJitter(*response.retryAfter, random);
        break;
    case Kind::Unexpected:
        if (isInBatch) // Another operation may be the cause. The next attempt is a single request.
            return Milliseconds(0);
        break;
    case Kind::ServerError:
    case Kind::Unknown: break;
    default: return Milliseconds(0);
    }
    TRY_ASSIGN(const auto backoffAttempts, store.backoffAttemptCount(operation));
    const int step = backoffAttempts + 1; // This attempt is not recorded yet.
    // An unexpected response often means an outage. Use the probe backoff (at most 5 minutes) instead of
    // the operation backoff (at most 1 hour), so that syncing resumes soon after the outage ends.
    return response.kind == Kind::Unexpected ? probeBackoff(step, random) : operationBackoff(step, random);
}

bool isAcknowledged(const ClassifiedResponse &response)
{
    return response.kind == Kind::Acknowledged || response.kind == Kind::AlreadyDeleted;
}

Result<ChangedEntries> recordFailedAttempt(const Lease &lease, const ClassifiedResponse &response,
                                           Milliseconds backoff, SyncStore &store)
{
    switch (response.kind) {
    case Kind::Conflict: return store.recordConflict(lease, response.outcome, response.serverState);
    case Kind::Rejected: return store.recordRejected(lease, response.outcome);
    case Kind::Throttled:
    case Kind::InProgress:
    case Kind::ServerError:
    case Kind::Unknown:
    case Kind::Unexpected: return store.recordRetry(lease, response.outcome, backoff);
    case Kind::Acknowledged:
    case Kind::AlreadyDeleted:
    case Kind::ReceiptRequired:
    case Kind::DependencyFailed:
    case Kind::BatchRejected:
    case Kind::SessionExpired:
    case Kind::AccountMismatch:
    case Kind::NotReachable:
    case Kind::Aborted: break;
    }
    return store.recordImmediateRetry(lease, response.outcome);
}

} // namespace

Milliseconds throttleBackoff(const ClassifiedResponse &response, int probeStep, Random &random)
{
    return response.retryAfter ? retryAfterWithJitter(*response.retryAfter, random)
                               : probeBackoff(probeStep + 1, random);
}

Result<ChangedEntries> recordAttempts(QList<FinishedAttempt> &attempts, int probeStep, SyncStore &store,
                                      Random &random)
{
    return store.inTransaction([&]() -> Result<ChangedEntries> {
        ChangedEntries allChanged;
        QList<Acknowledgment> acknowledgments;
        for (auto &[lease, response, backoff] : attempts) {
            if (isAcknowledged(response)) {
                acknowledgments.append({lease, response.outcome, *response.serverState});
                continue;
            }
            TRY_ASSIGN(backoff, backoffAfterAttempt(response, lease.operation.id, attempts.size() > 1,
                                                    probeStep, store, random));
            TRY_ASSIGN(const auto changed, recordFailedAttempt(lease, response, backoff, store));
            allChanged += changed;
        }
        TRY_ASSIGN(const auto acknowledged, store.recordAcknowledged(acknowledgments));
        return allChanged + acknowledged;
    });
}

} // namespace daybook
