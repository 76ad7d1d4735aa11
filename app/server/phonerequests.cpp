#include "app/server/phonerequests.h"

#include "app/server/readingrequest.h"
#include "models/tracker/trackerlist.h"
#include "sync/protocol/jsonwriter.h"
#include "sync/protocol/objectreader.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// The trackers of an account, and the access of one phone to them.
class GrantedTrackers
{
public:
    GrantedTrackers(const QList<Record> &records, const std::optional<QStringList> &grants)
        : m_trackers(records, {}),
          m_includesAll(!grants || grants->contains(allTrackersGrant))
    {
        QMap<QString, Instant> implicitKeys;
        for (const QStringList all = grants.value_or(QStringList()); const QString &grant : all) {
            if (!grant.startsWith(trackerGrantPrefix))
                continue;
            const Tracker tracker = m_trackers.forKey(grant.sliced(trackerGrantPrefix.size()));
            m_targets += mergeTarget(tracker);
            // A key with a random part has a record, even if the server has not received it yet.
            if (!tracker.record && tracker.name == tracker.key)
                implicitKeys.insert(tracker.key, {});
        }
        if (!implicitKeys.isEmpty())
            m_trackers = TrackerList(records, implicitKeys);
    }

    const TrackerList &trackers() const { return m_trackers; }

    /// Returns true if the fields of \p tracker are known, and a grant covers it. Merged trackers count as
    /// one.
    bool contains(const Tracker &tracker) const
    {
        return (tracker.record || tracker.latestEntryAt) &&
               (m_includesAll || m_targets.contains(mergeTarget(tracker)));
    }

private:
    RecordId mergeTarget(Tracker tracker) const
    {
        constexpr int maxMerges = 32; // Merges on two devices can form a cycle.
        for (int i = 0; i < maxMerges && tracker.mergedInto; ++i)
            tracker = m_trackers.forKey(*tracker.mergedInto);
        return tracker.id();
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
    qint64 scale = 0; ///< the number of points of a rating
};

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
    case FieldType::CheckMark: return {u"check"_s, {}};
    case FieldType::Rating: return {u"rating"_s, {}};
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
        return PhoneValue{field.key, *Decimal::fromThousandths(1000)};
    if (!tracker.defaultValue || tracker.fields.first().isHidden)
        return std::nullopt;
    Quantity value = *tracker.defaultValue;
    if (field.isDuration()) { // 0:20 is stored as 0.333.
        const Rational seconds =
            conversionBetween(field.displayUnit(), u"s"_s).value_or(UnitConversion())(field.toDisplay(value));
        if (const auto number = Decimal::fromJsonNumber(seconds.toString().toStdString()))
            value = {*number, u"s"_s};
    }
    if (value.unit.isEmpty())
        value.unit = field.storageUnit();
    return PhoneValue{field.key, value, field.ratingWords.size()};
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
                      .number("decimals", qint64(field.decimals.value_or(0)))
                      .rawJson("ratingWords", jsonArray(words))
                      .boolean("spendingIsNegative", field.spendingSign < 0 && !field.isIncome)
                      .object();
    }
    JsonWriter writer;
    writer.text("key", tracker.key)
        .text("name", tracker.title())
        .text("color", tracker.color)
        .text("group", tracker.group)
        .boolean("journal", tracker.isJournal)
        .rawJson("fields", jsonArray(fields));
    if (const auto value = oneTapValue(tracker))
        writer.rawJson("oneTapValue", encodePhoneValue(*value));
    return writer.object();
}

Decoded<CompletedDraft> completePhoneEntry(EntryFields entry, const QList<PhoneValue> &values,
                                           const DraftContext &context)
{
    const auto records = context.records(trackerCollection().name);
    if (!records)
        return tooManyTrackersProblem();
    const GrantedTrackers granted(*records, context.grants);
    const Tracker tracker = granted.trackers().forKey(entry.trackerKey);
    if (!granted.contains(tracker))
        return validationFailed({{u"/tracker"_s, u"is not available to this phone"_s}});
    for (const PhoneValue &value : values) {
        const auto field = std::ranges::find(tracker.fields, value.fieldKey, &TrackerField::key);
        if (field == tracker.fields.end() || field->ratingWords.size() != value.scale ||
            !assignValue(tracker, *field, value.quantity, entry))
            return validationFailed({{u"/values"_s, u"do not fit the fields of this tracker"_s}});
    }
    return CompletedDraft{granted.trackers().followMerges(entry)};
}

RecordDraft readPhoneEntry(ObjectReader &members)
{
    const RecordId id = members.recordId("id");
    const EntryFields entry{.value = {},
                            .recordedAt = members.time("recordedAt"),
                            .trackerKey = members.text("tracker", maxTrackerKeyCodePoints),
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
        if (!value.isValid())
            members.reject("values", u"has an invalid element"_s);
    }
    if (members.isValid() && values.isEmpty() && entry.note.trimmed().isEmpty())
        members.reject("values", u"must not be empty without a note"_s);
    if (members.isValid() && id.isNull())
        members.reject("id", u"must be random"_s);
    Fields requested = entry;
    requested.set(u"id"_s, id.toString()).set(u"values"_s, JsonText{jsonArray(canonicalValues)});
    return {entryCollection(), requested, std::bind_front(completePhoneEntry, entry, values), id};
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
