#pragma once

#include "sync/account/tokenprovider.h"
#include "sync/core/account/servicestatus.h"
#include "sync/worker/requestoutcome.h"
#include "sync/worker/syncphase.h"

namespace daybook {

/// Derives the connection status and the last error from the most recent responses.
class ConnectionMonitor
{
public:
    /// Specifies whether a request sent operations or read the change feed.
    enum class Direction { Push, Pull };

    /// Records a completed request, which must have at least one response.
    ///
    /// Any error replaces the last error. A successful pull does not clear the error of a push.
    void recordOutcome(const RequestOutcome &outcome, Instant now, Direction direction);
    /// Records a token refresh that failed because of the network or the server. Ignores other results.
    void recordTokenResult(const TokenResult &result);
    /// Records that the queue is empty. Updates the last sync time if the server has responded since the
    /// previous call.
    void recordEmptyQueue(Instant now);

    /// Returns the status for \p phase. SyncWorker fills in the members that describe its own activity.
    ServiceStatus status(SyncPhase phase) const;

private:
    ServiceStatus m_status;
    bool m_hasResponseSinceEmptyQueue = false;
    bool m_isPushError = false; ///< the last error in m_status came from a push
};

} // namespace daybook
