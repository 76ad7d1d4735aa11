#pragma once

#include "sync/client/auth/tokenprovider.h"
#include "sync/client/retry/responseclassifier.h"
#include "sync/client/servicestatus.h"
#include "sync/client/syncphase.h"

namespace daybook {

/// How it stands with the server, as the latest exchanges showed it. Knows no clock; what time it is, is
/// handed in.
class ConnectionMonitor
{
public:
    enum class Direction { Push, Pull };

    /// An exchange ended. Whether this server answered it. What was wrong with an operation is told until the
    /// next one goes well, however well reading does.
    bool recordResponse(const ClassifiedResponse &response, const TransportReply &reply, Instant sentAt,
                        Instant now, Direction direction = Direction::Push);
    void recordTokenResult(const TokenResult &result);
    /// Nothing waits or is under way any more: all is synced, provided the server has answered since.
    void recordEmptyQueue(Instant now);

    /// Without what the worker itself is about to do.
    ServiceStatus status(SyncPhase phase) const;

private:
    ServiceStatus m_status;
    bool m_hasResponseSinceEmptyQueue = false;
    bool m_isPushError = false; ///< what m_facts tells of an error
};

} // namespace daybook
