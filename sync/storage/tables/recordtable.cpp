#include "sync/storage/tables/recordtable.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/record/reference.h"
#include "sync/storage/queue/acknowledgmentgroup.h"
#include "sync/storage/queue/statesql.h"
#include "sync/storage/queue/waitingoperations.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"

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

/// Selects the version of the invalid change of the row `record`, or NULL if there is none.
constexpr QLatin1StringView
    invalidVersionSql("(SELECT version FROM invalid_records "
                      "WHERE account_id = record.account_id AND local_id = record.local_id)");

/// Returns the value of the column `server_fields`, which is NULL if the server state equals \p local.
QVariant serverFieldsColumn(const std::optional<ServerState> &server, const Fields &local)
{
    return server && server->fields != local ? QString::fromUtf8(encodeFields(server->fields)) : QVariant();
}

InsertSql insertSql(const CollectionTable &table)
{
    const QStringList columns =
        QStringList{u"server_serial, account_id, created_here"_s, table.storedColumns()} +
        table.derivedColumns();
    return {table.collection().name, columns.join(", "_L1),
            responseSerialSql +
                u", ?"_s.repeated(2 + table.recordColumnCount() + table.derivedColumns().size())};
}

Result<RecordId> readRecordId(const Statement &row) { return row.id<RecordId>(0); }

} // namespace

