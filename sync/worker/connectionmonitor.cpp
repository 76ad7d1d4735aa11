#include "sync/worker/connectionmonitor.h"

#include "sync/core/account/accounterror.h"
#include "sync/network/httpdate.h"

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

/// Smaller changes of the clock offset are measurement noise.
constexpr Milliseconds clockOffsetTolerance = std::chrono::seconds(1);

} // namespace

void ConnectionMonitor::recordOutcome(const RequestOutcome &outcome, Instant now, Direction direction)
{
    // In a batch, a success must not hide the error of another operation. QueueSummary reports an exceeded
    // quota instead, because that condition can end without a request.
    const auto failure = std::ranges::find_if(outcome.responses, [](const ClassifiedResponse &each) {
        return !each.outcome.errorCode.isEmpty() && each.kind != ClassifiedResponse::Kind::OverQuota;
    });
    const bool isError = failure != outcome.responses.end();
    const ClassifiedResponse &response = isError ? *failure : outcome.responses.first();
    const bool isServerResponse = outcome.isFromServer(response);
    m_hasResponseSinceEmptyQueue |= isServerResponse;
    m_status.connection = isServerResponse ? ServiceStatus::Connection::Online
                          : response.kind == ClassifiedResponse::Kind::NotReachable
                              ? ServiceStatus::Connection::NotReachable
                              : ServiceStatus::Connection::NotResponding;
    m_status.untrustedCertificate = outcome.reply.untrustedCertificate;
    if (isError || direction == Direction::Push || !m_isPushError) {
        m_status.lastErrorCode = isError ? response.outcome.errorCode : QString();
        m_status.lastErrorDetail = isError ? response.outcome.errorDetail : QString();
        m_isPushError = isError && direction == Direction::Push;
    }
    const auto offset = isServerResponse ? clockOffset(outcome.reply, outcome.sentAt, now) : std::nullopt;
    const auto &previous = m_status.clockOffset;
    if (offset && (!previous || std::chrono::abs(*offset - *previous) > clockOffsetTolerance))
        m_status.clockOffset = offset;
}

void ConnectionMonitor::recordTokenResult(const TokenResult &result)
{
    m_status.isKeychainLocked = result.error.code == keychainLockedCode;
    switch (result.kind) {
    case TokenResult::Kind::NotReachable:
        m_status.connection = ServiceStatus::Connection::NotReachable;
        break;
    case TokenResult::Kind::Unavailable:
        m_status.connection = result.error.code == problemInfo(ProblemCode::AccountDisabled).name
                                  ? ServiceStatus::Connection::Online
                                  : ServiceStatus::Connection::NotResponding;
        break;
    default: return;
    }
    m_status.untrustedCertificate = result.untrustedCertificate;
    m_status.lastErrorCode = result.error.code;
    m_status.lastErrorDetail = result.error.detail;
}

void ConnectionMonitor::recordEmptyQueue(Instant now)
{
    if (std::exchange(m_hasResponseSinceEmptyQueue, false))
        m_status.lastSyncedAt = now;
}

ServiceStatus ConnectionMonitor::status(SyncPhase phase) const
{
    ServiceStatus status = m_status;
    status.isKeychainLocked &= phase == SyncPhase::SignInNeeded;
    switch (phase) {
    case SyncPhase::SignInNeeded: status.connection = ServiceStatus::Connection::SignInNeeded; break;
    case SyncPhase::Paused: // A request that was still in flight may have cleared the error.
        status.lastErrorCode = problemInfo(ProblemCode::AccountMismatch).name;
        status.connection = ServiceStatus::Connection::Paused;
        break;
    case SyncPhase::StoreFailed: status.connection = ServiceStatus::Connection::Paused; break;
    case SyncPhase::WorkingOffline: status.connection = ServiceStatus::Connection::WorkingOffline; break;
    default: break;
    }
    return status;
}

} // namespace daybook
