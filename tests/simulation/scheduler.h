#pragma once

#include "tests/support/fakeclock.h"

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace daybook {

/// What is going to happen, in virtual time. Two things at one moment happen in the order in which they were
/// planned, so that a run depends on nothing but its seed.
class Scheduler
{
public:
    using Event = std::function<void()>;

    Milliseconds now() const { return m_now; }
    /// \p clock goes along from now on; what it shows is its own matter.
    void attachClock(FakeClock &clock) { m_clocks.push_back(&clock); }

    void postDelayed(Milliseconds delay, Event event)
    {
        m_events.emplace(std::pair(m_now + std::max(delay, Milliseconds(0)), m_sequence++), std::move(event));
    }

    /// Lets the next thing happen that is due by \p end. False: there is none, and it is \p end now.
    bool runNext(Milliseconds end)
    {
        if (m_events.empty() || m_events.begin()->first.first > end) {
            advance(end - m_now);
            return false;
        }
        auto next = m_events.extract(m_events.begin());
        advance(next.key().first - m_now);
        next.mapped()();
        return true;
    }

    void runFor(Milliseconds duration)
    {
        for (const Milliseconds end = m_now + duration; runNext(end);) {
        }
    }

private:
    void advance(Milliseconds duration)
    {
        m_now += duration;
        for (FakeClock *clock : m_clocks)
            clock->advance(duration);
    }

    Milliseconds m_now{};
    quint64 m_sequence = 0;
    std::map<std::pair<Milliseconds, quint64>, Event> m_events;
    std::vector<FakeClock *> m_clocks;
};

} // namespace daybook
