#pragma once

#include "sync/client/attemptrecorder.h"
#include "sync/client/operationbatch.h"
#include "sync/client/requestpool.h"
#include "sync/client/syncstatemachine.h"

namespace daybook {

/// What could leave at once.
struct PushStart
{
    bool hasLeased = false;
    ChangedEntries changed;
    std::optional<Error> error; ///< the store's, which ended it
};

/// What one exchange came to.
struct PushEnd
{
    QList<EndedAttempt> attempts; ///< as far as they could be written down
    TransportReply reply;
    Instant sentAt;
    QString accessToken;
    Result<ChangedEntries> changed;
};

/// Sends operations: leases what is ready, has the answers classified and writes down what came of them.
/// Whether it may is up to the pass. **Thread:** that of its transport. **Ends:** as its dispatcher.
class Push
{
public:
    using Handler = std::function<void(const PushEnd &)>;

    Push(SyncJournal &journal, Transport &transport, const SyncPass &pass, const Clock &clock, Random &random,
         Handler handler);
    Q_DISABLE_COPY_MOVE(Push)

    /// As much as lanes are free.
    PushStart start(const QString &accessToken, AttemptTrigger trigger);
    bool hasFreeLane() const { return freeLanes() > 0; }
    bool isEmpty() const { return m_dispatcher.isEmpty(); }
    void abortAll() { m_dispatcher.abortAll(); }

private:
    /// Operations under way in one request, the token they were sent with, and when.
    struct Flight
    {
        QList<Lease> leases;
        QString accessToken;
        Instant sentAt;
    };

    int freeLanes() const { return m_dispatcher.freeLanes(openLanes(m_pass.phase())); }
    bool isLong() const { return m_pass.phase() == SyncPhase::Sending && m_transport.takesBatches(); }
    int sendOver(int lanes, const QList<Lease> &leases, const QString &accessToken);
    void send(const QList<Lease> &leases, const QString &accessToken);
    void answered(const Flight &flight, const TransportReply &reply);
    void receiptRead(const Flight &flight, const TransportReply &reply);
    bool isFlowing(const QList<Verdict> &verdicts) const;
    void settle(const Flight &flight, const QList<Verdict> &verdicts, const TransportReply &reply);
    void fitBatches(const QList<Verdict> &verdicts, const TransportReply &reply);

    SyncJournal &m_journal;
    Transport &m_transport;
    const SyncPass &m_pass;
    const Clock &m_clock;
    Random &m_random;
    Handler m_handler;

    Dispatcher m_dispatcher;
    AttemptTrigger m_trigger = AttemptTrigger::Start; ///< of what is leased next
    int m_batchSize = operationsPerRequest;           ///< less after a batch was refused or took too long
};

} // namespace daybook
