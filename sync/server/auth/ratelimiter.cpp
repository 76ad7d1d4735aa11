#include "sync/server/auth/ratelimiter.h"

#include <algorithm>

namespace daybook::server {

std::chrono::seconds RateLimiter::tryAcquire(const QByteArray &key, Milliseconds now)
{
    const std::lock_guard lock(m_mutex);
    evictIdleKeys(now);
    std::chrono::microseconds &refilledAt = m_refilledAt[key];
    const std::chrono::microseconds next = std::max<std::chrono::microseconds>(refilledAt, now) + m_interval;
    const std::chrono::microseconds delay = next - now - m_burst * m_interval;
    if (delay > std::chrono::microseconds::zero())
        return std::chrono::ceil<std::chrono::seconds>(delay);
    refilledAt = next;
    return {};
}

void RateLimiter::reset(const QByteArray &key)
{
    const std::lock_guard lock(m_mutex);
    m_refilledAt.erase(key);
}

void RateLimiter::evictIdleKeys(Milliseconds now)
{
    if (m_refilledAt.size() < m_evictionThreshold)
        return;
    std::erase_if(m_refilledAt, [now](const auto &bucket) { return bucket.second <= now; });
    m_evictionThreshold = std::max<std::size_t>(1024, 2 * m_refilledAt.size());
}

} // namespace daybook::server
