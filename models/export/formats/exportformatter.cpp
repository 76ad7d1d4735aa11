#include "models/export/formats/exportformatter.h"

#include "models/export/formats/csvformat.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/protocol/jsonwriter.h"

#include <DaybookSync/FieldsJson>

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

/// Appends the keys of \p values that \p keys lacks, in the order of the fields of \p tracker.
void addValueKeys(const Tracker &tracker, const EntryValues &values, QStringList &keys)
{
    const auto add = [&](const QString &key) {
        if (values.contains(key) && !keys.contains(key))
            keys += key;
    };
    for (const TrackerField &field : tracker.fields)
        add(field.key);
    std::for_each(values.keyBegin(), values.keyEnd(), add);
}

QStringList valueColumnNames(QLatin1StringView prefix, const QStringList &keys)
{
    QStringList names;
    for (const QString &key : keys)
        names << prefix + key << prefix + key + unitColumnSuffix;
    return names;
}

QStringList valueCells(const EntryValues &values, const QStringList &keys)
{
    QStringList cells;
    for (const QString &key : keys) {
        if (const auto value = values.constFind(key); value != values.cend())
            cells << value->number.toString() << escapeFormula(value->unit);
        else
            cells << QString() << QString();
    }
    return cells;
}

} // namespace

Result<Record> decodeExportedDefinition(const QByteArray &json)
{
    TRY_ASSIGN(const Fields members, decodeFields({}, json));
    const auto id = RecordId::fromString(members.get<QString>(u"id"_s));
    for (const Collection *collection :
         {&trackerCollection(), &trackerSettingCollection(), &recurrenceCollection()}) {
        if (!id || collection->name != members.get<QString>(u"collection"_s))
            continue;
        TRY_ASSIGN(Fields fields, decodeFields(*collection, members.get<JsonText>(u"fields"_s).json));
        TRY_ASSIGN(fields, prepareFields(*collection, fields));
        return Record{*collection, *id, fields};
    }
    return Error{ErrorKind::InvalidArgument, u"a definition needs an id and a known collection"_s};
}

ExportFormatter::ExportFormatter(ExportFormat fileFormat, Content content, TrackerList trackers)
    : m_format(fileFormat),
      m_content(content),
      m_trackers(std::move(trackers))
{
}

void ExportFormatter::addColumnsFor(const QList<Record> &entries)
{
    for (const Record &record : entries) {
        for (const Field &field : optionalColumnFields()) {
            if (record.fields.contains(field.name))
                m_usedFields += field.name;
        }
        const EntryFields entry = EntryFields::from(record.fields);
        const Tracker &tracker = useTracker(entry.trackerId);
        m_hasDefinitionColumn = m_hasDefinitionColumn || tracker.stored.record;
        addValueKeys(tracker, entry.values, m_valueKeys);
        addValueKeys(tracker, entry.replacedReadings, m_replacedReadingKeys);
    }
}

const Tracker &ExportFormatter::useTracker(const RecordId &trackerId)
{
    if (const auto used = m_usedTrackers.find(trackerId); used != m_usedTrackers.end())
        return *used;
    return *m_usedTrackers.insert(trackerId, m_trackers.forId(trackerId));
}

/// Returns the records of the tracker \p trackerId, unless it is in \p encodedIds, and adds it there.
/// Includes the trackers that were merged into it, because the ids of imported rows depend on them.
QByteArrayList ExportFormatter::encodeDefinitions(const RecordId &trackerId, QSet<RecordId> &encodedIds) const
{
    if (encodedIds.contains(trackerId))
        return {};
    QByteArrayList objects;
    const auto add = [&objects](const Collection &collection, const QMap<RecordId, Fields> &records) {
        for (const auto &[id, fields] : records.asKeyValueRange())
            objects += JsonWriter()
                           .text("collection"_L1, collection.name)
                           .text("id"_L1, id.toString())
                           .rawJson("fields"_L1, encodeFields(fields))
                           .object();
    };
    for (const RecordId &id : m_trackers.originsOf(trackerId)) {
        const Tracker tracker = m_trackers.forId(id);
        if (tracker.stored.record && !encodedIds.contains(id)) {
            add(trackerCollection(), {{id, tracker.stored.record->fields}});
            add(trackerSettingCollection(), tracker.stored.settings);
            add(recurrenceCollection(), tracker.stored.rules);
        }
        encodedIds += id;
    }
    return objects;
}

