#include "tests/simulation/release.h"

#include "models/store/daybookschema.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"
#include "tests/support/sitecollections.h"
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
    // The generic user knows no rules that span fields. TrackerSimulation covers Daybook's collections.
    static const Collection readings{
        .name = u"readings"_s,
        .fields = {{.name = u"value"_s, .type = Field::Decimal, .isRequired = true},
                   {.name = u"recordedAt"_s, .type = Field::DateTime, .isRequired = true},
                   {.name = u"category"_s},
                   {.name = u"note"_s},
                   {.name = u"label"_s}}};
    static const Collection oldReadings = withoutField(readings, u"label"_s);
    static const std::array schemas = {Schema{{oldReadings}},
                                       Schema{{oldReadings, withoutField(goals, u"dueAt"_s)}},
                                       Schema{{readings, goals}}, daybookSchema(), siteSchema()};
    return schemas[static_cast<size_t>(release)];
}

const Collection &latestCollection(const QString &name)
{
    const Collection *collection = schemaOf(Release::Latest).find(name);
    if (collection == nullptr)
        collection = daybookSchema().find(name);
    if (collection == nullptr)
        collection = siteSchema().find(name);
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
