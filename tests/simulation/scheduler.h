#pragma once

#include "tests/support/fakeclock.h"

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace daybook {

/// What is going to happen, in virtual time. Two things at one moment happen in the order in which they were
/// planned, so that a run depends on nothing but its seed.
class Schedule
{
public:
    using Event = std::function<void()>;

    Milliseconds now() const { return m_now; }
    /// \p clock goes along from now on; what it shows is its own matter.
    void drive(FakeClock &clock) { m_clocks.push_back(&clock); }

    void after(Milliseconds delay, Event event)
    {
        m_events.emplace(std::pair(m_now + std::max(delay, Milliseconds(0)), m_planned++), std::move(event));
    }

    /// Lets the next thing happen that is due by \p end. False: there is none, and it is \p end now.
    bool runNext(Milliseconds end)
    {
        if (m_events.empty() || m_events.begin()->first.first > end) {
            pass(end - m_now);
            return false;
        }
        auto next = m_events.extract(m_events.begin());
        pass(next.key().first - m_now);
        next.mapped()();
        return true;
    }

    void run(Milliseconds length)
    {
        for (const Milliseconds end = m_now + length; runNext(end);) {
        }
    }

private:
    void pass(Milliseconds time)
    {
        m_now += time;
        for (FakeClock *clock : m_clocks)
            clock->advance(time);
    }

    Milliseconds m_now{};
    quint64 m_planned = 0;
    std::map<std::pair<Milliseconds, quint64>, Event> m_events;
    std::vector<FakeClock *> m_clocks;
};

} // namespace daybook
