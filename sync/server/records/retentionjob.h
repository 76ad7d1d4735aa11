#pragma once

#include "sync/core/clock.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Forgets what need not be known any more: responses and then whole records whose time is over, and in the
/// responses that stay what deleted entries held. It goes over all records in steps so short that no writer
/// waits for them, and rests in between. **Thread:** any. **Ends:** the destructor, between two steps.
class RetentionJob
{
public:
    /// Also runs by itself, every \p interval.
    RetentionJob(TransactionExecutor &executor, const Clock &clock, std::chrono::milliseconds interval);
    ~RetentionJob();
    Q_DISABLE_COPY_MOVE(RetentionJob)

    /// All of it now. Anything but Durable: the rest is left for another time.
    TransactionExecutor::Outcome run() { return run({}); }

private:
    TransactionExecutor::Outcome run(const std::stop_token &stopToken);

    TransactionExecutor &m_executor;
    const Clock &m_clock;
    std::jthread m_thread;
};

/// Between two steps of long work, the last of which began at \p startedAt: another process on the same
/// database must get at it as well.
void pauseBetweenBatches(std::chrono::steady_clock::time_point startedAt,
                         const std::stop_token &stopToken = {});

} // namespace daybook::server
