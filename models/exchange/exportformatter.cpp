#include "models/exchange/exportformatter.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvformat.h"
#include "models/io/jsonarraysplitter.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/protocol/jsonwriter.h"

#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString changeType(const Record &entry)
{
    if (entry.deleted)
        return u"deleted"_s;
    return entry.server && !entry.server->deleted ? u"changed"_s : u"added"_s;
}

/// Returns the server version, or 0 for a new entry. An import uses it to detect later changes.
qint64 exportedVersion(const Record &entry) { return entry.server ? entry.server->version : 0; }

/// Writes nested JSON as a string, because Daybook 0.1 reads every object in an array as an entry.
QByteArray encodeExportedTracker(const Tracker &tracker)
{
    Fields fields = tracker.toFields();
    for (const Field &field : trackerCollection().fields) {
        if (field.type == Field::Json)
            fields.set(field.name, QString::fromUtf8(fields.get<JsonText>(field.name).json));
    }
    QByteArrayList targets;
    for (const RecordChange &change : tracker.settingChanges())
        targets += encodeFields(change.after.value_or(Fields()));
    if (!targets.isEmpty())
        fields.set(trackerSettingCollection().name, QString::fromUtf8('[' + targets.join(',') + ']'));
    return encodeFields(fields);
}

} // namespace

Result<Tracker> decodeExportedTracker(const QByteArray &json)
{
    TRY_ASSIGN(Fields fields, decodeFields(trackerCollection(), json));
    for (const Field &field : trackerCollection().fields) {
        if (field.type == Field::Json && std::holds_alternative<QString>(fields.value(field.name)))
            fields.set(field.name, JsonText{fields.get<QString>(field.name).toUtf8()});
    }
    const QByteArray targetsJson = fields.get<QString>(trackerSettingCollection().name).toUtf8();
    TRY_ASSIGN(const auto targets,
               decodeFieldsList(trackerSettingCollection(), targetsJson.isEmpty() ? "[]" : targetsJson));
    TRY_ASSIGN(fields, prepareFields(trackerCollection(), fields.set(trackerSettingCollection().name, {})));
    TRY_ASSIGN(Tracker tracker, Tracker::from(fields));
    tracker.record = Record{trackerCollection(), tracker.id(), fields};
    for (const Fields &target : targets)
        tracker.addSetting(target);
    return tracker;
}

ExportFormatter::ExportFormatter(bool isJson, Content content, TrackerList trackers)
    : m_isJson(isJson),
      m_content(content),
      m_trackers(std::move(trackers))
{
}

void ExportFormatter::addColumnsFor(const QList<Record> &entries)
{
    for (const Record &entry : entries) {
        addColumnsFor(entry.fields);
        // An import can tell that an edit has removed a value only if the file has its column.
        if (m_content == UnsyncedChanges && entry.server)
            addColumnsFor(entry.server->fields);
    }
}

void ExportFormatter::addColumnsFor(const Fields &fields)
{
    for (const Field &field : additionalEntryFields()) {
        if (fields.contains(field.name))
            m_usedFields += field.name;
    }
    const EntryFields entry = EntryFields::from(fields);
    const Tracker &tracker = useTracker(entry.trackerKey);
    m_hasTrackerColumn = m_hasTrackerColumn || !entry.values.isEmpty() ||
                         (tracker.record && foldTrackerKey(tracker.name) != foldTrackerKey(tracker.key));
    m_hasUnitColumn = m_hasUnitColumn || !tracker.fields.first().storedUnit.isEmpty();
    m_hasDefinitionColumn = m_hasDefinitionColumn || tracker.record;
    const auto addKey = [&](const QString &key) {
        if (entry.values.contains(key) && !m_valueKeys.contains(key))
            m_valueKeys += key;
    };
    for (const TrackerField &field : tracker.fields)
        addKey(field.key);
    std::for_each(entry.values.keyBegin(), entry.values.keyEnd(), addKey);
}

const Tracker &ExportFormatter::useTracker(const QString &trackerKey)
{
    const auto used = m_usedTrackers.find(trackerKey);
    return used != m_usedTrackers.end() ? *used
                                        : *m_usedTrackers.insert(trackerKey, m_trackers.forKey(trackerKey));
}

QStringList ExportFormatter::additionalColumns() const
{
    QStringList names;
    for (const Field &field : additionalEntryFields()) {
        if (m_usedFields.contains(field.name))
            names += field.name;
    }
    return names;
}

