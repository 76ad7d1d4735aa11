#include "sync/worker/syncphase.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns true if syncing continues from \p phase without user action.
bool resumesAutomatically(SyncPhase phase)
{
    using enum SyncPhase;
    return phase == Idle || phase == Sending || phase == Unreachable || phase == Probing ||
           phase == Throttled || phase == RefreshingSession || phase == StoreFailed;
}

} // namespace

SyncPhase nextPhase(SyncPhase phase, SyncEvent event)
{
    using enum SyncPhase;
    const auto isOneOf = [phase](auto... phases) { return ((phase == phases) || ...); };
    switch (event) {
    case SyncEvent::Leased: return phase == Idle ? Sending : phase;
    case SyncEvent::Drained: return phase == Sending ? Idle : phase;
    case SyncEvent::Responded: return isOneOf(Unreachable, Probing) ? Sending : phase;
    case SyncEvent::Unreachable:
        return isOneOf(Idle, Sending, Probing, RefreshingSession) ? Unreachable : phase;
    case SyncEvent::Throttled:
        return isOneOf(Idle, Sending, Unreachable, Probing, RefreshingSession) ? Throttled : phase;
    case SyncEvent::BackoffElapsed:
        return isOneOf(Unreachable, Throttled) ? Probing : phase == SyncPhase::StoreFailed ? Idle : phase;
    case SyncEvent::WorkAdded: return phase == SyncPhase::StoreFailed ? Idle : phase;
    case SyncEvent::Reconnected:
        return phase == Unreachable ? Probing : phase == SyncPhase::StoreFailed ? Idle : phase;
    case SyncEvent::SyncRequested:
        return isOneOf(Unreachable, Throttled, Paused) ? Probing
               : phase == SyncPhase::StoreFailed       ? Idle
                                                       : phase;
    case SyncEvent::SessionExpired:
        return isOneOf(Idle, Sending, Unreachable, Probing) ? RefreshingSession : phase;
    case SyncEvent::SessionRefreshed: return isOneOf(RefreshingSession, Unreachable) ? Probing : phase;
    case SyncEvent::SessionLost: return resumesAutomatically(phase) ? SignInNeeded : phase;
    case SyncEvent::SignedIn:
        return isOneOf(Unreachable, SignInNeeded, Paused) ? Probing
               : phase == SyncPhase::StoreFailed          ? Idle
                                                          : phase;
    case SyncEvent::AccountMismatch: return resumesAutomatically(phase) ? Paused : phase;
    case SyncEvent::StoreFailed: return resumesAutomatically(phase) ? SyncPhase::StoreFailed : phase;
    case SyncEvent::WentOffline: return phase == Stopping ? Stopping : WorkingOffline;
    case SyncEvent::WentOnline: return phase == WorkingOffline ? Probing : phase;
    case SyncEvent::Stopped: return Stopping;
    }
    return phase;
}

int maxRequestsInFlight(SyncPhase phase)
{
    using enum SyncPhase;
    switch (phase) {
    case Idle:
    case Sending: return maxConcurrentRequests;
    case Probing: return 1;
    case Unreachable:
    case Throttled:
    case RefreshingSession:
    case SignInNeeded:
    case Paused:
    case StoreFailed:
    case WorkingOffline:
    case Stopping: return 0;
    }
    return 0;
}

QLatin1StringView name(SyncPhase phase)
{
    using enum SyncPhase;
    switch (phase) {
    case Idle: return "idle"_L1;
    case Sending: return "sending"_L1;
    case Unreachable: return "unreachable"_L1;
    case Probing: return "probing"_L1;
    case Throttled: return "throttled"_L1;
    case RefreshingSession: return "refreshing session"_L1;
    case SignInNeeded: return "sign-in needed"_L1;
    case Paused: return "paused"_L1;
    case StoreFailed: return "store failed"_L1;
    case WorkingOffline: return "working offline"_L1;
    case Stopping: return "stopping"_L1;
    }
    return {};
}

} // namespace daybook
