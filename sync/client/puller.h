#pragma once

#include "sync/client/retry/responseclassifier.h"
#include "sync/store/syncstore.h"

namespace daybook {

/// What one question for changes came to.
struct PullOutcome
{
    ClassifiedResponse response;
    TransportReply reply;
    Instant sentAt; ///< when the answer came, where the server may have held it back
    QString accessToken;
    Result<ChangedEntries> changed; ///< or why what came could not be written
};

/// Keeps up with what changes on the server: reads it page by page, then lets the server hold back its answer
/// until there is more, or looks again every few minutes. Whether it may ask is up to the worker.
/// **Thread:** that of its transport. **Ends:** what is under way is aborted without a word.
class Puller
{
public:
    using Handler = std::function<void(const PullOutcome &)>;

    static constexpr Milliseconds pollInterval = std::chrono::minutes(5);

    /// \p hold: how long the server may hold back an answer; zero where nobody watches.
    Puller(SyncStore &store, Transport &transport, const Clock &clock, std::chrono::seconds longPollTimeout,
           Handler handler);
    Q_DISABLE_COPY_MOVE(Puller)

    /// Where it is due and nothing is under way.
    Result<void> fetch(const QString &accessToken);
    void abort() { m_call.reset(); }
    /// What is known may be old, and an answer that is held back may never come.
    void restart();
    /// There is news for certain: neither a long queue nor an answer that was empty is a reason to wait.
    void scheduleNow()
    {
        m_caughtUpAt.reset();
        m_dueAt = {};
    }

    bool isOverdue() const;
    /// Returns true if the last page of the change feed has been stored since startAnew().
    bool isComplete() const { return !m_isCatchingUp; }
    /// How long until it is due; empty while a question is under way.
    std::optional<Milliseconds> timeUntilDue() const;
    /// An answer is on its way that is not held back.
    bool isFetching() const { return m_call != nullptr && !m_isLongPoll; }
    /// How many entries came since it began to catch up.
    qint64 receivedCount() const { return m_isCatchingUp ? m_receivedCount : 0; }

private:
    void handleReply(const PullCheckpoint &checkpoint, const PullOutcome &pending,
                     const TransportReply &reply);
    Result<ChangedEntries> processReply(const PullCheckpoint &checkpoint, const TransportReply &reply,
                                        ClassifiedResponse &response);
    Result<ChangedEntries> handleRejection(const PullCheckpoint &checkpoint,
                                           const ClassifiedResponse &response);
    void markCaughtUp(bool hadChanges);

    SyncStore &m_store;
    Transport &m_transport;
    const Clock &m_clock;
    const std::chrono::seconds m_longPollTimeout;
    Handler m_handler;

    std::unique_ptr<TransportCall> m_call;
    bool m_isLongPoll = false;  ///< the answer under way may take its time
    bool m_isCatchingUp = true; ///< there may be more than is here
    qint64 m_receivedCount = 0;
    // In steady time.
    Milliseconds m_requestStartedAt{};
    Milliseconds m_dueAt{};
    Milliseconds m_nextLongPollAt{}; ///< whoever cut the last answer that was held back may cut the next one
    std::optional<Milliseconds> m_caughtUpAt; ///< it was up to date; empty: it is to hurry
};

} // namespace daybook
