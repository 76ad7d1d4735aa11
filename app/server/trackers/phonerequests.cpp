#include "app/server/trackers/phonerequests.h"

#include "app/server/trackers/entrydraft.h"
#include "app/server/trackers/recententries.h"
#include "models/calendar/accountsettings.h"
#include "models/checks/checkedentry.h"
#include "models/conversion/version2tracker.h"
#include "models/subjects/journal/notelimit.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/objectreader.h"

#include <cmath>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// The trackers of an account, and the access of one phone to them.
class GrantedTrackers
{
public:
    GrantedTrackers(const QList<Record> &records, const std::optional<QStringList> &grants)
        : m_trackers(records),
          m_includesAll(!grants || grants->contains(allTrackersGrant))
    {
        for (const QStringList all = grants.value_or(QStringList()); const QString &grant : all) {
            if (!grant.startsWith(trackerGrantPrefix))
                continue;
            if (const auto id = RecordId::fromString(grant.sliced(trackerGrantPrefix.size()))) {
                m_ids += *id;
                m_targets += mergeTarget(m_trackers.forId(*id));
            }
        }
    }

    const TrackerList &trackers() const { return m_trackers; }

    /// Returns true if the fields of \p tracker are known, and a grant covers it. Merged trackers count as
    /// one.
    bool contains(const Tracker &tracker) const
    {
        return tracker.stored.record && (m_includesAll || m_targets.contains(mergeTarget(tracker)));
    }

    /// Returns true if a grant covers \p tracker without a merge, which could expose other entries.
    bool containsDirectly(const Tracker &tracker) const
    {
        return m_includesAll || m_ids.contains(tracker.id);
    }

private:
    RecordId mergeTarget(Tracker tracker) const
    {
        constexpr int maxMerges = 32; // Merges on two devices can form a cycle.
        for (int i = 0; i < maxMerges && tracker.isMerged(); ++i)
            tracker = m_trackers.forId(tracker.mergedInto);
        return tracker.id;
    }

    TrackerList m_trackers;
    bool m_includesAll;
    QSet<RecordId> m_ids;
    QSet<RecordId> m_targets;
};

/// A number with the description that the phone's form had for it.
struct PhoneValue
{
    QString fieldKey;
    Quantity quantity;
    qint64 scale = 0; ///< see scaleOf()
};

/// Returns the highest point of a rating or a check mark, and 0 for another field.
qint64 scaleOf(const TrackerField &field)
{
    return field.type == FieldType::CheckMark ? 1 : field.ratingWords.size();
}

QByteArray encodePhoneValue(const PhoneValue &value)
{
    return JsonWriter()
        .text("field", value.fieldKey)
        .number("number", value.quantity.number)
        .text("unit", value.quantity.unit)
        .number("scale", value.scale)
        .object();
}

/// Returns the kind of input for \p field, and the unit of the number that it produces.
std::pair<QString, QString> inputFor(const TrackerField &field)
{
    switch (field.type) {
    case FieldType::Duration: return {u"duration"_s, u"s"_s};
    case FieldType::CheckMark: return {u"check"_s, field.unit};
    case FieldType::Rating: return {u"rating"_s, field.unit};
    case FieldType::Number: break;
    }
    if (field.unit == stonesAndPounds)
        return {u"stones"_s, u"lb"_s};
    return {u"number"_s, field.displayUnit()};
}

/// Returns the value that one tap adds to \p tracker \p today, if any.
std::optional<PhoneValue> oneTapValue(const Tracker &tracker, QDate today)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (std::ranges::count(fields, FieldType::CheckMark, &TrackerField::type) > 1) // The user must choose.
        return std::nullopt;
    const TrackerField field = fields.value(0);
    if (field.type == FieldType::CheckMark)
        return PhoneValue{field.key, field.displayed(*Decimal::fromThousandths(1000)), scaleOf(field)};
    if (!tracker.defaultValue || tracker.fields.first().isHidden)
        return std::nullopt;
    const Result<Quantity> value = checkValue(field, *defaultValueOn(tracker, today));
    return value ? std::optional(PhoneValue{field.key, *value, scaleOf(field)}) : std::nullopt;
}

