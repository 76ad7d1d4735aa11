#pragma once

#include "sync/core/inspection/fault.h"
#include "sync/network/transport.h"

namespace daybook {

// These functions build the replies that NetworkTransport would produce for real network faults.

/// Returns a server or gateway error response for \p fault, which must be of kind Status.
TransportReply injectedErrorReply(const Fault &fault);
/// Returns the HTML sign-in page of a captive portal, with status 200.
TransportReply captivePortalReply();
/// Returns the reply for a connection that could not be established.
TransportReply notConnectedReply();
/// Returns the reply for a connection that closed before any response arrived.
TransportReply lostReply();
/// Returns the reply for a connection that closed in the middle of the response \p complete.
TransportReply truncatedReply(const TransportReply &complete);

} // namespace daybook
