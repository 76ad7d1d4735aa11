#include "sync/server/records/entryrepository.h"

#include "sync/server/records/outbox.h"

#include <algorithm>

namespace daybook::server {

namespace {

/// Expects the columns that find() selects.
StoredEntry entryFromRow(const Rows &rows)
{
    return {.resource = {.entryId = rows.text(0),
                         .clientEntryId = rows.required(ClientEntryId::fromString(rows.text(1))),
                         .version = rows.integer(2),
                         .fields = {.value = rows.required(Decimal::fromThousandths(rows.integer(4))),
                                    .recordedAt = {fromEpochMilliseconds(rows.integer(5)),
                                                   std::chrono::minutes(rows.integer(6))},
                                    .category = rows.text(7),
                                    .note = rows.text(8)},
                         .createdAt = fromEpochMilliseconds(rows.integer(9)),
                         .updatedAt = fromEpochMilliseconds(rows.integer(10))},
            .deleted = rows.flag(3),
            .lastOperationId = rows.text(11).toLatin1(),
            .changeNumber = rows.integer(12)};
}

} // namespace

void EntryRepository::lock()
{
    if (!m_transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {m_actorId}))
        m_transaction.requestRetry(); // The account was removed after authentication.
}

std::optional<StoredEntry> EntryRepository::find(const ClientEntryId &id) const
{
    Rows rows = m_transaction.execute("SELECT entry_id, client_entry_id, version, deleted, value, "
                                      "recorded_at, recorded_offset, category, note,"
                                      " created_at, updated_at, last_operation_id, change_number FROM entries"
                                      " WHERE actor_id = ? AND client_entry_id = ?",
                                      {m_actorId, id.toString()});
    return rows.next() ? std::optional(entryFromRow(rows)) : std::nullopt;
}

std::vector<StoredEntry> EntryRepository::changedAfter(qint64 number, int limit) const
{
    Rows rows =
        m_transaction.execute("SELECT entry_id, client_entry_id, version, deleted, value, recorded_at, "
                              "recorded_offset, category, note,"
                              " created_at, updated_at, last_operation_id, change_number FROM entries"
                              " WHERE actor_id = ? AND change_number > ? ORDER BY change_number LIMIT ?",
                              {m_actorId, number, limit});
    std::vector<StoredEntry> entries;
    while (rows.next())
        entries.push_back(entryFromRow(rows));
    return entries;
}

void EntryRepository::write(StoredEntry &entry)
{
    qint64 changeNumber = 0;
    // The account ID if an active webhook applies. Selected in the same statement to save a round trip.
    QString webhookAccountId;
    {
        Rows rows = m_transaction.execute(
            "UPDATE accounts SET last_change = last_change + 1 WHERE actor_id = ? RETURNING last_change,"
            " lowest_version, (SELECT account_id FROM webhooks WHERE status = 'active'"
            " AND (webhooks.actor_id IS NULL OR webhooks.actor_id = accounts.actor_id) LIMIT 1)",
            {m_actorId});
        if (rows.next()) {
            changeNumber = rows.integer(0);
            entry.resource.version = std::max(entry.resource.version, rows.integer(1));
            webhookAccountId = rows.text(2);
        }
    }
    const EntryResource &resource = entry.resource;
    m_transaction.execute(
        "INSERT INTO entries (actor_id, client_entry_id, entry_id, version, deleted, value, recorded_at,"
        " recorded_offset, category, note, created_at, updated_at, change_number, last_operation_id)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
        " ON CONFLICT (actor_id, client_entry_id) DO UPDATE SET version = excluded.version,"
        " deleted = excluded.deleted, value = excluded.value, recorded_at = excluded.recorded_at,"
        " recorded_offset = excluded.recorded_offset, category = excluded.category, note = excluded.note,"
        " updated_at = excluded.updated_at, change_number = excluded.change_number,"
        " last_operation_id = excluded.last_operation_id",
        {m_actorId, resource.clientEntryId.toString(), resource.entryId, resource.version, entry.deleted,
         resource.fields.value.thousandths(), toEpochMilliseconds(resource.fields.recordedAt.instant),
         qint64(resource.fields.recordedAt.utcOffset.count()), resource.fields.category, resource.fields.note,
         toEpochMilliseconds(resource.createdAt), toEpochMilliseconds(resource.updatedAt), changeNumber,
         QString::fromLatin1(entry.lastOperationId)});
    if (!webhookAccountId.isEmpty())
        Outbox(m_transaction).add(m_actorId, webhookAccountId, entry);
}

CurrentEntry currentEntry(const StoredEntry &entry)
{
    const EntryResource &resource = entry.resource;
    return {resource.entryId, resource.clientEntryId, resource.version,  entry.deleted,
            resource.fields,  resource.createdAt,     resource.updatedAt};
}

} // namespace daybook::server
