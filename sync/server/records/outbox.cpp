#include "sync/server/records/outbox.h"

#include "sync/protocol/changemessages.h"
#include "sync/protocol/jsonwriter.h"

#include <QUuid>

#include <algorithm>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

// Limits on one findDue() call. Webhooks beyond the limit are left for the next call, which selects the
// longest-waiting webhooks first.
constexpr int maxWebhooksPerScan = 32;
constexpr int maxEventsPerBatch = 256;

QByteArray eventPayload(const QString &accountId, const StoredRecord &record)
{
    const bool isFlat = record.collection.flatEndpoint.has_value();
    const QLatin1StringView subject = isFlat ? "entry"_L1 : "record"_L1;
    const QLatin1StringView action = record.deleted             ? ".deleted"_L1
                                     : record.changeNumber == 0 ? ".created"_L1
                                                                : ".updated"_L1;
    JsonWriter data;
    data.text("accountId"_L1, accountId);
    if (!isFlat)
        data.text("collection"_L1, record.collection.name);
    data.rawJson(subject, encodeChange({record.collection, record.resource, record.deleted}));
    return JsonWriter()
        .text("type"_L1, QString(subject) + action)
        .time("timestamp"_L1, record.resource.updatedAt)
        .rawJson("data"_L1, data.object())
        .object();
}

/// Returns due retries first, then new events in order. Skips new events that are behind a failed event of
/// the same record.
std::vector<OutboxEvent> dueEvents(Transaction &transaction, qint64 webhookId, Instant now)
{
    Rows rows = transaction.execute(
        "SELECT event_number, actor_id, record_id, operation_id, event_id, payload, attempts"
        " FROM outbox e WHERE webhook_id = ? AND due_at <= ? AND (attempts > 0 OR NOT EXISTS"
        " (SELECT 1 FROM outbox f WHERE f.attempts > 0 AND f.actor_id = e.actor_id"
        " AND f.record_id = e.record_id AND f.webhook_id = e.webhook_id))"
        " ORDER BY due_at DESC, event_number LIMIT ?",
        {webhookId, toEpochMilliseconds(now), maxEventsPerBatch});
    std::vector<OutboxEvent> events;
    while (rows.next())
        events.push_back({.number = rows.integer(0),
                          .actorId = rows.integer(1),
                          .recordId = rows.text(2),
                          .operationId = rows.text(3).toLatin1(),
                          .id = rows.text(4).toLatin1(),
                          .payload = rows.bytes(5),
                          .failures = static_cast<int>(rows.integer(6))});
    return events;
}

} // namespace

void Outbox::add(qint64 actorId, const QString &accountId, const StoredRecord &record)
{
    const RecordResource &resource = record.resource;
    m_transaction.execute(
        "INSERT INTO outbox (webhook_id, actor_id, record_id, operation_id, event_id, payload,"
        " created_at) SELECT webhook_id, ?, ?, ?, ?, ?, ? FROM webhooks"
        " WHERE status = 'active' AND (actor_id IS NULL OR actor_id = ?)",
        {actorId, resource.id.toString(), QString::fromLatin1(record.lastOperationId),
         QUuid::createUuid().toString(QUuid::WithoutBraces), eventPayload(accountId, record),
         toEpochMilliseconds(resource.updatedAt), actorId});
}

std::vector<DeliveryBatch> Outbox::findDue(Instant now) const
{
    std::vector<DeliveryBatch> batches;
    {
        Rows rows = m_transaction.execute(
            "SELECT webhook_id, url, secret, status, lease, failures FROM webhooks w WHERE free_at <= ?"
            // With EXISTS, PostgreSQL would scan the events of all webhooks.
            " AND (SELECT due_at FROM outbox e WHERE e.webhook_id = w.webhook_id AND due_at <= ?"
            " ORDER BY due_at DESC LIMIT 1) IS NOT NULL"
            " ORDER BY free_at LIMIT ?",
            {toEpochMilliseconds(now), toEpochMilliseconds(now), maxWebhooksPerScan});
        while (rows.next())
            batches.push_back({.webhookId = rows.integer(0),
                               .url = rows.text(1),
                               .secret = rows.text(2),
                               .isActive = rows.text(3) == "active"_L1,
                               .leaseToken = rows.integer(4),
                               .failures = static_cast<int>(rows.integer(5))});
    }
    for (DeliveryBatch &batch : batches)
        batch.events = dueEvents(m_transaction, batch.webhookId, now);
    std::erase_if(batches, [](const DeliveryBatch &batch) { return batch.events.empty(); });
    // All dispatchers lease in the same order to avoid deadlocks.
    std::sort(batches.begin(), batches.end(),
              [](const DeliveryBatch &a, const DeliveryBatch &b) { return a.webhookId < b.webhookId; });
    return batches;
}

bool Outbox::lease(const DeliveryBatch &batch, Instant until)
{
    return m_transaction
        .execute("UPDATE webhooks SET lease = lease + 1, free_at = ? WHERE webhook_id = ? AND lease = ?",
                 {toEpochMilliseconds(until), batch.webhookId, batch.leaseToken})
        .hasAffectedRows();
}

void Outbox::commitResults(const DeliveryBatch &batch, int failures, Instant availableAt)
{
    const bool isLeaseLost =
        !m_transaction
             .execute("UPDATE webhooks SET lease = lease + 1, free_at = ?, failures = ?"
                      " WHERE webhook_id = ? AND lease = ?",
                      {toEpochMilliseconds(availableAt), failures, batch.webhookId, batch.leaseToken + 1})
             .hasAffectedRows();
    if (isLeaseLost)
        return;
    if (!batch.isActive)
        m_transaction.execute(
            "UPDATE webhooks SET status = 'gone' WHERE webhook_id = ? AND status = 'active'",
            {batch.webhookId});
    for (const OutboxEvent &event : batch.events) {
        if (event.state == OutboxEvent::State::Delivered || !batch.isActive)
            m_transaction.execute("DELETE FROM outbox WHERE event_number = ? AND event_id = ?",
                                  {event.number, QString::fromLatin1(event.id)});
        else if (event.state == OutboxEvent::State::Failed)
            m_transaction.execute(
                "UPDATE outbox SET attempts = ?, due_at = ? WHERE event_number = ? AND event_id = ?",
                {event.failures, toEpochMilliseconds(event.dueAt), event.number,
                 QString::fromLatin1(event.id)});
    }
}

OutboxStats Outbox::stats() const
{
    Rows rows = m_transaction.execute("SELECT count(*), min(created_at) FROM outbox");
    return rows.next() ? OutboxStats{rows.integer(0), fromEpochMilliseconds(rows.integer(1))} : OutboxStats();
}

} // namespace daybook::server
