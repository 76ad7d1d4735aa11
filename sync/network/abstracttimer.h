#pragma once

#include "sync/core/clock.h"

#include <functional>

namespace daybook {

/// The worker checks the clock at least this often while work is pending, to notice suspends and clock
/// changes.
inline constexpr Milliseconds maxTimerInterval = std::chrono::seconds(60);
/// The delay before the worker retries after a local database error.
inline constexpr Milliseconds storeRetryInterval = std::chrono::seconds(60);

/// A single-shot timer. Tests substitute a fake to control time.
///
/// Use a timer only in the thread that created it.
class AbstractTimer
{
public:
    virtual ~AbstractTimer() = default;
    /// Sets the function to call on timeout.
    virtual void setCallback(std::function<void()> handler) = 0;
    /// Calls the callback from the event loop after \p delay. Replaces any pending timeout.
    virtual void start(Milliseconds delay) = 0;
    virtual void stop() = 0;
};

} // namespace daybook
