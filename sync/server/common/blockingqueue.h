#pragma once

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <vector>

namespace daybook::server {

/// A thread-safe FIFO queue. Items pushed before close() can still be taken after it.
template<typename T>
class BlockingQueue
{
public:
    /// Appends \p item. Returns it instead if the queue is closed.
    std::optional<T> push(T item)
    {
        {
            const std::lock_guard lock(m_mutex);
            if (m_closed)
                return item;
            m_items.push_back(std::move(item));
        }
        m_notEmptyOrClosed.notify_one();
        return std::nullopt;
    }

    /// Blocks until items are available, then removes and returns up to \p maxCount. Returns an empty list if
    /// the queue is closed and empty.
    std::vector<T> take(std::size_t maxCount)
    {
        std::unique_lock lock(m_mutex);
        m_notEmptyOrClosed.wait(lock, [this] { return m_closed || !m_items.empty(); });
        const auto count = static_cast<std::ptrdiff_t>(std::min(maxCount, m_items.size()));
        const auto end = m_items.begin() + count;
        std::vector<T> taken(std::move_iterator(m_items.begin()), std::move_iterator(end));
        m_items.erase(m_items.begin(), end);
        return taken;
    }

    std::size_t size() const
    {
        const std::lock_guard lock(m_mutex);
        return m_items.size();
    }

    void close()
    {
        {
            const std::lock_guard lock(m_mutex);
            m_closed = true;
        }
        m_notEmptyOrClosed.notify_all();
    }

private:
    mutable std::mutex m_mutex;
    std::condition_variable m_notEmptyOrClosed;
    std::deque<T> m_items;
    bool m_closed = false;
};

} // namespace daybook::server
