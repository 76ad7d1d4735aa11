#include "app/server/readingrequest.h"

#include "models/tracker/accountsettings.h"
#include "models/tracker/trackerlist.h"
#include "sync/protocol/objectreader.h"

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

/// Rounds the number \p json to three fraction digits, because sensors send values such as 72.400001526. A
/// double represents every Decimal exactly enough for this.
Result<Decimal> toRoundedDecimal(const JsonValue *json)
{
    const auto *number = json ? std::get_if<JsonNumber>(&json->content) : nullptr;
    bool isFinite = false;
    const double value = number ? QByteArray::fromStdString(number->text).toDouble(&isFinite) : 0;
    if (!isFinite)
        return Error{ErrorKind::InvalidValue, u"must be a number, such as 72.4"_s};
    return Decimal::fromJsonNumber(QByteArray::number(value, 'f', 3).toStdString());
}

EntryValues readValues(ObjectReader &members)
{
    EntryValues values;
    const JsonValue *object = members.any("values") ? members.object("values") : nullptr;
    if (object == nullptr)
        return values;
    for (const JsonMember &member : std::get<JsonObject>(object->content)) {
        if (const Result<Decimal> value = toRoundedDecimal(&member.value))
            values.insert(member.name.toString(), *value);
        else
            members.reject("values", member.name.toString() + ": "_L1 + value.error().detail);
    }
    return values;
}

ReadingRequest readReadingRequest(ObjectReader &members)
{
    ReadingRequest request;
    EntryFields &entry = request.entry;
    entry.trackerKey = members.text("tracker", maximumTrackerNameCodePoints).trimmed();
    const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
    if (members.isValid() && (entry.trackerKey.isEmpty() || std::ranges::any_of(entry.trackerKey, isControl)))
        members.reject("tracker", u"must not be empty or contain control characters"_s);
    if (const Result<Decimal> value = toRoundedDecimal(members.any("value")))
        entry.value = *value;
    else
        members.reject("value", value.error().detail);
    entry.values = readValues(members);
    request.hasTime = members.any("recordedAt") != nullptr;
    if (request.hasTime)
        entry.recordedAt = members.time("recordedAt");
    entry.label = members.optionalText("label", maximumLabelCodePoints);
    entry.note = members.optionalText("note", maximumNoteCodePoints);
    return request;
}

/// Returns the current time in the time zone of the account, or else of the API token, or else in UTC.
OffsetDateTime currentTime(const DraftContext &context, const AccountSettings &settings)
{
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
        auto field = std::ranges::find(fields, foldTrackerKey(name), [](const TrackerField &candidate) {
            return foldTrackerKey(candidate.name);
        });
        if (field == fields.end())
            field = std::ranges::find(fields, name, &TrackerField::key);
        // The error does not list the fields, because an add-only token must not read the tracker.
        if (field == fields.end())
            return validationFailed(
                {{u"/values/"_s + name,
                  u"is not a field of this tracker, or is its first field, which belongs in "
                  "\"value\""_s}});
        resolved.insert(field->key, value);
    }
    return resolved;
}

Decoded<Fields> completeReading(const ReadingRequest &request, const DraftContext &context)
{
    const auto trackers = context.records(trackerCollection().name);
    const auto settings = context.records(settingCollection().name);
    if (!trackers || !settings)
        return validationFailed(
            {{u"/tracker"_s,
              u"cannot be looked up, because the account has too many trackers or settings; add the entry on a signed-in device"_s}});
    EntryFields entry = request.entry;
    const Tracker tracker = TrackerList(*trackers, {}).resolve(entry.trackerKey);
    const Decoded<EntryValues> values = resolveFieldNames(tracker, entry.values);
    if (const auto *problem = std::get_if<Problem>(&values))
        return *problem;
    entry.trackerKey = tracker.key;
    entry.values = std::get<EntryValues>(values);
    if (!request.hasTime)
        entry.recordedAt = currentTime(context, AccountSettings::from(*settings));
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