RecordTable::RecordTable(Connection &connection, const Schema &schema, AccountId account)
    : m_connection(connection),
      m_account(account),
      m_locationSql(u"SELECT collection, created_here FROM %1 WHERE account_id = ? AND local_id = ?"_s.arg(
          allRecordsSql(schema, u"account_id, local_id, created_here"_s)))
{
    for (const Collection &collection : schema.collections) {
        const CollectionTable &added = m_tables.emplaceBack(collection);
        m_insertSql[collection.name] = insertSql(added);
        if (isTarget(schema, collection.name))
            m_targets += collection.name;
    }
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

Result<QList<CollectionTable>> RecordTable::tablesInCopyOrder() const
{
    QMap<QString, qint64> counts; // Limited, because a transfer calls this function for each batch.
    for (const CollectionTable &source : m_tables) {
        TRY_ASSIGN(counts[source.name()],
                   selectOne(m_connection,
                             u"SELECT count(*) FROM (SELECT 1 FROM %1 WHERE account_id = ? LIMIT 500)"_s.arg(
                                 source.name()),
                             readNumber, m_account));
    }
    QList<CollectionTable> ordered = m_tables;
    std::stable_sort(ordered.begin(), ordered.end(),
                     [&counts](const CollectionTable &a, const CollectionTable &b) {
                         return counts.value(a.name()) < counts.value(b.name());
                     });
    // The first collection of a schema has the main data, which refers to the others even while it is small.
    std::stable_partition(ordered.begin(), ordered.end(), [this](const CollectionTable &source) {
        return source.name() != m_tables.first().name();
    });
    return ordered;
}

Result<std::optional<Record>> RecordTable::find(const RecordId &id) const
{
    // Reading a record takes long even from a table that lacks it; see selectByIds().
    TRY_ASSIGN(const auto collection, selectFirst(m_connection, m_locationSql, readText, m_account, id));
    if (!collection)
        return std::optional<Record>();
    TRY_ASSIGN(auto found, findAll(table({*collection}), {id}));
    return found.isEmpty() ? std::nullopt : std::optional(found.takeFirst());
}

Result<QList<Record>> RecordTable::findAll(const CollectionTable &source, const QList<RecordId> &ids) const
{
    return selectByIds(
        m_connection,
        u"SELECT %1 FROM %2 WHERE account_id = ? AND local_id IN (@ids)"_s.arg(source.recordColumns(),
                                                                               source.name()),
        [&source](const Statement &row) { return source.readRecord(row); }, m_account, ids);
}

Result<QHash<RecordId, Record>> RecordTable::findAll(QList<RecordId> ids) const
{
    QHash<RecordId, Record> found;
    for (const CollectionTable &source : m_tables) {
        TRY_ASSIGN(auto records, findAll(source, ids));
        for (Record &record : records)
            found.emplace(RecordId(record.id), std::move(record));
        ids.removeIf([&found](const RecordId &id) { return found.contains(id); });
    }
    return found;
}

Result<QSet<RecordId>> RecordTable::usedIds(const QList<RecordId> &ids) const
{
    const auto anyTableHasId = [this](QLatin1StringView condition) {
        const auto hasId = [&](const QString &name) {
            return u"EXISTS (SELECT 1 FROM %1 WHERE account_id = %2 AND local_id %3)"_s.arg(
                name, QString::number(m_account.key()), condition);
        };
        QString sql = hasId(u"record_tombstones"_s);
        for (const CollectionTable &source : m_tables)
            sql += " OR "_L1 + hasId(source.name());
        return sql;
    };
    // Two sizes keep the number of prepared statements small. Unused parameters are NULL.
    const qsizetype idsPerQuery = ids.size() == 1 ? 1 : 50;
    if (ids.size() > idsPerQuery) { // Ids start with a time, so new records often fill an empty range.
        const auto [lowest, highest] = std::minmax_element(ids.begin(), ids.end());
        TRY_ASSIGN(const qint64 isRangeUsed,
                   selectOne(m_connection, "SELECT "_L1 + anyTableHasId("BETWEEN @lowest AND @highest"_L1),
                             readNumber, *lowest, *highest));
        if (isRangeUsed == 0)
            return QSet<RecordId>();
    }
    const QString sql = u"SELECT column1 FROM (VALUES (?)%1) AS ids WHERE %2"_s.arg(
        u", (?)"_s.repeated(idsPerQuery - 1), anyTableHasId("= ids.column1"_L1));
    QSet<RecordId> used;
    for (qsizetype offset = 0; offset < ids.size(); offset += idsPerQuery) {
        QVariantList parameters(idsPerQuery);
        for (qsizetype i = 0; i < idsPerQuery && offset + i < ids.size(); ++i)
            parameters[i] = toColumn(ids[offset + i]);
        TRY_ASSIGN(const auto found, selectAll(m_connection, sql, readRecordId, parameters));
        used.unite({found.begin(), found.end()});
    }
    return used;
}

Result<QList<RecordId>> RecordTable::idsInState(SyncState state,
                                                const std::optional<QString> &errorCode) const
{
    QList<RecordId> ids;
    for (const CollectionTable &source : m_tables) {
        TRY_ASSIGN(const auto matches,
                   selectAll(m_connection,
                             u"SELECT local_id FROM %1 WHERE account_id = ? AND sync_state BETWEEN 1 AND 6 "
                             "AND sync_state = ? AND sync_error = ifnull(?, sync_error)"_s.arg(source.name()),
                             readRecordId, m_account, state, errorCode));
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

Result<std::optional<bool>> RecordTable::isCreatedHere(const RecordId &id) const
{
    const auto read = [](const Statement &row) -> Result<bool> { return row.flag(1); };
    return selectFirst(m_connection, m_locationSql, read, m_account, id);
}

Result<void> RecordTable::insert(Transaction &transaction, const Record &record, bool isCreatedHere)
{
    const CollectionTable &target = table(record.collection);
    const std::optional<ServerState> &server = record.server;
    const QVariantList values = QVariantList{toColumn(m_account),
                                             toColumn(m_account),
                                             isCreatedHere,
                                             toColumn(record.id),
                                             record.deleted,
                                             toColumn(record.sync.state),
                                             toColumn(record.sync.errorCode),
                                             toColumn(record.sync.nextAttemptAt),
                                             server ? server->version : QVariant(),
                                             server && server->deleted,
                                             serverFieldsColumn(server, record.fields)} +
                                target.fieldValues(record.fields);
    if (m_targets.contains(record.collection.name))
        TRY(resumeWaiting(transaction, record.id));
    return transaction.insert(m_insertSql[record.collection.name], values);
}

Result<void> RecordTable::markCreatedHere(Transaction &, const RecordId &id)
{
    return update(id, u"created_here = 1"_s);
}

Result<void> RecordTable::remove(Transaction &transaction, const Record &record)
{
    TRY(resumeWaiting(transaction, record.id));
    return execute(
        m_connection,
        u"DELETE FROM %1 WHERE account_id = ? AND local_id = ?"_s.arg(table(record.collection).name()),
        m_account, record.id);
}

Result<void> RecordTable::update(const RecordId &id, const QString &assignments, QVariantList values)
{
    values << toColumn(m_account) << toColumn(id);
    for (const CollectionTable &target : std::as_const(m_tables)) {
        TRY_ASSIGN(const bool isUpdated,
                   updateOne(m_connection,
                             u"UPDATE %1 AS record SET %2 WHERE account_id = ? AND local_id = ?"_s.arg(
                                 target.name(), assignments),
                             values));
        if (isUpdated)
            break;
    }
    return {};
}

Result<void> RecordTable::updateLocalState(Transaction &transaction, const RecordId &id, const Fields &fields,
                                           bool deleted)
{
    TRY_ASSIGN(const auto stored, find(id));
    return stored ? updateLocalState(transaction, *stored, fields, deleted, stored->sync) : Result<void>();
}

/// Assigns only the columns that change, because SQLite rewrites each index of an assigned column.
Result<void> RecordTable::updateLocalState(Transaction &transaction, const Record &stored,
                                           const Fields &fields, bool deleted, const SyncStatus &status)
{
    TRY(resumeWaiting(transaction, stored.id));
    const CollectionTable &target = table(stored.collection);
    QString sql = "UPDATE "_L1 + target.name() + " SET server_fields = ?"_L1;
    QVariantList values{serverFieldsColumn(stored.server, fields)};
    if (deleted != stored.deleted)
        sql += deleted ? ", deleted = 1"_L1 : ", deleted = 0"_L1;
    if (status != stored.sync) {
        sql += ", sync_state = ?, sync_error = ?, next_attempt_at = ?"_L1;
        values << toColumn(status.state) << toColumn(status.errorCode) << toColumn(status.nextAttemptAt);
    }
    if (fields != stored.fields) {
        const QStringList columns = target.writtenColumns();
        const QVariantList before = target.fieldValues(stored.fields);
        const QVariantList after = target.fieldValues(fields);
        for (qsizetype i = 0; i < after.size(); ++i) {
            // QVariant compares doubles with a tolerance.
            if (after[i] == before[i] && after[i].typeId() != QMetaType::Double)
                continue;
            sql += ", "_L1 + columns[i] + " = ?"_L1;
            values += after[i];
        }
    }
    sql += " WHERE account_id = ? AND local_id = ?"_L1;
    return execute(m_connection, sql, values << toColumn(m_account) << toColumn(stored.id));
}

Result<bool> RecordTable::updateServerState(Transaction &transaction, const RecordId &id,
                                            const ServerState &server)
{
    TRY_ASSIGN(const auto record, find(id));
    return record ? updateServerState(transaction, *record, server) : false;
}

Result<bool> RecordTable::updateServerState(Transaction &transaction, const Record &record,
                                            const ServerState &server)
{
    return storeServerState(transaction, record, server, server.version);
}

Result<bool> RecordTable::correctServerState(Transaction &transaction, const Record &record,
                                             const ServerState &server)
{
    return storeServerState(transaction, record, server, server.version + 1);
}

Result<bool> RecordTable::storeServerState(Transaction &transaction, const Record &record,
                                           const ServerState &server, qint64 versionLimit)
{
    TRY(resumeWaiting(transaction, record.id));
    TRY_ASSIGN(const bool isStored,
               updateOne(m_connection,
                         u"UPDATE %1 SET version = ?, "
                         "server_fields = ?, server_deleted = ?, server_serial = %2 "
                         "WHERE account_id = ? AND local_id = ? "
                         "AND (ifnull(version, -1) < ? OR server_serial < %3)"_s.arg(
                             table(record.collection).name(), responseSerialSql, repairSerialSql),
                         server.version, serverFieldsColumn(server, record.fields), server.deleted, m_account,
                         m_account, record.id, versionLimit, m_account));
    // An operation that restores the record is recognized by this version, even after later changes.
    if (isStored && server.deleted)
        TRY(updateTombstone(transaction, record.id, server.version));
    return isStored;
}

Result<QList<RecordId>> RecordTable::markSynced(Transaction &transaction, const AcknowledgmentGroup &group,
                                                qint64 unverifiedSerial)
{
    // NOT INDEXED makes SQLite look up the sequence numbers instead of scanning all leased operations.
    static const QString qualifies =
        u"account_id = @account AND local_id IN (SELECT local_entity_id FROM offline_operations AS leased "
        "NOT INDEXED WHERE seq IN (SELECT value FROM json_each(@sequences)) AND account_id = @account "
        "AND state " SQL_IS_SENDING " AND attempt_count = @attempt AND discard_wanted = 0 "
        "AND NOT EXISTS (SELECT 1 FROM offline_operations WHERE account_id = @account "
        "AND local_entity_id = leased.local_entity_id AND seq > leased.seq)) "
        "AND %1 IS NULL AND (version IS NULL OR (version < @version AND server_serial < @unverified))"_s.arg(
            invalidVersionSql);
    const Acknowledgment &first = group.first();
    const QString &name = table(first.lease.operation.collection).name();
    const qint64 version = first.server.version;
    const int attempt = first.lease.attemptNumber;
    const QList<qint64> sequences = group.sequences();
    if (!first.server.deleted) {
        TRY_ASSIGN(const auto serial,
                   selectOne(m_connection, "SELECT "_L1 + responseSerialSql, readNumber, m_account));
        return selectAll(
            m_connection,
            u"UPDATE OR FAIL %1 AS record SET version = @version, server_serial = @serial, "
            "created_here = created_here OR @isCreation, server_fields = NULL, server_deleted = 0, "
            "sync_state = 0, sync_error = '', next_attempt_at = NULL "
            "WHERE +deleted = 0 AND %2 RETURNING local_id"_s.arg(name, qualifies),
            readRecordId, version, serial, first.isCreation(), m_account, sequences, attempt,
            unverifiedSerial);
    }
    TRY_ASSIGN(const auto removedIds,
               selectAll(m_connection,
                         u"DELETE FROM %1 AS record WHERE deleted = 1 AND %2 RETURNING local_id"_s.arg(
                             name, qualifies),
                         readRecordId, m_account, sequences, attempt, version, unverifiedSerial));
    for (const RecordId &id : removedIds)
        TRY(updateTombstone(transaction, id, version));
    return removedIds;
}

Result<void> RecordTable::clearServerState(Transaction &, const RecordId &id)
{
    return update(id, u"version = NULL, server_fields = NULL, server_deleted = 0"_s);
}

Result<void> RecordTable::setStatus(Transaction &, const RecordId &id, const SyncStatus &status)
{
    if (status.state == SyncState::Synced)
        return update(
            id, u"sync_state = 0, sync_error = iif(version <> %1, '%2', ''), next_attempt_at = NULL"_s.arg(
                    invalidVersionSql, clientcode::outdated));
    return update(id, u"sync_state = ?, sync_error = ?, next_attempt_at = ?"_s,
                  {toColumn(status.state), toColumn(status.errorCode), toColumn(status.nextAttemptAt)});
}

Result<void> RecordTable::resumeWaiting(Transaction &transaction, const RecordId &id)
{
    return m_targets.isEmpty() ? Result<void>()
                               : WaitingOperations(m_connection, m_account).resume(transaction, id);
}

// --- Tombstones ------------------------------------------------------------------------------------------

Result<void> RecordTable::replaceWithTombstone(Transaction &transaction, const Record &record)
{
    // If the restoration of a record is discarded before it is sent, the earlier deletion still applies.
    TRY(execute(
        m_connection,
        u"INSERT INTO record_tombstones SELECT account_id, local_id, ifnull(version, 0), server_serial "
        "FROM %1 WHERE account_id = ? AND local_id = ? ON CONFLICT DO UPDATE "
        "SET version = excluded.version, server_serial = excluded.server_serial "
        "WHERE excluded.version > 0"_s.arg(table(record.collection).name()),
        m_account, record.id));
    return remove(transaction, record);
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
    const Record record{collection, id, fields, true, ServerState{stored->version, fields, true}};
    TRY(insert(transaction, record));
    TRY(update(id, u"server_serial = ?"_s, {stored->serial}));
    return std::optional(record);
}

} // namespace daybook
