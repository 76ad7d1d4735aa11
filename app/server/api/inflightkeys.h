#pragma once

#include <QByteArrayList>
#include <QSet>

#include <mutex>

namespace daybook::server {

/// The idempotency keys of the operations that are queued or executing in this process. Thread-safe.
class InFlightKeys
{
public:
    /// Adds \p keys and returns the keys that were not in the set before.
    QByteArrayList add(const QByteArrayList &keys)
    {
        const std::lock_guard lock(m_mutex);
        QByteArrayList added;
        for (const QByteArray &key : keys) {
            const qsizetype oldSize = m_keys.size();
            m_keys.insert(key);
            if (m_keys.size() > oldSize)
                added.append(key);
        }
        return added;
    }

    void remove(const QByteArrayList &keys)
    {
        const std::lock_guard lock(m_mutex);
        for (const QByteArray &key : keys)
            m_keys.remove(key);
    }

private:
    std::mutex m_mutex;
    QSet<QByteArray> m_keys;
};

} // namespace daybook::server
