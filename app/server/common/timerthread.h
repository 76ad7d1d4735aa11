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

/// Sleeps for \p duration, or until a stop is requested.
void interruptibleSleep(std::chrono::steady_clock::duration duration, const std::stop_token &stopToken);
/// Sleeps three times as long as the batch that began at \p startedAt, so that other processes can acquire
/// the write lock.
void pauseBetweenBatches(std::chrono::steady_clock::time_point startedAt,
                         const std::stop_token &stopToken = {});

} // namespace daybook::server
