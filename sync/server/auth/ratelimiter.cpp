#include "sync/server/auth/ratelimiter.h"

#include <algorithm>

namespace daybook {

std::chrono::seconds RateLimit::take(const QByteArray &who, Milliseconds now)
{
    const std::lock_guard lock(m_mutex);
    forgetTheRested(now);
    std::chrono::microseconds &restedAt = m_restedAt[who];
    const std::chrono::microseconds next = std::max<std::chrono::microseconds>(restedAt, now) + m_interval;
    const std::chrono::microseconds tooEarly = next - now - m_inARow * m_interval;
    if (tooEarly > std::chrono::microseconds::zero())
        return std::chrono::ceil<std::chrono::seconds>(tooEarly);
    restedAt = next;
    return {};
}

void RateLimit::forgive(const QByteArray &who)
{
    const std::lock_guard lock(m_mutex);
    m_restedAt.erase(who);
}

void RateLimit::forgetTheRested(Milliseconds now)
{
    if (m_restedAt.size() < m_tidyAt)
        return;
    std::erase_if(m_restedAt, [now](const auto &each) { return each.second <= now; });
    m_tidyAt = std::max<std::size_t>(1024, 2 * m_restedAt.size());
}

} // namespace daybook
