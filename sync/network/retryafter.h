#pragma once

#include "sync/network/transport.h"

#include <optional>

namespace daybook {

constexpr Milliseconds maximumRetryAfter = std::chrono::hours(24);

/// Returns the delay in the Retry-After header (RFC 9110, section 10.2.3), limited to the range from 0 to
/// maximumRetryAfter, or no value if the header is missing or invalid.
///
/// A date is measured against the Date header, so that the local clock does not matter. \p now is the
/// fallback if there is no Date header.
std::optional<Milliseconds> retryAfter(const TransportReply &reply, Instant now);

} // namespace daybook
