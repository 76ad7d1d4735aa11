#include "models/entry/entryorder.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

Query::SortKey memberSortKey(const QString &key)
{
    return [key](const FieldValue &value) {
        const auto *json = std::get_if<JsonText>(&value);
        const auto members = decodeEntryValues(json ? json->json : QByteArray());
        return members && members->contains(key) ? FieldValue(members->value(key)) : FieldValue();
    };
}

Query::SortKey trackerNameSortKey(const QMap<QString, QString> &names)
{
    return [names](const FieldValue &value) -> FieldValue {
        const auto *text = std::get_if<QString>(&value);
        const QString trackerKey = text ? *text : QString();
        return names.value(foldTrackerKey(trackerKey), trackerKey);
    };
}

} // namespace

Query EntryOrder::applyTo(const Query &query) const
{
    if (isByTime())
        return query.orderBy(timeField, direction);
    Query ordered;
    if (field == syncStateField)
        ordered = query.orderBy(Query::syncStateField, direction);
    else if (field.startsWith(valuesPrefix))
        ordered = query.orderBy(u"values"_s, direction, memberSortKey(field.sliced(valuesPrefix.size())));
    else if (field == "category"_L1 && !trackerNames.isEmpty())
        ordered = query.orderBy(field, direction, trackerNameSortKey(trackerNames));
    else
        ordered = query.orderBy(field, direction);
    return ordered.orderBy(timeField, Qt::DescendingOrder);
}

} // namespace daybook
