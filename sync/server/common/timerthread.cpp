#include "sync/server/common/timerthread.h"

namespace daybook {

Timer::Timer() : m_thread([this](const std::stop_token &stopped) { run(stopped); }) {}

void Timer::after(std::chrono::milliseconds delay, std::function<void()> callBack)
{
    const std::lock_guard lock(m_mutex);
    const auto added = m_waiting.emplace(Clock::now() + delay, std::move(callBack));
    if (added == m_waiting.begin())
        m_earlier.notify_one();
}

void Timer::stop()
{
    m_thread.request_stop();
    m_thread.join();
}

void Timer::run(const std::stop_token &stopped)
{
    std::unique_lock lock(m_mutex);
    while (!stopped.stop_requested()) {
        if (m_waiting.empty()) {
            m_earlier.wait(lock, stopped, [this] { return !m_waiting.empty(); });
            continue;
        }
        const Clock::time_point next = m_waiting.begin()->first;
        if (Clock::now() < next) {
            m_earlier.wait_until(lock, stopped, next, [&] { return m_waiting.begin()->first < next; });
            continue;
        }
        const auto due = m_waiting.extract(m_waiting.begin());
        lock.unlock();
        due.mapped()();
        lock.lock();
    }
}

} // namespace daybook
