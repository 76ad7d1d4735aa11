#include "sync/server/records/recordrepository.h"

#include "sync/protocol/fieldcodec.h"
#include "sync/server/common/responsebudget.h"
#include "sync/server/records/outbox.h"
#include "sync/server/storage/storedids.h"

#include <algorithm>

namespace daybook::server {

void RecordRepository::lock()
{
    if (!m_transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {m_actorId}))
        m_transaction.requestRetry(); // The account was removed after authentication.
}

/// Expects the columns that find() selects.
StoredRecord RecordRepository::recordFromRow(const Rows &rows) const
{
    const Collection collection = collectionNamed(m_schema, rows.text(1));
    const bool isDeleted = rows.flag(5);
    return {.collection = collection,
            .resource = {.serverId = QString::fromLatin1(unpackKey(rows.bytes(2))),
                         .id = rows.required(unpackRecordId(rows.bytes(3))),
                         .version = rows.integer(4),
                         .fields = isDeleted ? Fields()
                                             : rows.required(decodeStoredFields(collection, rows.bytes(0))),
                         .createdAt = fromEpochMilliseconds(rows.integer(6)),
                         .updatedAt = fromEpochMilliseconds(rows.integer(7))},
            .deleted = isDeleted,
            .lastOperationId = unpackKey(rows.bytes(8)),
            .changeNumber = rows.integer(9)};
}

std::optional<StoredRecord> RecordRepository::find(const RecordId &id) const
{
    Rows rows = m_transaction.execute(
        "SELECT fields, collection, server_id, record_id, version, deleted, created_at, updated_at,"
        " last_operation_id, change_number FROM records WHERE actor_id = ? AND record_id = ?",
        {m_actorId, packRecordId(id)});
    return rows.next() ? std::optional(recordFromRow(rows)) : std::nullopt;
}

ChangedRecords RecordRepository::changedAfter(qint64 number, const QStringList &collections, int limit) const
{
    // SQLite and PostgreSQL have no common syntax for a list parameter or for a substring search.
    const QString names = u',' + collections.join(u',') + u',';
    Rows rows = m_transaction.execute(
        "SELECT fields, collection, server_id, record_id, version, deleted, created_at, updated_at,"
        " last_operation_id, change_number FROM records WHERE actor_id = ? AND change_number > ?"
        " AND replace(?, ',' || collection || ',', '') <> ? ORDER BY change_number LIMIT ?",
        {m_actorId, number, names, names, limit + 1});
    ChangedRecords changed;
    ResponseBudget budget;
    while (rows.next()) {
        changed.hasMore = std::ssize(changed.records) == limit || budget.isExhausted();
        if (changed.hasMore)
            break;
        budget.add(rows.bytes(0));
        changed.records.push_back(recordFromRow(rows));
    }
    return changed;
}

bool RecordRepository::addCollection(const Collection &collection)
{
    if (collection.flatEndpoint || m_transaction
                                       .execute("SELECT 1 FROM collections WHERE actor_id = ? AND name = ?",
                                                {m_actorId, collection.name})
                                       .next())
        return true;
    return m_transaction
        .execute("INSERT INTO collections SELECT ?, ? WHERE (SELECT count(*) FROM collections WHERE actor_id "
                 "= ?) < ?",
                 {m_actorId, collection.name, m_actorId, maximumCollections})
        .hasAffectedRows();
}

void RecordRepository::write(StoredRecord &record)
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
            record.resource.version = std::max(record.resource.version, rows.integer(1));
            webhookAccountId = rows.text(2);
        }
    }
    const RecordResource &resource = record.resource;
    m_transaction.execute(
        "INSERT INTO records (actor_id, record_id, collection, server_id, version, deleted, created_at,"
        " updated_at, change_number, last_operation_id, fields) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
        " ON CONFLICT (actor_id, record_id) DO UPDATE SET version = excluded.version,"
        " deleted = excluded.deleted, updated_at = excluded.updated_at, change_number = "
        "excluded.change_number,"
        " last_operation_id = excluded.last_operation_id, fields = excluded.fields",
        {m_actorId, packRecordId(resource.id), record.collection.name, packKey(resource.serverId.toLatin1()),
         resource.version, record.deleted, toEpochMilliseconds(resource.createdAt),
         toEpochMilliseconds(resource.updatedAt), changeNumber, packKey(record.lastOperationId),
         SqlValue::fromUtf8(encodeFields(resource.fields))});
    if (!webhookAccountId.isEmpty())
        Outbox(m_transaction).add(m_actorId, webhookAccountId, record);
}

Collection collectionNamed(const Schema &schema, const QString &name)
{
    const Collection *described = schema.find(name);
    return described ? *described : Collection{name};
}

Result<Fields> decodeStoredFields(const Collection &collection, const QByteArray &json)
{
    TRY_ASSIGN(const Fields fields, decodeFields(collection, json));
    if (collection.flatEndpoint)
        for (const QString &name : collection.flatEndpoint->fields)
            TRY(collection.field(name)->check(fields.value(name)));
    return fields;
}

} // namespace daybook::server
