#include "tests/simulation/release.h"

#include "models/entry/entry.h"
#include "models/store/daybookschema.h"
#include "sync/protocol/fieldcodec.h"
#include "tests/support/storefixture.h"

#include <array>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

Collection withoutField(Collection collection, const QString &name)
{
    collection.fields.removeIf([&name](const Field &field) { return field.name == name; });
    return collection;
}

} // namespace

const Schema &schemaOf(Release release)
{
    static const Collection goals{
        .name = u"goals"_s,
        .fields = {{.name = u"note"_s, .isRequired = true},
                   {.name = u"minimum"_s, .type = Field::Decimal, .isRequired = true, .mergeGroup = 1},
                   {.name = u"maximum"_s, .type = Field::Decimal, .isRequired = true, .mergeGroup = 1},
                   {.name = u"dueAt"_s, .type = Field::DateTime}}};
    // The generic user knows no rules that span fields. TrackerSimulation covers the rules of version 2.0.
    static const Collection entries = [] {
        Collection version1 = entryCollection();
        for (Field &field : version1.fields) {
            field.isRequired |= field.name == u"value";
            field.mergeGroup = field.name == u"category" ? 0 : field.mergeGroup;
        }
        return version1;
    }();
    static const Collection oldEntries = withoutField(entries, u"label"_s);
    static const std::array schemas = {Schema{{oldEntries}},
                                       Schema{{oldEntries, withoutField(goals, u"dueAt"_s)}},
                                       Schema{{entries, goals}}, daybookSchema()};
    return schemas[static_cast<size_t>(release)];
}

const Collection &latestCollection(const QString &name)
{
    const Collection *collection = schemaOf(Release::Latest).find(name);
    if (collection == nullptr)
        collection = daybookSchema().find(name);
    if (collection == nullptr)
        qFatal("Unknown collection: %s", qUtf8Printable(name));
    return *collection;
}

QStringList unknownFieldNames(const Collection &collection)
{
    QStringList names;
    for (const Field &field : latestCollection(collection.name).fields) {
        if (collection.field(field.name) == nullptr)
            names.append(field.name);
    }
    return names;
}

Fields withLatestTypes(const Collection &collection, const Fields &fields)
{
    const Collection &latest = latestCollection(collection.name);
    if (collection.fields.size() == latest.fields.size() || !fields.contains(u"dueAt"_s))
        return fields;
    return unwrap(decodeFields(latest, encodeFields(fields)));
}

} // namespace daybook
