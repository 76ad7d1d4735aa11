#pragma once

#include "sync/core/clock.h"
#include "sync/record/collection.h"
#include "sync/server/auth/authenticator.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook::server {

/// Purges idle sessions, expired responses and idempotency records, and redacts the content of deleted
/// records from stored responses.
///
/// Works in short transactions with pauses between them, so that other writers are not delayed. Thread-safe.
/// The destructor stops the job after the current batch.
class RetentionJob
{
public:
    /// Starts a thread that runs the job every \p interval.
    RetentionJob(TransactionExecutor &executor, const Schema &schema, const Authenticator &authenticator,
                 const Clock &clock, std::chrono::milliseconds interval);
    ~RetentionJob();
    Q_DISABLE_COPY_MOVE(RetentionJob)

    /// Runs the job and blocks until it finishes. After a failure, the remaining records are left for the
    /// next run.
    TransactionExecutor::Outcome run() { return run({}); }

private:
    TransactionExecutor::Outcome run(const std::stop_token &stopToken);

    TransactionExecutor &m_executor;
    const Schema &m_schema;
    const Authenticator &m_authenticator;
    const Clock &m_clock;
    std::jthread m_thread;
};

} // namespace daybook::server
