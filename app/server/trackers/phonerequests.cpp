#include "app/server/trackers/phonerequests.h"

#include "app/server/trackers/entrydraft.h"
#include "models/tracker/checkedentry.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/objectreader.h"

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
            if (const auto id = RecordId::fromString(grant.sliced(trackerGrantPrefix.size())))
                m_targets += mergeTarget(m_trackers.forId(*id));
        }
    }

    const TrackerList &trackers() const { return m_trackers; }

    /// Returns true if the fields of \p tracker are known, and a grant covers it. Merged trackers count as
    /// one.
    bool contains(const Tracker &tracker) const
    {
        return tracker.stored.record && (m_includesAll || m_targets.contains(mergeTarget(tracker)));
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

/// Returns the value that one tap adds to \p tracker, if any.
std::optional<PhoneValue> oneTapValue(const Tracker &tracker)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (std::ranges::count(fields, FieldType::CheckMark, &TrackerField::type) > 1) // The user must choose.
        return std::nullopt;
    const TrackerField field = fields.value(0);
    if (field.type == FieldType::CheckMark)
        return PhoneValue{field.key, field.displayed(*Decimal::fromThousandths(1000)), scaleOf(field)};
    if (!tracker.defaultValue || tracker.fields.first().isHidden)
        return std::nullopt;
    const Result<Quantity> value = checkValue(field, *tracker.defaultValue);
    return value ? std::optional(PhoneValue{field.key, *value, scaleOf(field)}) : std::nullopt;
}

QByteArray encodeDefinition(const Tracker &tracker)
{
    QList<QByteArray> fields;
    for (const TrackerField &field : tracker.visibleFields()) {
        const auto [input, unit] = inputFor(field);
        QList<QByteArray> words;
        for (const QString &word : field.ratingWords)
            words += jsonString(word);
        fields += JsonWriter()
                      .text("key", field.key)
                      .text("name", field.name)
                      .text("input", input)
                      .text("unit", unit)
                      .number("scale", scaleOf(field))
                      .number("decimals", qint64(field.decimals.value_or(0)))
                      .rawJson("ratingWords", jsonArray(words))
                      .boolean("spendingIsNegative", field.spendingSign < 0 && !field.isIncome)
                      .object();
    }
    JsonWriter writer;
    writer.text("id", tracker.id.toString())
        .text("name", tracker.title())
        .text("color", tracker.color)
        .text("group", tracker.group)
        .boolean("journal", tracker.isJournal())
        .rawJson("fields", jsonArray(fields));
    if (const auto value = oneTapValue(tracker))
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
    Tracker shown{.id = tracker.id};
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
    return CompletedDraft{granted.trackers().followMerges(entry)};
}

RecordDraft readPhoneEntry(ObjectReader &members)
{
    const RecordId id = members.recordId("id");
    EntryFields entry{.trackerId = members.recordId("tracker"),
                      .recordedAt = readEntryTime(members),
                      .note = members.optionalText("note", maximumNoteCodePoints),
                      .label = members.optionalText("label", maximumLabelCodePoints)};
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

} // namespace

Decoded<QByteArray> listPhoneDefinitions(const DraftContext &context)
{
    const auto records = context.records(trackerCollection().name);
    if (!records)
        return tooManyTrackersProblem();
    const GrantedTrackers granted(*records, context.grants);
    QList<QByteArray> definitions;
    for (const Tracker &tracker : granted.trackers().ordered()) {
        if (isAvailableOnPhone(tracker) && granted.contains(tracker))
            definitions += encodeDefinition(tracker);
    }
    return JsonWriter().rawJson("trackers", jsonArray(definitions)).object();
}

Decoded<RecordDraft> decodePhoneEntry(const QByteArray &body) { return decodeRequest(body, readPhoneEntry); }

} // namespace daybook::server