QByteArray ExportFormatter::header() const
{
    if (m_isJson)
        return "{\"entries\":[";
    QStringList names = {u"recordedAt"_s, u"value"_s, u"category"_s, u"note"_s};
    if (m_content == UnsyncedChanges)
        names << u"change"_s << u"problem"_s << entryIdColumnName << u"version"_s;
    names += additionalColumns();
    if (m_hasTrackerColumn)
        names += trackerColumnName;
    for (const QString &key : m_valueKeys)
        names += valueColumnPrefix + key;
    if (m_hasUnitColumn)
        names += unitColumnName;
    if (m_hasDefinitionColumn)
        names += definitionColumnName;
    if (m_content !=
        UnsyncedChanges) // The id is last, so that scripts find the other columns where they were.
        names += entryIdColumnName;
    return toCsvRow(names).toUtf8();
}

QByteArray ExportFormatter::format(const QList<Record> &entries)
{
    QByteArray text;
    for (const Record &entry : entries) {
        const Tracker &tracker = useTracker(entry.fields.get<QString>(u"category"_s));
        if (m_isJson)
            text += std::exchange(m_isFirst, false) ? "\n" : ",\n";
        text += m_isJson ? toJsonText(entry) : toCsvRow(toCells(entry, tracker)).toUtf8();
    }
    return text;
}

QByteArray ExportFormatter::footer() const
{
    if (!m_isJson)
        return {};
    QMap<RecordId, QByteArray> members;
    for (const Tracker &tracker : m_content == Everything ? m_trackers.listed() : m_usedTrackers.values()) {
        if (tracker.record)
            members[tracker.id()] =
                jsonString(tracker.id().toString()) + ':' + encodeExportedTracker(tracker);
    }
    if (members.isEmpty())
        return "\n]}\n";
    const QByteArrayList lines = members.values();
    return "\n],\"" + trackersMemberName.toByteArray() + "\":{\n" + lines.join(",\n") + "\n}}\n";
}

QByteArray ExportFormatter::toJsonText(const Record &entry) const
{
    JsonWriter writer;
    const EntryFields fields = EntryFields::from(entry.fields);
    writer.text("clientEntryId"_L1, entry.id.toString());
    if (fields.value)
        writer.number("value"_L1, *fields.value);
    writer.text("recordedAt"_L1, fields.recordedAt.toRfc3339())
        .text("category"_L1, fields.trackerKey)
        .text("note"_L1, fields.note);
    Fields nested = entry.fields;
    for (const QString &name : entryCollection().flatEndpoint->fields)
        nested.set(name, {});
    // Without this member, an import would keep the values that the edit has removed.
    if (m_content == UnsyncedChanges && fields.values.isEmpty() && entry.server &&
        entry.server->fields.contains(valuesFieldName))
        nested.set(valuesFieldName, JsonText{"{}"});
    if (!nested.isEmpty())
        writer.rawJson("fields"_L1, encodeFields(nested));
    if (m_content == UnsyncedChanges)
        writer.text("change"_L1, changeType(entry))
            .text("problem"_L1, entry.sync.errorCode)
            .number("version"_L1, exportedVersion(entry));
    return writer.object();
}

QStringList ExportFormatter::toCells(const Record &entry, const Tracker &tracker)
{
    const EntryFields fields = EntryFields::from(entry.fields);
    QStringList cells = {fields.recordedAt.toRfc3339(), formatFieldValue(entry.fields.value(u"value"_s)),
                         escapeFormula(fields.trackerKey), escapeFormula(fields.note)};
    if (m_content == UnsyncedChanges)
        cells << changeType(entry) << entry.sync.errorCode << entry.id.toString()
              << QString::number(exportedVersion(entry));
    for (const QString &name : additionalColumns())
        cells += toCsvCell(entry.fields.value(name));
    if (m_hasTrackerColumn)
        cells += escapeFormula(tracker.name);
    for (const QString &key : m_valueKeys)
        cells += fields.values.contains(key) ? fields.values[key].toString() : QString();
    if (m_hasUnitColumn)
        cells += toCsvCell(tracker.fields.first().storedUnit);
    if (m_hasDefinitionColumn) {
        const bool isFirstRow = tracker.record && !m_definedTrackers.contains(tracker.record->id);
        cells += isFirstRow ? QString::fromUtf8(encodeExportedTracker(tracker)) : QString();
        if (isFirstRow)
            m_definedTrackers += tracker.record->id;
    }
    if (m_content != UnsyncedChanges)
        cells += entry.id.toString();
    return cells;
}

} // namespace daybook
