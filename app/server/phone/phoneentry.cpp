#include "app/server/phone/phoneentry.h"

#include "app/server/phone/phonevalue.h"
#include "app/server/phone/phoneview.h"
#include "app/server/trackers/entrydraft.h"
#include "models/checks/checkedentry.h"
#include "models/conversion/version2tracker.h"
#include "models/subjects/journal/notelimit.h"
#include "models/subjects/medication/doses.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Returns the field as the phone's form had it for \p value. \p tracker may have changed since.
TrackerField shownField(const Tracker &tracker, const PhoneValue &value)
{
    const TrackerField *current = tracker.field(value.fieldKey);
    if (current && scaleOf(*current) == value.scale && current->normalized(value.quantity))
        return *current;
    TrackerField former{.key = value.fieldKey, .unit = value.quantity.unit};
    if (value.scale > 0)
        former.setFormat(value.scale == 1 ? u"check"_s : u"rating%1"_s.arg(value.scale));
    return former;
}

/// Returns true if \p value is a rating, and its field now has a scale of another size.
bool isOnFormerScale(const TrackerList &trackers, const Tracker &tracker, const PhoneValue &value)
{
    const TrackerField *field = tracker.field(value.fieldKey);
    if (!field || value.scale <= 1)
        return false;
    const qint64 scale = scaleOf(fieldAfterMerges(trackers, {tracker, *field}).field);
    return scale > 0 && scale != value.scale;
}

/// The members of a request.
struct PhoneEntry
{
    EntryFields entry;
    QList<PhoneValue> values = {};
    std::optional<DoseTime> dose = {}; ///< the scheduled time that the user has confirmed
};

/// Checks the values of \p request against the fields that the form showed.
Decoded<EntryFields> checkShownValues(const PhoneEntry &request, const TrackerList &trackers,
                                      const Tracker &tracker)
{
    if (request.entry.occurrence && request.entry.values.contains(transferKey)) // No form has such a field.
        return request.entry;
    Tracker shown{.id = tracker.id, .declaredSubject = tracker.declaredSubject};
    for (const PhoneValue &value : request.values)
        shown.fields += shownField(tracker, value);
    for (const auto &[key, reading] : request.entry.replacedReadings.asKeyValueRange()) {
        if (!shown.field(key))
            shown.fields += shownField(tracker, {key, reading});
    }
    const Result<CheckedEntry> checked = checkEntry(request.entry, shown);
    if (!checked)
        return validationFailed({{u"/values"_s, checked.error().detail}});
    EntryFields entry = checked->fields();
    // 4 of 5 must not count as 4 of 10. With the unit "/5", it is displayed but left out of the figures.
    for (const PhoneValue &value : request.values) {
        if (isOnFormerScale(trackers, tracker, value))
            entry.values[value.fieldKey].unit = u"/%1"_s.arg(value.scale);
    }
    return entry;
}

/// Adds the parts of a due item that a phone cannot read to \p entry, which has an occurrence.
void completeFromRule(EntryFields &entry, const DraftContext &context)
{
    const std::optional<Record> record = context.record(entry.occurrence->ruleId);
    const std::optional<Recurrence> rule = record ? Recurrence::from(*record) : std::nullopt;
    if (!rule)
        return;
    const EntryFields &due = rule->termOn(entry.recordedAt.date()).entry;
    const QString note =
        due.note.isEmpty() || entry.note.isEmpty() ? due.note + entry.note : due.note + u"; "_s + entry.note;
    if (note.size() <= maximumNoteCodePoints)
        entry.note = note;
    if (entry.values == due.values)
        entry.parts = due.parts;
}

/// Returns true if an entry with another id settles the period of \p entry, such as a row of a bank
/// statement. Reads only the entries near that period, because this function runs while other accounts wait
/// to write.
bool isSettledByOtherEntry(const EntryFields &entry, const DraftContext &context)
{
    constexpr int maxEntries = 1000;
    const Occurrence &occurrence = *entry.occurrence;
    const qint64 lastKey = EntryTime(daysOf(occurrence).to.addDays(2 * maxBookingDelay)).sortKey();
    return std::ranges::any_of(
        context.latest(entryCollection().name, entry.trackerId.toString(), lastKey, maxEntries),
        [&](const Record &record) {
            return record.id != occurrence.entryId() &&
                   record.fields.get<QString>(u"period"_s) == occurrence.period &&
                   EntryFields::from(record.fields).occurrence == occurrence;
        });
}

/// Returns the record that makes \p entry the dose for \p when.
Record confirmedDoseRecord(const EntryFields &entry, const DoseTime &when)
{
    Tracker drug{.id = entry.trackerId};
    drug.setSubjectSetting(confirmedDoseSetting(entry.recordedAt, when));
    const QMap<RecordId, Fields> settings = encodeSettings(drug);
    return {trackerSettingCollection(), settings.firstKey(), settings.first()};
}

