#include "app/server/records/recordrepository.h"

#include "app/server/common/responsebudget.h"
#include "app/server/records/outbox.h"
#include "app/server/storage/storedids.h"
#include "sync/internal/protocol/fieldcodec.h"

#include <DaybookSync/FieldsJson>

#include <algorithm>

namespace daybook::server {

namespace {

constexpr const char *findRecordSql =
    "SELECT fields, collection, record_id, version, deleted, created_at, updated_at,"
    " last_operation_id, change_number FROM records WHERE actor_id = ? AND record_id = ?";

qint64 storedBytesOf(bool isDeleted, const QByteArray &fields)
{
    return isDeleted ? 0 : recordOverheadBytes + fields.size();
}

/// Returns the series and the sort key of \p record; see RecordRepository::latest().
std::pair<QString, qint64> seriesPosition(const StoredRecord &record)
{
    const Fields &fields = record.resource.fields;
    for (const QStringList &index : record.collection.indexes) {
        const DerivedField *sortKey =
            index.size() == 2 ? record.collection.derivedField(index.last()) : nullptr;
        if (sortKey && !record.deleted)
            return {fields.get<QString>(index.first()), sortKey->compute(fields)};
    }
    return {};
}

} // namespace

RecordRepository::~RecordRepository()
{
    writeRecordRows(m_transaction, m_postponedRows);
    if (m_writeCount > 0 || m_addedBytes != 0)
        m_transaction.execute("UPDATE account_state SET last_change = last_change + ?,"
                              " stored_bytes = stored_bytes + ? WHERE actor_id = ?",
                              {m_writeCount, m_addedBytes, m_actorId});
}

void RecordRepository::lock()
{
    if (m_account)
        return;
    m_account = AccountState::read(m_transaction, m_actorId, AccountState::Locking::ForUpdate);
    if (!m_account)
        m_transaction.requestRetry(); // The account was removed after authentication.
}

/// Expects the columns that find() selects.
StoredRecord RecordRepository::recordFromRow(const Rows &rows) const
{
    const Collection collection = collectionNamed(m_schema, rows.text(1));
    const bool isDeleted = rows.flag(4);
    const QByteArray fields = rows.bytes(0);
    return {.collection = collection,
            .resource = {.id = rows.required(unpackRecordId(rows.bytes(2))),
                         .version = rows.integer(3),
                         .fields = isDeleted ? Fields() : rows.required(decodeFields(collection, fields)),
                         .createdAt = fromEpochMilliseconds(rows.integer(5)),
                         .updatedAt = fromEpochMilliseconds(rows.integer(6))},
            .deleted = isDeleted,
            .lastOperationId = unpackKey(rows.bytes(7)),
            .changeNumber = rows.integer(8),
            .storedBytes = storedBytesOf(isDeleted, fields)};
}

void RecordRepository::prefetch(const QList<RecordId> &ids)
{
    lock();
    std::vector<SqlValue> keys;
    for (const RecordId &id : ids) {
        keys.insert(keys.end(), {m_actorId, packRecordId(id)});
        m_prefetched.try_emplace(id);
    }
    // For a list with IN, PostgreSQL may plan a scan while the account is small, and keep that plan.
    m_transaction.executeForRows({.row = findRecordSql, .separator = " UNION ALL "}, keys,
                                 [this](const Rows &row) {
                                     StoredRecord record = recordFromRow(row);
                                     m_prefetched[record.resource.id].emplace(std::move(record));
                                 });
}

std::optional<StoredRecord> RecordRepository::find(const RecordId &id) const
{
    if (const auto prefetched = m_prefetched.find(id); prefetched != m_prefetched.end())
        return prefetched->second;
    Rows rows = m_transaction.execute(findRecordSql, {m_actorId, packRecordId(id)});
    return rows.next() ? std::optional(recordFromRow(rows)) : std::nullopt;
}

std::optional<QList<Record>> RecordRepository::all(const QString &collection) const
{
    constexpr int maxRecords = 5000;
    constexpr int maxCharacters = 2'000'000;
    Rows size =
        m_transaction.execute("SELECT count(*), sum(size) FROM (SELECT length(fields) AS size FROM records"
                              " WHERE actor_id = ? AND collection = ? LIMIT ?) AS sizes",
                              {m_actorId, collection, maxRecords + 1});
    if (!size.next() || size.integer(0) > maxRecords || size.integer(1) > maxCharacters)
        return std::nullopt;
    Rows rows = m_transaction.execute(
        "SELECT fields, collection, record_id, version, deleted, created_at, updated_at,"
        " last_operation_id, change_number FROM records"
        " WHERE actor_id = ? AND collection = ? AND deleted = 0",
        {m_actorId, collection});
    QList<Record> records;
    while (rows.next())
        records += recordFromRow(rows).toRecord();
    return records;
}

QList<Record> RecordRepository::latest(const QString &collection, const QString &series, qint64 maxSortKey,
                                       int limit) const
{
    Rows rows = m_transaction.execute(
        "SELECT fields, collection, record_id, version, deleted, created_at, updated_at,"
        " last_operation_id, change_number FROM records"
        " WHERE actor_id = ? AND collection = ? AND series = ? AND sort_key <= ?"
        " ORDER BY sort_key DESC LIMIT ?",
        {m_actorId, collection, series, maxSortKey, limit});
    QList<Record> records;
    while (rows.next())
        records += recordFromRow(rows).toRecord();
    return records;
}

ChangedRecords RecordRepository::changedAfter(qint64 number, ChangeRange skipped,
                                              const QStringList &collections, int limit) const
{
    // SQLite and PostgreSQL have no common syntax for a list parameter or for a substring search.
    const QString names = u',' + collections.join(u',') + u',';
    if (skipped.first <= number + 1) // Avoids a scan of the skipped rows.
        number = std::max(number, skipped.last);
    Rows rows = m_transaction.execute(
        "SELECT fields, collection, record_id, version, deleted, created_at, updated_at,"
        " last_operation_id, change_number FROM records WHERE actor_id = ? AND change_number > ?"
        " AND change_number NOT BETWEEN ? AND ?"
        " AND replace(?, ',' || collection || ',', '') <> ? ORDER BY change_number LIMIT ?",
        {m_actorId, number, skipped.first, skipped.last, names, names, limit + 1});
    ChangedRecords changed;
    ResponseBudget budget;
    while (rows.next()) {
        const QByteArray fields = rows.bytes(0);
        changed.hasMore = std::ssize(changed.records) == limit || budget.isExhausted(fields.size());
        if (changed.hasMore)
            break;
        budget.add(fields);
        changed.records.push_back(recordFromRow(rows));
    }
    return changed;
}

bool RecordRepository::addCollection(const Collection &collection)
{
    if (m_knownCollections.contains(collection.name))
        return true;
    if (m_transaction
            .execute("SELECT 1 FROM collections WHERE actor_id = ? AND name = ?",
                     {m_actorId, collection.name})
            .next()) {
        m_knownCollections += collection.name;
        return true;
    }
    Rows count = m_transaction.execute("SELECT count(*) FROM collections WHERE actor_id = ?", {m_actorId});
    return count.next() && count.integer(0) < maximumCollections &&
           m_transaction.execute("INSERT INTO collections VALUES (?, ?)", {m_actorId, collection.name})
               .hasAffectedRows();
}

void RecordRepository::write(StoredRecord &record)
{
    if (!m_account) // lock() has failed the transaction.
        return;
    if (m_writeCount == 0)
        m_subscribers = Outbox(m_transaction).subscribers(m_actorId);
    const qint64 changeNumber = m_account->lastChange + ++m_writeCount;
    record.resource.version = std::max(record.resource.version, m_account->lowestVersion);
    const QByteArray fields = encodeFields(record.resource.fields);
    const qint64 bytes = storedBytesOf(record.deleted, fields);
    m_addedBytes += bytes - std::exchange(record.storedBytes, bytes);
    appendRecordRow(m_postponedRows, m_actorId, record, changeNumber, fields);
    if (!m_prefetched.contains(record.resource.id))
        writeRecordRows(m_transaction, std::exchange(m_postponedRows, {}));
    Outbox(m_transaction).add(m_actorId, m_subscribers, record);
    record.changeNumber = changeNumber;
}

void appendRecordRow(std::vector<SqlValue> &rows, qint64 actorId, const StoredRecord &record,
                     qint64 changeNumber, const QByteArray &fields)
{
    const RecordResource &resource = record.resource;
    const auto [series, sortKey] = seriesPosition(record);
    rows.insert(rows.end(),
                {actorId, packRecordId(resource.id), record.collection.name, resource.version, record.deleted,
                 toEpochMilliseconds(resource.createdAt), toEpochMilliseconds(resource.updatedAt),
                 changeNumber, packKey(record.lastOperationId), SqlValue::fromUtf8(fields), series, sortKey});
}

void writeRecordRows(Transaction &transaction, std::span<const SqlValue> rows)
{
    transaction.executeForRows(
        {.prefix =
             "INSERT INTO records (actor_id, record_id, collection, version, deleted,"
             " created_at, updated_at, change_number, last_operation_id, fields, series, sort_key) VALUES ",
         .row = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
         .suffix = " ON CONFLICT (actor_id, record_id) DO UPDATE SET version = excluded.version,"
                   " deleted = excluded.deleted, updated_at = excluded.updated_at,"
                   " change_number = excluded.change_number,"
                   " last_operation_id = excluded.last_operation_id, fields = excluded.fields,"
                   " series = excluded.series, sort_key = excluded.sort_key"},
        rows);
}

Collection collectionNamed(const Schema &schema, const QString &name)
{
    const Collection *described = schema.find(name);
    return described ? *described : Collection{name};
}

} // namespace daybook::server
