#pragma once

#include "sync/core/clock.h"

#include <QByteArray>

#include <mutex>
#include <unordered_map>

namespace daybook::server {

/// How often each of many may do something: a number of times in a row, and from then on once every interval.
/// **Thread:** any.
class RateLimiter
{
public:
    RateLimiter(int burst, std::chrono::microseconds interval) : m_burst(burst), m_interval(interval) {}

    /// Counts one more and returns zero; or counts nothing and returns after how long there is room for one.
    /// \p now is steady time.
    std::chrono::seconds tryAcquire(const QByteArray &key, Milliseconds now);
    /// Gives back all that \p who has taken.
    void reset(const QByteArray &key);

private:
    void evictIdleKeys(Milliseconds now);

    const int m_burst;
    const std::chrono::microseconds m_interval;
    std::mutex m_mutex;
    std::unordered_map<QByteArray, std::chrono::microseconds> m_refilledAt; ///< when all is given back
    std::size_t m_evictionThreshold = 1024;                                 ///< so many are too many to keep
};

} // namespace daybook::server
