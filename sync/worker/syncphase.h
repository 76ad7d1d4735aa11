#pragma once

#include <QString>

#include <array>

namespace daybook {

/// The maximum number of concurrent push requests per account.
inline constexpr int maxConcurrentRequests = 6;

/// The phase of the sync worker. It limits new requests; requests in flight continue after a phase change.
enum class SyncPhase {
    Idle,              ///< no operation is ready or in flight
    Sending,           ///< sending with full concurrency
    Unreachable,       ///< backing off until the next probe
    Probing,           ///< a single request tests the server
    Throttled,         ///< the server asked the client to pause
    RefreshingSession, ///< waiting for an access token
    SignInNeeded,      ///< the session has ended
    Paused,            ///< the token belongs to another account
    StoreFailed,       ///< the database or token store failed; retried after storeRetryInterval
    WorkingOffline,    ///< the user turned on offline mode
    Stopping,          ///< the final phase
};

inline constexpr std::array allSyncPhases = {
    SyncPhase::Idle,        SyncPhase::Sending,           SyncPhase::Unreachable,  SyncPhase::Probing,
    SyncPhase::Throttled,   SyncPhase::RefreshingSession, SyncPhase::SignInNeeded, SyncPhase::Paused,
    SyncPhase::StoreFailed, SyncPhase::WorkingOffline,    SyncPhase::Stopping,
};

/// An input to the sync state machine.
enum class SyncEvent {
    Leased,           ///< operations were leased and sent
    Drained,          ///< no operation is ready or in flight
    Responded,        ///< the server processed a request
    Unreachable,      ///< no connection, an unexpected response, or too many consecutive failures
    Throttled,        ///< the server asked the client to pause
    BackoffElapsed,   ///< the current backoff expired
    WorkAdded,        ///< an operation may have been queued
    Reconnected,      ///< the network may be available again
    SyncRequested,    ///< the user chose Sync Now
    SessionExpired,   ///< the access token is missing or was rejected
    SessionRefreshed, ///< an access token is available
    SessionLost,      ///< the tokens are missing or revoked
    SignedIn,         ///< the user signed in again
    AccountMismatch,  ///< the token belongs to another account
    StoreFailed,      ///< the database or the token store failed
    WentOffline,      ///< the user turned on offline mode
    WentOnline,       ///< the user turned off offline mode
    Stopped,          ///< the application quits or the account is closed
};

inline constexpr std::array allSyncEvents = {
    SyncEvent::Leased,        SyncEvent::Drained,         SyncEvent::Responded,        SyncEvent::Unreachable,
    SyncEvent::Throttled,     SyncEvent::BackoffElapsed,  SyncEvent::WorkAdded,        SyncEvent::Reconnected,
    SyncEvent::SyncRequested, SyncEvent::SessionExpired,  SyncEvent::SessionRefreshed, SyncEvent::SessionLost,
    SyncEvent::SignedIn,      SyncEvent::AccountMismatch, SyncEvent::StoreFailed,      SyncEvent::WentOffline,
    SyncEvent::WentOnline,    SyncEvent::Stopped,
};

/// Returns the phase that follows \p phase after \p event, or \p phase itself if the event does not apply.
///
/// See resources/docs/architecture.md for a diagram.
SyncPhase nextPhase(SyncPhase phase, SyncEvent event);

/// Returns the number of concurrent push requests that \p phase allows.
int maxRequestsInFlight(SyncPhase phase);

QLatin1StringView name(SyncPhase phase);

} // namespace daybook
