#include "sync/worker/adaptivelimit.h"

#include <algorithm>

namespace daybook {

namespace {

/// A quarter of the time that the server allows for receiving a request.
constexpr Milliseconds fastRequestDuration{2500};
/// An increase that fails wastes all parallel requests, so it must be rare.
constexpr int slowRequestsPerIncrease = 100;

} // namespace

void AdaptiveLimit::recordFailure(qsizetype size)
{
    m_value = static_cast<int>(std::clamp<qsizetype>(size / 2, 1, m_value));
    m_fullRequestCount = 0;
}

void AdaptiveLimit::recordSuccess(qsizetype size, Milliseconds elapsed)
{
    if (size < m_value || (elapsed > fastRequestDuration && ++m_fullRequestCount < slowRequestsPerIncrease))
        return;
    m_value = std::min(2 * m_value, m_maximum);
    m_fullRequestCount = 0;
}

} // namespace daybook
