#pragma once

#include "sync/core/clock.h"

namespace daybook {

/// Adapts the number of items per request to the speed of the connection.
///
/// Only a failure lowers the limit. A slow success does not, because its cause may be latency, which smaller
/// requests would multiply.
class AdaptiveLimit
{
public:
    /// Constructs a limit that starts at \p maximum.
    explicit AdaptiveLimit(int maximum) : m_maximum(maximum), m_value(maximum) {}

    int value() const { return m_value; } ///< from 1 to the maximum

    /// Lowers the limit to half of \p size, the size of a request that timed out or was too large.
    void recordFailure(qsizetype size);
    /// Records that a request of \p size items succeeded after \p elapsed. The limit doubles after a full
    /// request that took at most 2.5 seconds, or after 100 slower ones without a failure.
    void recordSuccess(qsizetype size, Milliseconds elapsed);

private:
    int m_maximum;
    int m_value;
    int m_fullRequestCount = 0; ///< since the last failure or increase
};

} // namespace daybook
