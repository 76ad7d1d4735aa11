#pragma once

#include "sync/client/retry/abstracttimer.h"
#include "sync/testhooks/failpoint.h"
#include "tests/simulation/scheduler.h"

#include <memory>
#include <optional>

namespace daybook {

/// Thrown at a crash point; whatever it passes is what a killed process leaves undone.
struct SimulatedCrash
{
    Failpoint point;
};

/// A program of a simulated computer. Everything that happens in it goes through run(), so that it can be
/// stopped, continued and killed.
class SimulatedProcess
{
public:
    bool isAlive() const { return m_alive; }
    bool isStopped() const { return m_stopped; }
    void kill() { m_alive = false; }
    void stop() { m_stopped = true; }
    void resume()
    {
        m_stopped = false;
        for (const Scheduler::Event &event : std::exchange(m_deferredEvents, {}))
            run(event);
    }

    /// Later where it is stopped, never where it is dead. A crash within kills it.
    void run(const Scheduler::Event &event)
    {
        if (!m_alive)
            return;
        if (m_stopped) {
            m_deferredEvents.push_back(event);
            return;
        }
        try {
            event();
        } catch (const SimulatedCrash &crash) {
            m_crashedAt = crash.point;
            m_alive = false;
        }
    }

    /// Where it crashed by itself.
    const std::optional<Failpoint> &crashedAt() const { return m_crashedAt; }

private:
    bool m_alive = true;
    bool m_stopped = false;
    std::optional<Failpoint> m_crashedAt;
    std::vector<Scheduler::Event> m_deferredEvents;
};

/// A timer of a process.
class SimulatedTimer final : public AbstractTimer
{
public:
    SimulatedTimer(Scheduler &scheduler, std::shared_ptr<SimulatedProcess> process)
        : m_scheduler(scheduler),
          m_process(std::move(process))
    {
    }
    ~SimulatedTimer() override { stop(); }

    void setCallback(std::function<void()> handler) override { m_handler = std::move(handler); }
    void start(Milliseconds delay) override
    {
        stop();
        m_pending = std::make_shared<bool>(true);
        m_scheduler.postDelayed(delay, [this, pending = std::weak_ptr(m_pending), process = m_process] {
            process->run([this, pending] {
                if (!pending.expired()) {
                    m_pending.reset();
                    m_handler();
                }
            });
        });
    }
    void stop() override { m_pending.reset(); }

private:
    Scheduler &m_scheduler;
    std::shared_ptr<SimulatedProcess> m_process;
    std::function<void()> m_handler;
    std::shared_ptr<bool> m_pending; ///< alive while a call-back is due
};

} // namespace daybook
