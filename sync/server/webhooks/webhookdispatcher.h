#pragma once

#include "sync/core/random.h"
#include "sync/server/common/metrics.h"
#include "sync/server/records/outbox.h"
#include "sync/server/storage/transactionexecutor.h"
#include "sync/server/webhooks/httpclient.h"

#include <QSet>

#include <list>

namespace daybook::server {

/// Takes the events of the outbox to their receivers until these have taken them. Any number may work on one
/// database: what one has leased is left alone by the others, and is theirs if it never comes back.
/// **Thread:** one of its own. **Ends:** the destructor, which waits for the requests that have begun.
class WebhookDispatcher
{
public:
    WebhookDispatcher(TransactionExecutor &executor, const Clock &clock, Metrics &metrics,
                      HttpClient::Options options);

private:
    using SteadyTime = std::chrono::steady_clock::time_point;

    /// What one lease is used for.
    struct Delivery
    {
        DeliveryBatch batch;
        SteadyTime sendDeadline; ///< a request that begins later might outlast the lease
        bool isFailing = false;  ///< the last answer was no success
        bool hasSent = false;    ///< something was sent
        int inFlight = 0;        ///< requests without an answer yet
        QSet<QString> blockedEntries =
            {};                    ///< entries whose next events wait for one that is under way or has failed
        Milliseconds retryAfter{}; ///< asked for by the receiver
        QByteArray lastFailure = {};
    };

    void run(const std::stop_token &stopToken);
    void updateMetrics();
    void leaseDueEvents();
    void send(Delivery &delivery);
    OutboxEvent *nextEvent(Delivery &delivery) const;
    void handleResponse(Delivery &delivery, OutboxEvent &event, const HttpClient::Response &response);
    /// False: it has to be tried again.
    bool commitResults(const Delivery &delivery);
    /// After so many failures in a row, half of it left to chance.
    Milliseconds backoffDelay(int failures, Milliseconds maxDelay);

    TransactionExecutor &m_executor;
    const Clock &m_clock;
    Metrics &m_metrics;
    const Milliseconds m_requestTimeout;
    SystemRandom m_random;
    HttpClient m_client;
    std::list<Delivery> m_deliveries;
    SteadyTime m_nextScanAt;
    SteadyTime m_nextMetricsAt;
    std::jthread m_thread;
};

/// What goes out for \p event: Standard Webhooks, with the operation that made the change as key.
HttpClient::Request makeWebhookRequest(const OutboxEvent &event, const QString &url, const QString &secret,
                                       Instant now);

} // namespace daybook::server