Decoded<CompletedDraft> completePhoneEntry(PhoneEntry request, const DraftContext &context)
{
    const auto records = context.records(trackerCollection().name);
    if (!records)
        return tooManyTrackersProblem();
    const GrantedTrackers granted(*records, context.grants);
    const TrackerList &trackers = granted.trackers();
    const Tracker tracker = trackers.forId(request.entry.trackerId);
    if (!granted.contains(tracker))
        return validationFailed({{u"/tracker"_s, u"is not available to this phone"_s}});
    if (const Result<void> fits = checkNoteLength(tracker, request.entry); !fits)
        return validationFailed({{u"/note"_s, fits.error().detail}});
    if (request.entry.occurrence)
        completeFromRule(request.entry, context);
    TRY_ASSIGN(EntryFields entry, checkShownValues(request, trackers, tracker));
    // A long entry stays in its journal if that has been merged into another kind of tracker.
    if (const EntryFields moved = trackers.followMerges(entry);
        checkNoteLength(trackers.forId(moved.trackerId), moved))
        entry = moved;
    if (entry.occurrence && isSettledByOtherEntry(entry, context))
        return Problem{ProblemCode::VersionConflict, u"Another entry has settled this period."_s};
    CompletedDraft completed{entry};
    if (request.dose && allowedReading(context) == PhoneReading::Figures)
        completed.companions += confirmedDoseRecord(entry, *request.dose);
    return completed;
}

QList<PhoneValue> readPhoneValues(ObjectReader &members, const char *name)
{
    QList<PhoneValue> values;
    for (const JsonValue &element : members.array(name)) {
        ObjectReader reader(element);
        const PhoneValue value{reader.text("field"),
                               {reader.decimal("number"), reader.text("unit", maximumUnitCodePoints)},
                               reader.integer("scale", 0, maximumRating)};
        reader.rejectUnknownMembers();
        if (!reader.isValid() || std::ranges::count(values, value.fieldKey, &PhoneValue::fieldKey) > 0)
            members.reject(name, u"has an invalid or repeated element"_s);
        values += value;
    }
    return values;
}

std::optional<Occurrence> readOccurrence(ObjectReader &members)
{
    if (!members.has("rule"))
        return {};
    const Occurrence occurrence{members.recordId("rule"), members.text("period")};
    if (!isPeriodName(occurrence.period) || !daysOf(occurrence).isBounded())
        members.reject("period", u"must be a month, a week or a day, such as 2026-05"_s);
    return occurrence;
}

std::optional<DoseTime> readDoseTime(ObjectReader &members)
{
    if (!members.has("dose"))
        return {};
    const QStringList parts = members.text("dose").split(u' ');
    const DoseTime when{QDate::fromString(parts.first(), Qt::ISODate),
                        QTime::fromString(parts.value(1), Qt::ISODate)};
    if (!when.day.isValid() || !when.time.isValid())
        members.reject("dose", u"must be a day and a time, such as 2026-05-01 08:00"_s);
    return when;
}

RecordDraft readPhoneEntry(ObjectReader &members)
{
    const RecordId id = members.recordId("id");
    // The queue of a phone can have entries from version 2.0, which name their tracker by its key.
    const QString tracker = members.text("tracker");
    PhoneEntry request{{.trackerId = RecordId::fromString(tracker).value_or(Version2Tracker::idOf(tracker)),
                        .recordedAt = readEntryTime(members),
                        .note = members.optionalText("note", maximumJournalCodePoints),
                        .label = members.optionalText("label", maximumLabelCodePoints),
                        .occurrence = readOccurrence(members),
                        .isConfirmed = members.optionalBoolean("confirmed")},
                       readPhoneValues(members, "values"),
                       readDoseTime(members)};
    EntryFields &entry = request.entry;
    QList<QByteArray> canonicalValues;
    for (const PhoneValue &value : std::as_const(request.values)) {
        canonicalValues += encodePhoneValue(value);
        entry.setValue(value.fieldKey, value.quantity);
    }
    if (members.has("replacedReadings")) {
        for (const QList<PhoneValue> readings = readPhoneValues(members, "replacedReadings");
             const PhoneValue &reading : readings)
            entry.setReplacedReading(reading.fieldKey, reading.quantity);
    }
    Fields requested = entry;
    requested.set(u"id"_s, id.toString()).set(u"values"_s, JsonText{jsonArray(canonicalValues)});
    return {.origin = RecordDraft::Origin::Phone,
            .id = id,
            .sharedId = entry.occurrence ? entry.occurrence->entryId() : RecordId(),
            .collection = entryCollection(),
            .requested = requested,
            .complete = std::bind_front(completePhoneEntry, request),
            .encodeResponse = encodeAddedEntry};
}

} // namespace

Decoded<RecordDraft> decodePhoneEntry(const QByteArray &body) { return decodeRequest(body, readPhoneEntry); }

} // namespace daybook::server
