#include "sync/store/recordtable.h"

#include "sync/protocol/fieldcodec.h"
#include "sync/queue/lease.h"
#include "sync/queue/operationqueue.h"
#include "sync/queue/statesql.h"
#include "sync/record/merge.h"
#include "sync/sql/statement.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

// Each expression selects a serial of the account that is bound to its parameter.
/// The serial of the response that is being stored.
constexpr QLatin1StringView
    responseSerialSql("(SELECT response_serial FROM accounts WHERE accounts.account_id = ?)");
/// A server state with a lower serial may be lost, so its version cannot be compared with a new one.
constexpr QLatin1StringView
    repairSerialSql("(SELECT repair_serial FROM accounts WHERE accounts.account_id = ?)");

/// Returns the value of the column `server_fields`, which is NULL if the server state equals \p local.
QVariant serverFieldsColumn(const std::optional<ServerState> &server, const Fields &local)
{
    return server && server->fields != local ? QString::fromUtf8(encodeFields(server->fields)) : QVariant();
}

Result<RecordId> readRecordId(const Statement &row) { return row.id<RecordId>(0); }

} // namespace

bool completesServerState(const Record &record, const ServerState &server)
{
    const Collection &collection = record.collection;
    return collection.flatEndpoint && record.server && record.server->version == server.version &&
           collection.hasNestedFields(server.fields) &&
           differingFields(record.server->fields, collection.flatFields(server.fields)).isEmpty();
}

RecordTable::RecordTable(Connection &connection, const Schema &schema, AccountId account)
    : m_connection(connection),
      m_account(account)
{
    for (const Collection &collection : schema.collections)
        m_tables.append(CollectionTable(collection));
}

const CollectionTable &RecordTable::table(const Collection &collection) const
{
    const auto match = std::ranges::find(m_tables, collection.name, [](const CollectionTable &candidate) {
        return candidate.collection().name;
    });
    if (match == m_tables.end())
        qFatal("The schema has no collection \"%ls\"", qUtf16Printable(collection.name));
    return *match;
}

Result<std::optional<Record>> RecordTable::find(const RecordId &id) const
{
    for (const CollectionTable &candidate : m_tables) {
        auto record = selectFirst(
            m_connection,
            u"SELECT %1 FROM %2 WHERE account_id = ? AND local_id = ?"_s.arg(candidate.recordColumns(),
                                                                             candidate.name()),
            [&candidate](const Statement &row) { return candidate.readRecord(row); }, m_account, id);
        if (!record || *record)
            return record;
    }
    return std::optional<Record>();
}

Result<QList<Record>> RecordTable::all(const Collection &collection) const
{
    const CollectionTable &source = table(collection);
    return selectAll(
        m_connection,
        u"SELECT %1 FROM %2 WHERE account_id = ? ORDER BY local_id"_s.arg(source.recordColumns(),
                                                                          source.name()),
        [&source](const Statement &row) { return source.readRecord(row); }, m_account);
}

Result<QList<RecordId>> RecordTable::needingAttentionFor(const QString &errorCode) const
{
    QList<RecordId> ids;
    for (const CollectionTable &source : m_tables) {
        TRY_ASSIGN(const auto matches,
                   selectAll(m_connection,
                             u"SELECT local_id FROM %1 WHERE account_id = ? AND sync_state BETWEEN 1 AND 6 "
                             "AND sync_state = ? AND sync_error = ?"_s.arg(source.name()),
                             readRecordId, m_account, SyncState::NeedsAttention, errorCode));
        ids += matches;
    }
    return ids;
}

Result<qint64> RecordTable::serverSerial(const Record &record) const
{
    return selectOne(m_connection,
                     u"SELECT server_serial FROM %1 WHERE account_id = ? AND local_id = ?"_s.arg(
                         table(record.collection).name()),
                     readNumber, m_account, record.id);
}

Result<void> RecordTable::insert(Transaction &, const Record &record)
{
    const CollectionTable &target = table(record.collection);
    const std::optional<ServerState> &server = record.server;
    const QVariantList values =
        QVariantList{toColumn(m_account),
                     toColumn(m_account),
                     toColumn(record.id),
                     record.deleted,
                     toColumn(record.sync.state),
                     toColumn(record.sync.errorCode),
                     toColumn(record.sync.nextAttemptAt),
                     server && !server->serverId.isEmpty() ? server->serverId : QVariant(),
                     server ? server->version : QVariant(),
                     server && server->deleted,
                     serverFieldsColumn(server, record.fields)} +
        target.fieldValues(record.fields);
    return execute(
        m_connection,
        u"INSERT INTO %1 (server_serial, account_id, %2) VALUES (%3%4)"_s.arg(
            target.name(), target.recordColumns(), responseSerialSql, u", ?"_s.repeated(values.size() - 1)),
        values);
}

