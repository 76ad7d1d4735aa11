#pragma once

#include "sync/core/account.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/core/result.h"
#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QList>

#include <functional>
#include <memory>

namespace daybook {

constexpr Milliseconds leaseDuration = std::chrono::seconds(90);

/// Returns true if the given lease owner has provably ended.
using DeadOwnerCheck = std::function<bool(const QString &owner)>;

/// The right to send one operation until the lease ends.
struct Lease
{
    Operation operation; ///< as it stands once leased: state sending, attempt counted
    int attemptNumber = 0;
};

/// What the transport and the classifier found out about an attempt; written to the attempt's row.
struct AttemptOutcome
{
    AttemptResult result = AttemptResult::Unknown;
    int httpStatus = 0;
    QString errorCode;   ///< becomes last_error_code of the operation where the attempt did not succeed
    QString errorDetail; ///< what a person can be told (never a value or a note)
    bool replayed = false;
    bool countsTowardBackoff = true;
    std::optional<int> receiptStatus{}; ///< the operation's original HTTP status, if a receipt confirmed it
};

/// The server has an operation.
struct Acknowledgment
{
    Lease lease;
    AttemptOutcome outcome;
    ServerState server; ///< what the server has now
};

/// What a write changed: the entries to read again. Empty where the lease was lost and the result did not
/// count.
using ChangedEntries = QList<ClientEntryId>;

/// What taking leases did.
struct LeaseResult
{
    QList<Lease> leases;
    ChangedEntries changed; ///< also those that were taken back or cannot be sent
};

/// An entry as the server says it has become.
struct RemoteEntry
{
    ClientEntryId id;
    ServerState server;
};

/// From where on changes are asked for.
struct PullCheckpoint
{
    QString cursor;           ///< the server's; empty: from the beginning
    qint64 deletionCount = 0; ///< answers that said until then that an entry is gone

    bool operator==(const PullCheckpoint &) const = default;
};

/// What taking a page of changes did.
struct PullResult
{
    ChangedEntries changed;
    bool isApplied = true;   ///< false: nothing is written, since the account is not at that place any more
    bool isUpToDate = false; ///< nothing is left to be done about what the server has
};

/// Over when its time has passed, and also when the clock was set back to before its start.
struct BackoffPeriod
{
    Instant startedAt;
    Milliseconds length{};

    Instant endsAt() const { return startedAt + length; }
    bool hasExpired(Instant now) const { return now < startedAt || now >= endsAt(); }
    bool operator==(const BackoffPeriod &) const = default;
};

/// Where the account's waits stand, kept over restarts.
struct BackoffState
{
    std::optional<BackoffPeriod> block; ///< set by the server for the whole account
    QString blockedReason;              ///< a protocol code, or empty
    int probeStep = 0;                  ///< how many probes in a row found the server unreachable

    bool isBlocked(Instant now) const { return block && !block->hasExpired(now); }

    bool operator==(const BackoffState &) const = default;
};

/// The queue of one account as the sync worker uses it. Each method is one transaction; results of a lost
/// lease are ignored unless they say that the server has the operation.
/// **Thread:** the worker's (one SQLite connection of its own).
class SyncStore
{
public:
    /// \p leaseOwner identifies this process and connection, unique among all that are alive.
    /// Without \p isOwnerDead, the leases of other owners are reclaimed only after they expire.
    static Result<std::unique_ptr<SyncStore>> open(const QString &databasePath, AccountId account,
                                                   const QString &leaseOwner, Clock &clock, Random &random,
                                                   DeadOwnerCheck isOwnerDead = {});
    ~SyncStore();

    const Account &account() const;

    /// Leases up to \p limit ready operations, oldest first, counts the attempts and opens their rows.
    /// Expired leases are taken over (their attempts closed as lease_expired). Empty when nothing is ready or
    /// the account is blocked. What cannot be read is quarantined.
    Result<LeaseResult> lease(int limit, AttemptTrigger trigger);
    /// The same for one request with all of them: without those that were given up, since each of these is
    /// asked for alone. Operations whose last response was unexpected are also left out.
    Result<LeaseResult> leaseBatch(int limit, AttemptTrigger trigger);

    /// Commits everything that \p work records and leases at once, or nothing of it.
    Result<ChangedEntries> inTransaction(const std::function<Result<ChangedEntries>()> &work);

    /// The server has it (2xx or replay): server state by version, operation done, next operation of the
    /// entry gets its base_version; shown = server state where nothing is unfinished. Doing it twice changes
    /// nothing.
    Result<ChangedEntries> recordAcknowledged(const QList<Acknowledgment> &acknowledgments);
    /// -> retry_waiting from now for \p wait.
    /// After a repeated unexpected response, an operation with a successor is withdrawn instead.
    Result<ChangedEntries> recordRetry(const Lease &lease, const AttemptOutcome &outcome, Milliseconds delay);
    /// -> pending, ready at once; for ends that are nobody's fault (not reachable, session refresh, quit).
    Result<ChangedEntries> recordImmediateRetry(const Lease &lease, const AttemptOutcome &outcome);
    /// -> permanent_failed; what was given up meanwhile is discarded, or what the person wants by now takes
    /// over from it. A deletion that is queued behind the rejected operation supersedes it.
    Result<ChangedEntries> recordRejected(const Lease &lease, const AttemptOutcome &outcome);
    /// The server's state is not what the edit started from: server state taken by version; fields changed on
    /// one side only merge into one new operation, else -> conflict. \p server is empty where the server has
    /// no such entry.
    Result<ChangedEntries> recordConflict(const Lease &lease, const AttemptOutcome &outcome,
                                          const std::optional<ServerState> &server);

    /// Ends every wait of the account (Sync now): all retries become due, block and probe step cleared.
    Result<ChangedEntries> clearBackoff();
    /// Gives the leases of this owner back as pending, attempts closed as aborted: for quitting.
    Result<ChangedEntries> releaseLeases();
    /// False where the waits are not \p known any more: another process was told something meanwhile.
    Result<bool> setBackoffState(const BackoffState &expected, const BackoffState &state);
    Result<BackoffState> backoffState() const;

    /// Charged attempts of an operation in a row without a success: the step of its backoff.
    Result<int> backoffAttemptCount(const OperationId &id) const;
    /// When the next operation becomes ready: now or earlier when one is, empty when nothing is unfinished
    /// and sendable. If another process holds a lease, the result is no later than the expiry of that lease
    /// or the next check of whether that process is still running, unless the account is blocked for longer.
    Result<std::optional<Instant>> nextReadyAt() const;
    Result<QueueSummary> summary() const;

    Result<PullCheckpoint> pullCheckpoint() const;
    /// Takes a page of changes that was asked for from \p place, and moves on to \p cursor. What the person
    /// has changed and the server does not have yet stays as it is shown. \p isLast: there were no more.
    Result<PullResult> applyChanges(const PullCheckpoint &checkpoint, const QList<RemoteEntry> &page,
                                    const QString &cursor, bool isLast);
    /// The server does not know the cursor of \p place, since its database was restored: all is read again,
    /// and versions are compared anew.
    Result<void> beginFullResync(const PullCheckpoint &checkpoint);

    /// Forgets some of what is over and old, about \p rows operations and attempts, as `Retention` says; a
    /// transaction so short that no Save waits for it. Whether there is more to do.
    Result<bool> purge(int rows);

private:
    struct Private;
    explicit SyncStore(std::unique_ptr<Private> data);

    std::unique_ptr<Private> d;
};

} // namespace daybook