/// Returns \p value of \p field in the unit of its input. A value that cannot be converted keeps its unit.
PhoneValue toPhoneValue(const TrackerField &field, const Quantity &value)
{
    const QString unit = inputFor(field).second;
    if (value.unit == unit)
        return {field.key, value, scaleOf(field)};
    const auto conversion = field.accepts(value.unit) ? conversionBetween(value.unit, unit) : std::nullopt;
    if (!conversion)
        return {field.key, value};
    const int decimals = field.type == FieldType::Number ? field.decimals.value_or(3) : 3;
    const auto rounded =
        Decimal::fromJsonNumber((*conversion)(Rational(value.number)).toString(decimals).toStdString());
    if (!rounded)
        return {field.key, value};
    return {field.key, {*rounded, unit}, scaleOf(field)};
}

/// Adds the finite limits of \p range to \p writer, in the unit of the input for \p field.
void writeRange(JsonWriter &writer, const TrackerField &field, const UsualRange &range)
{
    const auto conversion = conversionBetween(field.displayUnit(), inputFor(field).second);
    const double factor = 1000 * (conversion ? conversion->factor.toDouble() : 1);
    constexpr double roundingError = 0.01; // A limit that is a stored number must stay in the range.
    const auto write = [&writer](const char *name, double thousandths) {
        if (std::abs(thousandths) <= double(Decimal::maximumThousandths))
            writer.number(name, *Decimal::fromThousandths(qint64(thousandths)));
    };
    write("minimum", std::ceil(range.minimum * factor - roundingError));
    write("maximum", std::floor(range.maximum * factor + roundingError));
}

/// Returns true if negative numbers are common enough in \p field to deserve a button.
bool canBeNegative(const Tracker &tracker, const TrackerField &field)
{
    if (field.type != FieldType::Number)
        return false;
    if (isCurrency(field.unit) || field.spendingSign != 0) // A refund has the other sign.
        return traitsOf(tracker).hasRefunds && !field.isIncome;
    if (const auto lowerLimit = field.lowerLimit())
        return lowerLimit->sign() < 0;
    const bool isUnknownQuantity = field.unit.isEmpty() && traitsOf(tracker).isGeneric;
    return isUnknownQuantity || dimensionOf(field.unit) == Dimension::Temperature;
}

QByteArray encodeField(const Tracker &tracker, const TrackerField &field)
{
    const auto [input, unit] = inputFor(field);
    QList<QByteArray> words;
    for (const QString &word : field.ratingWords)
        words += jsonString(word);
    JsonWriter writer;
    writer.text("key", field.key)
        .text("name", field.name)
        .text("input", input)
        .text("unit", unit)
        .number("scale", scaleOf(field))
        .number("decimals", qint64(field.decimals.value_or(0)))
        .rawJson("ratingWords", jsonArray(words))
        .boolean("spendingIsNegative", field.spendingSign < 0 && !field.isIncome)
        .boolean("isIncome", field.isIncome)
        .boolean("isMeter", tracker.aggregationOf(field) == TrackerKind::Meter && !field.canRunBackward)
        .boolean("canBeNegative", canBeNegative(tracker, field));
    writeRange(writer, field, usualRange(tracker, field));
    return writer.object();
}

QByteArray encodeDefinition(const Tracker &tracker, QDate today)
{
    QList<QByteArray> fields;
    const QList<TrackerField> visibleFields = tracker.visibleFields();
    for (const TrackerField &field : visibleFields)
        fields += encodeField(tracker, field);
    JsonWriter writer;
    writer.text("id", tracker.id.toString())
        .text("name", tracker.title())
        .text("color", tracker.color)
        .text("group", tracker.group)
        .text("kind", trackerKindName(tracker.kind))
        .text("subject", traitsOf(tracker).name)
        .rawJson("fields", jsonArray(fields));
    if (hasDescendingPair(tracker))
        writer.rawJson("descending",
                       jsonArray({jsonString(visibleFields[0].key), jsonString(visibleFields[1].key)}));
    if (const auto key = pairedIncomeKey(tracker))
        writer.text("pairedIncome", *key);
    if (const auto value = oneTapValue(tracker, today))
        writer.rawJson("oneTapValue", encodePhoneValue(*value));
    return writer.object();
}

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

