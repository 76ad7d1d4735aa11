#pragma once

#include <QByteArray>
#include <QHash>

#include <atomic>
#include <deque>
#include <mutex>
#include <optional>

namespace daybook::server {

/// Lets the works of one lane go one after the other, in the order they came, so that a crowd of them takes
/// one thread and not all. Those without a lane go at once. **Thread:** any.
template<typename Work>
class KeyedSerialQueue
{
public:
    /// Empty: it has to wait, and leave() gives it to whoever is before it.
    std::optional<Work> enqueue(Work task)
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

    /// When one of the lane has ended: the next of them.
    std::optional<Work> takeNext(const QByteArray &key)
    {
        const std::lock_guard lock(m_mutex);
        const auto queue = m_queues.find(key);
        if (queue == m_queues.end())
            return std::nullopt;
        if (queue->empty()) {
            m_queues.erase(queue);
            return std::nullopt;
        }
        Work next = std::move(queue->front());
        queue->pop_front();
        --m_count;
        return next;
    }

    std::size_t size() const { return m_count; }

private:
    std::mutex m_mutex;
    QHash<QByteArray, std::deque<Work>> m_queues; ///< by lane, as long as one is under way
    std::atomic<std::size_t> m_count = 0;
};

} // namespace daybook::server
