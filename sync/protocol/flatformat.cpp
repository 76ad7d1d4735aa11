#include "sync/protocol/flatformat.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

const Collection *flatCollection(const Schema &schema)
{
    const auto flat = std::ranges::find_if(
        schema.collections, [](const Collection &collection) { return collection.flatEndpoint.has_value(); });
    return flat == schema.collections.end() ? nullptr : &*flat;
}

QAnyStringView idMember(const Collection &collection)
{
    return collection.flatEndpoint ? QAnyStringView(collection.flatEndpoint->idMember) : "id"_L1;
}

const QStringList &flatFieldNames(const Collection &collection)
{
    static const QStringList none;
    return collection.flatEndpoint ? collection.flatEndpoint->fields : none;
}

Fields flatFields(const Collection &collection, const Fields &values)
{
    return afterFlatRequest(collection, values, {});
}

Fields nestedFields(const Collection &collection, Fields values)
{
    return afterFlatRequest(collection, {}, std::move(values));
}

bool hasNestedFields(const Collection &collection, const Fields &values)
{
    const QStringList &names = flatFieldNames(collection);
    return std::any_of(values.begin(), values.end(),
                       [&names](const auto &value) { return !names.contains(value.first); });
}

bool omitsDecimal(const Field &spec, const Fields &values)
{
    return spec.type == Field::Decimal && !spec.isRequired && !values.contains(spec.name);
}

Fields afterFlatRequest(const Collection &collection, const Fields &values, Fields stored)
{
    for (const QString &name : flatFieldNames(collection))
        stored.set(name, values.value(name));
    return stored;
}

} // namespace daybook
