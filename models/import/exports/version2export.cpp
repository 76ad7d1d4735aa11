#include "models/import/exports/version2export.h"

#include "models/conversion/knowndefinitions.h"
#include "models/export/formats/csvformat.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/vocabulary.h"
#include "models/import/read/jsonarraysplitter.h"
#include "models/store/daybookschema.h"
#include "sync/internal/textsearch.h"

#include <DaybookSync/FieldsJson>

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr QLatin1StringView oldTimeName("recordedAt");
/// Takes the place of the column `value`. No field has an empty key.
constexpr QLatin1StringView firstValueColumnName = valuesColumnPrefix;
constexpr QLatin1StringView replacedKeySuffix(":replaced");

/// An export has the nested JSON of a tracker as strings.
Fields withNestedJson(Fields tracker)
{
    if (const auto fields = tracker.get<QString>(u"fields"_s); !fields.isEmpty())
        tracker.set(u"fields"_s, JsonText{fields.toUtf8()});
    return tracker;
}

/// Returns the value of the member `fields` of a tracker whose entries have the further values \p keys.
JsonText fieldsForValueKeys(const QStringList &keys)
{
    QString firstKey = u"value"_s;
    QByteArrayList fields;
    for (const QString &key : keys) {
        if (key.endsWith(replacedKeySuffix) && !keys.contains(key.chopped(replacedKeySuffix.size())))
            firstKey = key.chopped(replacedKeySuffix.size());
        else if (!key.contains(u':') && !key.contains(u'@'))
            fields += encodeFields({{u"key"_s, key}, {u"name"_s, key}});
    }
    fields.prepend(encodeFields({{u"key"_s, firstKey}, {u"name"_s, u"Value"_s}}));
    return {'[' + fields.join(',') + ']'};
}

/// Returns the name of a field of \p tracker whose number in \p entry has no known unit, or an empty string.
QString fieldWithUnknownUnit(const Tracker &tracker, const Fields &entry)
{
    const EntryValues values = EntryFields::from(entry).values;
    for (const TrackerField &field : tracker.fields) {
        if (field.hasHadOtherUnit && values.contains(field.key))
            return field.name;
    }
    return {};
}

} // namespace

bool Version2Export::isJson(const QByteArray &head)
{
    static const QRegularExpression firstMembers(
        uR"re(\A\W*"entries"\W*("trackers"|"clientEntryId":[^{}]*"recordedAt":))re"_s);
    return QString::fromUtf8(head).contains(firstMembers);
}

bool Version2Export::isCsv(const Table &table)
{
    return table.header.contains(oldTimeName) && table.header.contains(entryIdColumnName);
}

Table Version2Export::withCurrentHeader(Table table)
{
    for (QString &name : table.header) {
        if (name == oldTimeName)
            name = u"date"_s;
        else if (name == "value"_L1)
            name = firstValueColumnName;
    }
    return table;
}

void Version2Export::add(const JsonElement &element)
{
    if (element.arrayName == "trackers")
        return addDefinition(element.text, element.line);
    const auto members = decodeFields(Version2Converter::layout(), element.text);
    if (!members)
        return m_rows.append(SkippedRow{element.line, SkippedRow::Reason::Malformed});
    Fields fields = membersOf(members->value(u"fields"_s));
    for (const QString &name : {u"value"_s, QString(oldTimeName), u"category"_s, u"note"_s})
        fields.set(name, members->value(name));
    if (fields.contains(u"value"_s) && !std::holds_alternative<Decimal>(fields.value(u"value"_s)))
        return m_rows.append(SkippedRow{element.line, SkippedRow::Reason::InvalidValue, {}, u"value"_s});
    addEntry({.fields = fields,
              .id = RecordId::fromString(members->get<QString>(entryIdColumnName)),
              .line = element.line},
             members->get<QString>(u"change"_s), members->get<Decimal>(u"version"_s).thousandths() / 1000);
}

void Version2Export::add(const Table &table, const CsvRow &row, CsvExportParser &parser)
{
    using enum SkippedRow::Reason;
    const auto skip = [&](SkippedRow::Reason reason) {
        m_rows.append(SkippedRow{row.line, reason, row.excerpt(table.separator)});
    };
    const auto text = [&](const QString &column) { return parser.text(row, column).trimmed(); };
    if (text(u"date"_s) == oldTimeName)
        return skip(NotAnEntry);
    if (row.isTooWide || (row.cells.size() < table.header.size() && !table.isRagged))
        return skip(Malformed);
    if (const QString definition = text(u"definition"_s); !definition.isEmpty())
        addDefinition(definition.toUtf8(), row.line);
    const auto time = parser.readTime(row);
    if (!time)
        return skip(InvalidTime);
    Fields fields{{oldTimeName, encodeEntryTime(*time)}};
    Fields values;
    for (int column = 0; column < table.header.size(); ++column) {
        if (!table.header[column].startsWith(valuesColumnPrefix) || isMissingValue(row.cell(column)))
            continue;
        const auto number = parser.number(row, column);
        if (!number)
            return skip(InvalidValue);
        if (table.header[column] == firstValueColumnName)
            fields.set(u"value"_s, *number);
        else
            values.set(table.header[column].sliced(valuesColumnPrefix.size()), *number);
    }
    fields.set(u"values"_s, objectOf(values));
    fields.set(u"category"_s, text(u"category"_s));
    for (const QString &name : {u"note"_s, u"label"_s})
        fields.set(name, parser.text(row, name));
    m_usages[foldCase(fields.get<QString>(u"category"_s))].name = text(u"tracker"_s);
    addEntry({.fields = fields, .id = RecordId::fromString(text(entryIdColumnName)), .line = row.line},
             text(u"change"_s), text(u"version"_s).toLongLong());
}

