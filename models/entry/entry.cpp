#include "models/entry/entry.h"

#include "sync/core/textsearch.h"

#include <DaybookSync/Collection>
#include <DaybookSync/Query>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int valuesMergeGroup = 1;
constexpr qint64 epochJulianDay = 2440588;
constexpr Milliseconds timeOfDateOnly = std::chrono::days(1) - Milliseconds(2);

Result<void> validateEntry(const Fields &fields)
{
    TRY_ASSIGN(const EntryValues values, decodeEntryValues(fields.get<JsonText>(u"values"_s).json));
    if (values.isEmpty() && !fields.contains(u"value"_s) && !fields.contains(u"note"_s))
        return Error{ErrorKind::InvalidArgument, u"an entry needs a value or a note"_s};
    return {};
}

FieldValue encodeEntryValues(const EntryValues &values)
{
    Fields members;
    for (auto value = values.begin(); value != values.end(); ++value)
        members.set(value.key(), value.value());
    return members.isEmpty() ? FieldValue() : JsonText{encodeFields(members)};
}

} // namespace

QString foldTrackerKey(const QString &trackerKey) { return foldCase(trackerKey); }

QDate entryDay(const OffsetDateTime &recordedAt, int dayStartHour)
{
    using namespace std::chrono;

    const auto day = floor<days>(recordedAt.instant + recordedAt.utcOffset - hours(dayStartHour));
    return QDate::fromJulianDay(epochJulianDay + day.time_since_epoch().count());
}

OffsetDateTime dateWithoutTime(QDate day, std::chrono::minutes utcOffset)
{
    return {Instant(std::chrono::days(day.toJulianDay() - epochJulianDay)) + timeOfDateOnly - utcOffset,
            utcOffset};
}

OffsetDateTime dateWithoutTime(QDate day)
{
    const OffsetDateTime estimate =
        dateWithoutTime(day, withLocalOffset(dateWithoutTime(day, {}).instant).utcOffset);
    return dateWithoutTime(day, withLocalOffset(estimate.instant).utcOffset);
}

bool hasTimeOfDay(const OffsetDateTime &recordedAt)
{
    const Instant clockTime = recordedAt.instant + recordedAt.utcOffset;
    return clockTime - std::chrono::floor<std::chrono::days>(clockTime) != timeOfDateOnly;
}

Result<EntryValues> decodeEntryValues(const QByteArray &json)
{
    if (json.isEmpty())
        return EntryValues();
    const Error invalid{ErrorKind::InvalidValue, u"the values must be a JSON object of decimal numbers"_s};
    const auto members = decodeFields({}, json);
    if (!members)
        return invalid;
    EntryValues values;
    for (const auto &[key, value] : *members) {
        if (!std::holds_alternative<Decimal>(value))
            return invalid;
        values.insert(key, std::get<Decimal>(value));
    }
    return values;
}

const Collection &entryCollection()
{
    static const Collection collection{
        .name = u"entries"_s,
        .fields = {{.name = u"value"_s, .type = Field::Decimal, .mergeGroup = valuesMergeGroup},
                   {.name = u"recordedAt"_s, .type = Field::DateTime, .isRequired = true},
                   {.name = u"category"_s,
                    .maximumCodePoints = maxTrackerKeyCodePoints,
                    .mergeGroup = valuesMergeGroup},
                   {.name = u"note"_s, .maximumCodePoints = maximumNoteCodePoints},
                   {.name = u"label"_s, .maximumCodePoints = maximumLabelCodePoints},
                   {.name = u"values"_s, .type = Field::Json, .mergeGroup = valuesMergeGroup}},
        .indexes = {{u"recordedAt"_s}, {u"category"_s, u"recordedAt"_s}},
        .validate = validateEntry,
        // Released clients depend on this list. New fields must not be added to it.
        .flatEndpoint = FlatEndpoint{"/v1/entries",
                                     u"clientEntryId"_s,
                                     u"entryId"_s,
                                     {u"value"_s, u"recordedAt"_s, u"category"_s, u"note"_s}}};
    return collection;
}

EntryFields EntryFields::from(const Fields &fields)
{
    const auto values = decodeEntryValues(fields.get<JsonText>(u"values"_s).json);
    return {.value =
                fields.contains(u"value"_s) ? std::optional(fields.get<Decimal>(u"value"_s)) : std::nullopt,
            .recordedAt = fields.get<OffsetDateTime>(u"recordedAt"_s),
            .trackerKey = fields.get<QString>(u"category"_s),
            .note = fields.get<QString>(u"note"_s),
            .label = fields.get<QString>(u"label"_s),
            .values = values ? *values : EntryValues()};
}

EntryFields::operator Fields() const
{
    return {{u"value"_s, value ? *value : FieldValue()},
            {u"recordedAt"_s, recordedAt},
            {u"category"_s, trackerKey},
            {u"note"_s, note},
            {u"label"_s, label},
            {u"values"_s, encodeEntryValues(values)}};
}

Entry Entry::from(const Record &record)
{
    return {record.id, EntryFields::from(record.fields), record.deleted, record.server, record.sync};
}

Record Entry::toRecord() const { return {entryCollection(), id, fields, deleted, server, sync}; }

Result<QList<Entry>> readEntries(const RecordSource &source, const QList<RecordId> &ids)
{
    TRY_ASSIGN(const auto records, source.recordsById(entryCollection().name, ids));
    QList<Entry> entries;
    for (const Record &record : records)
        entries += Entry::from(record);
    return entries;
}

} // namespace daybook
