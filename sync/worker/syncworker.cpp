#include "sync/worker/syncworker.h"

#include "sync/core/account/accounterror.h"
#include "sync/internal/logging.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/worker/retrypolicy.h"

#include <algorithm>

namespace daybook {

namespace {

/// The delay if an operation is ready but could not be leased, because another process won the race.
constexpr Milliseconds leaseRaceDelay = std::chrono::seconds(1);

/// Returns true if an attempt failed in a way that either its record or an outage can explain. For example, a
/// firewall rule may match one note.
bool mayBeCausedByRecord(const ClassifiedResponse &response)
{
    using enum ClassifiedResponse::Kind;
    return response.kind == ServerError || response.kind == Unknown || response.kind == Unexpected;
}

} // namespace

/// The store, the tokens and the requests all belong to the store's account, so an operation cannot be sent
/// with another account's token. The server verifies this with the Daybook-Account header.
SyncWorker::SyncWorker(Dependencies dependencies)
    : m_dependencies(std::move(dependencies)),
      m_store(*m_dependencies.store),
      m_tokens(createTokenSource()),
      m_stateMachine(m_dependencies.random),
      m_pusher(m_store, *m_dependencies.pushTransport, m_stateMachine, m_dependencies.clock,
               m_dependencies.random, [this](const RequestOutcome &outcome) { handlePushOutcome(outcome); }),
      m_puller(
          m_store, *m_dependencies.pullTransport, m_dependencies.clock, m_dependencies.longPollTimeout,
          [this](const RequestOutcome &outcome) { handlePullOutcome(outcome); }, [this] { return canPull(); })
{
    m_dependencies.timer->setCallback([this] { handleTimeout(); });
}

SyncWorker::~SyncWorker() { stop(); }

std::unique_ptr<TokenSource> SyncWorker::createTokenSource()
{
    if (m_dependencies.ownTokens)
        return std::move(m_dependencies.ownTokens);
    return std::make_unique<TokenProvider>(m_store.account(), *m_dependencies.authTransport,
                                           *m_dependencies.tokenStore, std::move(m_dependencies.authTimer),
                                           m_dependencies.clock);
}

void SyncWorker::start()
{
    checkStoreResult(loadBackoff());
    wake(AttemptTrigger::Start);
}

void SyncWorker::stop()
{
    if (m_stateMachine.phase() == SyncPhase::Stopping)
        return;
    m_stateMachine.handleEvent(SyncEvent::Stopped);
    abortAll();
    m_dependencies.timer->stop();
}

void SyncWorker::wake(AttemptTrigger trigger)
{
    m_trigger = trigger;
    m_isIdleSignalPending = true;
    // New operations must not end the backoff. Otherwise, every save during an outage would send a probe.
    const bool isNewWork =
        trigger == AttemptTrigger::NewOperation || trigger == AttemptTrigger::ExternalChange;
    if (!isNewWork)
        m_puller.restart();
    m_stateMachine.handleEvent(isNewWork ? SyncEvent::WorkAdded : SyncEvent::Reconnected);
    run();
}

void SyncWorker::syncNow()
{
    m_trigger = AttemptTrigger::Manual;
    m_isIdleSignalPending = true;
    m_puller.restart();
    m_isPullFailing = false;
    if (m_connectionMonitor.status(m_stateMachine.phase()).isKeychainLocked)
        m_stateMachine.handleEvent(SyncEvent::SignedIn); // Reads the keychain again.
    m_stateMachine.handleSyncRequest();
    const auto changed = m_store.clearBackoff();
    if (changed)
        m_storedBackoff = {};
    emitChanges(changed);
    run();
}

void SyncWorker::setWorkingOffline(bool offline)
{
    m_isIdleSignalPending = true;
    m_trigger = AttemptTrigger::Reconnected;
    if (m_stateMachine.handleEvent(offline ? SyncEvent::WentOffline : SyncEvent::WentOnline) && offline)
        abortAll();
    run();
}

void SyncWorker::setSingleStepping(bool enabled)
{
    m_isSingleStepping = enabled;
    m_isStepRequested = false;
    m_pusher.setSingleStepping(enabled);
    if (!m_puller.isFetching()) // A long poll would deliver changes at any time.
        m_puller.restart();
    run();
}

void SyncWorker::step()
{
    m_isStepRequested = m_isSingleStepping;
    syncNow();
}

void SyncWorker::resumeAfterSignIn()
{
    m_trigger = AttemptTrigger::SignIn;
    m_isIdleSignalPending = true;
    m_accessToken.clear();
    m_rejectedToken.clear();
    m_tokens->reset();
    m_stateMachine.handleEvent(SyncEvent::SignedIn);
    run();
}

void SyncWorker::handleTimeout()
{
    m_trigger = AttemptTrigger::Scheduled;
    m_stateMachine.handleTimeout(now());
    run();
}

/// Starts all work that the current phase allows. Every event handler except stop() ends by calling this
/// function.
void SyncWorker::run()
{
    checkStoreResult(saveBackoff());
    if (m_accessToken.isEmpty() && maxRequestsInFlight(m_stateMachine.phase()) > 0)
        m_stateMachine.handleEvent(SyncEvent::SessionExpired);
    if (m_stateMachine.phase() == SyncPhase::RefreshingSession)
        requestAccessToken();
    if (m_pusher.hasFreeSlot() && mayStartRequest())
        push();
    if (m_stateMachine.phase() != SyncPhase::Unreachable || m_accessToken.isEmpty())
        m_pullsDuringBackoff = false;
    if (maxRequestsInFlight(m_stateMachine.phase()) == 0 && !m_pullsDuringBackoff)
        m_puller.abort();
    else if (canPull())
        pull();
    scheduleNextRun();
}

void SyncWorker::pull()
{
    checkStoreResult(m_puller.fetch(m_accessToken));
    if (m_puller.isFetching())
        m_isStepRequested = false;
}

void SyncWorker::push()
{
    if (m_pusher.isIdle() && std::exchange(m_mayHaveOrphanedLeases, false))
        emitChanges(m_store.releaseLeases());
    ChangedRecords changed;
    const Result<bool> hasLeased = m_pusher.start(m_accessToken, m_trigger, changed);
    emitChanges(changed);
    if (!hasLeased)
        return handleStoreError(hasLeased.error());
    if (*hasLeased) {
        m_isStepRequested = false;
        m_isRepairing = false;
        m_isIdleSignalPending = true;
        m_stateMachine.handleEvent(SyncEvent::Leased);
    } else if (m_pusher.isIdle()) {
        checkStoreResult(loadBackoff());
        m_stateMachine.handleEvent(SyncEvent::Drained);
        checkStoreResult(updateRepairStatus());
    }
}

/// Makes the puller run a repair that a push or another process has begun, and reports a finished repair.
Result<void> SyncWorker::updateRepairStatus()
{
    TRY_ASSIGN(const HistoryPosition history, m_store.historyPosition());
    m_isRepairing = history.isRepairing;
    if (m_isRepairing && m_puller.isComplete())
        m_puller.restart();
    if (m_isRepairing || !history.reuploadedCount)
        return {};
    TRY_ASSIGN(const QueueSummary summary, m_store.summary());
    if (summary.queued() > 0)
        return {};
    TRY(m_store.clearReuploadedCount());
    ++m_repairCount;
    m_reuploadedCount = *history.reuploadedCount;
    return {};
}

void SyncWorker::handlePushOutcome(const RequestOutcome &outcome)
{
    emitChanges(outcome.changed);
    m_puller.addOwnChanges(outcome);
    if (!outcome.responses.isEmpty())
        m_connectionMonitor.recordOutcome(outcome, now(), ConnectionMonitor::Direction::Push);
    for (const ClassifiedResponse &response : outcome.responses) {
        if (response.kind == ClassifiedResponse::Kind::Acknowledged)
            ++m_totalSent;
        if (response.outcome.errorCode == clientcode::exceedsServerLimit)
            m_recordLimits.clear();
        processResponse(response, outcome);
    }
    // A pull request contains no record, so its result shows whether the server or a record caused the
    // failure.
    const bool isAmbiguous = std::ranges::any_of(outcome.responses, mayBeCausedByRecord);
    if (isAmbiguous && m_stateMachine.phase() == SyncPhase::Unreachable &&
        (!m_isPullFailing || m_puller.isOverdue())) {
        m_pullsDuringBackoff = true;
        if (!m_puller.isFetching())
            m_puller.restart();
    }
    run();
}

/// Updates the token provider and the state machine with one \p response of \p outcome.
void SyncWorker::processResponse(const ClassifiedResponse &response, const RequestOutcome &outcome)
{
    if (response.kind == ClassifiedResponse::Kind::AccountMismatch && outcome.accessToken != m_accessToken)
        return; // The user has signed in again since the request.
    if (response.kind == ClassifiedResponse::Kind::SessionExpired) {
        if (outcome.accessToken != m_accessToken)
            return; // A newer token has already been requested.
        m_rejectedToken = std::exchange(m_accessToken, {});
    } else if (outcome.isFromServer(response)) {
        m_tokens->markAccepted(outcome.accessToken);
    }
    if (response.kind == ClassifiedResponse::Kind::Conflict)
        m_puller.scheduleNow();
    m_stateMachine.handleResponse(response, now(), outcome.responses.size() > 1);
}

/// Pushes take priority unless the pull is overdue. During a probe, the pull waits for the push to finish.
bool SyncWorker::canPull() const
{
    const SyncPhase phase = m_stateMachine.phase();
    const bool isBusy = phase == SyncPhase::Probing ? !m_pusher.isIdle() : phase == SyncPhase::Sending;
    return mayStartRequest() &&
           (m_pullsDuringBackoff || (maxRequestsInFlight(phase) > 0 && (!isBusy || m_puller.isOverdue())));
}

/// Queues the operations that were too large if \p reply announces other limits than the previous page.
void SyncWorker::updateRecordLimits(const TransportReply &reply)
{
    const QByteArray limits = reply.header(header::recordLimits).value_or(QByteArray());
    if (!isServerSuccess(reply) || limits == m_recordLimits)
        return;
    const auto retried = m_store.retryWithinLimits(limits);
    emitChanges(retried);
    if (retried)
        m_recordLimits = limits;
}

void SyncWorker::handlePullOutcome(const RequestOutcome &outcome)
{
    updateRecordLimits(outcome.reply);
    if (outcome.changed)
        m_totalReceived += outcome.changed->size();
    ClassifiedResponse response = outcome.responses.first();
    const bool isServerUp = response.kind == ClassifiedResponse::Kind::Acknowledged ||
                            response.kind == ClassifiedResponse::Kind::Rejected;
    m_isPullFailing = !isServerUp && response.kind != ClassifiedResponse::Kind::SessionExpired;
    if (m_pullsDuringBackoff && isServerUp) {
        m_tokens->markAccepted(outcome.accessToken);
        // If pushes fail for many records, a successful pull changes neither the backoff nor the status.
        if (!m_stateMachine.isPushFailing()) {
            m_connectionMonitor.recordOutcome(outcome, now(), ConnectionMonitor::Direction::Pull);
            m_stateMachine.endUnreachableBackoff();
        }
        emitChanges(outcome.changed);
        return run();
    }
    m_pullsDuringBackoff = false;
    m_connectionMonitor.recordOutcome(outcome, now(), ConnectionMonitor::Direction::Pull);
    response.backoff =
        throttleBackoff(response.retryAfter, m_stateMachine.backoffState().probeStep, m_dependencies.random);
    // A pull has no backoff of its own, so the account backs off.
    if (response.kind == ClassifiedResponse::Kind::Unknown ||
        response.kind == ClassifiedResponse::Kind::ServerError) {
        if (outcome.isFromServer(response))
            m_tokens->markAccepted(outcome.accessToken);
        m_stateMachine.handleUnreachable(now());
    } else {
        processResponse(response, outcome);
    }
    emitChanges(outcome.changed);
    run();
}

void SyncWorker::requestAccessToken()
{
    const bool needsRefresh = !m_rejectedToken.isEmpty();
    if ((needsRefresh && !mayStartRequest()) || std::exchange(m_isAwaitingToken, true))
        return;
    const auto handler = [this](const TokenResult &result) { handleTokenResult(result); };
    if (!needsRefresh)
        return m_tokens->requestToken(handler);
    m_isStepRequested = false;
    m_tokens->requestTokenAfterRejection(m_rejectedToken, handler);
}

void SyncWorker::handleTokenResult(const TokenResult &result)
{
    m_isAwaitingToken = false;
    m_connectionMonitor.recordTokenResult(result);
    switch (result.kind) {
    case TokenResult::Kind::Token:
        m_accessToken = result.accessToken;
        m_rejectedToken.clear();
        m_stateMachine.handleEvent(SyncEvent::SessionRefreshed);
        break;
    case TokenResult::Kind::SessionEnded: m_stateMachine.handleEvent(SyncEvent::SessionLost); break;
    case TokenResult::Kind::NotReachable:
    case TokenResult::Kind::Unavailable:
        if (result.retryAfter)
            m_stateMachine.handleThrottled(retryAfterWithJitter(*result.retryAfter, m_dependencies.random),
                                           result.error.code, now());
        else
            m_stateMachine.handleUnreachable(now());
        break;
    case TokenResult::Kind::StoreFailed:
        if (result.error.code == keychainLockedCode)
            m_stateMachine.handleEvent(SyncEvent::SessionLost);
        else
            handleStoreError(result.error);
        break;
    }
    run();
}

void SyncWorker::abortAll()
{
    m_pusher.abortAll();
    m_puller.abort();
    if (const auto changed = m_store.releaseLeases())
        emitChanges(changed);
    else // The leases will expire.
        qCWarning(lcSync) << "cannot release leases:" << changed.error().detail;
}

/// Loads the backoff that an earlier run or another process has stored into the state machine.
Result<void> SyncWorker::loadBackoff()
{
    TRY_ASSIGN(m_storedBackoff, m_store.backoffState());
    m_stateMachine.restoreBackoff(m_storedBackoff, now());
    return {};
}

/// Stores the state machine's backoff. If another process was throttled concurrently, the later end time
/// wins.
Result<void> SyncWorker::saveBackoff()
{
    const BackoffState backoff = m_stateMachine.backoffState();
    const bool isNewThrottle = backoff.throttle && backoff.throttle != m_storedBackoff.throttle;
    while (backoff != m_storedBackoff) {
        TRY_ASSIGN(const auto saved, m_store.setBackoffState(m_storedBackoff, backoff));
        if (saved) {
            m_storedBackoff = backoff;
            return {};
        }
        TRY_ASSIGN(const auto stored, m_store.backoffState());
        m_storedBackoff = stored;
        if (!isNewThrottle || (stored.throttle && stored.throttle->endsAt() >= backoff.throttle->endsAt())) {
            m_stateMachine.restoreBackoff(stored, now());
            return {};
        }
    }
    return {};
}

/// Starts the timer for the next run and publishes the status. If the queue is not empty, the timer always
/// runs unless user action is required.
void SyncWorker::scheduleNextRun()
{
    const std::optional<Instant> runAt = computeNextRunTime();
    const std::optional<Milliseconds> pullDelay = canPull() ? m_puller.timeUntilDue() : std::nullopt;
    if (const auto pause = canPurge() ? m_purge.step() : std::nullopt)
        m_dependencies.timer->start(*pause);
    else if (runAt || pullDelay)
        m_dependencies.timer->start(std::clamp(
            std::min(runAt ? *runAt - now() : maxTimerInterval, pullDelay.value_or(maxTimerInterval)),
            Milliseconds(0), maxTimerInterval));
    else
        m_dependencies.timer->stop();
    publishStatus(runAt);
    // Queue the signal, so that consecutive wake() calls result in a single idle().
    if (isIdle())
        QMetaObject::invokeMethod(this, &SyncWorker::emitIdle, Qt::QueuedConnection);
}

void SyncWorker::emitIdle()
{
    if (!isIdle())
        return;
    m_isIdleSignalPending = false;
    Q_EMIT idle();
}

std::optional<Instant> SyncWorker::computeNextRunTime()
{
    if (!mayStartRequest())
        return std::nullopt;
    if (maxRequestsInFlight(m_stateMachine.phase()) == 0)
        return m_stateMachine.nextRunAt(now());
    if (!m_pusher.hasFreeSlot())
        return now() + maxTimerInterval;
    const auto readyAt = m_store.nextReadyAt();
    if (!readyAt) {
        handleStoreError(readyAt.error());
        return m_stateMachine.backoffEndsAt();
    }
    if (!*readyAt && m_pusher.isIdle() && !m_isRepairing)
        m_connectionMonitor.recordEmptyQueue(now());
    return *readyAt && **readyAt <= now() ? now() + leaseRaceDelay : *readyAt;
}

void SyncWorker::publishStatus(std::optional<Instant> runAt)
{
    ServiceStatus status = m_connectionMonitor.status(m_stateMachine.phase());
    status.isBusy = !m_pusher.isIdle() || m_puller.isFetching();
    status.isAccountDisabled = m_stateMachine.isAccountDisabled();
    status.isPullComplete = m_puller.isComplete();
    status.totalSent = m_totalSent;
    status.totalReceived = m_totalReceived;
    status.isRepairing = m_isRepairing;
    status.repairCount = m_repairCount;
    status.reuploadedCount = m_reuploadedCount;
    status.receivedCount = m_puller.receivedCount();
    if (!status.isBusy && m_stateMachine.phase() != SyncPhase::RefreshingSession)
        status.nextAttemptAt = runAt;
    if (status == m_status)
        return;
    m_status = status;
    Q_EMIT statusChanged(m_status);
}

void SyncWorker::emitChanges(const Result<ChangedRecords> &changed)
{
    if (!changed)
        handleStoreError(changed.error());
    else if (!changed->isEmpty())
        Q_EMIT recordsChanged(*changed);
}

void SyncWorker::checkStoreResult(const Result<void> &result)
{
    if (!result)
        handleStoreError(result.error());
}

void SyncWorker::handleStoreError(const Error &error)
{
    m_mayHaveOrphanedLeases = true;
    if (!m_stateMachine.handleStoreFailure(now()))
        return;
    qCWarning(lcSync) << "local storage error:" << error.detail;
    Q_EMIT storeFailed(error);
}

} // namespace daybook
