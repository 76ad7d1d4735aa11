#include "sync/protocol/entrycodec.h"

#include "sync/protocol/json/jsonwriter.h"
#include "sync/protocol/json/objectreader.h"
#include "sync/protocol/membernames.h"

namespace daybook {

namespace {

constexpr QLatin1StringView entryId("entryId");
constexpr QLatin1StringView createdAt("createdAt");
constexpr QLatin1StringView updatedAt("updatedAt");
constexpr QLatin1StringView value("value");
constexpr QLatin1StringView recordedAt("recordedAt");
constexpr QLatin1StringView category("category");
constexpr QLatin1StringView note("note");

} // namespace

EntryFields readFields(ObjectReader &members)
{
    EntryFields fields;
    fields.value = members.decimal(value);
    fields.recordedAt = members.time(recordedAt);
    fields.category = members.optionalText(category, maximumCategoryCodePoints);
    fields.note = members.optionalText(note, maximumNoteCodePoints);
    return fields;
}

void writeFields(JsonWriter &writer, const EntryFields &fields)
{
    writer.number(value, fields.value);
    writer.text(recordedAt, fields.recordedAt.toRfc3339());
    writer.text(category, fields.category);
    writer.text(note, fields.note);
}

EntryResource readEntry(ObjectReader &members)
{
    EntryResource entry;
    entry.entryId = members.text(entryId);
    entry.clientEntryId = members.entryId(member::clientEntryId);
    entry.version = members.integer(member::version, 1);
    entry.fields = readFields(members);
    entry.createdAt = members.time(createdAt).instant;
    entry.updatedAt = members.time(updatedAt).instant;
    return entry;
}

void writeEntry(JsonWriter &writer, const EntryResource &entry)
{
    writer.text(entryId, entry.entryId);
    writer.text(member::clientEntryId, entry.clientEntryId.toString());
    writer.number(member::version, entry.version);
    writeFields(writer, entry.fields);
    writer.time(createdAt, entry.createdAt);
    writer.time(updatedAt, entry.updatedAt);
}

} // namespace daybook