Decoded<CompletedDraft> completePhoneEntry(EntryFields entry, const QList<PhoneValue> &values,
                                           const DraftContext &context)
{
    const auto records = context.records(trackerCollection().name);
    if (!records)
        return tooManyTrackersProblem();
    const GrantedTrackers granted(*records, context.grants);
    const Tracker tracker = granted.trackers().forId(entry.trackerId);
    if (!granted.contains(tracker))
        return validationFailed({{u"/tracker"_s, u"is not available to this phone"_s}});
    if (const Result<void> fits = checkNoteLength(tracker, entry); !fits)
        return validationFailed({{u"/note"_s, fits.error().detail}});
    Tracker shown{.id = tracker.id, .declaredSubject = tracker.declaredSubject};
    for (const PhoneValue &value : values)
        shown.fields += shownField(tracker, value);
    const Result<CheckedEntry> checked = checkEntry(entry, shown);
    if (!checked)
        return validationFailed({{u"/values"_s, checked.error().detail}});
    entry = checked->fields();
    // 4 of 5 must not count as 4 of 10. With the unit "/5", it is displayed but left out of the figures.
    for (const PhoneValue &value : values) {
        if (isOnFormerScale(granted.trackers(), tracker, value))
            entry.values[value.fieldKey].unit = u"/%1"_s.arg(value.scale);
    }
    // A long entry stays in its journal if that has been merged into another kind of tracker.
    const EntryFields moved = granted.trackers().followMerges(entry);
    return CompletedDraft{checkNoteLength(granted.trackers().forId(moved.trackerId), moved) ? moved : entry};
}

RecordDraft readPhoneEntry(ObjectReader &members)
{
    const RecordId id = members.recordId("id");
    // The queue of a phone can have entries from version 2.0, which name their tracker by its key.
    const QString tracker = members.text("tracker");
    EntryFields entry{.trackerId = RecordId::fromString(tracker).value_or(Version2Tracker::idOf(tracker)),
                      .recordedAt = readEntryTime(members),
                      .note = members.optionalText("note", maximumJournalCodePoints),
                      .label = members.optionalText("label", maximumLabelCodePoints),
                      .isConfirmed = members.optionalBoolean("confirmed")};
    QList<PhoneValue> values;
    QList<QByteArray> canonicalValues;
    for (const JsonValue &element : members.array("values")) {
        ObjectReader value(element);
        values += PhoneValue{value.text("field"),
                             {value.decimal("number"), value.text("unit", maximumUnitCodePoints)},
                             value.integer("scale", 0, maximumRating)};
        canonicalValues += encodePhoneValue(values.last());
        value.rejectUnknownMembers();
        if (!value.isValid() || entry.values.contains(values.last().fieldKey))
            members.reject("values", u"has an invalid or repeated element"_s);
        entry.setValue(values.last().fieldKey, values.last().quantity);
    }
    Fields requested = entry;
    requested.set(u"id"_s, id.toString()).set(u"values"_s, JsonText{jsonArray(canonicalValues)});
    return {.origin = RecordDraft::Origin::Phone,
            .id = id,
            .collection = entryCollection(),
            .requested = requested,
            .complete = std::bind_front(completePhoneEntry, entry, values),
            .encodeResponse = encodeAddedEntry};
}

/// The part of an account that a phone shows.
struct PhoneView
{
    GrantedTrackers granted;
    QList<Tracker> shownTrackers;
    AccountSettings settings;
};

Decoded<PhoneView> readPhoneView(const DraftContext &context)
{
    const auto trackers = context.records(trackerCollection().name);
    const auto trackerSettings = context.records(trackerSettingCollection().name);
    const auto settings = context.records(settingCollection().name);
    if (!trackers || !settings)
        return tooManyTrackersProblem();
    // The settings of trackers grow with each skipped day. The forms also work without them.
    const GrantedTrackers granted(*trackers + trackerSettings.value_or(QList<Record>()), context.grants);
    QList<Tracker> shown = granted.trackers().ordered();
    shown.removeIf([&granted](const Tracker &tracker) {
        return !isAvailableOnPhone(tracker) || !granted.contains(tracker);
    });
    return PhoneView{granted, shown, AccountSettings::from(*settings)};
}

bool canRead(const DraftContext &context) { return !context.grants || context.grants->contains(readGrant); }

QByteArray encodeReadableValues(const Tracker &tracker, const EntryValues &values)
{
    QList<QByteArray> encoded;
    for (const TrackerField &field : tracker.visibleFields()) {
        if (values.contains(field.key))
            encoded += encodePhoneValue(toPhoneValue(field, values[field.key]));
    }
    return jsonArray(encoded);
}

