#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <thread>

namespace daybook::server {

/// Calls back when a time has passed, on a thread of its own: what is called must not take long. **Thread:**
/// any. **Ends:** after stop() nothing is called any more.
class TimerThread
{
public:
    TimerThread();

    void schedule(std::chrono::milliseconds delay, std::function<void()> callback);
    void stop();

private:
    using Clock = std::chrono::steady_clock;

    void run(const std::stop_token &stopToken);

    std::mutex m_mutex;
    std::multimap<Clock::time_point, std::function<void()>> m_scheduled;
    std::condition_variable_any m_deadlineChanged; ///< something is due before all that was
    std::jthread m_thread;
};

} // namespace daybook::server
