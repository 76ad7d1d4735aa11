#pragma once

#include "sync/core/clock.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook {

/// Forgets what need not be known any more: responses and then whole records whose time is over, and in the
/// responses that stay what deleted entries held. It goes over all records in steps so short that no writer
/// waits for them, and rests in between. **Thread:** any. **Ends:** the destructor, between two steps.
class Purge
{
public:
    /// Also runs by itself, every \p interval.
    Purge(Storage &storage, const Clock &clock, std::chrono::milliseconds interval);
    ~Purge();
    Q_DISABLE_COPY_MOVE(Purge)

    /// All of it now. Anything but Durable: the rest is left for another time.
    Storage::Outcome run() { return run({}); }

private:
    Storage::Outcome run(const std::stop_token &stopped);

    Storage &m_storage;
    const Clock &m_clock;
    std::jthread m_thread;
};

/// Between two steps of long work, the last of which began at \p begunAt: another process on the same
/// database must get at it as well.
void restSince(std::chrono::steady_clock::time_point begunAt, const std::stop_token &stopped = {});

} // namespace daybook