Result<void> RecordTable::remove(Transaction &, const RecordId &id)
{
    for (const CollectionTable &target : std::as_const(m_tables))
        TRY(execute(m_connection,
                    u"DELETE FROM %1 WHERE account_id = ? AND local_id = ?"_s.arg(target.name()), m_account,
                    id));
    return {};
}

Result<void> RecordTable::update(const RecordId &id, const QString &assignments, QVariantList values)
{
    values << toColumn(m_account) << toColumn(id);
    for (const CollectionTable &target : std::as_const(m_tables)) {
        TRY_ASSIGN(const bool isUpdated,
                   updateOne(m_connection,
                             u"UPDATE %1 SET %2 WHERE account_id = ? AND local_id = ?"_s.arg(target.name(),
                                                                                             assignments),
                             values));
        if (isUpdated)
            break;
    }
    return {};
}

Result<void> RecordTable::updateLocalState(Transaction &, const RecordId &id, const Fields &fields,
                                           bool deleted)
{
    TRY_ASSIGN(const auto record, find(id));
    if (!record)
        return {};
    const CollectionTable &target = table(record->collection);
    return execute(
        m_connection,
        u"UPDATE %1 SET %2 = ?, deleted = ?, server_fields = ? WHERE account_id = ? AND local_id = ?"_s.arg(
            target.name(), target.fieldColumns().join(" = ?, "_L1)),
        target.fieldValues(fields) + QVariantList{deleted, serverFieldsColumn(record->server, fields),
                                                  toColumn(m_account), toColumn(id)});
}

Result<bool> RecordTable::updateServerState(Transaction &transaction, const RecordId &id,
                                            const ServerState &server)
{
    TRY_ASSIGN(const auto record, find(id));
    if (!record)
        return false;
    TRY_ASSIGN(const bool isStored,
               updateOne(m_connection,
                         u"UPDATE %1 SET server_id = ifnull(nullif(?, ''), server_id), version = ?, "
                         "server_fields = ?, server_deleted = ?, server_serial = %2 "
                         "WHERE account_id = ? AND local_id = ? "
                         "AND (ifnull(version, -1) < ? OR server_serial < %3 OR ?)"_s.arg(
                             table(record->collection).name(), responseSerialSql, repairSerialSql),
                         server.serverId, server.version, serverFieldsColumn(server, record->fields),
                         server.deleted, m_account, m_account, id, server.version, m_account,
                         completesServerState(*record, server)));
    // An operation that restores the record is recognized by this version, even after later changes.
    if (isStored && server.deleted)
        TRY(updateTombstone(transaction, id, server.version));
    return isStored;
}

Result<QSet<RecordId>> RecordTable::markSynced(Transaction &, const QList<Acknowledgment> &acknowledgments,
                                               qint64 unverifiedSerial)
{
    QSet<RecordId> syncedIds;
    for (const CollectionTable &target : std::as_const(m_tables)) {
        QJsonArray rows;
        for (const auto &[lease, outcome, server] : acknowledgments)
            if (lease.operation.collection.name == target.collection().name)
                rows.append(QJsonArray{lease.operation.sequence, lease.attemptNumber, server.version,
                                       server.serverId, lease.operation.id.uuid().toString(QUuid::Id128)});
        if (rows.isEmpty())
            continue;
        TRY_ASSIGN(
            const auto ids,
            selectAll(
                m_connection,
                u"UPDATE %1 AS record SET server_id = ifnull(nullif(known.server_id, ''), record.server_id), "
                "version = known.version, server_fields = NULL, server_deleted = 0, server_serial = %2, "
                "sync_state = 0, sync_error = '', next_attempt_at = NULL "
                "FROM (SELECT local_entity_id, item.value ->> 2 AS version, item.value ->> 3 AS server_id "
                "FROM json_each(?) AS item JOIN offline_operations ON seq = item.value ->> 0 "
                "AND attempt_count = item.value ->> 1 AND lower(hex(operation_id)) = item.value ->> 4 "
                "WHERE state " SQL_IS_SENDING " AND discard_wanted = 0) AS known "
                "WHERE account_id = ? AND local_id = known.local_entity_id AND deleted = 0 "
                "AND (record.version IS NULL OR (record.version < known.version AND record.server_serial < "
                "?)) "
                "AND NOT EXISTS (SELECT 1 FROM offline_operations AS other WHERE other.account_id = ? "
                "AND other.local_entity_id = record.local_id AND other.state " SQL_IS_UNFINISHED
                " AND other.state " SQL_IS_NOT_SENDING ") "
                "RETURNING local_id"_s.arg(target.name(), responseSerialSql),
                readRecordId, m_account, rows, m_account, unverifiedSerial, m_account));
        syncedIds.unite(QSet(ids.begin(), ids.end()));
    }
    return syncedIds;
}

