#pragma once

#include "app/server/common/request.h"
#include "app/server/storage/transactionexecutor.h"

#include <DaybookSync/Clock>

#include <mutex>

namespace daybook::server {

/// Checks with a test write that a writer thread is running and the database is writable.
///
/// `/readyz` needs no authentication, so its cost must not grow with the request rate: concurrent checks
/// share one write, and its result is cached for one second. Thread-safe. Must outlive the tasks of the
/// executor.
class ReadinessProbe
{
public:
    ReadinessProbe(TransactionExecutor &executor, const Clock &clock);

    /// Calls \p respond with 200 or with the storage error, immediately or from an executor thread.
    void check(ResponseCallback respond);

private:
    void startWrite();
    void finishWrite(const ServerResponse &response);

    TransactionExecutor &m_executor;
    const Clock &m_clock;
    std::mutex m_mutex;
    std::vector<ResponseCallback> m_pendingChecks; ///< not empty while a write is in flight
    ServerResponse m_cachedResponse;
    Milliseconds m_cacheExpiresAt = Milliseconds::min();
};

} // namespace daybook::server
