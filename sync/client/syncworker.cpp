#include "sync/client/syncworker.h"

#include "sync/client/retry/retrypolicy.h"
#include "sync/core/logging.h"

#include <algorithm>

namespace daybook {

namespace {

/// Where the queue says "ready" and yet gave nothing, another process was faster.
constexpr Milliseconds raceSleep = std::chrono::seconds(1);

} // namespace

/// Journal, session and requests are of one account by construction: no operation can go out with the token
/// of another. The Daybook-Account header lets the server check the same.
SyncWorker::SyncWorker(Parts parts)
    : m_parts(std::move(parts)),
      m_journal(*m_parts.journal),
      m_session(m_journal.account(), *m_parts.sessionTransport, *m_parts.tokens,
                std::move(m_parts.sessionWakeup), m_parts.clock),
      m_pass(m_parts.random),
      m_waits(m_journal, m_pass, m_parts.clock),
      m_push(m_journal, *m_parts.transport, m_pass, m_parts.clock, m_parts.random,
             [this](const PushEnd &end) { pushed(end); }),
      m_pull(m_journal, *m_parts.pullTransport, m_parts.clock, m_parts.hold,
             [this](const PullEnd &end) { pulled(end); })
{
    m_parts.wakeup->onWake([this] { timeCame(); });
}

SyncWorker::~SyncWorker() { stop(); }

void SyncWorker::start()
{
    check(m_waits.adopt());
    wake(AttemptTrigger::Start);
}

void SyncWorker::stop()
{
    if (m_pass.phase() == SyncPhase::Stopping)
        return;
    m_pass.enter(SyncEvent::Stopped);
    abortAll();
    m_parts.wakeup->cancel();
}

void SyncWorker::wake(AttemptTrigger trigger)
{
    m_trigger = trigger;
    m_idleToAnnounce = true;
    // New work by the hundred must not become probes by the hundred.
    const bool isNewWork = trigger == AttemptTrigger::NewOperation || trigger == AttemptTrigger::Nudge;
    if (!isNewWork)
        m_pull.startAnew();
    m_pass.enter(isNewWork ? SyncEvent::Woken : SyncEvent::Reconnected);
    advance();
}

void SyncWorker::syncNow()
{
    m_trigger = AttemptTrigger::Manual;
    m_idleToAnnounce = true;
    m_pull.startAnew();
    m_outage = {};
    m_pass.syncRequested();
    announce(m_waits.clear());
    advance();
}

void SyncWorker::setWorkingOffline(bool offline)
{
    m_idleToAnnounce = true;
    m_trigger = AttemptTrigger::Reconnected;
    if (m_pass.enter(offline ? SyncEvent::WentOffline : SyncEvent::WentOnline) && offline)
        abortAll();
    advance();
}

void SyncWorker::sessionRenewed()
{
    m_trigger = AttemptTrigger::SignIn;
    m_idleToAnnounce = true;
    m_accessToken.clear();
    m_refusedToken.clear();
    m_session.renewed();
    m_pass.enter(SyncEvent::SessionRenewed);
    advance();
}

void SyncWorker::timeCame()
{
    m_trigger = AttemptTrigger::Scheduled;
    m_pass.timeCame(now());
    advance();
}

/// One step. Everything that can change what may be done next ends here.
void SyncWorker::advance()
{
    check(m_waits.save());
    if (m_accessToken.isEmpty() && openLanes(m_pass.phase()) > 0)
        m_pass.enter(SyncEvent::SessionExpired);
    if (m_pass.phase() == SyncPhase::RefreshingSession)
        askSession();
    if (m_push.hasFreeLane())
        push();
    if (m_pass.phase() != SyncPhase::Unreachable || m_accessToken.isEmpty())
        m_pullsDuringBackoff = false;
    if (openLanes(m_pass.phase()) == 0 && !m_pullsDuringBackoff)
        m_pull.abort();
    else if (mayPull())
        check(m_pull.ask(m_accessToken));
    rest();
}

void SyncWorker::push()
{
    if (m_push.isEmpty() && std::exchange(m_hasUnwritten, false))
        announce(m_journal.releaseLeases());
    const PushStart started = m_push.start(m_accessToken, m_trigger);
    announce(started.changed);
    if (started.error)
        return failStore(*started.error);
    if (started.hasLeased) {
        m_idleToAnnounce = true;
        m_pass.enter(SyncEvent::Leased);
    } else if (m_push.isEmpty()) {
        check(m_waits.adopt());
        m_pass.enter(SyncEvent::Drained);
    }
}

void SyncWorker::pushed(const PushEnd &end)
{
    announce(end.changed);
    for (const EndedAttempt &attempt : end.attempts) {
        const bool isAnswer = m_contact.note(attempt.verdict, end.reply, end.sentAt, now());
        judge(attempt, end.accessToken, isAnswer);
    }
    // A pull contains no entry, so its result shows whether the server or an entry caused the failure.
    const bool isAmbiguous = m_outage.recordPush(end.attempts);
    if (isAmbiguous && m_pass.phase() == SyncPhase::Unreachable &&
        (!m_outage.isPullFailing() || m_pull.isOverdue())) {
        m_pullsDuringBackoff = true;
        if (!m_pull.isReading())
            m_pull.startAnew();
    }
    advance();
}

/// What the end of one exchange says about all the others.
void SyncWorker::judge(const EndedAttempt &attempt, const QString &accessToken, bool isAnswer)
{
    if (attempt.verdict.kind == Verdict::Kind::SessionExpired) {
        if (accessToken != m_accessToken)
            return; // somebody asked for another token already
        m_refusedToken = std::exchange(m_accessToken, {});
    } else if (isAnswer) {
        m_session.accepted(accessToken);
    }
    if (attempt.verdict.kind == Verdict::Kind::Conflict)
        m_pull.hurry();
    m_pass.ended(attempt, now());
}

/// What others changed is read when nothing is ready. A server that may be away gets one question at a time.
bool SyncWorker::mayPull() const
{
    const SyncPhase phase = m_pass.phase();
    const bool isBusy = phase == SyncPhase::Probing ? !m_push.isEmpty() : phase == SyncPhase::Sending;
    return m_pullsDuringBackoff || (openLanes(phase) > 0 && (!isBusy || m_pull.isOverdue()));
}

void SyncWorker::pulled(const PullEnd &end)
{
    const bool isServerUp = m_outage.recordPull(end.verdict);
    if (m_pullsDuringBackoff && isServerUp) {
        m_session.accepted(end.accessToken);
        // If all pushes fail, a working pull changes neither their backoff nor the reported status.
        if (!m_outage.isPushFailing()) {
            m_contact.note(end.verdict, end.reply, end.sentAt, now(), ServerContact::About::Changes);
            m_pass.resetBackoff();
        }
        announce(end.changed);
        return advance();
    }
    m_pullsDuringBackoff = false;
    EndedAttempt attempt{{}, end.verdict, blockedWait(end.verdict, m_pass.waits().probeStep, m_parts.random)};
    const bool isAnswer =
        m_contact.note(end.verdict, end.reply, end.sentAt, now(), ServerContact::About::Changes);
    if (attempt.verdict.kind == Verdict::Kind::Unknown || attempt.verdict.kind == Verdict::Kind::ServerError)
        attempt.verdict.kind = Verdict::Kind::Unexpected; // no operation waits in its place
    judge(attempt, end.accessToken, isAnswer);
    announce(end.changed);
    advance();
}

void SyncWorker::askSession()
{
    if (std::exchange(m_asking, true))
        return;
    const auto handler = [this](const SessionAnswer &answer) { sessionAnswered(answer); };
    if (m_refusedToken.isEmpty())
        m_session.withToken(handler);
    else
        m_session.withTokenAfterRefusal(m_refusedToken, handler);
}

void SyncWorker::sessionAnswered(const SessionAnswer &answer)
{
    m_asking = false;
    m_contact.note(answer);
    switch (answer.kind) {
    case SessionAnswer::Kind::Token:
        m_accessToken = answer.accessToken;
        m_refusedToken.clear();
        m_pass.enter(SyncEvent::SessionRefreshed);
        break;
    case SessionAnswer::Kind::Ended: m_pass.enter(SyncEvent::SessionLost); break;
    case SessionAnswer::Kind::NotReachable:
    case SessionAnswer::Kind::Unavailable:
        if (answer.retryAfter)
            m_pass.throttled(blockedWait(*answer.retryAfter, m_parts.random), {}, now());
        else
            m_pass.unanswered(now());
        break;
    case SessionAnswer::Kind::StoreFailed: failStore(answer.error); break;
    }
    advance();
}

void SyncWorker::abortAll()
{
    m_push.abortAll();
    m_pull.abort();
    if (const auto changed = m_journal.releaseLeases())
        announce(changed);
    else // they end by themselves
        qCWarning(lcSync) << "leases not given back:" << changed.error().detail;
}

/// A queue that is not empty always owns a wake-up, unless only a person can help.
void SyncWorker::rest()
{
    const std::optional<Instant> lookAt = nextLookAt();
    const std::optional<Milliseconds> pullIn = mayPull() ? m_pull.dueIn() : std::nullopt;
    if (const auto pause = hasNothingToDo() ? m_purge.step() : std::nullopt)
        m_parts.wakeup->schedule(*pause);
    else if (lookAt || pullIn)
        m_parts.wakeup->schedule(
            std::clamp(std::min(lookAt ? *lookAt - now() : longestSleep, pullIn.value_or(longestSleep)),
                       Milliseconds(0), longestSleep));
    else
        m_parts.wakeup->cancel();
    publishFacts(lookAt);
    // Later: who woke the worker twice in a row hears once, when both are done.
    if (isIdle())
        QMetaObject::invokeMethod(this, &SyncWorker::announceIdle, Qt::QueuedConnection);
}

void SyncWorker::announceIdle()
{
    if (!isIdle())
        return;
    m_idleToAnnounce = false;
    Q_EMIT idle();
}

std::optional<Instant> SyncWorker::nextLookAt()
{
    if (openLanes(m_pass.phase()) == 0)
        return m_pass.nextLookAt(now());
    if (!m_push.hasFreeLane())
        return now() + longestSleep;
    const auto readyAt = m_journal.nextReadyAt();
    if (!readyAt) {
        failStore(readyAt.error());
        return m_pass.waitEndsAt();
    }
    if (!*readyAt && m_push.isEmpty())
        m_contact.noteEmptyQueue(now());
    return *readyAt && **readyAt <= now() ? now() + raceSleep : *readyAt;
}

void SyncWorker::publishFacts(std::optional<Instant> lookAt)
{
    SyncFacts facts = m_contact.facts(m_pass.phase());
    facts.busy = !m_push.isEmpty() || m_pull.isReading();
    facts.isPullComplete = m_pull.isComplete();
    facts.received = m_pull.received();
    if (!facts.busy && m_pass.phase() != SyncPhase::RefreshingSession)
        facts.nextAttemptAt = lookAt;
    if (facts == m_facts)
        return;
    m_facts = facts;
    Q_EMIT factsChanged(m_facts);
}

void SyncWorker::announce(const Result<ChangedEntries> &changed)
{
    if (!changed)
        failStore(changed.error());
    else if (!changed->isEmpty())
        Q_EMIT entriesChanged(*changed);
}

void SyncWorker::check(const Result<void> &done)
{
    if (!done)
        failStore(done.error());
}

void SyncWorker::failStore(const Error &error)
{
    m_hasUnwritten = true;
    if (!m_pass.storeFailed(now()))
        return;
    qCWarning(lcSync) << "local store:" << error.detail;
    Q_EMIT storeFailed(error);
}

} // namespace daybook
