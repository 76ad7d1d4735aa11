#pragma once

#include "sync/client/auth/tokenprovider.h"
#include "sync/client/auth/tokenstore.h"
#include "sync/client/connectionmonitor.h"
#include "sync/client/idlepurge.h"
#include "sync/client/puller.h"
#include "sync/client/pusher.h"
#include "sync/client/retry/abstracttimer.h"
#include "sync/client/retry/backoffstore.h"
#include "sync/client/retry/outagedetector.h"
#include "sync/core/ids.h"
#include "sync/core/result.h"
#include "sync/record/attempt.h"

#include <QObject>

namespace daybook {

/// A step of the queue at a time: sends what is ready, learns from what came of it how to go on, and sees to
/// it that it is woken again. When nothing is ready, it reads what others have changed.
/// **Thread:** the one that made it and all its parts. **Ends:** as stop() says.
class SyncWorker final : public QObject
{
    Q_OBJECT

public:
    struct Dependencies
    {
        std::unique_ptr<SyncStore> store;
        std::unique_ptr<Transport> pushTransport;
        std::unique_ptr<Transport> authTransport; ///< apart, so that a refresh never queues behind entries
        std::unique_ptr<Transport> pullTransport; ///< apart, since an answer may be held back
        std::unique_ptr<TokenStore> tokenStore;
        std::unique_ptr<AbstractTimer> timer;
        std::unique_ptr<AbstractTimer> authTimer;
        Clock &clock;
        Random &random;
        std::chrono::seconds
            longPollTimeout{}; ///< how long the server may wait for changes before it answers
    };

    explicit SyncWorker(Dependencies dependencies);
    ~SyncWorker() override;

    void start();
    /// Aborts what is under way (it becomes unknown), gives its leases back and does nothing any more.
    void stop();
    void wake(AttemptTrigger trigger);
    void syncNow();
    void setWorkingOffline(bool offline);
    void resumeAfterSignIn();

Q_SIGNALS:
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    void statusChanged(const daybook::ServiceStatus &status);
    void idle();
    void storeFailed(const daybook::Error &error);

private:
    Instant now() const { return m_dependencies.clock.now(); }
    void handleTimeout();
    void run();
    void push();
    void handlePushOutcome(const PushOutcome &outcome);
    void processAttempt(const FinishedAttempt &attempt, const QString &accessToken, bool isServerResponse);
    bool canPull() const;
    void handlePullOutcome(const PullOutcome &outcome);

    void requestAccessToken();
    void handleTokenResult(const TokenResult &result);
    void abortAll();

    void scheduleNextRun();
    /// Whatever may be sent would have been leased by now.
    bool canPurge() const { return maxRequestsInFlight(m_stateMachine.phase()) > 0 && m_pusher.isIdle(); }
    bool isIdle() const
    {
        return m_isIdleSignalPending && m_pusher.isIdle() && !m_isAwaitingToken && !m_puller.isFetching();
    }
    void emitIdle();
    std::optional<Instant> computeNextRunTime();
    void publishStatus(std::optional<Instant> runAt);
    void emitChanges(const Result<ChangedEntries> &changed);
    void checkStoreResult(const Result<void> &result);
    void handleStoreError(const Error &error);

    Dependencies m_dependencies;
    SyncStore &m_store;
    TokenProvider m_tokenProvider;
    SyncStateMachine m_stateMachine;
    BackoffStore m_backoffStore;
    Pusher m_pusher;
    Puller m_puller;
    IdlePurge m_purge{m_store, m_dependencies.clock};
    OutageDetector m_outageDetector;
    bool m_pullsDuringBackoff = false; ///< the phase is Unreachable, but only pushes are known to fail

    AttemptTrigger m_trigger = AttemptTrigger::Start; ///< of what is leased next

    QString m_accessToken;   ///< empty while there is none
    QString m_rejectedToken; ///< what the server said 401 to, until there is another
    bool m_isAwaitingToken = false;

    ConnectionMonitor m_connectionMonitor;
    ServiceStatus m_status; ///< as they were published
    bool m_isIdleSignalPending = false;
    bool m_mayHaveOrphanedLeases = false; ///< the store failed: what ended meanwhile may still have its lease
};

} // namespace daybook
