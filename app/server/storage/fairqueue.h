#pragma once

#include <QByteArrayList>
#include <QHash>

#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <vector>

namespace daybook::server {

/// A blocking queue that serves the `serialKey` values of its tasks in round-robin order. Thread-safe.
///
/// A thread that takes a task holds its key until release(). Tasks with the same key therefore occupy at most
/// one thread, and run in arrival order. Tasks with an empty key are independent.
template<typename Task>
class FairQueue
{
public:
    /// Appends \p task. Returns it instead if the queue is closed.
    std::optional<Task> push(Task task)
    {
        const std::lock_guard lock(m_mutex);
        if (m_isClosed)
            return task;
        append(std::move(task));
        return std::nullopt;
    }

    /// Appends \p task even if the queue is closed. The calling thread must call take() again.
    void requeue(Task task)
    {
        const std::lock_guard lock(m_mutex);
        append(std::move(task));
    }

    /// Blocks until tasks are ready, then removes up to \p maxCount and adds their keys to \p heldKeys.
    /// Returns an empty list if the queue is closed and no task is ready.
    std::vector<Task> take(std::size_t maxCount, QByteArrayList &heldKeys)
    {
        std::unique_lock lock(m_mutex);
        m_readyOrClosed.wait(lock, [this] { return m_isClosed || !m_ready.empty(); });
        std::vector<Task> tasks;
        while (!m_ready.empty() && tasks.size() < maxCount) {
            tasks.push_back(takeFirst(m_ready));
            if (!tasks.back().serialKey.isEmpty())
                heldKeys.append(tasks.back().serialKey);
        }
        return tasks;
    }

    /// Removes and returns the next task, if any, for each of \p heldKeys.
    std::vector<Task> takeNext(const QByteArrayList &heldKeys)
    {
        const std::lock_guard lock(m_mutex);
        std::vector<Task> tasks;
        for (const QByteArray &key : heldKeys)
            if (auto &waiting = m_waiting[key]; !waiting.empty())
                tasks.push_back(takeFirst(waiting));
        return tasks;
    }

    /// Adds \p key to \p heldKeys. Returns false instead if the key is held or has queued tasks.
    bool tryAcquire(const QByteArray &key, QByteArrayList &heldKeys)
    {
        const std::lock_guard lock(m_mutex);
        if (m_waiting.contains(key))
            return false;
        m_waiting.insert(key, {});
        heldKeys.append(key);
        return true;
    }

    /// Moves the next task for each of \p heldKeys behind the tasks that are ready.
    void release(const QByteArrayList &heldKeys)
    {
        const std::lock_guard lock(m_mutex);
        for (const QByteArray &key : heldKeys) {
            if (auto &waiting = m_waiting[key]; waiting.empty())
                m_waiting.remove(key);
            else
                appendReady(takeFirst(waiting));
        }
    }

    std::size_t size() const
    {
        const std::lock_guard lock(m_mutex);
        std::size_t count = m_ready.size();
        for (const auto &waiting : m_waiting)
            count += waiting.size();
        return count;
    }

    /// Makes push() fail. Queued tasks can still be taken.
    void close()
    {
        const std::lock_guard lock(m_mutex);
        m_isClosed = true;
        m_readyOrClosed.notify_all();
    }

private:
    static Task takeFirst(std::deque<Task> &tasks)
    {
        Task task = std::move(tasks.front());
        tasks.pop_front();
        return task;
    }

    void append(Task task)
    {
        if (const auto waiting = m_waiting.find(task.serialKey); waiting != m_waiting.end()) {
            waiting->push_back(std::move(task));
            return;
        }
        if (!task.serialKey.isEmpty())
            m_waiting.insert(task.serialKey, {});
        appendReady(std::move(task));
    }

    void appendReady(Task task)
    {
        m_ready.push_back(std::move(task));
        m_readyOrClosed.notify_one();
    }

    mutable std::mutex m_mutex;
    std::condition_variable m_readyOrClosed;
    std::deque<Task> m_ready;
    QHash<QByteArray, std::deque<Task>> m_waiting; ///< has an entry for each key that is held or in m_ready
    bool m_isClosed = false;
};

} // namespace daybook::server
