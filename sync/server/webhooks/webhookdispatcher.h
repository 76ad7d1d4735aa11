#pragma once

#include "sync/core/random.h"
#include "sync/server/common/metrics.h"
#include "sync/server/records/outbox.h"
#include "sync/server/storage/transactionexecutor.h"
#include "sync/server/webhooks/httpclient.h"

#include <QSet>

#include <list>

namespace daybook {

/// Takes the events of the outbox to their receivers until these have taken them. Any number may work on one
/// database: what one has leased is left alone by the others, and is theirs if it never comes back.
/// **Thread:** one of its own. **Ends:** the destructor, which waits for the requests that have begun.
class WebhookDelivery
{
public:
    WebhookDelivery(Storage &storage, const Clock &clock, Metrics &metrics, Poster::Options options);

private:
    using SteadyTime = std::chrono::steady_clock::time_point;

    /// What one lease is used for.
    struct Round
    {
        Consignment consignment;
        SteadyTime beginsUntil;    ///< a request that begins later might outlast the lease
        bool isRefusing = false;   ///< the last answer was no success
        bool hasBegun = false;     ///< something was sent
        int underWay = 0;          ///< requests without an answer yet
        QSet<QString> held = {};   ///< entries whose next events wait for one that is under way or has failed
        Milliseconds retryAfter{}; ///< asked for by the receiver
        QByteArray lastFailure = {};
    };

    void run(const std::stop_token &stopped);
    void count();
    void takeUp();
    void send(Round &round);
    OutboxEvent *next(Round &round) const;
    void note(Round &round, OutboxEvent &event, const Poster::Answer &answer);
    /// False: it has to be tried again.
    bool settle(const Round &round);
    /// After so many failures in a row, half of it left to chance.
    Milliseconds restAfter(int failures, Milliseconds longest);

    Storage &m_storage;
    const Clock &m_clock;
    Metrics &m_metrics;
    const Milliseconds m_patience;
    SystemRandom m_random;
    Poster m_poster;
    std::list<Round> m_rounds;
    SteadyTime m_looksAt;
    SteadyTime m_countsAt;
    std::jthread m_thread;
};

/// What goes out for \p event: Standard Webhooks, with the operation that made the change as key.
Poster::Post postOf(const OutboxEvent &event, const QString &url, const QString &secret, Instant now);

} // namespace daybook
