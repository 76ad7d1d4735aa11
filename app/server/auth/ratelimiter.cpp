#include "app/server/auth/ratelimiter.h"

#include <algorithm>

namespace daybook::server {

std::chrono::seconds RateLimiter::tryAcquire(const QByteArray &key, Milliseconds now)
{
    const std::lock_guard lock(m_mutex);
    evictIdleKeys(now);
    std::chrono::microseconds &refilledAt = m_refilledAt[key];
    const std::chrono::seconds delay = delayAt(refilledAt, now);
    if (delay == std::chrono::seconds::zero())
        refilledAt = std::max<std::chrono::microseconds>(refilledAt, now) + m_interval;
    return delay;
}

std::chrono::seconds RateLimiter::retryAfter(const QByteArray &key, Milliseconds now)
{
    const std::lock_guard lock(m_mutex);
    const auto bucket = m_refilledAt.find(key);
    return bucket == m_refilledAt.end() ? std::chrono::seconds::zero() : delayAt(bucket->second, now);
}

std::chrono::seconds RateLimiter::delayAt(std::chrono::microseconds refilledAt, Milliseconds now) const
{
    return std::max(std::chrono::ceil<std::chrono::seconds>(refilledAt - now - (m_burst - 1) * m_interval),
                    std::chrono::seconds::zero());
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