Result<void> RecordTable::clearServerState(Transaction &, const RecordId &id)
{
    return update(id, u"server_id = NULL, version = NULL, server_fields = NULL, server_deleted = 0"_s);
}

Result<void> RecordTable::setStatus(Transaction &, const RecordId &id, const SyncStatus &status)
{
    return update(id, u"sync_state = ?, sync_error = ?, next_attempt_at = ?"_s,
                  {toColumn(status.state), toColumn(status.errorCode), toColumn(status.nextAttemptAt)});
}

Result<void> RecordTable::setSending(Transaction &, const QList<Operation> &operations)
{
    for (const CollectionTable &target : std::as_const(m_tables)) {
        QJsonArray numbers;
        for (const Operation &operation : operations)
            if (operation.collection.name == target.collection().name)
                numbers.append(operation.sequence);
        if (numbers.isEmpty())
            continue;
        TRY(execute(
            m_connection,
            u"UPDATE %1 SET sync_state = ?, next_attempt_at = NULL WHERE account_id = ? AND local_id IN "
            "(SELECT local_entity_id FROM offline_operations "
            "WHERE seq IN (SELECT value FROM json_each(?)))"_s.arg(target.name()),
            SyncState::Sending, m_account, numbers));
    }
    return {};
}

// --- Tombstones ------------------------------------------------------------------------------------------

Result<void> RecordTable::replaceWithTombstone(Transaction &transaction, const RecordId &id)
{
    // If the restoration of a record is discarded before it is sent, the earlier deletion still applies.
    for (const CollectionTable &source : std::as_const(m_tables))
        TRY(execute(
            m_connection,
            u"INSERT INTO record_tombstones SELECT account_id, local_id, ifnull(version, 0), server_serial "
            "FROM %1 WHERE account_id = ? AND local_id = ? ON CONFLICT DO UPDATE SET version = "
            "excluded.version, "
            "server_serial = excluded.server_serial WHERE excluded.version > 0"_s.arg(source.name()),
            m_account, id));
    return remove(transaction, id);
}

Result<std::optional<Tombstone>> RecordTable::tombstone(const RecordId &id) const
{
    return selectFirst(
        m_connection,
        u"SELECT version, server_serial FROM record_tombstones WHERE account_id = ? AND local_id = ?"_s,
        [](const Statement &row) -> Result<Tombstone> {
            return Tombstone{row.number(0), row.number(1)};
        },
        m_account, id);
}

Result<bool> RecordTable::hasTombstones() const
{
    TRY_ASSIGN(const auto row,
               selectFirst(m_connection, u"SELECT 1 FROM record_tombstones WHERE account_id = ? LIMIT 1"_s,
                           readNumber, m_account));
    return row.has_value();
}

Result<void> RecordTable::updateTombstone(Transaction &, const RecordId &id, qint64 version)
{
    return execute(m_connection,
                   u"INSERT OR REPLACE INTO record_tombstones VALUES (?, ?, ?, %1)"_s.arg(responseSerialSql),
                   m_account, id, version, m_account);
}

Result<void> RecordTable::removeTombstone(Transaction &, const RecordId &id)
{
    return execute(m_connection, u"DELETE FROM record_tombstones WHERE account_id = ? AND local_id = ?"_s,
                   m_account, id);
}

Result<std::optional<Record>> RecordTable::insertFromTombstone(Transaction &transaction,
                                                               const Collection &collection,
                                                               const RecordId &id, const Fields &fields)
{
    TRY_ASSIGN(const auto stored, tombstone(id));
    // A finished repair has renewed the serial of each tombstone that the server has.
    TRY_ASSIGN(const auto firstValidSerial,
               selectOne(m_connection,
                         u"SELECT iif(repair_serial > repaired_serial, 0, repair_serial) FROM accounts "
                         "WHERE account_id = ?"_s,
                         readNumber, m_account));
    if (!stored || stored->version <= 0 || stored->serial < firstValidSerial)
        return std::optional<Record>();
    const Record record{collection, id, fields, true, ServerState{{}, stored->version, fields, true}};
    TRY(insert(transaction, record));
    TRY(update(id, u"server_serial = ?"_s, {stored->serial}));
    return std::optional(record);
}

} // namespace daybook
