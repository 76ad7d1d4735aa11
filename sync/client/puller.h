#pragma once

#include "sync/client/retry/responseclassifier.h"
#include "sync/store/syncstore.h"

namespace daybook {

/// What one question for changes came to.
struct PullEnd
{
    Verdict verdict;
    TransportReply reply;
    Instant sentAt; ///< when the answer came, where the server may have held it back
    QString accessToken;
    Result<ChangedEntries> changed; ///< or why what came could not be written
};

/// Keeps up with what changes on the server: reads it page by page, then lets the server hold back its answer
/// until there is more, or looks again every few minutes. Whether it may ask is up to the worker.
/// **Thread:** that of its transport. **Ends:** what is under way is aborted without a word.
class Pull
{
public:
    using Handler = std::function<void(const PullEnd &)>;

    static constexpr Milliseconds interval = std::chrono::minutes(5);

    /// \p hold: how long the server may hold back an answer; zero where nobody watches.
    Pull(SyncJournal &journal, Transport &transport, const Clock &clock, std::chrono::seconds hold,
         Handler handler);
    Q_DISABLE_COPY_MOVE(Pull)

    /// Where it is due and nothing is under way.
    Result<void> ask(const QString &accessToken);
    void abort() { m_call.reset(); }
    /// What is known may be old, and an answer that is held back may never come.
    void startAnew();
    /// There is news for certain: neither a long queue nor an answer that was empty is a reason to wait.
    void hurry()
    {
        m_waitsSince.reset();
        m_dueAt = {};
    }

    bool isOverdue() const;
    /// Returns true if the last page of the change feed has been stored since startAnew().
    bool isComplete() const { return !m_isBehind; }
    /// How long until it is due; empty while a question is under way.
    std::optional<Milliseconds> dueIn() const;
    /// An answer is on its way that is not held back.
    bool isReading() const { return m_call != nullptr && !m_isHeld; }
    /// How many entries came since it began to catch up.
    qint64 received() const { return m_isBehind ? m_received : 0; }

private:
    void answered(const PullPlace &place, const PullEnd &asked, const TransportReply &reply);
    Result<ChangedEntries> take(const PullPlace &place, const TransportReply &reply, Verdict &verdict);
    Result<ChangedEntries> refused(const PullPlace &place, const Verdict &verdict);
    void caughtUp(bool isNews);

    SyncJournal &m_journal;
    Transport &m_transport;
    const Clock &m_clock;
    const std::chrono::seconds m_hold;
    Handler m_handler;

    std::unique_ptr<TransportCall> m_call;
    bool m_isHeld = false;  ///< the answer under way may take its time
    bool m_isBehind = true; ///< there may be more than is here
    qint64 m_received = 0;
    // In steady time.
    Milliseconds m_askedAt{};
    Milliseconds m_dueAt{};
    Milliseconds m_mayHoldAt{}; ///< whoever cut the last answer that was held back may cut the next one
    std::optional<Milliseconds> m_waitsSince; ///< it was up to date; empty: it is to hurry
};

} // namespace daybook
