#pragma once

#include <DaybookSync/Clock>

#include <QByteArray>

#include <mutex>
#include <unordered_map>

namespace daybook::server {

/// A per-key rate limiter (generic cell rate algorithm). Allows a burst of requests and then one request per
/// interval. Thread-safe.
class RateLimiter
{
public:
    RateLimiter(qint64 burst, std::chrono::microseconds interval) : m_burst(burst), m_interval(interval) {}

    /// Counts a request for \p key and returns zero. If the key is over its limit, returns the time until the
    /// next request is allowed instead. \p now must be monotonic.
    std::chrono::seconds tryAcquire(const QByteArray &key, Milliseconds now);
    /// Returns the result that tryAcquire() would have, without counting a request.
    std::chrono::seconds retryAfter(const QByteArray &key, Milliseconds now);
    /// Restores the full burst for \p key.
    void reset(const QByteArray &key);

private:
    std::chrono::seconds delayAt(std::chrono::microseconds refilledAt, Milliseconds now) const;
    void evictIdleKeys(Milliseconds now);

    const qint64 m_burst;
    const std::chrono::microseconds m_interval;
    std::mutex m_mutex;
    /// For each key, the time at which the full burst is available again.
    std::unordered_map<QByteArray, std::chrono::microseconds> m_refilledAt;
    std::size_t m_evictionThreshold = 1024; ///< map size that triggers eviction
};

} // namespace daybook::server
