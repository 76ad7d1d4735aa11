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
    struct Parts
    {
        std::unique_ptr<SyncJournal> journal;
        std::unique_ptr<Transport> transport;
        std::unique_ptr<Transport> sessionTransport; ///< apart, so that a refresh never queues behind entries
        std::unique_ptr<Transport> pullTransport;    ///< apart, since an answer may be held back
        std::unique_ptr<TokenStore> tokens;
        std::unique_ptr<Wakeup> wakeup;
        std::unique_ptr<Wakeup> sessionWakeup;
        Clock &clock;
        Random &random;
        std::chrono::seconds hold{}; ///< how long the server may wait for changes before it answers
    };

    explicit SyncWorker(Parts parts);
    ~SyncWorker() override;

    void start();
    /// Aborts what is under way (it becomes unknown), gives its leases back and does nothing any more.
    void stop();
    void wake(AttemptTrigger trigger);
    void syncNow();
    void setWorkingOffline(bool offline);
    void sessionRenewed();

Q_SIGNALS:
    void entriesChanged(const QList<daybook::ClientEntryId> &ids);
    void factsChanged(const daybook::SyncFacts &facts);
    void idle();
    void storeFailed(const daybook::Error &error);

private:
    Instant now() const { return m_parts.clock.now(); }
    void timeCame();
    void advance();
    void push();
    void pushed(const PushEnd &end);
    void judge(const EndedAttempt &attempt, const QString &accessToken, bool isAnswer);
    bool mayPull() const;
    void pulled(const PullEnd &end);

    void askSession();
    void sessionAnswered(const SessionAnswer &answer);
    void abortAll();

    void rest();
    /// Whatever may be sent would have been leased by now.
    bool hasNothingToDo() const { return openLanes(m_pass.phase()) > 0 && m_push.isEmpty(); }
    bool isIdle() const { return m_idleToAnnounce && m_push.isEmpty() && !m_asking && !m_pull.isReading(); }
    void announceIdle();
    std::optional<Instant> nextLookAt();
    void publishFacts(std::optional<Instant> lookAt);
    void announce(const Result<ChangedEntries> &changed);
    void check(const Result<void> &done);
    void failStore(const Error &error);

    Parts m_parts;
    SyncJournal &m_journal;
    Session m_session;
    SyncPass m_pass;
    SharedWaits m_waits;
    Push m_push;
    Pull m_pull;
    IdlePurge m_purge{m_journal, m_parts.clock};
    OutageDetector m_outage;
    bool m_pullsDuringBackoff = false; ///< the phase is Unreachable, but only pushes are known to fail

    AttemptTrigger m_trigger = AttemptTrigger::Start; ///< of what is leased next

    QString m_accessToken;  ///< empty while there is none
    QString m_refusedToken; ///< what the server said 401 to, until there is another
    bool m_asking = false;

    ServerContact m_contact;
    SyncFacts m_facts; ///< as they were published
    bool m_idleToAnnounce = false;
    bool m_hasUnwritten = false; ///< the store failed: what ended meanwhile may still have its lease
};

} // namespace daybook
