#include "app/server/readingrequest.h"

#include "models/tracker/accountsettings.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/valuetext.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/protocol/objectreader.h"

#include <QRegularExpression>
#include <QTimeZone>
#include <QtEndian>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// How far the time of a reading may be ahead of the server's clock, which may itself be behind.
constexpr std::chrono::days maxReadingLead(30);
/// A clock that was never set counts from the start of 1970.
constexpr std::chrono::sys_days minReadingTime(std::chrono::year(1971) / 1 / 1);

/// An entry as the client sent it. The category is a tracker name, and the keys of the values are field
/// names.
struct ReadingRequest
{
    EntryFields entry;
    bool hasTime = false;
    bool hasUtcOffset = false;
    QString unit = {}; ///< of `value`
    Fields units = {}; ///< of `values`, by the same names
};

/// Returns the value of a JSON number, or of a string that contains only such a number.
std::optional<double> numericValue(const JsonValue *json)
{
    static const QRegularExpression pattern(uR"(^\s*[+-]?(\d+(\.\d+)?|\.\d+)([eE][+-]?\d+)?\s*$)"_s);
    const auto *content = json ? &json->content : nullptr;
    std::string text;
    if (const auto *number = std::get_if<JsonNumber>(content))
        text = number->text;
    else if (const auto *string = std::get_if<JsonString>(content);
             string && pattern.match(string->toString()).hasMatch())
        text = string->utf8;
    bool isFinite = false;
    const double value = QByteArray::fromStdString(text).toDouble(&isFinite);
    return isFinite ? std::optional(value) : std::nullopt;
}

