#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <thread>

namespace daybook::server {

/// Runs delayed callbacks on a dedicated thread. Callbacks must return quickly. Thread-safe.
class TimerThread
{
public:
    TimerThread();

    void schedule(std::chrono::milliseconds delay, std::function<void()> callback);
    /// Joins the thread. Pending callbacks are never called.
    void stop();

private:
    using Clock = std::chrono::steady_clock;

    void run(const std::stop_token &stopToken);

    std::mutex m_mutex;
    std::multimap<Clock::time_point, std::function<void()>> m_scheduled;
    std::condition_variable_any m_deadlineChanged; ///< signaled when the earliest deadline changes
    std::jthread m_thread;
};

} // namespace daybook::server
