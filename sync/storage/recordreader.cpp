#include "sync/storage/recordreader.h"

#include "sync/storage/queryscan.h"
#include "sync/storage/queue/queuelisting.h"
#include "sync/storage/queue/queuemetrics.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/tables/storecontext.h"

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the orders of \p query that must be applied in memory. Text is among them because SQLite ignores
/// case only for ASCII.
QList<QueryData::Order> ordersInMemory(const Query &query, const Schema &schema)
{
    const QueryData &data = QueryData::of(query);
    const Collection *collection = schema.find(data.collection);
    return collection && data.isLastOrderInSql(*collection) ? data.orders.first(data.orders.size() - 1)
                                                            : data.orders;
}

/// Sorts \p ids by \p values, which has one element per id and order. Ties keep their order.
QList<RecordId> sortedIds(const QList<RecordId> &ids, const std::vector<SortValue> &values,
                          const QList<QueryData::Order> &orders, qsizetype limit)
{
    const auto orderCount = size_t(orders.size());
    std::vector<size_t> rows(size_t(ids.size()));
    std::iota(rows.begin(), rows.end(), 0);
    std::stable_sort(rows.begin(), rows.end(), [&](size_t a, size_t b) {
        for (size_t order = 0; order < orderCount; ++order) {
            const int difference = values[a * orderCount + order].compare(values[b * orderCount + order]);
            if (difference != 0)
                return (difference < 0) == (orders[qsizetype(order)].direction == Qt::AscendingOrder);
        }
        return false;
    });
    QList<RecordId> sorted(std::min(limit, ids.size()));
    std::transform(rows.begin(), rows.begin() + sorted.size(), sorted.begin(),
                   [&ids](size_t row) { return ids[qsizetype(row)]; });
    return sorted;
}

} // namespace

struct RecordReader::Private
{
    std::unique_ptr<StoreContext> ownContext;
    std::optional<ReadTransaction> snapshot; ///< must be destroyed before ownContext
    const StoreContext *context = nullptr;

    QueueListing listing() const { return {*context->connection, context->schema, context->account.id}; }
};

Result<std::unique_ptr<RecordReader>> RecordReader::open(const DatabaseHandle &database)
{
    std::unique_ptr<RecordReader> reader(new RecordReader);
    TRY_ASSIGN(reader->d->ownContext, StoreContext::open(database));
    TRY_ASSIGN(auto snapshot, ReadTransaction::begin(*reader->d->ownContext->connection));
    reader->d->snapshot.emplace(std::move(snapshot));
    reader->setContext(*reader->d->ownContext);
    return reader;
}

RecordReader::RecordReader() : d(std::make_unique<Private>()) {}

RecordReader::~RecordReader() = default;

void RecordReader::setContext(const StoreContext &context) { d->context = &context; }

const StoreContext &RecordReader::context() const { return *d->context; }

Result<QList<Record>> RecordReader::records(const Query &query, const Progress &progress) const
{
    if (!ordersInMemory(query, d->context->schema).isEmpty()) {
        TRY_ASSIGN(const auto sorted, ids(query, progress));
        return recordsById(query.collection(), sorted);
    }
    TRY_ASSIGN(const auto scan, QueryScan::open(*d->context, query, QueryScan::Head::WholeRecord));
    for (QList<Record> found;;) {
        TRY_ASSIGN(const bool hasRow, scan->next(progress));
        if (!hasRow)
            return found;
        TRY_ASSIGN(found.emplaceBack(), scan->record());
    }
}

Result<QList<Record>> RecordReader::records(const QString &collection) const
{
    return records(Query(collection).including(Query::AllDeletions));
}

Result<qint64> RecordReader::count(const Query &query) const
{
    const QueryData &data = QueryData::of(query);
    if (!data.search.isEmpty() || data.limit != Query::noLimit) {
        TRY_ASSIGN(const auto found, ids(query.unordered()));
        return found.size();
    }
    TRY_ASSIGN(const auto scan, QueryScan::open(*d->context, query, QueryScan::Head::Count));
    TRY(scan->next());
    return scan->row().number(0);
}

Result<QList<RecordId>> RecordReader::ids(const Query &query, const Progress &progress) const
{
    const QList<QueryData::Order> orders = ordersInMemory(query, d->context->schema);
    QStringList sortFields;
    for (const QueryData::Order &order : orders)
        sortFields += order.fields;
    TRY_ASSIGN(const auto scan, QueryScan::open(*d->context, query, QueryScan::Head::Id, sortFields));
    if (!orders.isEmpty())
        scan->removeLimit();

    QList<RecordId> found;
    std::vector<SortValue> sortValues;
    for (;;) {
        TRY_ASSIGN(const bool hasRow, scan->next(progress));
        if (!hasRow)
            return orders.isEmpty() ? found
                                    : sortedIds(found, sortValues, orders, QueryData::of(query).limit);
        found += scan->row().id<RecordId>(0);
        for (qsizetype first = 0; const QueryData::Order &order : orders) {
            const Query::Values values = scan->values().subspan(size_t(first), size_t(order.fields.size()));
            if (const Field &field = scan->fields()[first]; order.isByReference(field)) {
                TRY_ASSIGN(const auto referenced, scan->references().referencedRecord(field, values.front()));
                sortValues.push_back(SortValue::of(referenced));
            } else {
                sortValues.push_back(order.sortValue(field.type, values));
            }
            first += order.fields.size();
        }
    }
}

