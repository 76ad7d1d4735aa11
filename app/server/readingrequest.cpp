#include "app/server/readingrequest.h"

#include "models/tracker/accountsettings.h"
#include "models/tracker/trackerlist.h"
#include "sync/protocol/json/jsonwriter.h"
#include "sync/protocol/json/objectreader.h"

#include <QTimeZone>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// An entry as the client sent it. The category is a tracker name, and the keys of the values are field
/// names.
struct ReadingRequest
{
    EntryFields entry;
    bool hasTime = false;
};

ReadingRequest readReadingRequest(ObjectReader &members)
{
    ReadingRequest request;
    EntryFields &entry = request.entry;
    entry.category = members.text("tracker", maximumTrackerNameCodePoints).trimmed();
    if (entry.category.isEmpty() && members.isValid())
        members.reject("tracker", u"must not be empty"_s);
    entry.value = members.decimal("value");
    if (const JsonValue *values = members.any("values")) {
        if (const auto decoded = decodeEntryValues(serializeJson(*values)))
            entry.values = *decoded;
        else
            members.reject("values", u"must be an object of numbers, such as {\"diastolic\": 80}"_s);
    }
    request.hasTime = members.any("recordedAt") != nullptr;
    if (request.hasTime)
        entry.recordedAt = members.time("recordedAt");
    entry.label = members.optionalText("label", maximumLabelCodePoints);
    entry.note = members.optionalText("note", maximumNoteCodePoints);
    return request;
}

/// Returns the current time in the time zone of the account, or else of the API token, or else in UTC.
OffsetDateTime currentTime(const DraftContext &context)
{
    const AccountSettings settings = AccountSettings::from(context.records(settingCollection().name));
    for (const QByteArray &id : {settings.timeZone, context.timeZone.toUtf8()}) {
        // QTimeZone would interpret an ID that is not in its list as a file path.
        if (!QTimeZone::isTimeZoneIdAvailable(id))
            continue;
        const std::chrono::seconds offset(QTimeZone(id).offsetFromUtc(toUtcDateTime(context.now)));
        return {context.now, std::chrono::duration_cast<std::chrono::minutes>(offset)};
    }
    return {context.now};
}

/// Returns \p values by the keys of the further fields of \p tracker. \p values may use names or keys.
Decoded<EntryValues> resolveFieldNames(const Tracker &tracker, const EntryValues &values)
{
    const QList<TrackerField> fields = tracker.visibleFields().mid(1);
    EntryValues resolved;
    for (const auto &[name, value] : values.asKeyValueRange()) {
        auto field = std::ranges::find(fields, foldCategory(name), [](const TrackerField &candidate) {
            return foldCategory(candidate.name);
        });
        if (field == fields.end())
            field = std::ranges::find(fields, name, &TrackerField::key);
        // The error does not list the fields, because an add-only token must not read the tracker.
        if (field == fields.end())
            return validationFailed(
                {{u"/values/"_s + name,
                  u"is not a further field of this tracker; check its name in Daybook"_s}});
        resolved.insert(field->key, value);
    }
    return resolved;
}

Decoded<Fields> completeReading(const ReadingRequest &request, const DraftContext &context)
{
    EntryFields entry = request.entry;
    const Tracker tracker =
        TrackerList(context.records(trackerCollection().name), {}).resolve(entry.category);
    const Decoded<EntryValues> values = resolveFieldNames(tracker, entry.values);
    if (const auto *problem = std::get_if<Problem>(&values))
        return *problem;
    entry.category = tracker.key;
    entry.values = std::get<EntryValues>(values);
    if (!request.hasTime)
        entry.recordedAt = currentTime(context);
    return Fields(entry);
}

} // namespace

Decoded<RecordDraft> decodeReadingRequest(const QByteArray &body)
{
    const Decoded<ReadingRequest> decoded = decodeRequest(body, readReadingRequest);
    if (const auto *problem = std::get_if<Problem>(&decoded))
        return *problem;
    const auto &request = std::get<ReadingRequest>(decoded);
    Fields requested = request.entry;
    if (!request.hasTime)
        requested.set(u"recordedAt"_s, {});
    return RecordDraft{entryCollection(), requested,
                       [request](const DraftContext &context) { return completeReading(request, context); }};
}

} // namespace daybook::server
