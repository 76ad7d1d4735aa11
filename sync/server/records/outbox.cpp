#include "sync/server/records/outbox.h"

#include "sync/protocol/changemessages.h"
#include "sync/protocol/json/jsonwriter.h"

#include <QUuid>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// What is taken up at once; the receiver that has waited longest comes first.
constexpr int mostReceivers = 32;
constexpr int mostEvents = 256; ///< of each

QString typeOf(const StoredEntry &entry)
{
    if (entry.deleted)
        return u"entry.deleted"_s;
    return entry.changeNumber == 0 ? u"entry.created"_s : u"entry.updated"_s;
}

QByteArray payloadOf(const QString &accountId, const StoredEntry &entry)
{
    const QByteArray data = JsonWriter()
                                .text("accountId"_L1, accountId)
                                .json("entry"_L1, encodeChange({entry.resource, entry.deleted}))
                                .object();
    return JsonWriter()
        .text("type"_L1, typeOf(entry))
        .time("timestamp"_L1, entry.resource.updatedAt)
        .json("data"_L1, data)
        .object();
}

/// Those that have failed before come first, since their time has come; then the new ones in their order, but
/// none behind an event of the same entry that has failed.
std::vector<OutboxEvent> dueEvents(StorageTransaction &transaction, qint64 webhookId, Instant now)
{
    Rows rows = transaction.execute(
        "SELECT event_number, actor_id, client_entry_id, operation_id, event_id, payload, attempts"
        " FROM outbox e WHERE webhook_id = ? AND due_at <= ? AND (attempts > 0 OR NOT EXISTS"
        " (SELECT 1 FROM outbox f WHERE f.attempts > 0 AND f.actor_id = e.actor_id"
        " AND f.client_entry_id = e.client_entry_id AND f.webhook_id = e.webhook_id))"
        " ORDER BY due_at DESC, event_number LIMIT ?",
        {webhookId, toEpochMilliseconds(now), mostEvents});
    std::vector<OutboxEvent> events;
    while (rows.next())
        events.push_back({.number = rows.integer(0),
                          .actorId = rows.integer(1),
                          .entryId = rows.text(2),
                          .operationId = rows.text(3).toLatin1(),
                          .id = rows.text(4).toLatin1(),
                          .payload = rows.bytes(5),
                          .failures = static_cast<int>(rows.integer(6))});
    return events;
}

} // namespace

void Outbox::add(qint64 actorId, const QString &accountId, const StoredEntry &entry)
{
    const EntryResource &resource = entry.resource;
    m_transaction.execute(
        "INSERT INTO outbox (webhook_id, actor_id, client_entry_id, operation_id, event_id, payload,"
        " created_at) SELECT webhook_id, ?, ?, ?, ?, ?, ? FROM webhooks"
        " WHERE status = 'active' AND (actor_id IS NULL OR actor_id = ?)",
        {actorId, resource.clientEntryId.toString(), QString::fromLatin1(entry.lastOperationId),
         QUuid::createUuid().toString(QUuid::WithoutBraces), payloadOf(accountId, entry),
         toEpochMilliseconds(resource.updatedAt), actorId});
}

std::vector<Consignment> Outbox::findDue(Instant now) const
{
    std::vector<Consignment> all;
    {
        Rows rows = m_transaction.execute(
            "SELECT webhook_id, url, secret, status, lease, failures FROM webhooks w WHERE free_at <= ?"
            // Not EXISTS: PostgreSQL would read all that waits for others.
            " AND (SELECT due_at FROM outbox e WHERE e.webhook_id = w.webhook_id AND due_at <= ?"
            " ORDER BY due_at DESC LIMIT 1) IS NOT NULL"
            " ORDER BY free_at LIMIT ?",
            {toEpochMilliseconds(now), toEpochMilliseconds(now), mostReceivers});
        while (rows.next())
            all.push_back({.webhookId = rows.integer(0),
                           .url = rows.text(1),
                           .secret = rows.text(2),
                           .isWanted = rows.text(3) == "active"_L1,
                           .lease = rows.integer(4),
                           .failures = static_cast<int>(rows.integer(5))});
    }
    for (Consignment &consignment : all)
        consignment.events = dueEvents(m_transaction, consignment.webhookId, now);
    std::erase_if(all, [](const Consignment &consignment) { return consignment.events.empty(); });
    // All lease in one order, so that no two wait for each other.
    std::sort(all.begin(), all.end(),
              [](const Consignment &a, const Consignment &b) { return a.webhookId < b.webhookId; });
    return all;
}

bool Outbox::lease(const Consignment &consignment, Instant until)
{
    return m_transaction
        .execute("UPDATE webhooks SET lease = lease + 1, free_at = ? WHERE webhook_id = ? AND lease = ?",
                 {toEpochMilliseconds(until), consignment.webhookId, consignment.lease})
        .changedSomething();
}

void Outbox::settle(const Consignment &consignment, int failures, Instant freeAt)
{
    const bool isLate =
        !m_transaction
             .execute("UPDATE webhooks SET lease = lease + 1, free_at = ?, failures = ?"
                      " WHERE webhook_id = ? AND lease = ?",
                      {toEpochMilliseconds(freeAt), failures, consignment.webhookId, consignment.lease + 1})
             .changedSomething();
    if (isLate)
        return;
    if (!consignment.isWanted)
        m_transaction.execute(
            "UPDATE webhooks SET status = 'gone' WHERE webhook_id = ? AND status = 'active'",
            {consignment.webhookId});
    for (const OutboxEvent &event : consignment.events) {
        if (event.state == OutboxEvent::State::Delivered || !consignment.isWanted)
            m_transaction.execute("DELETE FROM outbox WHERE event_number = ? AND event_id = ?",
                                  {event.number, QString::fromLatin1(event.id)});
        else if (event.state == OutboxEvent::State::Failed)
            m_transaction.execute(
                "UPDATE outbox SET attempts = ?, due_at = ? WHERE event_number = ? AND event_id = ?",
                {event.failures, toEpochMilliseconds(event.dueAt), event.number,
                 QString::fromLatin1(event.id)});
    }
}

OutboxFigures Outbox::figures() const
{
    Rows rows = m_transaction.execute("SELECT count(*), min(created_at) FROM outbox");
    return rows.next() ? OutboxFigures{rows.integer(0), fromEpochMilliseconds(rows.integer(1))}
                       : OutboxFigures();
}

} // namespace daybook
