#pragma once

#include <QByteArray>
#include <QHash>

#include <atomic>
#include <deque>
#include <mutex>
#include <optional>

namespace daybook::server {

/// Runs tasks with the same `serialKey` one at a time, in arrival order, so that they occupy at most one
/// thread. Tasks with an empty key are not serialized. Thread-safe.
template<typename Task>
class KeyedSerialQueue
{
public:
    /// Returns \p task if it can run now. Otherwise queues it for takeNext() and returns nothing.
    std::optional<Task> enqueue(Task task)
    {
        if (task.serialKey.isEmpty())
            return task;
        const std::lock_guard lock(m_mutex);
        const auto queue = m_queues.find(task.serialKey);
        if (queue == m_queues.end()) {
            m_queues.insert(task.serialKey, {});
            return task;
        }
        queue->push_back(std::move(task));
        ++m_count;
        return std::nullopt;
    }

    /// Call when a task with \p key has finished. Removes and returns the next task with that key, if any.
    std::optional<Task> takeNext(const QByteArray &key)
    {
        const std::lock_guard lock(m_mutex);
        const auto queue = m_queues.find(key);
        if (queue == m_queues.end())
            return std::nullopt;
        if (queue->empty()) {
            m_queues.erase(queue);
            return std::nullopt;
        }
        Task next = std::move(queue->front());
        queue->pop_front();
        --m_count;
        return next;
    }

    std::size_t size() const { return m_count; }

private:
    std::mutex m_mutex;
    QHash<QByteArray, std::deque<Task>> m_queues; ///< has an entry for each key with a running task
    std::atomic<std::size_t> m_count = 0;
};

} // namespace daybook::server
