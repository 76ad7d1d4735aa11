#pragma once

#include <QHash>
#include <QString>

#include <memory>
#include <mutex>

namespace daybook::server {

/// Places for what takes much memory, for all addresses together. One alone gets half of them, so that others
/// find one whatever it does. **Thread:** any. **Owner:** outlives whoever holds a place.
class BufferQuota
{
public:
    explicit BufferQuota(std::size_t slotCount) : m_free(slotCount) {}

    /// Keeps the place until it is destroyed; null where there is none.
    std::shared_ptr<BufferQuota> acquire(const QString &address)
    {
        const std::lock_guard lock(m_mutex);
        if (m_usedByAddress.value(address) >= m_free)
            return nullptr;
        --m_free;
        ++m_usedByAddress[address];
        return {this, [address](BufferQuota *quota) { quota->release(address); }};
    }

private:
    void release(const QString &address)
    {
        const std::lock_guard lock(m_mutex);
        ++m_free;
        if (--m_usedByAddress[address] == 0)
            m_usedByAddress.remove(address);
    }

    std::mutex m_mutex;
    std::size_t m_free;
    QHash<QString, std::size_t> m_usedByAddress;
};

} // namespace daybook::server
