#include "sync/storage/tables/revisionlog.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/daysofuse.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Limits the cost of adjustedState().
constexpr int maxRevisionsSearched = 100;

QString recordIdsSql(const Schema &schema) { return allRecordsSql(schema, u"account_id, local_id"_s); }

/// Reads the columns reason, replaced_at, version, collection and fields, starting at \p column.
Result<Revision> readRevision(const Schema &schema, const Statement &row, int column = 0)
{
    const Collection *collection = schema.find(row.text(column + 3));
    const auto fields = decodeFields(collection ? *collection : Collection(), row.text(column + 4).toUtf8());
    if (!fields)
        return corruptRowError(fields.error().detail);
    return Revision{static_cast<RevisionReason>(row.number(column)), row.instant(column + 1),
                    row.optionalNumber(column + 2), *fields};
}

} // namespace

Result<void> RevisionLog::append(Transaction &transaction, const Record &record, RevisionReason reason,
                                 Instant now)
{
    TRY(recordDayOfUse(m_connection, transaction, now)); // Protects the revision if the clock is behind.
    const std::optional<qint64> version =
        record.server ? std::optional(record.server->version) : std::nullopt;
    return insert(transaction, record.collection.name, record.id, {reason, now, version, record.fields});
}

Result<void> RevisionLog::insert(Transaction &transaction, const QString &collection, const RecordId &id,
                                 const Revision &revision)
{
    return transaction.insert({u"record_history"_s,
                               u"account_id, collection, local_id, reason, replaced_at, version, fields"_s,
                               u"?, ?, ?, ?, ?, ?, ?"_s},
                              toColumns(m_account, collection, id, revision.reason, revision.replacedAt,
                                        revision.version, QString::fromUtf8(encodeFields(revision.fields))));
}

Result<QList<Revision>> RevisionLog::revisionsOf(const RecordId &id, int limit) const
{
    const auto read = [this](const Statement &row) { return readRevision(m_schema, row); };
    return selectAll(m_connection,
                     u"SELECT reason, replaced_at, version, collection, fields FROM record_history "
                     "WHERE account_id = ? AND local_id = ? "
                     "ORDER BY history_id DESC LIMIT ?"_s,
                     read, m_account, id, limit);
}

Result<Fields> RevisionLog::adjustedState(const Record &record, const Fields &fields) const
{
    if (fields == record.fields)
        return fields;
    TRY_ASSIGN(const auto revisions, revisionsOf(record.id, maxRevisionsSearched));
    auto revision = std::ranges::find(revisions, fields, &Revision::fields);
    if (revision == revisions.end())
        return fields;
    // The next newer revision, or else the record, has the state that replaced a revision.
    for (; revision->reason == RevisionReason::AdjustedByServer; --revision)
        if (revision == revisions.begin())
            return record.fields;
    return revision->fields;
}

Result<QList<DeletedRecord>> RevisionLog::deletedRecords(const Collection &collection,
                                                         const Progress &progress) const
{
    const auto read = [&](const Statement &row) -> Result<DeletedRecord> {
        TRY(progress.check());
        TRY_ASSIGN(const Revision revision, readRevision(m_schema, row));
        return DeletedRecord{row.id<RecordId>(5), revision};
    };
    // The query has no age limit, so that a wrong clock cannot hide a record that retention has kept.
    return selectAll(
        m_connection,
        u"SELECT reason, replaced_at, version, collection, fields, local_id "
        "FROM record_history h WHERE history_id IN (SELECT max(history_id) "
        "FROM record_history WHERE account_id = ? GROUP BY local_id) AND collection = ? "
        "AND NOT EXISTS (SELECT 1 FROM \"%1\" e WHERE e.account_id = h.account_id "
        "AND e.local_id = h.local_id AND +e.deleted = 0) ORDER BY history_id DESC"_s.arg(collection.name),
        read, m_account, collection.name);
}

Result<void> RevisionLog::forEach(const CollectionTable &table,
                                  const std::function<void(const Record &, const Revision &)> &visit) const
{
    // The aliases contain a space, so that they cannot equal a column of the collection.
    Statement row(m_connection,
                  u"SELECT %1, h.* FROM (SELECT reason AS 'h 1', replaced_at AS 'h 2', version AS 'h 3', "
                  "collection AS 'h 4', fields AS 'h 5', local_id AS 'h id' FROM record_history "
                  "WHERE account_id = ?) AS h CROSS JOIN %2 AS record "
                  "ON account_id = ? AND local_id = h.\"h id\" WHERE deleted = 0"_s.arg(table.recordColumns(),
                                                                                        table.name()));
    row.bind(m_account, m_account);
    for (;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return {};
        TRY_ASSIGN(Record record, table.readRecord(row));
        record.account = m_account;
        TRY_ASSIGN(const Revision revision, readRevision(m_schema, row, table.recordColumnCount()));
        visit(record, revision);
    }
}

Result<std::optional<RecordChange>> RevisionLog::deletionOf(const RecordId &id) const
{
    const auto read = [&](const Statement &row) -> Result<RecordChange> {
        TRY_ASSIGN(const Revision revision, readRevision(m_schema, row));
        return RecordChange{id, revision.fields, std::nullopt, row.text(3)};
    };
    return selectFirst(m_connection,
                       u"SELECT reason, replaced_at, version, collection, fields FROM record_history "
                       "WHERE account_id = ? AND local_id = ? ORDER BY history_id DESC LIMIT 1"_s,
                       read, m_account, id);
}

Result<std::optional<RecordId>> RevisionLog::lastRecordOfRange(const RecordId &after, int count) const
{
    const auto read = [](const Statement &row) -> Result<std::optional<RecordId>> {
        return row.isNull(0) ? std::nullopt : std::optional(row.id<RecordId>(0));
    };
    return selectOne(m_connection,
                     u"SELECT max(local_id) FROM (SELECT local_id FROM record_history "
                     "WHERE account_id = ? AND local_id > ? ORDER BY local_id LIMIT ?)"_s,
                     read, m_account, after, count);
}

Result<QList<RecordId>> RevisionLog::expiredRecords(Instant expiry, const RecordId &after,
                                                    const RecordId &last, int limit) const
{
    return selectAll(
        m_connection,
        u"SELECT local_id FROM record_history h WHERE account_id = ? AND local_id > ? AND local_id <= ? "
        "AND NOT EXISTS (SELECT 1 FROM %1 e "
        "WHERE e.account_id = h.account_id AND e.local_id = h.local_id) "
        "GROUP BY local_id HAVING max(replaced_at) <= ? ORDER BY local_id LIMIT ?"_s.arg(
            recordIdsSql(m_schema)),
        [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); }, m_account, after, last,
        expiry, limit);
}

Result<int> RevisionLog::purgeIfExpired(Transaction &, const RecordId &id, Instant expiry)
{
    return executeUpdate(
        m_connection,
        u"DELETE FROM record_history WHERE account_id = @account AND local_id = @record "
        "AND NOT EXISTS (SELECT 1 FROM %1 "
        "WHERE account_id = @account AND local_id = @record) "
        "AND (SELECT max(replaced_at) FROM record_history "
        "WHERE account_id = @account AND local_id = @record) <= @expiry"_s.arg(recordIdsSql(m_schema)),
        m_account, id, expiry);
}

} // namespace daybook