RecordSource::IdScan RecordReader::idScan(const Query &query) const
{
    return [database = d->context->handle(), query](const Progress &progress) -> Result<QList<RecordId>> {
        TRY_ASSIGN(const auto reader, open(database));
        return reader->ids(query, progress);
    };
}

Result<QList<Record>> RecordReader::recordsById(const QString &collection, const QList<RecordId> &ids) const
{
    TRY_ASSIGN(const CollectionTable *table, findTable(*d->context, collection));
    TRY_ASSIGN(const auto unordered, d->context->records.findAll(*table, ids));
    QHash<RecordId, const Record *> byId;
    for (const Record &record : unordered)
        byId.insert(record.id, &record);
    const ReferenceReader references(*d->context);
    QList<Record> found;
    for (const RecordId &id : ids) {
        if (const Record *record = byId.value(id)) {
            TRY_ASSIGN(found.emplaceBack(), d->context->completeRecord(*record, references));
        }
    }
    return found;
}

Result<RecordCursor> RecordReader::cursor(const Query &query, const QStringList &fields) const
{
    TRY_ASSIGN(auto scan,
               QueryScan::open(*d->context, query,
                               fields.isEmpty() ? QueryScan::Head::WholeRecord : QueryScan::Head::Key,
                               fields));
    if (const auto orders = ordersInMemory(query, d->context->schema); !orders.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"a cursor cannot be ordered by the field \"%1\"; call ids() or records() instead"_s.arg(
                         orders.first().fields.first())};
    return RecordCursor(std::move(scan));
}

Result<RecordCursor> RecordReader::cursorAt(const QString &collection, const QList<qint64> &keys,
                                            const QStringList &fields) const
{
    TRY_ASSIGN(auto scan, QueryScan::open(*d->context, Query(collection).including(Query::AllDeletions),
                                          QueryScan::Head::KeyAndId, fields, keys));
    return RecordCursor(std::move(scan));
}

Result<QList<Record>> RecordReader::lastOfEachGroup(const QString &collection, const QString &group,
                                                    const QString &order) const
{
    TRY_ASSIGN(const CollectionTable *table, findTable(*d->context, collection));
    TRY_ASSIGN(const Field groupField, QueryData::findField(table->collection(), group));
    TRY_ASSIGN(const Field orderField, QueryData::findField(table->collection(), order));
    if (groupField.type != Field::Text || !table->collection().indexes.contains(QStringList{group, order}))
        return Error{ErrorKind::InvalidArgument,
                     u"the collection \"%1\" has no index on a text \"%2\" and the field \"%3\""_s.arg(
                         collection, group, order)};
    const QString rows =
        u"FROM main.%1 AS record WHERE account_id = @account AND deleted = 0"_s.arg(table->name());
    // The recursion emulates a loose index scan, which SQLite lacks.
    const QString sql =
        u"WITH RECURSIVE used (text) AS (SELECT min(record.%2) %1 UNION ALL "
        "SELECT (SELECT min(record.%2) %1 AND record.%2 > used.text) FROM used WHERE text IS NOT NULL) "
        "SELECT (SELECT local_id %1 AND record.%2 = used.text ORDER BY record.%3 DESC, record_key DESC) "
        "FROM used WHERE text IS NOT NULL"_s.arg(rows, quotedColumnOf(groupField),
                                                 quotedColumnOf(orderField));
    const auto read = [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); };
    TRY_ASSIGN(const auto lastIds, selectAll(*d->context->connection, sql, read, d->context->account.id));
    return recordsById(collection, lastIds);
}

Result<QList<RecordId>> RecordReader::knownIds(const QString &collection) const
{
    TRY_ASSIGN(const CollectionTable *table, findTable(*d->context, collection));
    return selectAll(
        *d->context->connection,
        u"SELECT local_id FROM %1 WHERE account_id = @account UNION "
        "SELECT local_id FROM record_history WHERE account_id = @account AND collection = @collection "
        "ORDER BY local_id"_s.arg(table->name()),
        [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); }, d->context->account.id,
        collection);
}

Result<QList<RecordId>> RecordReader::withReferrers(const QList<RecordId> &ids) const
{
    return d->context->hasReferences ? ReferenceReader(*d->context).withReferrers(ids) : ids;
}

Result<QMap<QString, ReferencedRecord>> RecordReader::referencedRecords(const Record &record) const
{
    return ReferenceReader(*d->context).referencedRecords(record);
}

Result<QList<Operation>> RecordReader::operations(const RecordId &id) const
{
    return d->context->operationsOf(id);
}

Result<QList<Operation>> RecordReader::unfinishedOperations(int limit,
                                                            std::optional<OperationState> state) const
{
    return d->listing().unfinished(state, limit);
}

Result<QList<Operation>> RecordReader::finishedOperations(int limit) const
{
    return d->context->finished.newest(limit);
}

Result<QueueSummary> RecordReader::queueSummary() const
{
    return daybook::queueSummary(*d->context->connection, d->context->account.id, d->context->clock.now());
}

} // namespace daybook
