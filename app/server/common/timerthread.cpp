#include "app/server/common/timerthread.h"

namespace daybook::server {

TimerThread::TimerThread() : m_thread([this](const std::stop_token &stopToken) { run(stopToken); }) {}

void TimerThread::schedule(std::chrono::milliseconds delay, std::function<void()> callback)
{
    const std::lock_guard lock(m_mutex);
    const auto added = m_scheduled.emplace(Clock::now() + delay, std::move(callback));
    if (added == m_scheduled.begin())
        m_deadlineChanged.notify_one();
}

void TimerThread::stop()
{
    m_thread.request_stop();
    m_thread.join();
}

void TimerThread::run(const std::stop_token &stopToken)
{
    std::unique_lock lock(m_mutex);
    while (!stopToken.stop_requested()) {
        if (m_scheduled.empty()) {
            m_deadlineChanged.wait(lock, stopToken, [this] { return !m_scheduled.empty(); });
            continue;
        }
        const Clock::time_point next = m_scheduled.begin()->first;
        if (Clock::now() < next) {
            m_deadlineChanged.wait_until(lock, stopToken, next,
                                         [&] { return m_scheduled.begin()->first < next; });
            continue;
        }
        const auto due = m_scheduled.extract(m_scheduled.begin());
        lock.unlock();
        due.mapped()();
        lock.lock();
    }
}

void interruptibleSleep(std::chrono::steady_clock::duration duration, const std::stop_token &stopToken)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any condition;
    condition.wait_for(lock, stopToken, duration, [] { return false; });
}

void pauseBetweenBatches(std::chrono::steady_clock::time_point startedAt, const std::stop_token &stopToken)
{
    constexpr int pauseFactor = 3;
    interruptibleSleep(pauseFactor * (std::chrono::steady_clock::now() - startedAt), stopToken);
}

} // namespace daybook::server
