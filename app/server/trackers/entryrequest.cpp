#include "app/server/trackers/entryrequest.h"

#include "app/server/trackers/readingbuilder.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/protocol/jsonwriter.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

Decoded<CompletedDraft> completeDefaultEntry(const EntryFields &entry, Decimal value,
                                             const DraftContext &context)
{
    const auto records = context.records(trackerCollection().name);
    if (!records)
        return tooManyTrackersProblem();
    const TrackerList trackers(*records);
    ReadingBuilder builder(context, trackers, trackers.forId(defaultTracker().id), {});
    if (const auto added = builder.add(builder.firstField(), value, {}); !added)
        return validationFailed({{u"/value"_s, added.error().detail}});
    return builder.complete(entry);
}

QByteArray encodeEntryIds(const RecordResource &entry)
{
    return JsonWriter()
        .text("entryId", entry.id.toString())
        .text("clientEntryId", entry.id.toString())
        .object();
}

RecordDraft readEntryRequest(ObjectReader &members)
{
    members.requireSchemaVersion(1);
    const RecordId id = members.recordId("clientEntryId");
    const Decimal value = members.decimal("value");
    const EntryFields entry{.recordedAt = readEntryTime(members),
                            .note = members.optionalText("note", maximumNoteCodePoints)};
    Fields requested = entry;
    requested.set(u"id"_s, id.toString()).set(u"value"_s, value);
    return {.origin = RecordDraft::Origin::Device,
            .id = id,
            .collection = entryCollection(),
            .requested = requested,
            .complete = std::bind_front(completeDefaultEntry, entry, value),
            .encodeResponse = encodeEntryIds};
}

} // namespace

Decoded<RecordDraft> decodeEntryRequest(const QByteArray &body)
{
    return decodeRequest(body, readEntryRequest);
}

} // namespace daybook::server
