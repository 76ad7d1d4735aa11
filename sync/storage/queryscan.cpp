#include "sync/storage/queryscan.h"

#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/tables/storecontext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A piece of SQL together with the values of its parameters.
struct SqlFragment
{
    QString sql;
    QVariantList values{};

    template<typename... Values>
    void add(const QString &text, const Values &...parameters)
    {
        sql += text;
        (values.append(toColumn(parameters)), ...);
    }
};

QString quotedOffsetColumnOf(const Field &field)
{
    return u'"' + CollectionTable::columnsOf(field).constLast().name + u'"';
}

/// Returns the expression that QueryScan::readValues() decodes.
QString selectedExpression(const Field &field)
{
    const QString column = quotedColumnOf(field);
    // One column is faster than two. Reading text as a BLOB avoids SQLite's slow conversion to UTF-16.
    if (field.type == Field::DateTime)
        return u"%1 * 4096 + %2 + 2048"_s.arg(column, quotedOffsetColumnOf(field));
    return field.type == Field::Text || field.type == Field::Json ? u"CAST(%1 AS BLOB)"_s.arg(column)
                                                                  : column;
}

/// Returns the condition for the account, the deletions and the sync status.
SqlFragment statusCondition(const QueryData &query, const StoreContext &context, const Collection &collection)
{
    const ReferenceReader references(context);
    SqlFragment condition;
    condition.add(u"account_id = ?"_s, context.account.id);
    // SQLite uses a partial index only if the query repeats the index's condition literally.
    if (query.deletions == Query::NoDeletions)
        condition.add(u" AND deleted = 0"_s);
    else if (query.deletions == Query::UnresolvedDeletions)
        condition.add(u" AND (deleted = 0 OR sync_state BETWEEN 5 AND 6)"_s);
    if (query.syncStates) {
        QStringList states;
        for (const SyncState state : *query.syncStates)
            states += QString::number(int(state));
        // A record with a broken reference needs attention, even if its stored state is Synced.
        const bool mayBeStoredAsSynced =
            context.hasReferences && query.syncStates->contains(SyncState::NeedsAttention);
        if (std::ranges::all_of(*query.syncStates, isUnsynced) && !mayBeStoredAsSynced)
            condition.add(u" AND sync_state BETWEEN 1 AND 6"_s);
        const bool needsLeases =
            query.syncStates->contains(SyncState::Pending) != query.syncStates->contains(SyncState::Sending);
        const QString state = references.stateSql(collection, needsLeases ? syncStateSql : "sync_state"_L1);
        condition.add(u" AND %1 IN (%2)"_s.arg(state, states.join(u',')));
    }
    if (query.errorCode)
        condition.add(u" AND %1 = ?"_s.arg(references.errorCodeSql(collection)), *query.errorCode);
    if (query.selectsOrphans)
        condition.add(" AND "_L1 + references.isOrphanSql(collection));
    return condition;
}

/// Returns the stored texts of the field that differ from the value of \p condition at most in case.
Result<QList<FieldValue>> spellingsFor(const QueryData::CheckedCondition &condition, const QueryData &query,
                                       const StoreContext &context, const CollectionTable &table)
{
    const Field &field = condition.field;
    const SqlFragment status = statusCondition(query, context, table.collection());
    const QString sql =
        u"SELECT DISTINCT %1 FROM %2 WHERE %3"_s.arg(quotedColumnOf(field), table.name(), status.sql);
    TRY_ASSIGN(const QStringList texts, selectAll(*context.connection, sql, readText, status.values));
    const QString folded = foldCase(field.toVariant(condition.values.first()).toString());
    QList<FieldValue> spellings;
    for (const QString &text : texts) {
        if (foldCase(text) == folded)
            spellings.append(text);
    }
    return spellings.isEmpty() ? condition.values : spellings;
}

/// Returns the SQL for \p op. `%1` is the column, and `%2` is the list of parameters.
QString operatorSql(Query::Operator op)
{
    switch (op) {
    case Query::Equal: return u"%1 IS %2"_s;
    case Query::NotEqual: return u"%1 IS NOT %2"_s;
    case Query::Less: return u"%1 < %2"_s;
    case Query::LessOrEqual: return u"%1 <= %2"_s;
    case Query::Greater: return u"%1 > %2"_s;
    case Query::GreaterOrEqual: return u"%1 >= %2"_s;
    case Query::In:
    case Query::EqualIgnoringCase: break;
    case Query::Contains: return u"%2 IN (SELECT value FROM json_each(record.%1))"_s;
    }
    return u"%1 IN (%2)"_s;
}

