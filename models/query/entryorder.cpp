#include "models/query/entryorder.h"

namespace daybook {

Query EntryOrder::applyTo(const Query &query) const
{
    if (isByTime())
        return query.orderBy(sortKeyField, direction);
    Query ordered;
    if (field == syncStateField)
        ordered = query.orderBy(Query::syncStateField, direction);
    else if (field.startsWith(valuesPrefix))
        ordered = trackers.orderByValue(query, field.sliced(valuesPrefix.size()), direction);
    else if (field == valueField)
        ordered = trackers.orderByValue(query, {}, direction);
    else if (field == trackerField)
        ordered = trackers.orderByTitle(query, direction);
    else
        ordered = query.orderBy(field, direction);
    return ordered.orderBy(sortKeyField, Qt::DescendingOrder);
}

} // namespace daybook
