#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/network/responseclassifier.h"
#include "sync/storage/queue/backoffstate.h"
#include "sync/worker/syncphase.h"

#include <QSet>

namespace daybook {

/// Tracks the sync phase of one account, its backoff and its consecutive failures.
///
/// The class performs no I/O and reads no clock. nextPhase() defines the transitions.
class SyncStateMachine
{
public:
    explicit SyncStateMachine(Random &random) : m_random(random) {}

    SyncPhase phase() const { return m_phase; }
    /// Returns the state that SyncWorker persists.
    const BackoffState &backoffState() const { return m_backoffState; }
    /// Returns true if the server has reported that the account is disabled. Stays true during a probe.
    bool isAccountDisabled() const { return m_isAccountDisabled; }
    /// Returns true if so many different records have failed in a row that their content is an unlikely
    /// cause. See "Failure isolation" in resources/docs/architecture.md.
    bool isPushFailing() const;
    /// Returns the end of the backoff. Meaningful only in the phases Unreachable, Throttled and StoreFailed.
    Instant backoffEndsAt() const { return m_backoff.endsAt(); }
    /// Returns when the worker should run next in a phase that allows no requests, or no value if user action
    /// is required.
    std::optional<Instant> nextRunAt(Instant now) const;

    /// Applies \p event and returns true if the phase changed.
    bool handleEvent(SyncEvent event);

    /// Applies the state that an earlier run or another process has stored. Drops an expired throttle.
    void restoreBackoff(const BackoffState &stored, Instant now);
    /// Applies the account-wide effect of \p response to a pull or an operation. \p isInBatch is true if the
    /// request carried other operations.
    void handleResponse(const ClassifiedResponse &response, Instant now, bool isInBatch = false);
    /// Records that the server is working. Resets the backoff unless the account is throttled.
    void handleSuccess();
    /// Starts the backoff before the next probe. Concurrent failures increase the backoff only once.
    void handleUnreachable(Instant now);
    /// Ends and resets the backoff of the Unreachable phase, so that the next probe is due immediately.
    void endUnreachableBackoff();
    /// Pauses the account for at least \p duration. \p reason is the error code of the response.
    void handleThrottled(Milliseconds duration, const QString &reason, Instant now);
    /// Enters the StoreFailed phase and returns true if the phase changed.
    bool handleStoreFailure(Instant now);
    /// Clears the backoff and any throttle because the user requested a sync.
    void handleSyncRequest();
    /// Ends the backoff if it has expired at \p now.
    void handleTimeout(Instant now);

private:
    void handleRecordFailure(const RecordId &record, Instant now);
    void clearThrottle();

    Random &m_random;
    SyncPhase m_phase = SyncPhase::Idle;
    BackoffPeriod m_backoff;
    BackoffState m_backoffState;
    bool m_isAccountDisabled = false;
    /// The records that have failed since the server last completed an operation. Neither a pull nor a
    /// backoff clears the set, because pulls can succeed while all writes fail.
    QSet<RecordId> m_failingRecords;
};

} // namespace daybook