/// Returns true if one index serves both \p condition and the order of \p query.
bool hasOrderedIndex(const QueryData::CheckedCondition &condition, const QueryData &query,
                     const Collection &collection)
{
    return condition.op == Query::Equal && query.isLastOrderInSql(collection) &&
           collection.indexes.contains(QStringList{condition.field.name, query.orders.last().fields.first()});
}

Result<SqlFragment> whereClause(const QueryData &query, const StoreContext &context,
                                const CollectionTable &table)
{
    TRY_ASSIGN(const auto conditions, query.check(table.collection()));
    SqlFragment where = statusCondition(query, context, table.collection());
    for (const QueryData::CheckedCondition &condition : conditions) {
        TRY_ASSIGN(const QList<FieldValue> values, condition.op == Query::EqualIgnoringCase
                                                       ? spellingsFor(condition, query, context, table)
                                                       : condition.values);
        const QString term =
            operatorSql(condition.op)
                .arg(quotedColumnOf(condition.field), QStringList(values.size(), u"?"_s).join(u','));
        // Without the hint, SQLite 3.53 reads a bounded range through an index of the order alone.
        const bool isHinted = hasOrderedIndex(condition, query, table.collection());
        where.sql += (isHinted ? u" AND unlikely(%1)"_s : u" AND %1"_s).arg(term);
        for (const FieldValue &value : values)
            where.values += CollectionTable::columnValue(
                condition.op == Query::Contains ? Field() : condition.field, value);
        // This repeats the condition of the partial index.
        if (table.hasSparseIndex(condition.field.name) && !condition.isMetBy({}))
            where.sql += u" AND %1 <> ''"_s.arg(quotedColumnOf(condition.field));
    }
    return where;
}

QString orderClause(const QueryData &query, const Collection &collection)
{
    if (!query.isLastOrderInSql(collection))
        return u" ORDER BY local_id"_s;
    const QueryData::Order &order = query.orders.last();
    return u" ORDER BY %1 %2, record_key %2"_s.arg(
        quotedColumnOf(*QueryData::findField(collection, order.fields.first())),
        order.direction == Qt::AscendingOrder ? "ASC"_L1 : "DESC"_L1);
}

QStringList headColumns(QueryScan::Head head, const CollectionTable &table)
{
    switch (head) {
    case QueryScan::Head::Count: return {u"count(*)"_s};
    case QueryScan::Head::Id: return {u"local_id"_s};
    case QueryScan::Head::Key: return {u"record_key"_s};
    case QueryScan::Head::KeyAndId: return {u"record_key"_s, u"local_id"_s};
    case QueryScan::Head::WholeRecord: break;
    }
    return {table.recordColumns()};
}

} // namespace

Result<std::unique_ptr<QueryScan>> QueryScan::open(const StoreContext &context, const Query &query, Head head,
                                                   const QStringList &fields,
                                                   const std::optional<QList<qint64>> &keys)
{
    const QueryData &data = QueryData::of(query);
    TRY_ASSIGN(const CollectionTable *table, findTable(context, data.collection));
    TRY_ASSIGN(SqlFragment where, whereClause(data, context, *table));

    QStringList columns = headColumns(head, *table);
    const qsizetype firstFieldColumn =
        head == Head::WholeRecord ? table->recordColumnCount() : columns.size();
    QList<Field> selected;
    std::vector<int> convertedIndexes;
    for (const QString &name : fields + data.searchedFields(table->collection())) {
        // Converting a large integer to a FieldValue would take longer than reading its row.
        const bool isReadByCursor = head != Head::Id && selected.size() < fields.size();
        if (!isReadByCursor || !table->collection().derivedField(name))
            convertedIndexes.push_back(int(selected.size()));
        TRY_ASSIGN(selected.emplaceBack(), QueryData::findField(table->collection(), name));
        columns += name == Query::syncStateField
                       ? ReferenceReader(context).stateSql(table->collection(), syncStateSql)
                       : selectedExpression(selected.last());
    }

    QString source = table->name() + " AS record"_L1;
    if (keys) {
        // CROSS JOIN makes the keys the outer loop, which keeps their order.
        source = u"(SELECT value AS _key FROM json_each(?)) CROSS JOIN %1 ON record_key = _key"_s.arg(source);
        QJsonArray array;
        for (const qint64 key : *keys)
            array.append(key);
        where.values.prepend(toColumn(array));
    }
    const QString sql = u"SELECT %1 FROM %2 WHERE %3%4"_s.arg(
        columns.join(", "_L1), source, where.sql,
        keys || head == Head::Count ? QString() : orderClause(data, table->collection()));

    std::unique_ptr<QueryScan> scan(new QueryScan(context, sql, *table, query));
    scan->m_row.bind(where.values);
    scan->m_fields = selected;
    scan->m_values.resize(size_t(selected.size()));
    scan->m_firstFieldColumn = int(firstFieldColumn);
    scan->m_requestedCount = size_t(fields.size());
    scan->m_convertedIndexes = std::move(convertedIndexes);
    return scan;
}

