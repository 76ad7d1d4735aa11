#include "models/entry/entry.h"

#include "models/entry/entryscan.h"

#include <DaybookSync/Collection>
#include <DaybookSync/RecordSource>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

enum EntryMergeGroup { ValuesGroup = 1, TimeGroup, OccurrenceGroup };

RecordId idIn(const Fields &fields, const QString &name)
{
    return RecordId::fromString(fields.get<QString>(name)).value_or(RecordId());
}

FieldValue encodeId(const RecordId &id) { return id.isNull() ? FieldValue() : id.toString(); }

/// Works like QDate::toString() with Qt::ISODate, which would be the slowest part of encoding an entry.
QString encodeDate(QDate date)
{
    int year = 0;
    int month = 0;
    int day = 0;
    date.getDate(&year, &month, &day);
    if (year < 1000 || year > 9999)
        return date.toString(Qt::ISODate);
    const auto digit = [](int number) { return QChar(u'0' + number % 10); };
    const QChar text[] = {digit(year / 1000),
                          digit(year / 100),
                          digit(year / 10),
                          digit(year),
                          u'-',
                          digit(month / 10),
                          digit(month),
                          u'-',
                          digit(day / 10),
                          digit(day)};
    return QString(text, std::size(text));
}

EntryValues valuesIn(const Fields &fields, const QString &name)
{
    const auto values = decodeEntryValues(fields.get<JsonText>(name).json);
    return values ? *values : EntryValues();
}

EntryTime timeIn(const Fields &fields)
{
    if (fields.contains(u"time"_s))
        return fields.get<OffsetDateTime>(u"time"_s);
    return QDate::fromString(fields.get<QString>(u"date"_s), Qt::ISODate);
}

std::optional<Quantity> memberOf(const EntryValues &values, const QString &key)
{
    const auto found = values.constFind(key);
    return found == values.cend() ? std::nullopt : std::optional(*found);
}

void setMember(EntryValues &values, const QString &key, const std::optional<Quantity> &value)
{
    if (value)
        values.insert(key, *value);
    else
        values.remove(key);
}

FieldValue encodeParts(const PaymentParts &parts)
{
    Fields members;
    for (const auto &[label, amount] : parts.asKeyValueRange())
        members.set(label, amount);
    return objectOf(members);
}

Result<void> validateEntry(const Fields &fields)
{
    const auto tracker = fields.get<QString>(u"tracker"_s);
    // Queries compare the text, so an id must have only one spelling.
    const auto isUpper = [](QChar character) { return character >= u'A' && character <= u'Z'; };
    if (!RecordId::fromString(tracker) || std::ranges::any_of(tracker, isUpper))
        return Error{ErrorKind::InvalidArgument, u"the tracker must be a UUID in lowercase"_s};
    if (fields.contains(u"time"_s) && encodeDate(timeIn(fields).date()) != fields.get<QString>(u"date"_s))
        return Error{ErrorKind::InvalidTime, u"the time must be on the date of the entry"_s};
    TRY(decodeEntryValues(fields.get<JsonText>(u"replacedReadings"_s).json));
    TRY_ASSIGN(const EntryValues values, decodeEntryValues(fields.get<JsonText>(u"values"_s).json));
    if (values.isEmpty() && !fields.contains(u"replacedReadings"_s) && !fields.contains(u"note"_s))
        return Error{ErrorKind::InvalidArgument, u"an entry needs a value or a note"_s};
    return {};
}

/// Merges the entries that two devices have added for one due item. See "Recurring entries" in trackers.md.
std::optional<Fields> mergeDueEntries(const Fields &local, const std::optional<Fields> &remote)
{
    if (!local.contains(u"rule"_s))
        return {};
    const QString rowMember = u"importedRow"_s;
    if (!remote) // The period is due again, but the row of a deleted payment is not.
        return local.contains(rowMember) ? std::nullopt : std::optional(local);
    if (local.contains(rowMember) == remote->contains(rowMember))
        return {};
    const Fields &paired = local.contains(rowMember) ? local : *remote;
    Fields merged = local.contains(rowMember) ? *remote : local;
    const EntryFields row = EntryFields::from(paired);
    const EntryFields added = EntryFields::from(merged);
    const auto differ = [](const auto &a, const auto &b) { return !a.isEmpty() && !b.isEmpty() && a != b; };
    if (row.trackerId != added.trackerId || row.values.keys() != added.values.keys() ||
        differ(row.note, added.note) || differ(row.label, added.label) || differ(row.parts, added.parts))
        return {};
    for (const auto &[name, value] : paired) {
        if (name == u"values" || (!merged.contains(name) && name != u"time"))
            merged.set(name, value);
    }
    // The entry now differs from the result of the import, so undoing the import keeps it.
    return merged.set(rowMember, objectOf(membersOf(paired.value(rowMember)).set(u"merged"_s, true)));
}

} // namespace