/// Rounds the number \p json to three fraction digits, because sensors send values such as 72.400001526. A
/// double represents every Decimal exactly enough for this.
Result<Decimal> toRoundedDecimal(const JsonValue *json)
{
    const std::optional<double> value = numericValue(json);
    if (!value)
        return Error{ErrorKind::InvalidValue, u"must be a number, such as 72.4"_s};
    return Decimal::fromJsonNumber(QByteArray::number(*value, 'f', 3).toStdString());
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

void readReadingTime(ObjectReader &members, ReadingRequest &request)
{
    const JsonValue *json = members.any("recordedAt");
    const std::optional<double> seconds = numericValue(json);
    request.hasTime = json != nullptr;
    request.hasUtcOffset = json && !seconds;
    // Other numbers are probably milliseconds, a date such as 20260501, or from a clock that was never set.
    if (seconds && *seconds >= 1e9 && *seconds < 1e10)
        request.entry.recordedAt = {fromEpochMilliseconds(qRound64(*seconds * 1000))};
    else if (seconds)
        members.reject("recordedAt",
                       u"must be a Unix time in seconds with ten digits, or an RFC 3339 time"_s);
    else if (json)
        request.entry.recordedAt = members.time("recordedAt");
}

ReadingRequest readReadingRequest(ObjectReader &members)
{
    ReadingRequest request;
    EntryFields &entry = request.entry;
    entry.trackerKey = members.text("tracker", maximumTrackerNameCodePoints).trimmed();
    const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
    if (members.isValid() && (entry.trackerKey.isEmpty() || std::ranges::any_of(entry.trackerKey, isControl)))
        members.reject("tracker", u"must not be empty or contain control characters"_s);
    entry.values = readValues(members);
    entry.note = members.optionalText("note", maximumNoteCodePoints);
    if (const Result<Decimal> value = toRoundedDecimal(members.any("value")))
        entry.value = *value;
    else if (members.any("value") || (entry.values.isEmpty() && entry.note.isEmpty()))
        members.reject("value", value.error().detail);
    request.unit = members.optionalText("unit", maximumUnitCodePoints);
    if (const JsonValue *units = members.any("units") ? members.object("units") : nullptr)
        request.units = *fieldsFromJson({}, *units);
    for (const auto &[name, unit] : std::as_const(request.units)) {
        if (!entry.values.contains(name) ||
            !Field{.name = name, .maximumCodePoints = maximumUnitCodePoints}.check(unit))
            members.reject("units", u"must have a short text for members of \"values\""_s);
    }
    readReadingTime(members, request);
    entry.label = members.optionalText("label", maximumLabelCodePoints);
    return request;
}

/// Returns \p instant in the chosen time zone of the account, or else in that of the API token, or else
/// in the automatic one, or else in UTC.
OffsetDateTime inSenderTimeZone(Instant instant, const DraftContext &context, const AccountSettings &settings)
{
    for (const QByteArray &id : {settings.timeZone, context.timeZone.toUtf8(), settings.automaticTimeZone}) {
        // QTimeZone would interpret an ID that is not in its list as a file path.
        if (!QTimeZone::isTimeZoneIdAvailable(id))
            continue;
        const std::chrono::seconds offset(QTimeZone(id).offsetFromUtc(toUtcDateTime(instant)));
        return {instant, std::chrono::duration_cast<std::chrono::minutes>(offset)};
    }
    return {instant};
}

/// Returns a tracker with the fields and units of \p request.
Tracker trackerFor(const ReadingRequest &request, Random &random)
{
    Tracker tracker = Tracker::forKey({});
    tracker.name = request.entry.trackerKey;
    tracker.color.clear();
    tracker.fields.first().unit = request.unit;
    for (const auto &[name, value] : request.entry.values.asKeyValueRange())
        tracker.addField({.key = {}, .name = name, .unit = request.units.get<QString>(name)});
    return newTracker(tracker, random);
}

/// Returns the tracker that the sender means. Adds the records that make it so to \p companions.
Tracker bindTracker(const ReadingRequest &request, const DraftContext &context, const TrackerList &trackers,
                    const QList<Record> &bindings, QList<Record> &companions)
{
    const QString &name = request.entry.trackerKey;
    const RecordId id(
        QUuid::createUuidV5(QUuid(context.accountId), context.sender + u'\n' + foldTrackerKey(name)));
    if (const auto binding = std::ranges::find(bindings, id, &Record::id); binding != bindings.end())
        return trackers.forKey(binding->fields.get<QString>(u"tracker"_s));
    QList<Tracker> candidates = trackers.candidatesFor(name);
    if (!trackers.forKey(name).record && context.isTextInUse(u"category"_s, name))
        candidates += Tracker::forKey(name);
    Tracker tracker = candidates.value(0);
    if (candidates.size() != 1) {
        // After a rollback of the server, the same sender must get the same key again.
        SeededRandom random(qFromBigEndian<quint64>(id.uuid().data4));
        tracker = trackerFor(request, random);
        companions.append({trackerCollection(), tracker.id(), tracker.toFields()});
        if (const Tracker stored = trackers.forKey(tracker.key); stored.record)
            tracker = stored;
    }
    companions.append({bindingCollection(), id, {{u"tracker"_s, tracker.key}}});
    return tracker;
}

/// Returns the entry of \p request with the keys and stored units of \p tracker. The errors do not describe
/// the tracker, because an add-only token must not read it.
Decoded<EntryFields> assignValues(const Tracker &tracker, const ReadingRequest &request)
{
    EntryFields entry = request.entry;
    entry.trackerKey = tracker.key;
    entry.value.reset();
    entry.values.clear();
    if (request.entry.value &&
        !assignValue(tracker, tracker.fields.first(), {*request.entry.value, request.unit}, entry))
        return validationFailed({{request.unit.isEmpty() ? u"/value"_s : u"/unit"_s,
                                  u"does not fit the unit or the scale of this tracker"_s}});
    for (const auto &[name, value] : request.entry.values.asKeyValueRange()) {
        QList<TrackerField> fields = tracker.visibleFields();
        fields.removeIf([folded = foldTrackerKey(name)](const TrackerField &field) {
            return foldTrackerKey(field.name) != folded;
        });
        if (const TrackerField *field = tracker.field(name);
            fields.size() != 1 && field && field->key == name && !field->isHidden)
            fields = {*field};
        if (fields.size() != 1)
            return validationFailed(
                {{u"/values/"_s + name, u"is not the name of exactly one field of this tracker"_s}});
        if (!assignValue(tracker, fields.first(), {value, request.units.get<QString>(name)}, entry))
            return validationFailed(
                {{u"/values/"_s + name,
                  u"is given twice, or does not fit the unit or the scale of this field"_s}});
    }
    return entry;
}

Decoded<CompletedDraft> completeReading(const ReadingRequest &request, const DraftContext &context)
{
    const Instant instant = request.hasTime ? request.entry.recordedAt.instant : context.now;
    if (instant > context.now + maxReadingLead)
        return validationFailed(
            {{u"/recordedAt"_s, u"is more than %1 days in the future; check the clock of the sender"_s.arg(
                                    maxReadingLead.count())}});
    if (instant < minReadingTime)
        return validationFailed({{u"/recordedAt"_s, u"is before 1971; check the clock of the sender"_s}});
    const auto records = context.records(trackerCollection().name);
    const auto settings = context.records(settingCollection().name);
    const auto bindings = context.records(bindingCollection().name);
    if (!records || !settings || !bindings)
        return tooManyTrackersProblem();
    const TrackerList trackers(*records, {});
    CompletedDraft completed;
    const Tracker tracker = bindTracker(request, context, trackers, *bindings, completed.companions);
    const Decoded<EntryFields> assigned = assignValues(tracker, request);
    if (const auto *problem = std::get_if<Problem>(&assigned))
        return *problem;
    if (const auto valid = tracker.record ? Result<void>() : tracker.checkEdit(); !valid)
        return validationFailed({{u"/values"_s, valid.error().detail}});
    EntryFields entry = trackers.followMerges(std::get<EntryFields>(assigned));
    if (!request.hasUtcOffset)
        entry.recordedAt = inSenderTimeZone(instant, context, AccountSettings::from(*settings));
    completed.fields = entry;
    return completed;
}

} // namespace