QueryScan::QueryScan(const StoreContext &context, const QString &sql, const CollectionTable &table,
                     const Query &query)
    : m_context(context),
      m_table(table),
      m_references(context),
      m_row(*context.connection, sql),
      m_query(query),
      m_search(QueryData::of(query).search),
      m_remaining(QueryData::of(query).limit)
{
}

Result<bool> QueryScan::next(const Progress &progress)
{
    while (m_remaining > 0) {
        if (progress.isCanceled())
            return Progress::canceledError();
        TRY_ASSIGN(const bool hasRow, m_row.next());
        if (!hasRow) {
            m_remaining = 0;
            break;
        }
        TRY(readValues());
        const Query::Values searched = Query::Values(m_values).subspan(m_requestedCount);
        if (m_search.isEmpty() || m_search.matches(QueryData::of(m_query).searchedText(searched))) {
            --m_remaining;
            return true;
        }
    }
    return false;
}

Result<Record> QueryScan::record() const
{
    TRY_ASSIGN(Record record, m_table.readRecord(m_row));
    return m_context.completeRecord(std::move(record), m_references);
}

/// Runs for every row of a statistic, so the common types are read with one call to Qt SQL.
Result<void> QueryScan::readValues()
{
    for (const int index : m_convertedIndexes) {
        const Field &field = m_fields.at(index);
        const int column = m_firstFieldColumn + index;
        FieldValue &value = m_values[size_t(index)];
        const bool isInThousandths = field.type == Field::Decimal && field.scale == Field::defaultScale;
        if (field.type == Field::DateTime) {
            // NULL is read as 0, which is no valid combination of an instant and an offset.
            if (const qint64 packed = m_row.number(column); packed == 0)
                value = std::monostate();
            else
                value = OffsetDateTime{fromEpochMilliseconds(packed >> 12),
                                       std::chrono::minutes((packed & 4095) - 2048)};
        } else if (field.type == Field::Text || field.type == Field::Json) {
            if (QByteArray bytes = m_row.bytes(column); bytes.isEmpty())
                value = std::monostate();
            else if (field.type == Field::Text)
                value = QString::fromUtf8(bytes);
            else
                value = JsonText{std::move(bytes)};
        } else if (const qint64 number = isInThousandths ? m_row.number(column) : 0; number != 0) {
            const auto decimal = Decimal::fromThousandths(number);
            if (!decimal)
                return corruptRowError(decimal.error().detail);
            value = *decimal;
        } else if (m_row.isNull(column)) {
            value = std::monostate();
        } else if (auto read = CollectionTable::readColumn(field, m_row, column)) {
            value = std::move(*read);
        } else {
            return corruptRowError(read.error().detail);
        }
    }
    return {};
}

QString quotedColumnOf(const Field &field)
{
    return u'"' + CollectionTable::columnsOf(field).constFirst().name + u'"';
}

Result<const CollectionTable *> findTable(const StoreContext &context, const QString &name)
{
    if (const Collection *collection = context.schema.find(name))
        return &context.records.table(*collection);
    return Error{ErrorKind::InvalidArgument, u"the schema has no collection \"%1\""_s.arg(name)};
}

} // namespace daybook
