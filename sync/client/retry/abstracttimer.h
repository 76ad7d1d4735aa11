#pragma once

#include "sync/core/clock.h"

#include <functional>

namespace daybook {

/// No timer runs longer while something waits: a sleep or a changed clock is noticed then.
inline constexpr Milliseconds maxTimerInterval = std::chrono::seconds(60);
/// After this a local store that failed is tried again.
inline constexpr Milliseconds storeRetryInterval = std::chrono::seconds(60);

/// Seam: one pending call-back after a time. Setting it again replaces what was pending.
/// **Thread:** the one that made it.
class AbstractTimer
{
public:
    virtual ~AbstractTimer() = default;
    virtual void setCallback(std::function<void()> handler) = 0;
    virtual void start(Milliseconds delay) = 0;
    virtual void stop() = 0;
};

} // namespace daybook
