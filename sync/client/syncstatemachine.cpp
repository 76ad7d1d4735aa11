#include "sync/client/syncstatemachine.h"

#include "sync/client/retry/abstracttimer.h"
#include "sync/client/retry/retrypolicy.h"
#include "sync/core/logging.h"

#include <utility>

namespace daybook {

namespace {

/// So many different entries in a row that got no answer worth the name: the server's fault, not theirs.
constexpr int failuresThatEndAPass = 5;

} // namespace

bool SyncPass::enter(SyncEvent event)
{
    const SyncPhase before = std::exchange(m_phase, next(m_phase, event));
    if (m_phase != before)
        qCDebug(lcSync) << name(before) << "->" << name(m_phase);
    return m_phase != before;
}

void SyncPass::adopt(const AccountWaits &stored, Instant now)
{
    m_waits = stored;
    if (!stored.isBlocked(now))
        endBlock();
    else if (enter(SyncEvent::Throttled) || m_phase == SyncPhase::Blocked)
        m_wait = *stored.block;
}

std::optional<Instant> SyncPass::nextLookAt(Instant now) const
{
    switch (m_phase) {
    case SyncPhase::Unreachable:
    case SyncPhase::Blocked:
    case SyncPhase::StoreFailed: return waitEndsAt();
    case SyncPhase::RefreshingSession: return now + longestSleep;
    default: return std::nullopt;
    }
}

void SyncPass::ended(const EndedAttempt &attempt, Instant now)
{
    switch (attempt.verdict.kind) {
    case Verdict::Kind::Confirmed:
    case Verdict::Kind::DoneOnServer:
    case Verdict::Kind::Conflict:
    case Verdict::Kind::Refused:
    case Verdict::Kind::NotJudged:
    case Verdict::Kind::InProgress: return answered();
    case Verdict::Kind::ServerError:
    case Verdict::Kind::Unknown: return failed(attempt.lease.operation.entryId, now);
    case Verdict::Kind::NotReachable:
    case Verdict::Kind::NotExecuted: // sent alone it depends on no other: nonsense, and ready again at once
    case Verdict::Kind::Unexpected: return unanswered(now);
    case Verdict::Kind::AccountBlocked: return throttled(attempt.wait, attempt.verdict.end.errorCode, now);
    case Verdict::Kind::SessionExpired: enter(SyncEvent::SessionExpired); return;
    case Verdict::Kind::AccountMismatch: enter(SyncEvent::AccountRefused); return;
    case Verdict::Kind::Aborted:
    case Verdict::Kind::AskReceipt: return;
    }
}

void SyncPass::answered()
{
    m_failing.clear();
    enter(SyncEvent::Answered);
    if (m_phase != SyncPhase::Blocked)
        m_waits = {};
}

void SyncPass::failed(const ClientEntryId &entry, Instant now)
{
    m_failing.insert(entry);
    const bool isProbeOfDeadServer = m_phase == SyncPhase::Probing && m_waits.probeStep > 0;
    if (isProbeOfDeadServer || m_failing.size() >= failuresThatEndAPass)
        unanswered(now);
}

void SyncPass::unanswered(Instant now)
{
    m_failing.clear();
    if (!enter(SyncEvent::Unanswered))
        return;
    ++m_waits.probeStep;
    m_wait = {now, probeWait(m_waits.probeStep, m_random)};
}

void SyncPass::resetBackoff()
{
    if (m_phase != SyncPhase::Unreachable)
        return;
    m_waits.probeStep = 0;
    enter(SyncEvent::WaitOver);
}

void SyncPass::throttled(Milliseconds wait, const QString &reason, Instant now)
{
    const Wait asked{now, wait};
    if (enter(SyncEvent::Throttled))
        ++m_waits.probeStep;
    else if (m_phase != SyncPhase::Blocked || (!m_wait.isOver(now) && asked.endsAt() <= m_wait.endsAt()))
        return;
    m_wait = asked;
    m_waits.block = asked;
    m_waits.blockedReason = reason;
}

bool SyncPass::storeFailed(Instant now)
{
    if (!enter(SyncEvent::StoreFailed))
        return false;
    m_wait = {now, storeWait};
    return true;
}

void SyncPass::syncRequested()
{
    m_waits = {};
    m_failing.clear();
    enter(SyncEvent::SyncRequested);
}

void SyncPass::timeCame(Instant now)
{
    if (!m_wait.isOver(now))
        return;
    if (m_phase == SyncPhase::Blocked)
        endBlock();
    enter(SyncEvent::WaitOver);
}

void SyncPass::endBlock()
{
    m_waits.block.reset();
    m_waits.blockedReason.clear();
}

} // namespace daybook
