#pragma once

#include <QByteArray>
#include <QHash>

#include <atomic>
#include <deque>
#include <mutex>
#include <optional>

namespace daybook {

/// Lets the works of one lane go one after the other, in the order they came, so that a crowd of them takes
/// one thread and not all. Those without a lane go at once. **Thread:** any.
template<typename Work>
class Lanes
{
public:
    /// Empty: it has to wait, and leave() gives it to whoever is before it.
    std::optional<Work> enter(Work work)
    {
        if (work.lane.isEmpty())
            return work;
        const std::lock_guard lock(m_mutex);
        const auto before = m_waiting.find(work.lane);
        if (before == m_waiting.end()) {
            m_waiting.insert(work.lane, {});
            return work;
        }
        before->push_back(std::move(work));
        ++m_count;
        return std::nullopt;
    }

    /// When one of the lane has ended: the next of them.
    std::optional<Work> leave(const QByteArray &lane)
    {
        const std::lock_guard lock(m_mutex);
        const auto waiting = m_waiting.find(lane);
        if (waiting == m_waiting.end())
            return std::nullopt;
        if (waiting->empty()) {
            m_waiting.erase(waiting);
            return std::nullopt;
        }
        Work next = std::move(waiting->front());
        waiting->pop_front();
        --m_count;
        return next;
    }

    std::size_t size() const { return m_count; }

private:
    std::mutex m_mutex;
    QHash<QByteArray, std::deque<Work>> m_waiting; ///< by lane, as long as one is under way
    std::atomic<std::size_t> m_count = 0;
};

} // namespace daybook
