#pragma once

#include "tests/support/fakeclock.h"

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace daybook {

/// An event queue in virtual time. Events with the same due time run in the order of posting, which keeps a
/// run deterministic.
class Scheduler
{
public:
    using Event = std::function<void()>;

    Milliseconds now() const { return m_now; }
    /// Advances \p clock along with the virtual time. The clock keeps its own offset.
    void attachClock(FakeClock &clock) { m_clocks.push_back(&clock); }

    void postDelayed(Milliseconds delay, Event event)
    {
        m_events.emplace(std::pair(m_now + std::max(delay, Milliseconds(0)), m_sequence++), std::move(event));
    }

    /// Runs the next event that is due by \p end. If there is no such event, advances to \p end and returns
    /// false.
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
