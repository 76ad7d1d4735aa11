#pragma once

#include "app/server/common/metrics.h"
#include "app/server/records/outbox.h"
#include "app/server/storage/transactionexecutor.h"
#include "app/server/webhooks/httpclient.h"

#include <DaybookSync/Clock>
#include <DaybookSync/Random>

#include <QSet>

#include <list>

namespace daybook::server {

/// Delivers outbox events to their webhooks on a dedicated thread, and retries failed events with backoff.
///
/// Several dispatchers can share a database: each leases a webhook before sending, and an expired lease can
/// be taken over. The destructor waits for requests in flight.
class WebhookDispatcher
{
public:
    WebhookDispatcher(TransactionExecutor &executor, const Clock &clock, Metrics &metrics,
                      HttpClient::Options options);

private:
    using SteadyTime = std::chrono::steady_clock::time_point;

    /// The progress of one leased batch.
    struct Delivery
    {
        DeliveryBatch batch;
        SteadyTime sendDeadline; ///< no request starts after this, so all finish within the lease
        bool isFailing = false;  ///< the last request failed
        bool hasSent = false;
        int inFlight = 0;                  ///< requests awaiting a response
        QSet<QString> blockedRecords = {}; ///< records with an event that is in flight or has failed
        Milliseconds retryAfter{};         ///< requested by the receiver
        QByteArray lastFailure = {};
    };

    void run(const std::stop_token &stopToken);
    void updateMetrics();
    std::vector<DeliveryBatch> findDueEvents();
    void leaseDueEvents();
    void send(Delivery &delivery);
    OutboxEvent *nextEvent(Delivery &delivery) const;
    void handleResponse(Delivery &delivery, OutboxEvent &event, const HttpClient::Response &response);
    /// Returns false if the results could not be stored; the caller then retries.
    bool commitResults(const Delivery &delivery);
    /// Returns the exponential backoff after \p failures, randomized between 50% and 100%.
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
    SteadyTime m_nextFullScanAt; ///< in the future after a scan of all Citus workers has failed
    qint64 m_lastScannedActorId = 0;
    std::jthread m_thread;
};

/// Builds the signed Standard Webhooks request for \p event. Its Idempotency-Key is the ID of the operation
/// that caused the event.
HttpClient::Request makeWebhookRequest(const OutboxEvent &event, const QString &url, const QString &secret,
                                       Instant now);

} // namespace daybook::server