const Collection &entryCollection()
{
    static const Collection collection{
        .name = u"entries"_s,
        .fields = {{.name = u"tracker"_s, .isRequired = true, .mergeGroup = ValuesGroup},
                   {.name = u"date"_s, .type = Field::Date, .isRequired = true, .mergeGroup = TimeGroup},
                   {.name = u"time"_s, .type = Field::DateTime, .mergeGroup = TimeGroup},
                   {.name = u"values"_s, .type = Field::Json, .mergeGroup = ValuesGroup},
                   {.name = u"replacedReadings"_s, .type = Field::Json, .mergeGroup = ValuesGroup},
                   {.name = u"rule"_s, .mergeGroup = OccurrenceGroup},
                   {.name = u"period"_s, .mergeGroup = OccurrenceGroup},
                   {.name = u"importedRow"_s, .type = Field::Json},
                   {.name = u"payee"_s, .maximumCodePoints = maximumPayeeCodePoints},
                   {.name = u"parts"_s, .type = Field::Json},
                   {.name = u"confirmed"_s, .type = Field::Boolean},

                   {.name = u"note"_s, .maximumCodePoints = maximumJournalCodePoints},
                   {.name = u"label"_s, .maximumCodePoints = maximumLabelCodePoints}},
        .indexes = {{sortKeyField}, {u"tracker"_s, sortKeyField}, {u"rule"_s}},
        .validate = validateEntry,
        .derivedFields = {{sortKeyField, [](const Fields &fields) { return timeIn(fields).sortKey(); }},
                          {clockField, [](const Fields &fields) { return encodeClock(timeIn(fields)); }}},
        .aliasId = [](const Fields &fields) { return EntryFields::from(fields).importedRow; },
        // A character takes up to 6 bytes of JSON.
        .maximumBytes = 320 * 1024,
        .mergeCreations = mergeDueEntries};
    return collection;
}

PaymentParts decodeParts(const FieldValue &stored)
{
    PaymentParts parts;
    for (const Fields members = membersOf(stored); const auto &[label, value] : members) {
        if (const auto *amount = std::get_if<Decimal>(&value); amount && !label.isEmpty())
            parts.insert(label, *amount);
    }
    return parts;
}

RecordId Occurrence::entryId() const { return RecordId(QUuid::createUuidV5(ruleId.uuid(), period)); }

std::optional<Quantity> EntryFields::value(const QString &fieldKey) const
{
    return memberOf(values, fieldKey);
}

std::optional<Quantity> EntryFields::replacedReading(const QString &fieldKey) const
{
    return memberOf(replacedReadings, fieldKey);
}

void EntryFields::setValue(const QString &fieldKey, const std::optional<Quantity> &value)
{
    setMember(values, fieldKey, value);
}

void EntryFields::setReplacedReading(const QString &fieldKey, const std::optional<Quantity> &value)
{
    setMember(replacedReadings, fieldKey, value);
}

EntryFields EntryFields::from(const Fields &fields)
{
    const Occurrence occurrence{idIn(fields, u"rule"_s), fields.get<QString>(u"period"_s)};
    const Fields row = membersOf(fields.value(u"importedRow"_s));
    return {.trackerId = idIn(fields, u"tracker"_s),
            .recordedAt = timeIn(fields),
            .values = valuesIn(fields, u"values"_s),
            .note = fields.get<QString>(u"note"_s),
            .label = fields.get<QString>(u"label"_s),
            .replacedReadings = valuesIn(fields, u"replacedReadings"_s),
            .occurrence = occurrence.ruleId.isNull() ? std::nullopt : std::optional(occurrence),
            .importedRow = idIn(row, u"id"_s),
            .bookingDate = QDate::fromString(row.get<QString>(u"date"_s), Qt::ISODate),
            .payee = fields.get<QString>(u"payee"_s),
            .parts = decodeParts(fields.value(u"parts"_s)),
            .isConfirmed = fields.get<bool>(u"confirmed"_s)};
}

EntryFields::operator Fields() const
{
    Fields fields{{u"tracker"_s, encodeId(trackerId)},
                  {u"date"_s, encodeDate(recordedAt.date())},
                  {u"values"_s, encodeEntryValues(values)},
                  {u"note"_s, note},
                  {u"label"_s, label},
                  {u"replacedReadings"_s, encodeEntryValues(replacedReadings)}};
    if (const auto &time = recordedAt.time())
        fields.set(u"time"_s, *time);
    if (occurrence)
        fields.set(u"rule"_s, encodeId(occurrence->ruleId)).set(u"period"_s, occurrence->period);
    if (!importedRow.isNull())
        fields.set(u"importedRow"_s,
                   objectOf({{u"id"_s, encodeId(importedRow)}, {u"date"_s, encodeDate(bookingDate)}}));
    if (!payee.isEmpty())
        fields.set(u"payee"_s, payee);
    if (!parts.isEmpty())
        fields.set(u"parts"_s, encodeParts(parts));
    if (isConfirmed)
        fields.set(u"confirmed"_s, true);

    return fields;
}

bool Entry::hasImportedRow() const { return id.isDerived() || !fields.importedRow.isNull(); }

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
