#pragma once

#include "sync/client/network/transport.h"

#include <optional>

namespace daybook {

/// An HTTP date in any of the three forms of RFC 9110, 5.6.7. \p now settles the century of a two-digit year.
std::optional<Instant> fromHttpDate(const QByteArray &text, Instant now);

/// How far the clock of whoever replied is ahead of the one here, by the reply's Date. That has whole seconds
/// only, and when on its way it was written is not known: exact to half a second and half the time the
/// exchange took. Empty where there is no Date.
std::optional<Milliseconds> clockOffset(const TransportReply &reply, Instant sentAt, Instant receivedAt);

} // namespace daybook
