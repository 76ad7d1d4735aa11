#pragma once

#include <QHash>
#include <QString>

#include <memory>
#include <mutex>

namespace daybook {

/// Places for what takes much memory, for all addresses together. One alone gets half of them, so that others
/// find one whatever it does. **Thread:** any. **Owner:** outlives whoever holds a place.
class SharedRoom
{
public:
    explicit SharedRoom(std::size_t places) : m_free(places) {}

    /// Keeps the place until it is destroyed; null where there is none.
    std::shared_ptr<SharedRoom> take(const QString &address)
    {
        const std::lock_guard lock(m_mutex);
        if (m_taken.value(address) >= m_free)
            return nullptr;
        --m_free;
        ++m_taken[address];
        return {this, [address](SharedRoom *room) { room->giveBack(address); }};
    }

private:
    void giveBack(const QString &address)
    {
        const std::lock_guard lock(m_mutex);
        ++m_free;
        if (--m_taken[address] == 0)
            m_taken.remove(address);
    }

    std::mutex m_mutex;
    std::size_t m_free;
    QHash<QString, std::size_t> m_taken;
};

} // namespace daybook
