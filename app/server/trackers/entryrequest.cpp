#include "app/server/trackers/entryrequest.h"

#include "app/server/trackers/readingbuilder.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/protocol/jsonwriter.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// The members of a request.
struct EntryRequest
{
    RecordId id;
    Decimal value;
    EntryFields entry; ///< has only the time and the note

    /// Returns RecordDraft::requested for this request with the time \p recordedAt.
    Fields contentWith(const EntryTime &recordedAt) const
    {
        Fields fields = EntryFields{.recordedAt = recordedAt, .note = entry.note};
        fields.set(u"id"_s, id.toString()).set(u"value"_s, value);
        return fields;
    }
};

/// Returns \p time in UTC. A date without a time stays unchanged.
EntryTime withoutOffset(const EntryTime &time)
{
    return time.time() ? EntryTime(OffsetDateTime{time.time()->instant}) : time;
}

/// Returns the time of \p request, with the offset of the existing entry if that has the same instant.
EntryTime timeWithFirstOffset(const EntryRequest &request, const DraftContext &context)
{
    const EntryTime &requested = request.entry.recordedAt;
    const std::optional<Record> existing = context.record(request.id);
    if (!existing)
        return requested;
    const EntryTime stored = EntryFields::from(existing->fields).recordedAt;
    return withoutOffset(stored) == withoutOffset(requested) ? stored : requested;
}

/// The keys that version 3.0 has stored have a fingerprint with the offset of their first request.
QList<Fields> requestsWithOffset(const EntryRequest &request, const DraftContext &context)
{
    return {request.contentWith(request.entry.recordedAt),
            request.contentWith(timeWithFirstOffset(request, context))};
}

Decoded<CompletedDraft> completeDefaultEntry(const EntryRequest &request, const DraftContext &context)
{
    const auto records = context.records(trackerCollection().name);
    if (!records)
        return tooManyTrackersProblem();
    const TrackerList trackers(*records);
    ReadingBuilder builder(context, trackers, trackers.forId(defaultTracker().id), {});
    if (const auto added = builder.add(builder.firstField(), request.value, {}); !added)
        return validationFailed({{u"/value"_s, added.error().detail}});
    EntryFields entry = request.entry;
    entry.recordedAt = timeWithFirstOffset(request, context);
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
    members.requireSchemaVersion(entryRequestSchemaVersion);
    const EntryRequest request{.id = members.recordId("clientEntryId"),
                               .value = members.decimal("value"),
                               .entry = {.recordedAt = readEntryTime(members),
                                         .note = members.optionalText("note", maximumNoteCodePoints)}};
    return {.origin = RecordDraft::Origin::Device,
            .id = request.id,
            .collection = entryCollection(),
            .requested = request.contentWith(withoutOffset(request.entry.recordedAt)),
            .equivalentRequests = std::bind_front(requestsWithOffset, request),
            .complete = std::bind_front(completeDefaultEntry, request),
            .encodeResponse = encodeEntryIds};
}

} // namespace

Decoded<RecordDraft> decodeEntryRequest(const QByteArray &body)
{
    return decodeRequest(body, readEntryRequest);
}

} // namespace daybook::server
