#pragma once

#include "sync/network/abstracttimer.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace daybook {

/// A timer that fires only when the test calls fire(). Aborts the test if it detects a busy loop.
class FakeTimer final : public AbstractTimer
{
public:
    void setCallback(std::function<void()> handler) override { m_handler = std::move(handler); }
    void start(Milliseconds delay) override
    {
        m_remainingTime = delay;
        m_zeroDelayCount = delay > Milliseconds(0) ? 0 : m_zeroDelayCount + 1;
        if (m_zeroDelayCount > maxZeroDelays)
            qFatal("Busy loop: the timer is repeatedly started with a zero delay.");
    }
    void stop() override { m_remainingTime.reset(); }

    /// Returns the time until the timeout, or std::nullopt if the timer is not running.
    std::optional<Milliseconds> remainingTime() const { return m_remainingTime; }
    int timeoutCount() const { return m_timeoutCount; }
    /// Reduces the remaining time by \p duration without firing the timer.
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
    int m_zeroDelayCount = 0; ///< Consecutive starts with a zero delay.
};

} // namespace daybook
