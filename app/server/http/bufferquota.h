#pragma once

#include <QHash>
#include <QString>

#include <memory>
#include <mutex>

namespace daybook::server {

/// Limits the number of concurrent large buffers. One client address may hold at most half of the slots,
/// rounded up.
///
/// Thread-safe. Must outlive all acquired slots.
class BufferQuota
{
public:
    explicit BufferQuota(std::size_t slotCount) : m_free(slotCount) {}

    /// Returns a handle that holds a slot until it is destroyed, or null if \p address cannot have another
    /// slot.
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
