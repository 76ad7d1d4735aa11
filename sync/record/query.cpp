#include "sync/record/query.h"

#include "sync/internal/textsearch.h"
#include "sync/record/querydata.h"

#include <algorithm>

namespace daybook {

namespace {

/// Returns the value as the database compares it: a value of another type counts as absent.
FieldValue comparedValue(const Field &field, const Record &record)
{
    if (field.name == Query::syncStateField)
        return *Decimal::fromThousandths(int(record.sync.state));
    if (const DerivedField *derived = record.collection.derivedField(field.name))
        return *field.fromVariant(derived->compute(record.fields));
    const FieldValue value = record.fields.value(field.name);
    return field.accepts(value) ? value : FieldValue();
}

/// Compares like SQLite, which compares text by its bytes.
int compareFieldValues(const Field &field, const FieldValue &a, const FieldValue &b)
{
    if (field.type == Field::Text)
        return field.toVariant(a).toString().toUtf8().compare(field.toVariant(b).toString().toUtf8());
    return SortValue::of(field.type, a).compare(SortValue::of(field.type, b));
}

std::vector<FieldValue> comparedValues(const QStringList &names, const Record &record)
{
    std::vector<FieldValue> values;
    for (const QString &name : names) {
        const auto field = QueryData::findField(record.collection, name);
        values.push_back(field ? comparedValue(*field, record) : FieldValue());
    }
    return values;
}

bool meetsCondition(const Record &record, const QueryData::CheckedCondition &condition)
{
    return condition.isMetBy(comparedValue(condition.field, record));
}

} // namespace

bool QueryData::CheckedCondition::isMetBy(const FieldValue &value) const
{
    const bool isOrdered = field.type == Field::Text || value != FieldValue();
    const auto compare = [&] { return compareFieldValues(field, value, values.first()); };
    const auto operandText = [&] { return Field().toVariant(values.first()).toString(); };
    switch (op) {
    case Query::Equal: return compare() == 0;
    case Query::NotEqual: return compare() != 0;
    case Query::Less: return isOrdered && compare() < 0;
    case Query::LessOrEqual: return isOrdered && compare() <= 0;
    case Query::Greater: return isOrdered && compare() > 0;
    case Query::GreaterOrEqual: return isOrdered && compare() >= 0;
    case Query::In:
        return std::ranges::any_of(values, [&](const FieldValue &operand) {
            return compareFieldValues(field, value, operand) == 0;
        });
    case Query::EqualIgnoringCase:
        return foldCase(field.toVariant(value).toString()) == foldCase(operandText());
    case Query::Contains: return field.toVariant(value).toStringList().contains(operandText());
    }
    return false;
}

Query::Query(const QString &collection) : d(new QueryData) { d->collection = collection; }

Query::Query(const Query &other) = default;

Query &Query::operator=(const Query &other) = default;

Query::~Query() = default;

QString Query::collection() const { return d->collection; }

Query Query::where(const QString &field, Operator op, const QVariant &value) const
{
    Query query = *this;
    // An array from QML belongs to its engine, and must not reach the thread of a scan.
    const bool isScriptArray = op == In && QByteArrayView(value.typeName()) == "QJSValue";
    query.d->conditions.append({field, op, isScriptArray ? value.toList() : value});
    return query;
}

Query Query::whereSyncState(const QList<SyncState> &states) const
{
    Query query = *this;
    query.d->syncStates = states;
    return query;
}

Query Query::whereErrorCode(const QString &code) const
{
    Query query = *this;
    query.d->errorCode = code;
    return query;
}

Query Query::whereOrphaned() const
{
    Query query = *this;
    query.d->selectsOrphans = true;
    return query;
}

Query Query::including(Deletions deletions) const
{
    Query query = *this;
    query.d->deletions = deletions;
    return query;
}

Query Query::search(const QString &words) const { return search(words, {}, {}); }

Query Query::search(const QString &words, const QStringList &fields, const SearchedText &text) const
{
    Query query = *this;
    query.d->search = words;
    query.d->customSearchFields = fields;
    query.d->customSearchText = text;
    return query;
}

Query Query::orderBy(const QString &field, Qt::SortOrder direction) const
{
    return orderBy({field}, direction, {});
}

Query Query::orderBy(const QStringList &fields, Qt::SortOrder direction, const SortKey &key) const
{
    Query query = *this;
    query.d->orders.append({fields, direction, key});
    return query;
}

Query Query::unordered() const
{
    Query query = *this;
    query.d->orders.clear();
    return query;
}

Query Query::limit(int count) const
{
    Query query = *this;
    query.d->limit = std::clamp(count, 0, d->limit);
    return query;
}

bool Query::matches(const Record &record) const
{
    const SyncState state = record.sync.state;
    const bool isUnresolved = state == SyncState::Conflict || state == SyncState::NeedsAttention;
    const bool isIncluded = !record.deleted || d->deletions == AllDeletions ||
                            (d->deletions == UnresolvedDeletions && isUnresolved);
    const TextSearch search(d->search);
    const auto conditions = d->check(record.collection);
    return record.collection.name == d->collection && conditions && isIncluded &&
           (!d->syncStates || d->syncStates->contains(state)) &&
           (!d->errorCode || *d->errorCode == record.sync.errorCode) &&
           (!d->selectsOrphans || std::ranges::any_of(record.references, &ReferencedRecord::isMissing)) &&
           std::ranges::all_of(*conditions, std::bind_front(meetsCondition, std::cref(record))) &&
           (search.isEmpty() ||
            search.matches(d->searchedText(comparedValues(d->searchedFields(record.collection), record))));
}

bool Query::precedes(const Record &a, const Record &b) const
{
    for (const QueryData::Order &order : d->orders) {
        const auto field = QueryData::findField(a.collection, order.fields.value(0));
        if (!field)
            return false;
        const auto sortValue = [&](const Record &record) {
            return order.isByReference(*field)
                       ? SortValue::of(record.references.value(field->name))
                       : order.sortValue(field->type, comparedValues(order.fields, record));
        };
        const int difference = sortValue(a).compare(sortValue(b));
        if (difference != 0)
            return order.direction == Qt::AscendingOrder ? difference < 0 : difference > 0;
    }
    return !d->isLastOrderInSql(a.collection) && a.id < b.id;
}

} // namespace daybook
