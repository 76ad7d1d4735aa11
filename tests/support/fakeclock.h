#pragma once

#include "sync/core/clock.h"

#include <atomic>

namespace daybook {

/// A clock that advances only when the test calls advance() or setNow(). Thread-safe.
class FakeClock final : public Clock
{
public:
    Instant now() const override { return fromEpochMilliseconds(m_now); }
    Milliseconds steady() const override { return Milliseconds(m_steady); }

    /// Sets the wall clock to \p now, which may be in the past. The steady clock does not change.
    void setNow(Instant now) { m_now = toEpochMilliseconds(now); }
    /// Advances both the wall clock and the steady clock by \p duration.
    void advance(Milliseconds duration)
    {
        m_now += duration.count();
        m_steady += duration.count();
    }

private:
    std::atomic<qint64> m_now = 1'768'291'200'000; // 2026-01-13T08:00:00Z
    std::atomic<qint64> m_steady = 0;
};

} // namespace daybook
