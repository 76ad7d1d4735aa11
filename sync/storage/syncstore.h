#pragma once

#include "sync/core/account/account.h"
#include "sync/core/account/queuesummary.h"
#include "sync/core/result.h"
#include "sync/record/databasehandle.h"
#include "sync/storage/queue/backoffstate.h"
#include "sync/storage/queue/lease.h"
#include "sync/storage/tables/pulltypes.h"

#include <QList>

#include <functional>
#include <memory>

namespace daybook {

/// Provides the sync worker with access to the operation queue and the change cursor of one account.
///
/// Unless noted otherwise, each function is one transaction. The outcome of a lost lease is ignored, except
/// for an acknowledgment. See queue.md for the rules.
///
/// The store owns an SQLite connection and must be used only in the thread that created it.
class SyncStore
{
public:
    /// Opens \p database. \p leaseOwner must be unique among all running workers.
    ///
    /// Without \p isOwnerDead, the leases of other owners are reclaimed only after they expire.
    static Result<std::unique_ptr<SyncStore>> open(const DatabaseHandle &database, const QString &leaseOwner,
                                                   DeadOwnerCheck isOwnerDead = {});
    ~SyncStore();

    const Account &account() const;
    const Schema &schema() const;

    /// Leases up to \p limit operations in the order of OperationQueue::ready() and records one attempt for
    /// each.
    ///
    /// Expired leases are reclaimed, and unreadable operations are quarantined. Returns no leases if nothing
    /// is ready or the account is signed out, throttled or being repaired.
    Result<LeaseResult> lease(int limit, AttemptTrigger trigger);
    /// Works like lease(), but skips operations that need their own request: cancellations, and operations
    /// whose last response was unexpected. The leases fit into a request of maximumBatchBytes.
    Result<LeaseResult> leaseBatch(int limit, AttemptTrigger trigger);
    /// Works like leaseBatch(), but reclaims no leases. Use it to replace a batch that has just succeeded.
    Result<LeaseResult> leaseNextBatch(int limit, AttemptTrigger trigger);

    /// Runs \p work in one transaction. All outcomes that it records and all leases that it acquires are
    /// committed atomically.
    Result<ChangedRecords> inTransaction(const std::function<Result<ChangedRecords>()> &work);

    /// Stores the checkpoint \p current of a response to a request at \p sent. Call this in inTransaction(),
    /// before recording the server states that the response contains.
    ///
    /// \returns false if those states must be ignored, because a repair has begun since the request.
    Result<bool> acceptResponse(const HistoryPosition &sent, const Checkpoint &current);
    /// Marks the operations as done and stores the server state if it is newer.
    ///
    /// The record's next operation gets its base version. If there is none, the record becomes synced. The
    /// function is idempotent.
    Result<ChangedRecords> recordAcknowledged(const QList<Acknowledgment> &acknowledgments);
    /// Schedules a retry after \p delay.
    ///
    /// After a repeated unexpected response, an operation with a successor is
    /// canceled instead, because it could block the successor indefinitely.
    ///
    /// After QUOTA_EXCEEDED, the operation is held regardless of \p delay. See "Over quota" in
    /// resources/docs/queue.md.
    Result<ChangedRecords> recordRetry(const Lease &lease, const AttemptOutcome &outcome, Milliseconds delay);
    /// Makes the operation pending again without increasing its backoff. Use this if the operation did not
    /// cause the failure: the server was unreachable, the token expired, or the request was aborted.
    Result<ChangedRecords> recordImmediateRetry(const Lease &lease, const AttemptOutcome &outcome);
    /// Marks the operation as permanently failed. A deletion that is queued behind it supersedes it.
    ///
    /// A canceled operation is instead discarded, or superseded by the record's later changes.
    Result<ChangedRecords> recordRejected(const Lease &lease, const AttemptOutcome &outcome);
    /// Stores \p server if it is newer and attempts a three-way merge. If the merge fails, the operation
    /// stays in conflict. \p server is empty if the record does not exist on the server.
    Result<ChangedRecords> recordConflict(const Lease &lease, const AttemptOutcome &outcome,
                                          const std::optional<ServerState> &server);

    /// Makes up to \p limit operations due that are held because of the quota, oldest first.
    Result<ChangedRecords> resumeHeld(int limit);
    /// Queues the operations again that the server has rejected for their size, if they fit the \p limits of
    /// the header Daybook-Record-Limits. Uses several short transactions.
    Result<ChangedRecords> retryWithinLimits(const QByteArray &limits);
    /// Clears the account's backoff and makes all retries due, for Sync Now. Uses several short transactions.
    Result<ChangedRecords> clearBackoff();
    /// Releases this owner's leases at shutdown. The operations become pending, and their attempts are
    /// recorded as aborted.
    Result<ChangedRecords> releaseLeases();
    /// Stores \p state. Returns false if another process has changed the stored state from \p expected.
    Result<bool> setBackoffState(const BackoffState &expected, const BackoffState &state);
    Result<BackoffState> backoffState() const;

    /// Returns the number of attempts that count toward the operation's backoff.
    Result<int> backoffAttemptCount(const Operation &operation) const;
    /// Returns when the next operation becomes ready, or an empty value if there is nothing to send.
    ///
    /// If another process holds a lease, the result is no later than the expiry of that lease or the next
    /// check of whether that process is still running, unless the account is throttled for longer.
    Result<std::optional<Instant>> nextReadyAt() const;
    Result<QueueSummary> summary() const;

    Result<PullPosition> pullPosition() const;
    /// Applies a \p page that was requested at \p position and advances to \p cursor. Unsynced local
    /// changes are kept, and invalid changes are set aside. \p isLast is true if the server has no further
    /// changes. \p current is the checkpoint of the response.
    Result<PullResult> applyChanges(const PullPosition &position, const QList<RemoteRecord> &page,
                                    const QString &cursor, bool isLast, const Checkpoint &current = {});

    /// Stops leasing operations until the whole feed has been compared with the records. Call this if the
    /// server has rejected the cursor, or the checkpoints \p lost, of a request at \p sent.
    Result<void> beginRepair(const HistoryPosition &sent, const QList<Checkpoint> &lost = {});
    Result<HistoryPosition> historyPosition() const;
    /// Clears HistoryPosition::reuploadedCount after the user has been notified.
    Result<void> clearReuploadedCount();

    /// Runs one Retention step over about \p rows operations and attempts. Returns true if more work remains.
    Result<bool> purge(int rows);

private:
    Result<PullResult> finishCarry(PullResult result, qint64 repairSerial);

    struct Private;
    explicit SyncStore(std::unique_ptr<Private> data);

    std::unique_ptr<Private> d;
};

} // namespace daybook
