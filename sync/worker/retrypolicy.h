#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"

#include <optional>

namespace daybook {

// Backoff functions. Jitter prevents clients that failed together from retrying together.

/// Returns the backoff of an operation after \p failedAttempts (1 or more), with full jitter.
///
/// The result is uniformly distributed between 0 and a limit that starts at 1 s and doubles up to 1 hour.
Milliseconds operationBackoff(int failedAttempts, Random &random);

/// Returns the delay before the next probe after \p step (1 or more) consecutive failures, with equal jitter.
///
/// The result is between 50% and 100% of a limit that starts at 1 s and doubles up to 5 minutes.
Milliseconds probeBackoff(int step, Random &random);

/// Returns \p retryAfter plus up to 10% of jitter.
Milliseconds retryAfterWithJitter(Milliseconds retryAfter, Random &random);

/// Returns how long to pause a throttled account: \p retryAfter with jitter if the response has that header,
/// otherwise the probe backoff that follows \p probeStep.
Milliseconds throttleBackoff(std::optional<Milliseconds> retryAfter, int probeStep, Random &random);

} // namespace daybook