/// Encodes the only parts of \p recent that a phone may read.
QByteArray encodeReadableEntry(const Tracker &tracker, const RecentEntry &recent)
{
    const Entry &entry = recent.entry;
    JsonWriter writer;
    writer.text("id", entry.id.toString())
        .text("recordedAt", entry.fields.recordedAt.toString())
        .text("label", entry.fields.label)
        .rawJson("values", encodeReadableValues(tracker, entry.fields.values));
    if (!recent.impossibleValues.isEmpty())
        writer.rawJson("impossibleValues", encodeReadableValues(tracker, recent.impossibleValues));
    return writer.object();
}

QByteArray encodeOverview(const DraftContext &context, const PhoneView &view, const Tracker &tracker,
                          QDate day)
{
    constexpr qsizetype maxEntriesOfDay = 50;
    constexpr qsizetype maxLabels = 30;
    const QList<RecentEntry> recents =
        recentEntries(context, view.granted.trackers(), tracker, day, view.settings.dayStartHour);
    QList<Entry> entries;
    QList<QByteArray> entriesOfDay;
    QList<QByteArray> labels;
    for (const RecentEntry &recent : recents) {
        const Entry &entry = entries.emplaceBack(recent.entry);
        if (entry.fields.recordedAt.day(view.settings.dayStartHour) == day)
            entriesOfDay += encodeReadableEntry(tracker, recent);
        if (const QByteArray label = jsonString(entry.fields.label);
            !entry.fields.label.isEmpty() && !labels.contains(label))
            labels += label;
    }
    QList<QByteArray> ranges;
    for (const TrackerField &field : tracker.visibleFields()) {
        JsonWriter range;
        writeRange(range.text("field", field.key), field,
                   usualRange(tracker, field, entries, OffsetDateTime{context.now}));
        ranges += range.object();
    }
    JsonWriter writer;
    writer.text("id", tracker.id.toString())
        .rawJson("today", jsonArray(entriesOfDay.mid(0, maxEntriesOfDay)))
        .boolean("hasMoreToday", entriesOfDay.size() > maxEntriesOfDay)
        .rawJson("labels", jsonArray(labels.mid(0, maxLabels)))
        .rawJson("ranges", jsonArray(ranges));
    // Except in a journal, a note must not replace the last reading or dose.
    const auto last = std::ranges::find_if(recents, [&tracker](const RecentEntry &recent) {
        return traitsOf(tracker).isMainlyNote || !recent.entry.fields.values.isEmpty();
    });
    if (!recents.isEmpty())
        writer.rawJson("last", encodeReadableEntry(tracker, last != recents.end() ? *last : recents.first()));
    return writer.object();
}

} // namespace

Decoded<QByteArray> listPhoneDefinitions(const DraftContext &context, const QUrlQuery &)
{
    TRY_ASSIGN(const PhoneView view, readPhoneView(context));
    QList<QByteArray> definitions;
    for (const Tracker &tracker : view.shownTrackers)
        definitions += encodeDefinition(tracker, Calendar(view.settings).dayAt(context.now));
    return JsonWriter()
        .rawJson("trackers", jsonArray(definitions))
        .boolean("canRead", canRead(context))
        .number("dayStartHour", qint64(view.settings.dayStartHour))
        .object();
}

Decoded<QByteArray> readPhoneOverview(const DraftContext &context, const QUrlQuery &query)
{
    if (!canRead(context))
        return Problem{ProblemCode::Forbidden,
                       u"This phone may not read entries. Add it again, and allow that."_s};
    const QDate day = QDate::fromString(query.queryItemValue(u"date"_s), u"yyyy-MM-dd"_s);
    // Any other date would let a phone read the whole history, day by day.
    constexpr int maxDaysFromUtc = 2;
    const QDate today = EntryTime(OffsetDateTime{context.now}).date();
    if (!day.isValid() || std::abs(today.daysTo(day)) > maxDaysFromUtc)
        return validationFailed({{u"/date"_s, u"must be the current date, such as %1; check the clock"_s.arg(
                                                  today.toString(Qt::ISODate))}});
    TRY_ASSIGN(const PhoneView view, readPhoneView(context));
    QList<QByteArray> overviews;
    for (const Tracker &tracker : view.shownTrackers) {
        if (view.granted.containsDirectly(tracker))
            overviews += encodeOverview(context, view, tracker, day);
    }
    return JsonWriter().rawJson("trackers", jsonArray(overviews)).object();
}

Decoded<RecordDraft> decodePhoneEntry(const QByteArray &body) { return decodeRequest(body, readPhoneEntry); }

} // namespace daybook::server
