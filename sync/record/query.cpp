#include "sync/record/query.h"

#include "sync/core/textsearch.h"
#include "sync/record/querydata.h"

#include <algorithm>

namespace daybook {

namespace {

/// Returns the value as the database compares it: a value of another type counts as absent.
FieldValue comparedValue(const Field &field, const Record &record)
{
    if (field.name == Query::syncStateField)
        return *Decimal::fromThousandths(int(record.sync.state));
    const FieldValue value = record.fields.value(field.name);
    return field.accepts(value) ? value : FieldValue();
}

/// Compares like SQLite, which compares text by its bytes.
int compareFieldValues(const Field &field, const FieldValue &a, const FieldValue &b)
{
    if (field.type == Field::Text)
        return field.toVariant(a).toString().toUtf8().compare(field.toVariant(b).toString().toUtf8());
    const QueryData::Order order{};
    return order.sortValue(field.type, a).compare(order.sortValue(field.type, b));
}

bool meetsCondition(const Record &record, const QueryData::CheckedCondition &condition)
{
    const Field &field = condition.field;
    const FieldValue value = comparedValue(field, record);
    const bool isOrdered = field.type == Field::Text || value != FieldValue();
    const auto compare = [&] { return compareFieldValues(field, value, condition.values.first()); };
    const auto operandText = [&] { return Field().toVariant(condition.values.first()).toString(); };
    switch (condition.op) {
    case Query::Equal: return compare() == 0;
    case Query::NotEqual: return compare() != 0;
    case Query::Less: return isOrdered && compare() < 0;
    case Query::LessOrEqual: return isOrdered && compare() <= 0;
    case Query::Greater: return isOrdered && compare() > 0;
    case Query::GreaterOrEqual: return isOrdered && compare() >= 0;
    case Query::In:
        return std::ranges::any_of(condition.values, [&](const FieldValue &operand) {
            return compareFieldValues(field, value, operand) == 0;
        });
    case Query::EqualIgnoringCase:
        return foldCase(field.toVariant(value).toString()) == foldCase(operandText());
    case Query::Contains: return field.toVariant(value).toStringList().contains(operandText());
    }
    return false;
}

bool isInLocalTimeRange(const Record &record, const QueryData::LocalTimeRange &range)
{
    const FieldValue value = record.fields.value(range.field);
    const auto *time = std::get_if<OffsetDateTime>(&value);
    return (!range.from || (time && time->instant + time->utcOffset >= *range.from)) &&
           (!range.until || (time && time->instant + time->utcOffset < *range.until));
}

QString searchedTextOf(const Record &record, const QueryData &query)
{
    QString text;
    for (const Field &field : record.collection.fields) {
        if (!query.isSearched(field))
            continue;
        const Query::SearchedText map = query.searchedTexts.value(field.name);
        const QString stored = QueryData::searchedForm(field, record.fields.value(field.name));
        text += (map ? map(stored) : stored) + u' ';
    }
    return text;
}

} // namespace

Query::Query(const QString &collection) : d(new QueryData) { d->collection = collection; }

Query::Query(const Query &other) = default;

Query &Query::operator=(const Query &other) = default;

Query::~Query() = default;

QString Query::collection() const { return d->collection; }

Query Query::where(const QString &field, Operator op, const QVariant &value) const
{
    Query query = *this;
    query.d->conditions.append({field, op, value});
    return query;
}

Query Query::whereLocalTime(const QString &field, const QDateTime &from, const QDateTime &until) const
{
    const auto readAsUtc = [](const QDateTime &time) -> std::optional<Instant> {
        if (!time.isValid())
            return {};
        return fromEpochMilliseconds(QDateTime(time.date(), time.time(), utcZone).toMSecsSinceEpoch());
    };
    Query query = *this;
    query.d->localTimeRanges.append({field, readAsUtc(from), readAsUtc(until)});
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

Query Query::including(Deletions deletions) const
{
    Query query = *this;
    query.d->deletions = deletions;
    return query;
}

Query Query::search(const QString &words, const QHash<QString, SearchedText> &texts) const
{
    Query query = *this;
    query.d->search = words;
    query.d->searchedTexts = texts;
    return query;
}

Query Query::orderBy(const QString &field, Qt::SortOrder direction, const SortKey &key) const
{
    Query query = *this;
    query.d->orders.append({field, direction, key});
    return query;
}

bool QueryData::isSearched(const Field &field) const
{
    return field.type == Field::Text ||
           ((field.type == Field::Decimal || field.type == Field::Json) && searchedTexts.value(field.name));
}

QString QueryData::searchedForm(const Field &field, const FieldValue &value)
{
    if (const auto *text = std::get_if<QString>(&value); text && field.type == Field::Text)
        return *text;
    return field.accepts(value) ? QString::fromUtf8(encodeFieldValue(value)) : QString();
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
    const auto conditions = d->check(record.collection);
    return record.collection.name == d->collection && conditions && isIncluded &&
           (!d->syncStates || d->syncStates->contains(state)) &&
           (!d->errorCode || *d->errorCode == record.sync.errorCode) &&
           std::ranges::all_of(*conditions, std::bind_front(meetsCondition, std::cref(record))) &&
           std::ranges::all_of(d->localTimeRanges, std::bind_front(isInLocalTimeRange, std::cref(record))) &&
           (d->search.isEmpty() || TextSearch(d->search).matches(searchedTextOf(record, *d)));
}

bool Query::precedes(const Record &a, const Record &b) const
{
    for (const QueryData::Order &order : d->orders) {
        const auto field = QueryData::findField(a.collection, order.field);
        if (!field)
            return false;
        const int difference = order.sortValue(field->type, comparedValue(*field, a))
                                   .compare(order.sortValue(field->type, comparedValue(*field, b)));
        if (difference != 0)
            return order.direction == Qt::AscendingOrder ? difference < 0 : difference > 0;
    }
    return !d->isLastOrderInSql(a.collection) && a.id < b.id;
}

} // namespace daybook
