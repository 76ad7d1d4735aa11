#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <thread>

namespace daybook {

/// Calls back when a time has passed, on a thread of its own: what is called must not take long. **Thread:**
/// any. **Ends:** after stop() nothing is called any more.
class Timer
{
public:
    Timer();

    void after(std::chrono::milliseconds delay, std::function<void()> callBack);
    void stop();

private:
    using Clock = std::chrono::steady_clock;

    void run(const std::stop_token &stopped);

    std::mutex m_mutex;
    std::multimap<Clock::time_point, std::function<void()>> m_waiting;
    std::condition_variable_any m_earlier; ///< something is due before all that was
    std::jthread m_thread;
};

} // namespace daybook
