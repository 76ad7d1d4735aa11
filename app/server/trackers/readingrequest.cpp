#include "app/server/trackers/readingrequest.h"

#include "app/server/trackers/readingbuilder.h"
#include "models/calendar/accountsettings.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/objectreader.h"
#include "sync/internal/textsearch.h"

#include <QRegularExpression>
#include <QTimeZone>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// How far the time of a reading may be ahead of the server's clock, which may itself be behind.
constexpr std::chrono::days maxReadingLead(30);
/// A clock that was never set counts from the start of 1970.
constexpr std::chrono::sys_days minReadingTime(std::chrono::year(1971) / 1 / 1);

/// A reading as the client sent it.
struct ReadingRequest
{
    QString trackerName = {};
    EntryFields entry = {}; ///< has only the label, the note, and the time or date in the form of RFC 3339
    std::optional<Instant> unixTime = {};
    std::optional<Decimal> value = {};
    Fields values = {}; ///< by the names of the fields
    QString unit = {};  ///< of `value`
    Fields units = {};  ///< of `values`, by the same names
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

/// Like ObjectReader::object(), but records no error if the member is absent or null.
const JsonValue *optionalObject(ObjectReader &members, QAnyStringView name)
{
    return members.any(name) ? members.object(name) : nullptr;
}

Fields readValues(ObjectReader &members)
{
    Fields values;
    const JsonValue *object = optionalObject(members, "values");
    if (object == nullptr)
        return values;
    for (const JsonMember &member : std::get<JsonObject>(object->content)) {
        if (const Result<Decimal> value = toRoundedDecimal(&member.value))
            values.set(member.name.toString(), *value);
        else
            members.reject("values", member.name.toString() + ": "_L1 + value.error().detail);
    }
    return values;
}

void readReadingTime(ObjectReader &members, ReadingRequest &request)
{
    const JsonValue *json = members.any("recordedAt");
    const std::optional<double> seconds = numericValue(json);
    // Other numbers are probably milliseconds, a date such as 20260501, or from a clock that was never set.
    const bool hasTenDigits = seconds && *seconds >= 1e9 && *seconds < 1e10;
    if (hasTenDigits)
        request.unixTime = fromEpochMilliseconds(qRound64(*seconds * 1000));
    else if (seconds)
        members.reject("recordedAt",
                       u"must be a Unix time in seconds with ten digits, or an RFC 3339 time"_s);
    else if (json)
        request.entry.recordedAt = readEntryTime(members);
}

ReadingRequest readReadingRequest(ObjectReader &members)
{
    ReadingRequest request;
    EntryFields &entry = request.entry;
    request.trackerName = members.text("tracker", maximumTrackerNameCodePoints).trimmed();
    const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
    if (members.isValid() &&
        (request.trackerName.isEmpty() || std::ranges::any_of(request.trackerName, isControl)))
        members.reject("tracker", u"must not be empty or contain control characters"_s);
    request.values = readValues(members);
    entry.note = members.optionalText("note", maximumJournalCodePoints);
    if (const Result<Decimal> value = toRoundedDecimal(members.any("value")))
        request.value = *value;
    else if (members.any("value") || (request.values.isEmpty() && entry.note.isEmpty()))
        members.reject("value", value.error().detail);
    request.unit = members.optionalText("unit", maximumUnitCodePoints);
    if (const JsonValue *units = optionalObject(members, "units"))
        request.units = *fieldsFromJson({}, *units);
    for (const auto &[name, unit] : std::as_const(request.units)) {
        if (!request.values.contains(name) ||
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

/// Returns the ID of the tracker that the binding \p bindingId creates.
///
/// The ID does not depend on the clock, so that the sender gets the same tracker again after a rollback of
/// the server. Its late time leaves the plain name to a namesake that a user has created.
RecordId newTrackerId(const RecordId &bindingId)
{
    return RecordId::derived(std::chrono::sys_days(std::chrono::year(9999) / 1 / 1),
                             bindingId.uuid().toRfc4122());
}

/// Returns a new tracker with the fields and units of \p request.
Tracker trackerFor(const ReadingRequest &request, const RecordId &id)
{
    Tracker tracker = newTracker({.name = request.trackerName, .fields = defaultTracker().fields});
    tracker.id = id;
    tracker.fields.first().unit = canonicalUnit(request.unit);
    for (const QStringList names = request.values.names(); const QString &name : names)
        tracker.addField({.key = {}, .name = name, .unit = canonicalUnit(request.units.get<QString>(name))});
    return tracker;
}

/// Returns the tracker that \p name means for a new sender, or no value if it is unknown or ambiguous.
std::optional<RecordId> trackerIdNamed(const TrackerList &trackers, const QString &name)
{
    const QList<Tracker> candidates = trackers.candidatesFor(name);
    if (candidates.size() == 1)
        return candidates.first().id;
    // Devices show the default tracker without storing its record.
    const Tracker builtIn = trackers.forId(defaultTracker().id);
    if (candidates.isEmpty() && !builtIn.stored.record && foldCase(builtIn.name) == foldCase(name))
        return builtIn.id;
    return {};
}

/// Returns the only visible field with the name \p name, or else the visible field with that key.
std::optional<TrackerField> fieldNamed(const Tracker &tracker, const QString &name)
{
    QList<TrackerField> fields = tracker.visibleFields();
    fields.removeIf(
        [folded = foldCase(name)](const TrackerField &field) { return foldCase(field.name) != folded; });
    const TrackerField *field = fields.size() == 1 ? &fields.constFirst() : tracker.field(name);
    if (!field || field->isHidden)
        return std::nullopt;
    return *field;
}

std::optional<ValidationError> addValues(const ReadingRequest &request, const Tracker &tracker,
                                         ReadingBuilder &builder)
{
    if (request.value) {
        if (const auto added = builder.add(builder.firstField(), *request.value, request.unit); !added)
            return ValidationError{request.unit.isEmpty() ? u"/value"_s : u"/unit"_s, added.error().detail};
    }
    for (const auto &[name, value] : request.values) {
        const QString pointer = u"/values/"_s + name;
        const std::optional<TrackerField> field = fieldNamed(tracker, name);
        if (!field)
            return ValidationError{pointer, u"is not the name of exactly one field of this tracker"_s};
        if (const auto added =
                builder.add(*field, std::get<Decimal>(value), request.units.get<QString>(name));
            !added)
            return ValidationError{pointer, added.error().detail};
    }
    return {};
}

Result<void> checkReadingTime(const EntryTime &recordedAt, Instant now)
{
    const Instant instant =
        recordedAt.time().value_or(OffsetDateTime{clockTimeOf(recordedAt.date())}).instant;
    if (instant > now + maxReadingLead)
        return Error{ErrorKind::InvalidTime,
                     u"is more than %1 days in the future; check the clock of the sender"_s.arg(
                         maxReadingLead.count())};
    if (instant < minReadingTime)
        return Error{ErrorKind::InvalidTime, u"is before 1971; check the clock of the sender"_s};
    return {};
}

Decoded<CompletedDraft> completeReading(const ReadingRequest &request, const DraftContext &context)
{
    const auto records = context.records(trackerCollection().name);
    const auto settings = context.records(settingCollection().name);
    if (!records || !settings)
        return tooManyTrackersProblem();
    EntryFields entry = request.entry;
    if (entry.recordedAt.date().isNull())
        entry.recordedAt = inSenderTimeZone(request.unixTime.value_or(context.now), context,
                                            AccountSettings::from(*settings));
    if (const auto valid = checkReadingTime(entry.recordedAt, context.now); !valid)
        return validationFailed({{u"/recordedAt"_s, valid.error().detail}});

    // One token can feed two trackers in different units, also after they are merged.
    const QString sensorId = context.sender + u'\n' + foldCase(request.trackerName);
    const RecordId bindingId(QUuid::createUuidV5(QUuid(context.accountId), sensorId));
    const std::optional<Record> binding = context.record(bindingId);
    const TrackerList trackers(*records);
    std::optional<RecordId> knownId;
    if (binding)
        knownId = RecordId::fromString(binding->fields.get<QString>(u"tracker"_s));
    else
        knownId = trackerIdNamed(trackers, request.trackerName);
    Tracker tracker = trackers.forId(knownId.value_or(newTrackerId(bindingId)));
    if (!tracker.stored.record && tracker.id != defaultTracker().id) {
        tracker = trackerFor(request, tracker.id);
        if (const auto valid = checkTracker(tracker); !valid)
            return validationFailed({{u"/values"_s, valid.error().detail}});
    }

    ReadingBuilder builder(context, trackers, tracker, context.isApiToken ? sensorId : QString());
    if (const auto error = addValues(request, tracker, builder))
        return validationFailed({*error});
    TRY_ASSIGN(CompletedDraft completed, builder.complete(entry));
    if (!binding)
        completed.companions.append(
            {bindingCollection(), bindingId, {{u"tracker"_s, tracker.id.toString()}}});
    return completed;
}

/// Returns the content from which the versions before 3.0 have computed the fingerprint of \p request.
QList<Fields> readingInOldForm(const ReadingRequest &request, const DraftContext &)
{
    Fields fields{{u"category"_s, request.trackerName},
                  {u"note"_s, request.entry.note},
                  {u"label"_s, request.entry.label},
                  {u"values"_s, objectOf(request.values)},
                  {u"unit"_s, request.unit},
                  {u"units"_s, objectOf(request.units)}};
    if (request.value)
        fields.set(u"value"_s, *request.value);
    if (const auto time =
            request.unixTime ? OffsetDateTime{*request.unixTime} : request.entry.recordedAt.time())
        fields.set(u"recordedAt"_s, *time);
    return {fields};
}

} // namespace

const Collection &bindingCollection()
{
    static const Collection collection{u"reading_targets"_s};
    return collection;
}

Decoded<RecordDraft> decodeReadingRequest(const QByteArray &body)
{
    TRY_ASSIGN(const ReadingRequest request, decodeRequest(body, readReadingRequest));
    Fields requested = request.entry;
    if (request.unixTime)
        requested.set(u"time"_s, OffsetDateTime{*request.unixTime});
    if (request.value)
        requested.set(u"value"_s, *request.value);
    requested.set(u"tracker"_s, request.trackerName)
        .set(u"values"_s, objectOf(request.values))
        .set(u"unit"_s, request.unit)
        .set(u"units"_s, objectOf(request.units));
    return RecordDraft{.origin = RecordDraft::Origin::Sensor,
                       .collection = entryCollection(),
                       .requested = requested,
                       .equivalentRequests = std::bind_front(readingInOldForm, request),
                       .complete = std::bind_front(completeReading, request),
                       .encodeResponse = encodeAddedEntry};
}

} // namespace daybook::server