QStringList ExportFormatter::optionalColumns() const
{
    QStringList names;
    for (const Field &field : optionalColumnFields()) {
        if (m_usedFields.contains(field.name))
            names += field.name;
    }
    return names;
}

QByteArray ExportFormatter::header() const
{
    if (m_format == ExportFormat::Json)
        return "{\"entries\":[";
    QStringList names = {u"date"_s, u"time"_s, u"tracker"_s};
    names << valueColumnNames(valuesColumnPrefix, m_valueKeys)
          << valueColumnNames(replacedReadingsColumnPrefix, m_replacedReadingKeys) << u"note"_s
          << optionalColumns();
    if (m_content == UnsyncedChanges)
        names << u"change"_s << u"problem"_s << u"version"_s;
    names += trackerIdColumnName;
    if (m_hasDefinitionColumn)
        names += definitionsColumnName;
    names += entryIdColumnName;
    return toCsvRow(names).toUtf8();
}

QByteArray ExportFormatter::format(const QList<Record> &entries)
{
    QByteArray text;
    for (const Record &entry : entries) {
        const Tracker &tracker =
            useTracker(RecordId::fromString(entry.fields.get<QString>(u"tracker"_s)).value_or(RecordId()));
        if (m_format == ExportFormat::Json) {
            text += std::exchange(m_isFirst, false) ? "\n" : ",\n";
            text += toJsonText(entry, tracker);
        } else {
            text += toCsvRow(toCells(entry, tracker)).toUtf8();
        }
    }
    return text;
}

QByteArray ExportFormatter::footer() const
{
    if (m_format != ExportFormat::Json)
        return {};
    QByteArrayList lines;
    QSet<RecordId> encodedIds;
    const QList<Tracker> exported = m_content == Everything ? m_trackers.listed() : m_usedTrackers.values();
    for (const Tracker &tracker : exported)
        lines += encodeDefinitions(tracker.id, encodedIds);
    if (lines.isEmpty())
        return "\n]}\n";
    return "\n]," + jsonString(definitionsColumnName) + ":[\n" + lines.join(",\n") + "\n]}\n";
}

QByteArray ExportFormatter::toJsonText(const Record &entry, const Tracker &tracker) const
{
    JsonWriter writer;
    writer.text(entryIdColumnName, entry.id.toString())
        .text(trackerIdColumnName, tracker.id.toString())
        .text("tracker"_L1, tracker.name);
    for (const Field &field : entryCollection().fields) {
        if (field.name != u"tracker" && entry.fields.contains(field.name))
            writer.rawJson(QLatin1StringView(field.name.toLatin1()),
                           encodeFieldValue(entry.fields.value(field.name)));
    }
    // The fields of a newer version could have the name of another member.
    const Fields nested = entryCollection().withUnknownFields({}, entry.fields);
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
    QStringList cells = fields.recordedAt.toString().split(u'T');
    cells.resize(2);
    cells << escapeFormula(tracker.name) << valueCells(fields.values, m_valueKeys)
          << valueCells(fields.replacedReadings, m_replacedReadingKeys) << escapeFormula(fields.note);
    for (const QString &name : optionalColumns())
        cells += toCsvCell(entry.fields.value(name));
    if (m_content == UnsyncedChanges)
        cells << changeType(entry) << entry.sync.errorCode << QString::number(exportedVersion(entry));
    cells += tracker.id.toString();
    if (m_hasDefinitionColumn) {
        const QByteArrayList objects = encodeDefinitions(tracker.id, m_definedTrackers);
        cells += objects.isEmpty() ? QString() : QString::fromUtf8('[' + objects.join(',') + ']');
    }
    return cells << entry.id.toString();
}

} // namespace daybook
