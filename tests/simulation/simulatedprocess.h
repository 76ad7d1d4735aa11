#pragma once

#include "sync/internal/testhooks/failpoint.h"
#include "sync/network/abstracttimer.h"
#include "tests/simulation/scheduler.h"

#include <memory>
#include <optional>

namespace daybook {

/// Thrown at a failpoint to abandon the current work, as if the process had been killed.
struct SimulatedCrash
{
    Failpoint point;
};

/// A simulated process. All of its code executes through run(), so that it can be suspended, resumed and
/// killed.
class SimulatedProcess
{
public:
    QString leaseOwner; ///< The leases of this process have this name after the installation ID.

    bool isAlive() const { return m_isAlive; }
    bool isSuspended() const { return m_isSuspended; }
    void kill() { m_isAlive = false; }
    void suspend() { m_isSuspended = true; }
    void resume()
    {
        m_isSuspended = false;
        for (const Scheduler::Event &event : std::exchange(m_deferredEvents, {}))
            run(event);
    }

    /// Executes \p event now, or on resume() if the process is suspended. Does nothing if the process is
    /// dead. A SimulatedCrash kills the process.
    void run(const Scheduler::Event &event)
    {
        if (!m_isAlive)
            return;
        if (m_isSuspended) {
            m_deferredEvents.push_back(event);
            return;
        }
        try {
            event();
        } catch (const SimulatedCrash &crash) {
            m_crashedAt = crash.point;
            m_isAlive = false;
        }
    }

    /// Returns the failpoint at which the process crashed, if any.
    const std::optional<Failpoint> &crashedAt() const { return m_crashedAt; }

private:
    bool m_isAlive = true;
    bool m_isSuspended = false;
    std::optional<Failpoint> m_crashedAt;
    std::vector<Scheduler::Event> m_deferredEvents;
};

/// A timer that runs in virtual time and fires in a SimulatedProcess.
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
    std::shared_ptr<bool> m_pending; ///< Non-null while a timeout is scheduled.
};

} // namespace daybook
