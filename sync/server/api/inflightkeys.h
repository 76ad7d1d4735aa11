#pragma once

#include <QByteArrayList>
#include <QSet>

#include <mutex>

namespace daybook::server {

/// The keys of the operations that the writer has been given and that are not answered yet. **Thread:** any.
class InFlightKeys
{
public:
    /// Returns those that were not running yet.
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
