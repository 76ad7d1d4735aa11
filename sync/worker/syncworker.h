#pragma once

#include "sync/account/tokenprovider.h"
#include "sync/account/tokenstore.h"
#include "sync/core/ids.h"
#include "sync/core/result.h"
#include "sync/network/abstracttimer.h"
#include "sync/record/operation.h"
#include "sync/worker/connectionmonitor.h"
#include "sync/worker/idlepurge.h"
#include "sync/worker/puller.h"
#include "sync/worker/pusher.h"
#include "sync/worker/syncstatemachine.h"

#include <QObject>

namespace daybook {

/// Drives the synchronization of one account.
///
/// After each event, the worker sends the operations that are ready, pulls remote changes if the queue is
/// idle, and schedules its next run. It never blocks on the network. The worker and its dependencies must be
/// created and used in one thread. See SyncService for the public functions and signals.
class SyncWorker final : public QObject
{
    Q_OBJECT

public:
    /// The objects that the worker uses. Tests substitute fakes.
    struct Dependencies
    {
        std::unique_ptr<SyncStore> store;
        std::unique_ptr<Transport> pushTransport;
        std::unique_ptr<Transport> authTransport; ///< separate, so that pushes cannot delay a refresh
        std::unique_ptr<Transport> pullTransport; ///< separate, because a long poll occupies a connection
        std::unique_ptr<TokenStore> tokenStore;
        std::unique_ptr<AbstractTimer> timer;
        std::unique_ptr<AbstractTimer> authTimer;
        Clock &clock;
        Random &random;
        std::chrono::seconds longPollTimeout{}; ///< zero disables long polling
        /// If set, replaces the password session of `tokenStore`, `authTransport` and `authTimer`.
        std::unique_ptr<TokenSource> ownTokens{};
    };

    explicit SyncWorker(Dependencies dependencies);
    ~SyncWorker() override;

    void start();
    /// Aborts the requests in flight and releases their leases. The worker cannot be restarted.
    void stop();
    void wake(AttemptTrigger trigger);
    void syncNow();
    void setWorkingOffline(bool offline);
    void setSingleStepping(bool enabled);
    void step();
    void resumeAfterSignIn();

Q_SIGNALS:
    void recordsChanged(const QList<daybook::RecordId> &ids);
    void statusChanged(const daybook::ServiceStatus &status);
    void idle();
    void storeFailed(const daybook::Error &error);

private:
    std::unique_ptr<TokenSource> createTokenSource();
    Instant now() const { return m_dependencies.clock.now(); }
    void handleTimeout();
    void run();
    void push();
    void pull();
    Result<void> updateRepairStatus();
    void handlePushOutcome(const RequestOutcome &outcome);
    void processResponse(const ClassifiedResponse &response, const RequestOutcome &outcome);
    bool canPull() const;
    bool mayStartRequest() const { return !m_isSingleStepping || m_isStepRequested; }
    void updateRecordLimits(const TransportReply &reply);
    void handlePullOutcome(const RequestOutcome &outcome);

    void requestAccessToken();
    void handleTokenResult(const TokenResult &result);
    void abortAll();

    Result<void> loadBackoff();
    Result<void> saveBackoff();

    void scheduleNextRun();
    /// Returns true if the worker may send but has no request in flight, which means that no operation is
    /// ready.
    bool canPurge() const { return maxRequestsInFlight(m_stateMachine.phase()) > 0 && m_pusher.isIdle(); }
    bool isIdle() const
    {
        return m_isIdleSignalPending && m_pusher.isIdle() && !m_isAwaitingToken && !m_puller.isFetching();
    }
    void emitIdle();
    std::optional<Instant> computeNextRunTime();
    void publishStatus(std::optional<Instant> runAt);
    void emitChanges(const Result<ChangedRecords> &changed);
    void checkStoreResult(const Result<void> &result);
    void handleStoreError(const Error &error);

    Dependencies m_dependencies;
    SyncStore &m_store;
    std::unique_ptr<TokenSource> m_tokens;
    SyncStateMachine m_stateMachine;
    BackoffState m_storedBackoff; ///< the state that was last read from the store or written to it
    Pusher m_pusher;
    Puller m_puller;
    IdlePurge m_purge{m_store, m_dependencies.clock};
    QByteArray m_recordLimits;         ///< see updateRecordLimits()
    bool m_isPullFailing = false;      ///< the latest pull request indicated an outage
    bool m_pullsDuringBackoff = false; ///< the phase is Unreachable, but only pushes are known to fail

    AttemptTrigger m_trigger = AttemptTrigger::Start; ///< recorded for the next leases

    QString m_accessToken;   ///< empty until the token provider delivers a token
    QString m_rejectedToken; ///< the last token that received a 401
    bool m_isAwaitingToken = false;

    ConnectionMonitor m_connectionMonitor;
    ServiceStatus m_status; ///< the last published status
    qint64 m_totalSent = 0;
    qint64 m_totalReceived = 0;
    bool m_isRepairing = false;
    int m_repairCount = 0;
    qint64 m_reuploadedCount = 0;
    bool m_isSingleStepping = false;
    bool m_isStepRequested = false; ///< step() allows one request, which has not been started yet
    bool m_isIdleSignalPending = false;
    bool m_mayHaveOrphanedLeases = false; ///< a store failure may have left finished attempts leased
};

} // namespace daybook
