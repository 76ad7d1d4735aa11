#include "sync/client/connectionmonitor.h"

#include "sync/client/retry/httpdate.h"

#include <utility>

namespace daybook {

namespace {

/// What a measurement may be off is no news.
constexpr Milliseconds clockPrecision = std::chrono::seconds(1);

} // namespace

bool ServerContact::note(const Verdict &verdict, const TransportReply &reply, Instant sentAt, Instant now,
                         About about)
{
    const bool isAnswer = speaksProtocol(reply) && verdict.kind != Verdict::Kind::Unexpected;
    m_answeredSinceEmpty |= isAnswer;
    m_facts.connection = isAnswer                                      ? SyncFacts::Connection::Online
                         : verdict.kind == Verdict::Kind::NotReachable ? SyncFacts::Connection::NotReachable
                                                                       : SyncFacts::Connection::NotResponding;
    m_facts.untrusted = reply.untrusted;
    const bool isError = !verdict.end.errorCode.isEmpty();
    if (isError || about == About::Operations || !m_isOperationsError) {
        m_facts.lastErrorCode = verdict.end.errorCode;
        m_facts.lastErrorDetail = verdict.end.errorDetail;
        m_isOperationsError = isError && about == About::Operations;
    }
    const auto difference = isAnswer ? clockDifference(reply, sentAt, now) : std::nullopt;
    const auto &known = m_facts.clockDifference;
    if (difference && (!known || std::chrono::abs(*difference - *known) > clockPrecision))
        m_facts.clockDifference = difference;
    return isAnswer;
}

void ServerContact::note(const SessionAnswer &answer)
{
    switch (answer.kind) {
    case SessionAnswer::Kind::NotReachable: m_facts.connection = SyncFacts::Connection::NotReachable; break;
    case SessionAnswer::Kind::Unavailable: m_facts.connection = SyncFacts::Connection::NotResponding; break;
    default: return;
    }
    m_facts.untrusted = answer.untrusted;
    m_facts.lastErrorCode = answer.error.code;
    m_facts.lastErrorDetail = answer.error.detail;
}

void ServerContact::noteEmptyQueue(Instant now)
{
    if (std::exchange(m_answeredSinceEmpty, false))
        m_facts.lastSyncedAt = now;
}

SyncFacts ServerContact::facts(SyncPhase phase) const
{
    SyncFacts facts = m_facts;
    switch (phase) {
    case SyncPhase::SignInNeeded: facts.connection = SyncFacts::Connection::SignInNeeded; break;
    case SyncPhase::Paused: // what was under way then may have ended well
        facts.lastErrorCode = info(ProblemCode::AccountMismatch).name;
        facts.connection = SyncFacts::Connection::Paused;
        break;
    case SyncPhase::StoreFailed: facts.connection = SyncFacts::Connection::Paused; break;
    case SyncPhase::WorkingOffline: facts.connection = SyncFacts::Connection::WorkingOffline; break;
    default: break;
    }
    return facts;
}

} // namespace daybook
