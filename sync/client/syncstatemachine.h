#pragma once

#include "sync/client/attemptrecorder.h"
#include "sync/client/syncphase.h"

#include <QSet>

namespace daybook {

/// Where the work on one account's queue stands: its phase, the wait it is in, and what failed in a row.
/// Knows no store, network or clock; what time it is, is handed in.
class SyncStateMachine
{
public:
    explicit SyncStateMachine(Random &random) : m_random(random) {}

    SyncPhase phase() const { return m_phase; }
    /// Over a restart these are kept.
    const BackoffState &backoffState() const { return m_backoffState; }
    /// Of a phase that waits for a time: Unreachable, Blocked or StoreFailed.
    Instant backoffEndsAt() const { return m_backoff.endsAt(); }
    /// When to go on where no lane is open; empty where only a person can help.
    std::optional<Instant> nextRunAt(Instant now) const;

    /// Whether the phase became another one.
    bool handleEvent(SyncEvent event);

    /// What an earlier run left or another process of this account was told. A block that is over is dropped.
    void restoreBackoff(const BackoffState &stored, Instant now);
    /// What the end of one attempt says about all the others.
    void handleAttempt(const FinishedAttempt &attempt, Instant now);
    /// The server can be worked with: the next failure is the first one again.
    void handleSuccess();
    /// One attempt came to nothing. Too many on different entries in a row are unanswered(), and so is the
    /// probe of a server that did not answer before.
    void handleEntryFailure(const ClientEntryId &entry, Instant now);
    /// The pass is over until a probe is due. Of those that were under way together only the first counts.
    void handleUnreachable(Instant now);
    /// Ends and resets the backoff of the Unreachable phase, so that the next probe is due immediately.
    void resetBackoff();
    /// The account waits that long at least.
    void handleThrottled(Milliseconds duration, const QString &reason, Instant now);
    bool handleStoreFailure(Instant now);
    /// The person wants every wait to end.
    void handleSyncRequest();
    /// A look at the clock: ends the wait whose time has come.
    void handleTimeout(Instant now);

private:
    void clearThrottle();

    Random &m_random;
    SyncPhase m_phase = SyncPhase::Idle;
    BackoffPeriod m_backoff;
    BackoffState m_backoffState;
    QSet<ClientEntryId> m_failingEntries; ///< entries whose attempts failed since the server last answered
};

} // namespace daybook
