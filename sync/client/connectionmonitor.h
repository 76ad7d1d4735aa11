#pragma once

#include "sync/client/auth/tokenprovider.h"
#include "sync/client/retry/responseclassifier.h"
#include "sync/client/servicestatus.h"
#include "sync/client/syncphase.h"

namespace daybook {

/// How it stands with the server, as the latest exchanges showed it. Knows no clock; what time it is, is
/// handed in.
class ServerContact
{
public:
    enum class About { Operations, Changes };

    /// An exchange ended. Whether this server answered it. What was wrong with an operation is told until the
    /// next one goes well, however well reading does.
    bool note(const Verdict &verdict, const TransportReply &reply, Instant sentAt, Instant now,
              About about = About::Operations);
    void note(const SessionAnswer &answer);
    /// Nothing waits or is under way any more: all is synced, provided the server has answered since.
    void noteEmptyQueue(Instant now);

    /// Without what the worker itself is about to do.
    SyncFacts facts(SyncPhase phase) const;

private:
    SyncFacts m_facts;
    bool m_answeredSinceEmpty = false;
    bool m_isOperationsError = false; ///< what m_facts tells of an error
};

} // namespace daybook
