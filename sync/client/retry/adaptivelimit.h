#pragma once

#include "sync/core/clock.h"

namespace daybook {

/// Adapts the number of items per request to the speed of the connection.
class AdaptiveLimit
{
public:
    /// The duration that a request should not exceed. The server allows twice as long to receive a request.
    static constexpr Milliseconds timeBudget = std::chrono::seconds(5);

    /// Constructs a limit that starts at \p maximum.
    explicit AdaptiveLimit(int maximum) : m_maximum(maximum), m_value(maximum) {}

    int value() const { return m_value; } ///< from 1 to the maximum

    /// Lowers the limit to half of \p size, the size of a request that timed out or was too large.
    void recordFailure(qsizetype size);
    /// Records that a request of \p size items took \p elapsed. If this exceeds timeBudget, the limit falls
    /// in proportion. If a request of twice the limit would still have met timeBudget, the limit doubles.
    void recordSuccess(qsizetype size, Milliseconds elapsed);

private:
    void lowerTo(qint64 size);

    int m_maximum;
    int m_value;
};

} // namespace daybook