void Version2Export::addDefinition(const QByteArray &json, qint64 line)
{
    const auto tracker = decodeFields({}, json);
    const QString list = tracker ? tracker->get<QString>(u"tracker_settings"_s) : QString();
    const auto settings = decodeFieldsList({}, list.isEmpty() ? "[]" : list.toUtf8());
    if (!tracker || !settings)
        return m_rows.append(SkippedRow{line, SkippedRow::Reason::Malformed, {}, u"definition"_s});
    m_definedKeys += foldCase(tracker->get<QString>(u"key"_s));
    m_definitions.append({u"trackers"_s, {}, withNestedJson(*tracker)});
    for (const Fields &setting : *settings) // Only a rule needs its id.
        m_definitions.append(
            {u"tracker_settings"_s, Version2Rules::idOf(setting.get<QString>(u"field"_s)), setting});
}

void Version2Export::addEntry(ImportedEntry entry, const QString &change, qint64 version)
{
    if (change == "deleted"_L1)
        return m_rows.append(SkippedRow{entry.line, SkippedRow::Reason::ExportedDeletion});
    if (entry.id && change == "changed"_L1)
        entry.baseVersion = version;
    const auto key = entry.fields.get<QString>(u"category"_s);
    Usage &usage = m_usages[foldCase(key)];
    usage.key = usage.key.isEmpty() ? key : std::min(usage.key, key);
    usage.valueKeys += membersOf(entry.fields.value(u"values"_s)).names();
    usage.valueKeys.removeDuplicates();
    m_rows.append(entry);
}

/// Returns the tracker among \p trackers that takes the entries of \p usage if the file has no definition.
std::optional<Tracker> Version2Export::assumedTracker(const Usage &usage, const TrackerList &trackers)
{
    if (const Tracker converted = trackers.forId(Version2Tracker::idOf(usage.key)); converted.stored.record)
        return converted;
    // A CSV export of 0.1 has created its trackers by name. Without a unit, a number keeps its meaning there.
    const QList<Tracker> namesakes = trackers.named(usage.key);
    if (namesakes.size() != 1 || !usage.valueKeys.isEmpty())
        return {};
    const Tracker &namesake = namesakes.first();
    const bool isPlain = namesake.fields.size() == 1 && namesake.fields.first().displayUnit().isEmpty();
    return isPlain && !namesake.isMerged() ? std::optional(namesake) : std::nullopt;
}

/// Describes the trackers that neither the file nor the account defines.
QList<CarriedRecord> Version2Export::definitionsOfNewTrackers(const TrackerList &trackers) const
{
    QList<CarriedRecord> definitions;
    for (const auto &[folded, usage] : m_usages.asKeyValueRange()) {
        if (!m_definedKeys.contains(folded) && !assumedTracker(usage, trackers))
            definitions.append({u"trackers"_s,
                                {},
                                Fields{{u"key"_s, usage.key},
                                       {u"name"_s, usage.name},
                                       {u"fields"_s, fieldsForValueKeys(usage.valueKeys)}}});
    }
    return definitions;
}

Version2Export::Content Version2Export::convert(const TrackerList &trackers) const
{
    Version2Converter converter(m_definitions + definitionsOfNewTrackers(trackers));
    QHash<RecordId, Tracker> assumedTrackers;
    for (const auto &[folded, usage] : m_usages.asKeyValueRange()) {
        const auto existing = assumedTracker(usage, trackers);
        if (existing && !m_definedKeys.contains(folded)) {
            assumedTrackers.insert(existing->id, *existing);
            converter.useTracker(usage.key, Version2Tracker::fromConverted(*existing));
        }
    }

    const KnownDefinitions known(trackers);
    const bool hasRules = converter.hasRules();
    const auto convertRow = [&](ImportedEntry entry) -> ExportedRow {
        const auto record =
            converter.convert(CarriedRecord{u"entries"_s, entry.id.value_or(RecordId()), entry.fields});
        const auto fields = record ? prepareFields(entryCollection(), *record->local) : record.error();
        if (!fields)
            return SkippedRow{entry.line, SkippedRow::Reason::Malformed, fields.error().detail};
        const auto tracker = assumedTrackers.constFind(EntryFields::from(*fields).trackerId);
        const QString field =
            tracker != assumedTrackers.cend() ? fieldWithUnknownUnit(*tracker, *fields) : QString();
        if (!field.isEmpty())
            return SkippedRow{entry.line, SkippedRow::Reason::InvalidValue,
                              tr("The file has no unit for “%1”, which has had several units.").arg(field)};
        const auto occurrence = hasRules ? std::nullopt : known.occurrenceOf(record->id, *fields);
        entry.fields = occurrence ? withOccurrence(*fields, *occurrence) : *fields;
        if (entry.id)
            entry.id = occurrence ? occurrence->entryId() : record->id;
        return entry;
    };
    Content content;
    for (const ExportedRow &row : m_rows) {
        const auto *entry = std::get_if<ImportedEntry>(&row);
        content.rows += entry ? convertRow(*entry) : row;
    }
    for (const QList<CarriedRecord> records = converter.definitions();
         const CarriedRecord &record : records) {
        if (!record.local)
            continue;
        const auto owner = RecordId::fromString(record.local->get<QString>(u"tracker"_s)).value_or(record.id);
        if (!assumedTrackers.contains(owner))
            content.definitions.append({*daybookSchema().find(record.collection), record.id, *record.local});
    }
    return content;
}

} // namespace daybook