const Collection &bindingCollection()
{
    static const Collection collection{u"reading_targets"_s};
    return collection;
}

bool assignValue(const Tracker &tracker, const TrackerField &field, const Quantity &value, EntryFields &entry)
{
    const bool isOnScale = (field.type != FieldType::Rating && field.type != FieldType::CheckMark) ||
                           parseValue(field, value.number.toString(), QLocale::c());
    return isOnScale && !tracker.valueOf(entry, field.key) && field.accepts(value.unit) &&
           (value.unit.isEmpty() || !field.storageUnit().isEmpty()) &&
           tracker.setValue(entry, field.key, value);
}

Problem tooManyTrackersProblem()
{
    return validationFailed(
        {{u"/tracker"_s, u"cannot be looked up, because the account has too many trackers or "
                         "settings; add the entry on a signed-in device"_s}});
}

Decoded<RecordDraft> decodeReadingRequest(const QByteArray &body)
{
    const Decoded<ReadingRequest> decoded = decodeRequest(body, readReadingRequest);
    if (const auto *problem = std::get_if<Problem>(&decoded))
        return *problem;
    const auto &request = std::get<ReadingRequest>(decoded);
    Fields requested = request.entry;
    if (!request.hasTime)
        requested.set(u"recordedAt"_s, {});
    requested.set(u"unit"_s, request.unit)
        .set(u"units"_s, request.units.isEmpty() ? FieldValue() : JsonText{encodeFields(request.units)});
    // The stored entry would reveal the keys, units and merges of the tracker to an add-only token.
    const auto redact = [requested](const Fields &stored) -> Fields {
        return Fields(requested).set(u"recordedAt"_s, EntryFields::from(stored).recordedAt);
    };
    return RecordDraft{.collection = entryCollection(),
                       .requested = requested,
                       .complete = std::bind_front(completeReading, request),
                       .redact = redact};
}

} // namespace daybook::server
