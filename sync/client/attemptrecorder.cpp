#include "sync/client/attemptrecorder.h"

#include "sync/client/retry/retrypolicy.h"

namespace daybook {

using Kind = Verdict::Kind;

namespace {

Result<Milliseconds> waitAfter(const Verdict &verdict, const OperationId &operation, bool isInBatch,
                               int probeStep, const SyncJournal &journal, Random &random)
{
    switch (verdict.kind) {
    case Kind::AccountBlocked: return blockedWait(verdict, probeStep, random);
    case Kind::InProgress:
        if (verdict.retryAfter)
            return blockedWait(*verdict.retryAfter, random);
        break;
    case Kind::Unexpected:
        if (isInBatch) // Another operation may be the cause. The next attempt is a single request.
            return Milliseconds(0);
        break;
    case Kind::ServerError:
    case Kind::Unknown: break;
    default: return Milliseconds(0);
    }
    const auto charged = journal.chargedAttempts(operation);
    if (!charged)
        return charged.error();
    const int step = *charged + 1; // This attempt is not recorded yet.
    // An unexpected response often means an outage. Use the probe backoff (at most 5 minutes) instead of
    // the operation backoff (at most 1 hour), so that syncing resumes soon after the outage ends.
    return verdict.kind == Kind::Unexpected ? probeWait(step, random) : operationWait(step, random);
}

bool isConfirmed(const Verdict &verdict)
{
    return verdict.kind == Kind::Confirmed || verdict.kind == Kind::DoneOnServer;
}

Result<ChangedEntries> record(const Lease &lease, const Verdict &verdict, Milliseconds wait,
                              SyncJournal &journal)
{
    switch (verdict.kind) {
    case Kind::Conflict: return journal.recordConflict(lease, verdict.end, verdict.server);
    case Kind::Refused: return journal.recordRefused(lease, verdict.end);
    case Kind::AccountBlocked:
    case Kind::InProgress:
    case Kind::ServerError:
    case Kind::Unknown:
    case Kind::Unexpected: return journal.recordRetry(lease, verdict.end, wait);
    case Kind::Confirmed:
    case Kind::DoneOnServer:
    case Kind::AskReceipt:
    case Kind::NotExecuted:
    case Kind::NotJudged:
    case Kind::SessionExpired:
    case Kind::AccountMismatch:
    case Kind::NotReachable:
    case Kind::Aborted: break;
    }
    return journal.recordUncharged(lease, verdict.end);
}

} // namespace

Milliseconds blockedWait(const Verdict &verdict, int probeStep, Random &random)
{
    return verdict.retryAfter ? blockedWait(*verdict.retryAfter, random) : probeWait(probeStep + 1, random);
}

Result<ChangedEntries> record(QList<EndedAttempt> &attempts, int probeStep, SyncJournal &journal,
                              Random &random)
{
    return journal.together([&]() -> Result<ChangedEntries> {
        ChangedEntries all;
        QList<Confirmation> confirmations;
        for (auto &[lease, verdict, wait] : attempts) {
            if (isConfirmed(verdict)) {
                confirmations.append({lease, verdict.end, *verdict.server});
                continue;
            }
            const auto found =
                waitAfter(verdict, lease.operation.id, attempts.size() > 1, probeStep, journal, random);
            if (!found)
                return found.error();
            wait = *found;
            const auto changed = record(lease, verdict, wait, journal);
            if (!changed)
                return changed;
            all += *changed;
        }
        const auto confirmed = journal.recordConfirmed(confirmations);
        return confirmed ? all + *confirmed : confirmed;
    });
}

} // namespace daybook
