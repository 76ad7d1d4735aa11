#pragma once

#include "sync/client/retry/abstracttimer.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace daybook {

/// A wake-up that comes when the test says so.
class FakeTimer final : public AbstractTimer
{
public:
    void setCallback(std::function<void()> handler) override { m_handler = std::move(handler); }
    void start(Milliseconds delay) override
    {
        m_remainingTime = delay;
        m_zeroDelayCount = delay > Milliseconds(0) ? 0 : m_zeroDelayCount + 1;
        if (m_zeroDelayCount > maxZeroDelays)
            qFatal("a busy loop: woken again and again, and no time passes");
    }
    void stop() override { m_remainingTime.reset(); }

    /// The delay asked for; empty when nothing is scheduled.
    std::optional<Milliseconds> remainingTime() const { return m_remainingTime; }
    int timeoutCount() const { return m_timeoutCount; }
    /// Time passes before it is due.
    void advance(Milliseconds duration)
    {
        if (m_remainingTime)
            m_remainingTime = std::max(*m_remainingTime - duration, Milliseconds(0));
    }
    void fire()
    {
        m_remainingTime.reset();
        ++m_timeoutCount;
        m_handler();
    }

private:
    static constexpr int maxZeroDelays = 10'000;

    std::function<void()> m_handler;
    std::optional<Milliseconds> m_remainingTime;
    int m_timeoutCount = 0;
    int m_zeroDelayCount = 0; ///< scheduled in a row without a delay
};

} // namespace daybook
