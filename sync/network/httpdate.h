#pragma once

#include "sync/network/transport.h"

#include <optional>

namespace daybook {

/// Parses an HTTP date in any of the three formats of RFC 9110, section 5.6.7. \p now determines the century
/// of a two-digit year.
std::optional<Instant> fromHttpDate(const QByteArray &text, Instant now);

/// Estimates how far the server's clock is ahead of the local clock, from the Date header of \p reply.
///
/// The error is at most 0.5 s plus half of the round-trip time. Returns no value if there is no valid Date
/// header.
std::optional<Milliseconds> clockOffset(const TransportReply &reply, Instant sentAt, Instant receivedAt);

} // namespace daybook
