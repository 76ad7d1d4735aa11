#include "sync/worker/retrypolicy.h"

#include <algorithm>

namespace daybook {

namespace {

using std::chrono::seconds;

constexpr Milliseconds initialBackoff = seconds(1);
constexpr Milliseconds maxOperationBackoff = std::chrono::hours(1);
constexpr Milliseconds maxProbeBackoff = seconds(300);
constexpr int retryAfterJitterDivisor = 10;

/// Returns 1 s for step 1 and doubles with each further step, up to \p max.
Milliseconds exponentialBackoff(int step, Milliseconds max)
{
    // 20 doublings exceed every maximum and do not overflow.
    const int doublings = std::clamp(step - 1, 0, 20);
    return std::min(initialBackoff * (1 << doublings), max);
}

Milliseconds randomDurationUpTo(Milliseconds max, Random &random)
{
    return Milliseconds(
        static_cast<Milliseconds::rep>(random.nextDouble() * static_cast<double>(max.count() + 1)));
}

} // namespace

Milliseconds operationBackoff(int failedAttempts, Random &random)
{
    return randomDurationUpTo(exponentialBackoff(failedAttempts, maxOperationBackoff), random);
}

Milliseconds probeBackoff(int step, Random &random)
{
    const Milliseconds half = exponentialBackoff(step, maxProbeBackoff) / 2;
    return half + randomDurationUpTo(half, random);
}

Milliseconds retryAfterWithJitter(Milliseconds retryAfter, Random &random)
{
    return retryAfter + randomDurationUpTo(retryAfter / retryAfterJitterDivisor, random);
}

Milliseconds throttleBackoff(std::optional<Milliseconds> retryAfter, int probeStep, Random &random)
{
    return retryAfter ? retryAfterWithJitter(*retryAfter, random) : probeBackoff(probeStep + 1, random);
}

} // namespace daybook
