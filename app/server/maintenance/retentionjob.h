#pragma once

#include "app/server/auth/accountservice.h"
#include "app/server/maintenance/managedcopies.h"
#include "app/server/storage/transactionexecutor.h"

#include <DaybookSync/Clock>
#include <DaybookSync/Schema>

namespace daybook::server {

/// Purges idle sessions, expired responses and idempotency records, and redacts the content of deleted
/// records from stored responses. Also finishes the removal of accounts, and erases them from the
/// ManagedCopies.
///
/// Works in short transactions with pauses between them, so that other writers are not delayed. Thread-safe.
/// The destructor stops the job after the current batch.
class RetentionJob
{
public:
    /// Starts a thread that runs the job every \p interval.
    RetentionJob(TransactionExecutor &executor, const Schema &schema, const Authenticator &authenticator,
                 AccountService &accounts, const ManagedCopies &copies, const Clock &clock,
                 std::chrono::milliseconds interval);
    ~RetentionJob();
    Q_DISABLE_COPY_MOVE(RetentionJob)

    /// Runs the job and blocks until it finishes. After a failure, the remaining records of that account are
    /// left for the next run.
    TransactionExecutor::Outcome run() { return run({}); }
    /// Starts to delete the data of the accounts whose removal has begun. Does not block.
    void requestRemovals();
    /// Begins the removal of all rows without an account, which run() finishes. Reads all Citus workers.
    TransactionExecutor::Outcome beginOrphanRemovals();

private:
    using Outcome = TransactionExecutor::Outcome;
    enum class AccountFilter { Active, Removed };

    Outcome run(const std::stop_token &stopToken);
    Outcome finishRemovals(const std::stop_token &stopToken);
    Outcome processAccounts(AccountFilter filter, const std::stop_token &stopToken);
    Outcome purgeAccount(qint64 actorId, const std::stop_token &stopToken);

    TransactionExecutor &m_executor;
    const Schema &m_schema;
    const Authenticator &m_authenticator;
    AccountService &m_accounts;
    const ManagedCopies &m_copies;
    const Clock &m_clock;
    std::mutex m_mutex;
    std::condition_variable_any m_removalRequested;
    bool m_isRemovalRequested = false;
    std::jthread m_removalThread; ///< separate, because a run over many accounts takes long
    std::jthread m_thread;
};

} // namespace daybook::server
