#pragma once

#include "sync/client/network/fault.h"
#include "sync/client/network/transport.h"

namespace daybook {

// What a client sees of faults: each as the real network reports it.

/// Whether this server, or a gateway before it, has a refusal with that status.
bool canInjectStatus(int status);
/// That refusal, for a fault of kind Status.
TransportReply injectedErrorReply(const Fault &fault);
/// The sign-in page of some network, with 200.
TransportReply captivePortalReply();
/// The connection was lost before anything of the reply came.
TransportReply lostReply();
/// The connection was lost in the middle of \p whole.
TransportReply truncatedReply(const TransportReply &complete);

} // namespace daybook
