#pragma once

#include "sync/client/retry/abstracttimer.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace daybook {

/// A wake-up that comes when the test says so.
class FakeWakeup final : public Wakeup
{
public:
    void onWake(std::function<void()> handler) override { m_handler = std::move(handler); }
    void schedule(Milliseconds delay) override
    {
        m_pending = delay;
        m_atOnce = delay > Milliseconds(0) ? 0 : m_atOnce + 1;
        if (m_atOnce > mostAtOnce)
            qFatal("a busy loop: woken again and again, and no time passes");
    }
    void cancel() override { m_pending.reset(); }

    /// The delay asked for; empty when nothing is scheduled.
    std::optional<Milliseconds> pending() const { return m_pending; }
    int fired() const { return m_fired; }
    /// Time passes before it is due.
    void letPass(Milliseconds time)
    {
        if (m_pending)
            m_pending = std::max(*m_pending - time, Milliseconds(0));
    }
    void fire()
    {
        m_pending.reset();
        ++m_fired;
        m_handler();
    }

private:
    static constexpr int mostAtOnce = 10'000;

    std::function<void()> m_handler;
    std::optional<Milliseconds> m_pending;
    int m_fired = 0;
    int m_atOnce = 0; ///< scheduled in a row without a delay
};

} // namespace daybook
