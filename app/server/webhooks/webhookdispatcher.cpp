#include "app/server/webhooks/webhookdispatcher.h"

#include "app/server/common/crypto.h"
#include "sync/internal/logging.h"
#include "sync/internal/protocol/endpoints.h"

#include <algorithm>

namespace daybook::server {
namespace {

using std::chrono::steady_clock;

constexpr int maxConcurrentRequests = 16; ///< per webhook
constexpr Milliseconds scanInterval(250);
constexpr std::chrono::seconds metricsInterval(10);
constexpr std::chrono::seconds fullScanBackoff(30);
constexpr std::chrono::hours maxEventBackoff(1);
constexpr std::chrono::minutes maxWebhookBackoff(5);
constexpr std::chrono::hours maxRetryAfter(6); // Recent versions of libcurl report at most this value.

} // namespace

WebhookDispatcher::WebhookDispatcher(TransactionExecutor &executor, const Clock &clock, Metrics &metrics,
                                     HttpClient::Options options)
    : m_executor(executor),
      m_clock(clock),
      m_metrics(metrics),
      m_requestTimeout(options.timeout),
      m_client(options),
      m_thread([this](const std::stop_token &stopToken) { run(stopToken); })
{
}

void WebhookDispatcher::run(const std::stop_token &stopToken)
{
    const std::stop_callback wake(stopToken, [this] { m_client.wake(); });
    while (!stopToken.stop_requested() || !m_deliveries.empty()) {
        if (stopToken.stop_requested()) {
            m_nextScanAt = steady_clock::now() + scanInterval; // During shutdown, only wait for responses.
        } else {
            updateMetrics();
            leaseDueEvents();
            for (Delivery &delivery : m_deliveries)
                send(delivery);
        }
        const auto finishedCount = m_deliveries.remove_if([&](Delivery &delivery) {
            return delivery.inFlight == 0 && (commitResults(delivery) || stopToken.stop_requested());
        });
        if (finishedCount > 0)
            m_nextScanAt = steady_clock::now(); // More events may be due.
        const auto timeout = std::chrono::ceil<Milliseconds>(m_nextScanAt - steady_clock::now());
        m_client.processEvents(std::max(timeout, Milliseconds(0)));
    }
}

void WebhookDispatcher::updateMetrics()
{
    if (steady_clock::now() < std::max(m_nextMetricsAt, m_nextFullScanAt))
        return;
    m_nextMetricsAt = steady_clock::now() + metricsInterval;
    OutboxStats stats;
    const auto readStats = [&stats](Transaction &transaction) { stats = Outbox(transaction).stats(); };
    if (m_executor.readBlocking(readStats) != TransactionExecutor::Outcome::Committed)
        return; // Keep the previous values instead of reporting zero.
    const auto oldestAge = stats.depth > 0 ? m_clock.now() - stats.oldestAt : Milliseconds(0);
    m_metrics.setOutboxStats(stats.depth, oldestAge);
}

/// A scan of the whole outbox needs all Citus workers. While one of them fails, scans the recently active
/// accounts of the others in turn.
std::vector<DeliveryBatch> WebhookDispatcher::findDueEvents()
{
    std::vector<DeliveryBatch> due;
    const auto scan = [&](std::optional<qint64> actorId) {
        return m_executor.readBlocking([&](Transaction &transaction) {
            if (!actorId ||
                (!m_executor.isWorkerFailing(transaction, *actorId) && transaction.admit(*actorId)))
                due = Outbox(transaction).findDue(m_clock.now(), actorId);
        }) == TransactionExecutor::Outcome::Committed;
    };
    if (steady_clock::now() >= m_nextFullScanAt) {
        if (scan(std::nullopt) || !m_executor.isDistributed())
            return due;
        m_nextFullScanAt = steady_clock::now() + fullScanBackoff;
    }
    QList<qint64> actorIds;
    m_executor.readBlocking([&](Transaction &transaction) {
        Rows rows = transaction.execute("SELECT DISTINCT actor_id FROM sessions WHERE actor_id > ? AND "
                                        "last_used_at > ? ORDER BY 1 LIMIT 100",
                                        {std::exchange(m_lastScannedActorId, 0),
                                         toEpochMilliseconds(m_clock.now() - 2 * maxEventBackoff)});
        while (rows.next())
            actorIds.append(rows.integer(0));
    });
    while (due.empty() && !actorIds.isEmpty()) {
        m_lastScannedActorId = actorIds.takeFirst();
        scan(m_lastScannedActorId);
    }
    return due;
}

void WebhookDispatcher::leaseDueEvents()
{
    const SteadyTime startedAt = steady_clock::now();
    if (startedAt < m_nextScanAt)
        return;
    m_nextScanAt = startedAt + scanInterval;
    const std::vector<DeliveryBatch> due = findDueEvents();
    if (due.empty())
        return;
    std::vector<DeliveryBatch> leased;
    const auto lease = [&](Transaction &transaction) {
        leased.clear();
        for (const DeliveryBatch &batch : due)
            if (Outbox(transaction).lease(batch, m_clock.now() + 4 * m_requestTimeout))
                leased.push_back(batch);
    };
    if (m_executor.writeBlocking(lease) != TransactionExecutor::Outcome::Committed)
        return;
    for (DeliveryBatch &batch : leased) {
        const bool isFailing = batch.failures > 0;
        m_deliveries.push_back({std::move(batch), startedAt + m_requestTimeout, isFailing});
    }
}

void WebhookDispatcher::send(Delivery &delivery)
{
    while (delivery.inFlight < maxConcurrentRequests) {
        OutboxEvent *const event = nextEvent(delivery);
        if (event == nullptr)
            return;
        event->state = OutboxEvent::State::InFlight;
        delivery.blockedRecords.insert(event->recordId);
        delivery.hasSent = true;
        ++delivery.inFlight;
        m_client.send(makeWebhookRequest(*event, delivery.batch.url, delivery.batch.secret, m_clock.now()),
                      [this, &delivery, event](const HttpClient::Response &response) {
                          handleResponse(delivery, *event, response);
                      });
    }
}

/// Returns the next event to send, or null if no request may start now.
///
/// A failing webhook gets one probe per batch. The probe is the event with the fewest failures, so that
/// permanently rejected events do not block the others.
OutboxEvent *WebhookDispatcher::nextEvent(Delivery &delivery) const
{
    if (!delivery.batch.isActive || delivery.retryAfter.count() > 0 ||
        (delivery.isFailing && delivery.hasSent) || steady_clock::now() >= delivery.sendDeadline)
        return nullptr;
    auto &events = delivery.batch.events;
    OutboxEvent *best = nullptr;
    for (OutboxEvent &event : events) {
        if (event.state != OutboxEvent::State::Pending || delivery.blockedRecords.contains(event.recordId))
            continue;
        if (!delivery.isFailing)
            return &event;
        if (best == nullptr || event.failures < best->failures)
            best = &event;
    }
    return best;
}

void WebhookDispatcher::handleResponse(Delivery &delivery, OutboxEvent &event,
                                       const HttpClient::Response &response)
{
    --delivery.inFlight;
    delivery.isFailing = response.status < 200 || response.status >= 300;
    if (!delivery.isFailing) {
        event.state = OutboxEvent::State::Delivered;
        delivery.blockedRecords.remove(event.recordId);
        return;
    }
    event.state = OutboxEvent::State::Failed;
    event.dueAt = m_clock.now() + backoffDelay(++event.failures, maxEventBackoff);
    delivery.batch.isActive = delivery.batch.isActive && response.status != 410;
    delivery.retryAfter = std::max<Milliseconds>(
        delivery.retryAfter, std::min<std::chrono::seconds>(response.retryAfter, maxRetryAfter));
    if (response.status > 0)
        delivery.lastFailure = "HTTP status " + QByteArray::number(response.status);
    else
        delivery.lastFailure = response.errorText;
}

bool WebhookDispatcher::commitResults(const Delivery &delivery)
{
    const DeliveryBatch &batch = delivery.batch;
    const bool hasFailed = delivery.hasSent && delivery.isFailing;
    const bool hasDelivered =
        std::any_of(batch.events.begin(), batch.events.end(),
                    [](const OutboxEvent &event) { return event.state == OutboxEvent::State::Delivered; });
    int failures = hasDelivered ? 0 : batch.failures;
    if (hasFailed)
        ++failures;
    else if (delivery.hasSent)
        failures = 0;
    const Milliseconds backoff = hasFailed ? backoffDelay(failures, maxWebhookBackoff) : Milliseconds(0);
    const Instant availableAt = m_clock.now() + std::max(backoff, delivery.retryAfter);
    const auto outcome = m_executor.writeBlocking(
        [&](Transaction &transaction) { Outbox(transaction).commitResults(batch, failures, availableAt); });
    if (outcome != TransactionExecutor::Outcome::Committed)
        return false;
    if (!delivery.lastFailure.isEmpty())
        qCWarning(lcServer, "Delivery to webhook %lld failed: %s%s", batch.webhookId,
                  delivery.lastFailure.constData(), batch.isActive ? "" : "; the webhook is now disabled");
    return true;
}

Milliseconds WebhookDispatcher::backoffDelay(int failures, Milliseconds maxDelay)
{
    constexpr int maxDoublings = 12; // Keeps the shift from overflowing.
    const Milliseconds ceiling =
        std::min<Milliseconds>(maxDelay, std::chrono::seconds(1) * (1 << std::min(failures, maxDoublings)));
    return ceiling / 2 + std::chrono::floor<Milliseconds>(ceiling / 2 * m_random.nextDouble());
}

HttpClient::Request makeWebhookRequest(const OutboxEvent &event, const QString &url, const QString &secret,
                                       Instant now)
{
    const QByteArray timestamp =
        QByteArray::number(qint64(std::chrono::floor<std::chrono::seconds>(now).time_since_epoch().count()));
    return {url.toUtf8(),
            {{"Content-Type", jsonMediaType},
             {"webhook-id", event.id},
             {"webhook-timestamp", timestamp},
             {"webhook-signature", hmacSignature(secret, event.id + '.' + timestamp + '.' + event.payload)},
             {header::idempotencyKey, event.operationId}},
            event.payload};
}

} // namespace daybook::server
