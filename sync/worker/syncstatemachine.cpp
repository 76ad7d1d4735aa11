#include "sync/worker/syncstatemachine.h"

#include "sync/internal/logging.h"
#include "sync/network/abstracttimer.h"
#include "sync/worker/retrypolicy.h"

#include <utility>

namespace daybook {

namespace {

/// If this many different records fail in a row, the server is the likely cause.
constexpr int maxConsecutiveRecordFailures = 5;

bool isDisabledAccountCode(const QString &code)
{
    return code == problemInfo(ProblemCode::AccountDisabled).name;
}

} // namespace

bool SyncStateMachine::isPushFailing() const
{
    return m_failingRecords.size() >= maxConsecutiveRecordFailures;
}

bool SyncStateMachine::handleEvent(SyncEvent event)
{
    const SyncPhase previous = std::exchange(m_phase, nextPhase(m_phase, event));
    if (m_phase == SyncPhase::SignInNeeded)
        m_isAccountDisabled = false;
    if (m_phase != previous)
        qCDebug(lcSync) << name(previous) << "->" << name(m_phase);
    return m_phase != previous;
}

void SyncStateMachine::restoreBackoff(const BackoffState &stored, Instant now)
{
    m_backoffState = stored;
    if (!stored.isThrottled(now))
        return clearThrottle();
    m_isAccountDisabled = isDisabledAccountCode(stored.throttleReason);
    if (handleEvent(SyncEvent::Throttled) || m_phase == SyncPhase::Throttled)
        m_backoff = *stored.throttle;
}

std::optional<Instant> SyncStateMachine::nextRunAt(Instant now) const
{
    switch (m_phase) {
    case SyncPhase::Unreachable:
    case SyncPhase::Throttled:
    case SyncPhase::StoreFailed: return backoffEndsAt();
    case SyncPhase::RefreshingSession: return now + maxTimerInterval;
    default: return std::nullopt;
    }
}

void SyncStateMachine::handleResponse(const ClassifiedResponse &response, Instant now, bool isInBatch)
{
    const bool isPush = !response.recordId.isNull();
    switch (response.kind) {
    case ClassifiedResponse::Kind::Acknowledged:
    case ClassifiedResponse::Kind::AlreadyDeleted:
    case ClassifiedResponse::Kind::Conflict:
    case ClassifiedResponse::Kind::Rejected:
    case ClassifiedResponse::Kind::OverQuota:
        if (isPush)
            m_failingRecords.clear();
        return handleSuccess();
    case ClassifiedResponse::Kind::HistoryDiverged:
    case ClassifiedResponse::Kind::BatchRejected:
    case ClassifiedResponse::Kind::InProgress: return handleSuccess();
    case ClassifiedResponse::Kind::ServerError:
    case ClassifiedResponse::Kind::Unknown: return handleRecordFailure(response.recordId, now);
    case ClassifiedResponse::Kind::Unexpected:
        // After an unexpected response to a batch, its operations are retried singly and counted then.
        if (isPush && !isInBatch)
            m_failingRecords.insert(response.recordId);
        return handleUnreachable(now);
    case ClassifiedResponse::Kind::NotReachable:
    // Only the first unfinished operation of a record is sent, so it has no dependency that could fail. Back
    // off to avoid a busy loop.
    case ClassifiedResponse::Kind::DependencyFailed: return handleUnreachable(now);
    case ClassifiedResponse::Kind::Throttled:
        return handleThrottled(response.backoff, response.outcome.errorCode, now);
    case ClassifiedResponse::Kind::SessionExpired: handleEvent(SyncEvent::SessionExpired); return;
    case ClassifiedResponse::Kind::AccountMismatch: handleEvent(SyncEvent::AccountMismatch); return;
    case ClassifiedResponse::Kind::Aborted:
    case ClassifiedResponse::Kind::ReceiptRequired: return;
    }
}

void SyncStateMachine::handleSuccess()
{
    handleEvent(SyncEvent::Responded);
    if (m_phase == SyncPhase::Throttled)
        return;
    m_backoffState = {};
    m_isAccountDisabled = false;
}

/// Records a failed attempt for \p record. Starts the account's backoff if the attempt was a probe after a
/// backoff, or if isPushFailing() is true.
void SyncStateMachine::handleRecordFailure(const RecordId &record, Instant now)
{
    m_failingRecords.insert(record);
    const bool isRetryProbe = m_phase == SyncPhase::Probing && m_backoffState.probeStep > 0;
    if (isRetryProbe || isPushFailing())
        handleUnreachable(now);
}

void SyncStateMachine::handleUnreachable(Instant now)
{
    if (!handleEvent(SyncEvent::Unreachable))
        return;
    m_isAccountDisabled = false;
    ++m_backoffState.probeStep;
    m_backoff = {now, probeBackoff(m_backoffState.probeStep, m_random)};
}

void SyncStateMachine::endUnreachableBackoff()
{
    if (m_phase != SyncPhase::Unreachable)
        return;
    m_backoffState.probeStep = 0;
    handleEvent(SyncEvent::BackoffElapsed);
}

void SyncStateMachine::handleThrottled(Milliseconds duration, const QString &reason, Instant now)
{
    const BackoffPeriod requested{now, duration};
    if (handleEvent(SyncEvent::Throttled))
        ++m_backoffState.probeStep;
    else if (m_phase != SyncPhase::Throttled ||
             (!m_backoff.hasExpired(now) && requested.endsAt() <= m_backoff.endsAt()))
        return;
    m_backoff = requested;
    m_backoffState.throttle = requested;
    m_backoffState.throttleReason = reason;
    m_isAccountDisabled = isDisabledAccountCode(reason);
}

bool SyncStateMachine::handleStoreFailure(Instant now)
{
    if (!handleEvent(SyncEvent::StoreFailed))
        return false;
    m_backoff = {now, storeRetryInterval};
    return true;
}

void SyncStateMachine::handleSyncRequest()
{
    m_backoffState = {};
    m_failingRecords.clear();
    handleEvent(SyncEvent::SyncRequested);
}

void SyncStateMachine::handleTimeout(Instant now)
{
    if (!m_backoff.hasExpired(now))
        return;
    if (m_phase == SyncPhase::Throttled)
        clearThrottle();
    handleEvent(SyncEvent::BackoffElapsed);
}

void SyncStateMachine::clearThrottle()
{
    m_backoffState.throttle.reset();
    m_backoffState.throttleReason.clear();
}

} // namespace daybook
