#include "app/server/records/outbox.h"

#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/protocol/jsonwriter.h"

#include <QUuid>

#include <algorithm>
#include <map>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

// Limits on one findDue() call. Webhooks beyond the limit are left for the next call, which selects the
// longest-waiting webhooks first.
constexpr int maxWebhooksPerScan = 32;
constexpr int maxEventsPerBatch = 256;

QByteArray eventPayload(const QString &accountId, const StoredRecord &record)
{
    QString type = record.changeNumber == 0 ? u"record.created"_s : u"record.updated"_s;
    if (record.deleted)
        type = u"record.deleted"_s;
    JsonWriter data;
    data.text("accountId"_L1, accountId);
    data.text("collection"_L1, record.collection.name);
    data.rawJson("record"_L1, encodeChange({record.collection, record.resource, record.deleted}));
    return JsonWriter()
        .text("type"_L1, type)
        .time("timestamp"_L1, record.resource.updatedAt)
        .rawJson("data"_L1, data.object())
        .object();
}

/// Returns due retries first, then new events in order. Skips new events that are behind a failed event of
/// the same record.
std::vector<OutboxEvent> dueEvents(Transaction &transaction, qint64 webhookId, Instant now,
                                   std::optional<qint64> actorId)
{
    const QByteArray sql =
        "SELECT event_number, actor_id, record_id, operation_id, event_id, payload, attempts"
        " FROM outbox e WHERE webhook_id = ? AND due_at <= ? AND (attempts > 0 OR NOT EXISTS"
        " (SELECT 1 FROM outbox f WHERE f.attempts > 0 AND f.record_id = e.record_id"
        " AND f.webhook_id = e.webhook_id AND f.actor_id = " +
        QByteArray(actorId ? "?)) AND actor_id = ?" : "e.actor_id))") +
        " ORDER BY due_at DESC, event_number LIMIT ?";
    const qint64 time = toEpochMilliseconds(now);
    Rows rows = actorId ? transaction.execute(sql.constData(),
                                              {webhookId, time, *actorId, *actorId, maxEventsPerBatch})
                        : transaction.execute(sql.constData(), {webhookId, time, maxEventsPerBatch});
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

/// Reads only the coordinator of a Citus cluster, whereas the outbox is on all workers.
bool hasWebhooks(Transaction &transaction)
{
    return transaction.execute("SELECT 1 FROM webhooks LIMIT 1").next();
}

/// Returns the webhooks that have events. Skips through the index, because DISTINCT would read a whole
/// backlog.
QList<qint64> webhooksWithEvents(Transaction &transaction)
{
    QList<qint64> ids;
    for (bool hasMore = hasWebhooks(transaction); hasMore;) {
        Rows rows = transaction.execute("SELECT min(webhook_id) FROM outbox WHERE webhook_id > ?",
                                        {ids.isEmpty() ? 0 : ids.last()});
        hasMore = rows.next() && !rows.isNull(0);
        if (hasMore)
            ids.append(rows.integer(0));
    }
    return ids;
}

} // namespace

Subscribers Outbox::subscribers(qint64 actorId) const
{
    Subscribers result;
    Rows rows = m_transaction.execute(
        "SELECT webhook_id, (SELECT account_id FROM accounts WHERE actor_id = ?) FROM webhooks"
        " WHERE status = 'active' AND (actor_id IS NULL OR actor_id = ?)",
        {actorId, actorId});
    while (rows.next()) {
        result.webhookIds.append(rows.integer(0));
        result.accountId = rows.text(1);
    }
    return result;
}

void Outbox::add(qint64 actorId, const Subscribers &subscribers, const StoredRecord &record)
{
    if (subscribers.webhookIds.isEmpty())
        return;
    const QString eventId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    const QByteArray payload = eventPayload(subscribers.accountId, record);
    const qint64 createdAt = toEpochMilliseconds(record.resource.updatedAt);
    // A sequence would repeat its numbers after a restore of a Citus coordinator. The time orders the events
    // of different accounts approximately, so that no account is starved.
    qint64 number = createdAt * 1000;
    if (Rows rows = m_transaction.execute("SELECT event_number FROM outbox WHERE actor_id = ?"
                                          " AND event_number > ? ORDER BY event_number DESC LIMIT 1",
                                          {actorId, number});
        rows.next())
        number = rows.integer(0);
    for (const qint64 webhookId : subscribers.webhookIds)
        m_transaction.execute(
            "INSERT INTO outbox (event_number, webhook_id, actor_id, record_id, operation_id, event_id,"
            " payload, created_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
            {++number, webhookId, actorId, record.resource.id.toString(),
             QString::fromLatin1(record.lastOperationId), eventId, payload, createdAt});
}

std::vector<DeliveryBatch> Outbox::findDue(Instant now, std::optional<qint64> actorId) const
{
    std::multimap<qint64, DeliveryBatch> candidates; // by free_at
    const QList<qint64> ids = actorId ? subscribers(*actorId).webhookIds : webhooksWithEvents(m_transaction);
    for (const qint64 id : ids) {
        Rows rows = m_transaction.execute("SELECT free_at, url, secret, status, lease, failures FROM webhooks"
                                          " WHERE webhook_id = ? AND free_at <= ?",
                                          {id, toEpochMilliseconds(now)});
        if (rows.next())
            candidates.insert({rows.integer(0),
                               {.webhookId = id,
                                .url = rows.text(1),
                                .secret = rows.text(2),
                                .isActive = rows.text(3) == "active"_L1,
                                .leaseToken = rows.integer(4),
                                .failures = static_cast<int>(rows.integer(5))}});
    }
    std::vector<DeliveryBatch> batches;
    for (auto &[freeAt, batch] : candidates) {
        if (std::ssize(batches) < maxWebhooksPerScan)
            batch.events = dueEvents(m_transaction, batch.webhookId, now, actorId);
        if (!batch.events.empty())
            batches.push_back(std::move(batch));
    }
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
            m_transaction.execute(
                "DELETE FROM outbox WHERE actor_id = ? AND event_number = ? AND event_id = ?",
                {event.actorId, event.number, QString::fromLatin1(event.id)});
        else if (event.state == OutboxEvent::State::Failed)
            m_transaction.execute("UPDATE outbox SET attempts = ?, due_at = ? WHERE actor_id = ? AND "
                                  "event_number = ? AND event_id = ?",
                                  {event.failures, toEpochMilliseconds(event.dueAt), event.actorId,
                                   event.number, QString::fromLatin1(event.id)});
    }
}

OutboxStats Outbox::stats() const
{
    if (!hasWebhooks(m_transaction))
        return {};
    Rows rows = m_transaction.execute("SELECT count(*), min(created_at) FROM outbox");
    return rows.next() ? OutboxStats{rows.integer(0), fromEpochMilliseconds(rows.integer(1))} : OutboxStats();
}

} // namespace daybook::server
