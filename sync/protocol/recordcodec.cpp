#include "sync/protocol/recordcodec.h"

#include "sync/protocol/fieldcodec.h"
#include "sync/protocol/flatformat.h"
#include "sync/protocol/jsonwriter.h"
#include "sync/protocol/membernames.h"
#include "sync/protocol/objectreader.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

FieldValue readTopLevelField(ObjectReader &members, const Field &spec)
{
    switch (spec.type) {
    case Field::Decimal: return members.decimal(spec.name);
    case Field::DateTime: return members.time(spec.name);
    default: return members.optionalText(spec.name, spec.maximumCodePoints);
    }
}

/// An absent field is written as empty text, zero or the Unix epoch.
FieldValue topLevelValue(const Fields &fields, const Field &spec)
{
    switch (spec.type) {
    case Field::Decimal: return fields.get<Decimal>(spec.name);
    case Field::DateTime: return fields.get<OffsetDateTime>(spec.name);
    default: return fields.get<QString>(spec.name);
    }
}

} // namespace

Fields readFields(ObjectReader &members, const Collection &collection, int schemaVersion)
{
    Fields fields;
    const bool isOmitted =
        collection.flatEndpoint && (schemaVersion < nestedSchemaVersion || !members.any(member::fields));
    if (const JsonValue *object = isOmitted ? nullptr : members.object(member::fields))
        fields = *fieldsFromJson(collection, *object);
    for (const QString &name : flatFieldNames(collection)) {
        if (fields.contains(name))
            members.reject(member::fields, u"must not contain the top-level member %1"_s.arg(name));
        const Field &spec = *collection.field(name);
        if (schemaVersion < sparseSchemaVersion || !omitsDecimal(spec, {}) || members.any(name))
            fields.set(name, readTopLevelField(members, spec));
    }
    return fields;
}

void writeFields(JsonWriter &writer, const Collection &collection, const Fields &fields)
{
    for (const QString &name : flatFieldNames(collection)) {
        if (const Field &spec = *collection.field(name); !omitsDecimal(spec, fields))
            writer.rawJson(name, encodeFieldValue(topLevelValue(fields, spec)));
    }
    if (!collection.flatEndpoint || hasNestedFields(collection, fields))
        writer.rawJson(member::fields, encodeFields(nestedFields(collection, fields)));
}

RecordResource readResource(ObjectReader &members, const Collection &collection, bool areTimesOptional)
{
    const auto readTime = [&](QLatin1StringView name) {
        return areTimesOptional && !members.has(name) ? Instant() : members.time(name).instant;
    };
    RecordResource record;
    if (collection.flatEndpoint)
        record.serverId = members.text(collection.flatEndpoint->serverIdMember);
    record.id = members.recordId(idMember(collection));
    record.version = members.integer(member::version, 1);
    record.fields = readFields(members, collection);
    record.createdAt = readTime("createdAt"_L1);
    record.updatedAt = readTime("updatedAt"_L1);
    return record;
}

void writeResource(JsonWriter &writer, const Collection &collection, const RecordResource &record)
{
    if (collection.flatEndpoint)
        writer.text(collection.flatEndpoint->serverIdMember, record.serverId);
    writer.text(idMember(collection), record.id.toString());
    writer.number(member::version, record.version);
    writeFields(writer, collection, record.fields);
    writer.time("createdAt"_L1, record.createdAt);
    writer.time("updatedAt"_L1, record.updatedAt);
}

} // namespace daybook
