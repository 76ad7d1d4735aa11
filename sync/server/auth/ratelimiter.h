#pragma once

#include "sync/core/clock.h"

#include <QByteArray>

#include <mutex>
#include <unordered_map>

namespace daybook {

/// How often each of many may do something: a number of times in a row, and from then on once every interval.
/// **Thread:** any.
class RateLimit
{
public:
    RateLimit(int inARow, std::chrono::microseconds interval) : m_inARow(inARow), m_interval(interval) {}

    /// Counts one more and returns zero; or counts nothing and returns after how long there is room for one.
    /// \p now is steady time.
    std::chrono::seconds take(const QByteArray &who, Milliseconds now);
    /// Gives back all that \p who has taken.
    void forgive(const QByteArray &who);

private:
    void forgetTheRested(Milliseconds now);

    const int m_inARow;
    const std::chrono::microseconds m_interval;
    std::mutex m_mutex;
    std::unordered_map<QByteArray, std::chrono::microseconds> m_restedAt; ///< when all is given back
    std::size_t m_tidyAt = 1024;                                          ///< so many are too many to keep
};

} // namespace daybook
