#include "models/import/exports/exportreader.h"

#include "models/export/formats/csvformat.h"
#include "models/export/formats/exportformatter.h"
#include "models/import/exports/version2export.h"
#include "models/import/read/importsource.h"
#include "models/import/read/jsonarraysplitter.h"
#include "models/import/write/importwriter.h"
#include "models/store/entrystore.h"
#include "models/subjects/journal/notelimit.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/objectreader.h"

#include <DaybookSync/FieldsJson>

#include <QIODevice>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qint64 jsonChunkSize = 65'536;

SkippedRow invalidJsonRow(qint64 line, const QString &detail = {})
{
    return {line, SkippedRow::Reason::Malformed, detail};
}

/// Reads the described fields at the top level of \p object, and all fields in its member \p nested, which
/// may be null.
Result<Fields> readImportedFields(const JsonValue &object, const JsonValue *nested)
{
    const Collection &collection = entryCollection();
    TRY_ASSIGN(const Fields topLevel, fieldsFromJson(collection, object));
    Fields fields;
    if (nested) {
        TRY_ASSIGN(fields, fieldsFromJson(collection, *nested));
    }
    for (const auto &[name, value] : topLevel) {
        if (collection.field(name))
            fields.set(name, value);
    }
    return prepareFields(collection, fields.set(u"tracker"_s, topLevel.value(trackerIdColumnName)));
}

ExportedRow parseJsonEntry(const JsonElement &element)
{
    const Decoded<JsonValue> value = daybook::readJson(element.text);
    if (!value)
        return invalidJsonRow(element.line);
    ObjectReader members(*value);
    const auto fields = readImportedFields(*value, members.any("fields"_L1));
    if (!fields)
        return invalidJsonRow(element.line, fields.error().detail);
    ImportedEntry entry{.fields = *fields, .line = element.line};
    if (members.has(entryIdColumnName))
        entry.id = members.recordId(entryIdColumnName);
    const QString change = members.has("change"_L1) ? members.text("change"_L1) : QString();
    const QLatin1StringView version("version");
    if (change == "changed"_L1)
        entry.baseVersion = members.has(version) ? members.integer(version, 0) : 0;
    entry.skipIfDeleted = members.optionalBoolean("skipIfDeleted");
    if (!members.isValid())
        return invalidJsonRow(element.line, members.problem().detail);
    if (change == "deleted"_L1)
        return SkippedRow{element.line, SkippedRow::Reason::ExportedDeletion,
                          fields->get<QString>(u"date"_s)};
    return entry;
}

} // namespace

ExportReader::ExportReader(EntryStore &store, TrackerList trackers, ImportWriter &writer,
                           const ImportRequest &request, ImportReport &report, const Progress &progress,
                           ChangeHandler onChanged)
    : m_store(store),
      m_trackers(std::move(trackers)),
      m_writer(writer),
      m_request(request),
      m_report(report),
      m_progress(progress),
      m_onChanged(std::move(onChanged))
{
}

bool ExportReader::isJsonExport(const QByteArray &head)
{
    static const QRegularExpression start(uR"(\A\x{feff}?\s*(\{|\[\s*\{))"_s);
    static const QRegularExpression noEntries(uR"(\A\x{feff}?\s*(\{\s*"entries"\s*:\s*)?\[\s*\])"_s);
    const QString text = QString::fromUtf8(head);
    return text.contains(noEntries) || Version2Export::isJson(head) ||
           (text.contains(start) && head.contains("\"trackerId\"") && head.contains("\"date\""));
}

bool ExportReader::isCsvExport(const Table &table)
{
    const QStringList &header = table.header;
    return (header.contains(trackerIdColumnName) && header.contains(u"date")) || Version2Export::isCsv(table);
}

/// Reads the file twice, because the definitions follow the entries but must be stored before them.
Result<void> ExportReader::readJson(QIODevice &device)
{
    if (!m_request.options.tracker.isEmpty())
        return importFileError(
            tr("The entries of a JSON export keep their trackers. Import it without choosing a "
               "tracker, and then merge the trackers."));
    if (Version2Export::isJson(device.peek(jsonChunkSize))) {
        Version2Export old;
        TRY(forEachJsonElement(device, Pass::Definitions, [&old](const JsonElement &element) {
            old.add(element);
            return Result<void>();
        }));
        return importOldExport(old);
    }
    const auto isDefinition = [](const JsonElement &element) {
        return QLatin1StringView(element.arrayName) == definitionsColumnName;
    };
    TRY(forEachJsonElement(device, Pass::Definitions, [&](const JsonElement &element) {
        if (isDefinition(element))
            readDefinition(element.text, element.line);
        return Result<void>();
    }));
    TRY(restoreTrackers());
    TRY(forEachJsonElement(device, Pass::Entries, [&](const JsonElement &element) {
        return isDefinition(element) ? Result<void>() : append(parseJsonEntry(element));
    }));
    return finish();
}

Result<void> ExportReader::forEachJsonElement(QIODevice &device, Pass pass,
                                              const std::function<Result<void>(const JsonElement &)> &visit)
{
    JsonArraySplitter splitter;
    for (const bool isPositioned = device.seek(0); !isPositioned || !device.atEnd();) {
        const QByteArray chunk = isPositioned ? device.read(jsonChunkSize) : QByteArray();
        if (chunk.isEmpty())
            return importFileError(
                ImportSource::tr("The file cannot be read (%1). Export or download it again.")
                    .arg(device.errorString()));
        for (const JsonElement &element : splitter.read(chunk))
            TRY(visit(element));
        const double fraction = pass == Pass::Entries ? double(device.pos()) / double(device.size()) : 0;
        TRY(m_progress.report({.fraction = fraction}));
    }
    if (pass == Pass::Definitions && !splitter.isComplete())
        m_report.skip(invalidJsonRow(splitter.line()));
    return {};
}

/// Reports the format that \p parser has found. Returns false if the user must answer a question first.
bool ExportReader::acceptCsvFormat(const CsvExportParser &parser, const QStringList &header)
{
    const ImportSource &source = *m_report.source;
    m_report.format = parser.format();
    m_report.format.encoding = source.format.encoding;
    m_report.format.separator = source.format.separator;
    m_report.notices += source.notices;
    m_report.question = source.question ? source.question : parser.question();
    for (const Field &field : optionalColumnFields()) {
        if (!header.contains(field.name))
            m_writer.ignoreField(field.name);
    }
    return !m_report.question;
}

Result<void> ExportReader::readOldCsv(const Table &table)
{
    CsvExportParser parser(table, m_request.options.format);
    if (!acceptCsvFormat(parser, table.header))
        return {};
    Version2Export old;
    for (qsizetype i = 0; i < table.rowCount(); ++i) {
        TRY(m_progress.check());
        old.add(table, table.row(i), parser);
    }
    return importOldExport(old);
}

Result<void> ExportReader::importOldExport(const Version2Export &old)
{
    const auto [definitions, rows] = old.convert(m_trackers);
    m_definitions = definitions;
    QList<RecordId> trackerIds;
    for (const ExportedRow &row : rows) {
        const auto *entry = std::get_if<ImportedEntry>(&row);
        if (entry && !trackerIds.contains(EntryFields::from(entry->fields).trackerId))
            trackerIds += EntryFields::from(entry->fields).trackerId;
    }
    TRY(m_request.options.tracker.isEmpty() ? restoreTrackers() : mapToChosenTracker(trackerIds));
    if (m_report.question)
        return {};
    for (qsizetype i = 0; i < rows.size(); ++i) {
        if (i % ImportWriter::batchSize == 0)
            TRY(m_progress.report({.fraction = double(i) / double(rows.size())}));
        TRY(append(rows[i]));
    }
    return finish();
}

Result<void> ExportReader::readCsv(const Table &table)
{
    if (Version2Export::isCsv(table))
        return readOldCsv(Version2Export::withCurrentHeader(table));
    CsvExportParser parser(table, m_request.options.format);
    if (!acceptCsvFormat(parser, table.header))
        return {};

    QList<RecordId> trackerIds;
    for (qsizetype i = 0; i < table.rowCount(); ++i) {
        const CsvRow row = table.row(i);
        if (const auto id = RecordId::fromString(row.cell(table.header.indexOf(trackerIdColumnName)));
            id && !trackerIds.contains(*id))
            trackerIds += *id;
        const QByteArray definitions = row.cell(table.header.indexOf(definitionsColumnName)).toUtf8();
        JsonArraySplitter splitter;
        for (const JsonElement &element : splitter.read(definitions))
            readDefinition(element.text, row.line);
        if (definitions.startsWith('[') && !splitter.isComplete()) // A spreadsheet truncates long cells.
            m_report.skip(invalidJsonRow(row.line, definitionsColumnName));
    }
    TRY(m_request.options.tracker.isEmpty() ? restoreTrackers() : mapToChosenTracker(trackerIds));
    if (m_report.question)
        return {};
    const QList<Tracker> trackers = m_trackers.listed() + TrackerList(m_definitions).listed();
    for (qsizetype i = 0; i < table.rowCount(); ++i) {
        if (i % ImportWriter::batchSize == 0)
            TRY(m_progress.report({.fraction = double(i) / double(table.rowCount())}));
        TRY(append(parser.parse(table.row(i), trackers)));
    }
    TRY(finish());
    std::ignore = m_progress.report({.fraction = 1});
    return {};
}

void ExportReader::readDefinition(const QByteArray &json, qint64 line)
{
    if (const auto record = decodeExportedDefinition(json))
        m_definitions += *record;
    else
        m_report.skip(invalidJsonRow(line, record.error().detail));
}

Result<void> ExportReader::restoreTrackers()
{
    m_report.exportedTrackers = TrackerList(m_definitions).all();
    for (const Tracker &exported : std::as_const(m_report.exportedTrackers)) {
        TRY_ASSIGN(const auto changes, changesToRestore(exported));
        TRY(saveDefinitions(changes));
        if (!changes.isEmpty() && isListed(exported))
            ++m_report.restoredTrackers;
    }
    return {};
}

/// Returns the changes that add the parts of \p exported that the account lacks.
Result<QList<RecordChange>> ExportReader::changesToRestore(const Tracker &exported) const
{
    Tracker existing = m_trackers.forId(exported.id);
    const bool isDefault = exported.id == defaultTracker().id;
    const bool isRevived = existing.state == TrackerState::Deleted && exported.state != TrackerState::Deleted;
    QList<RecordChange> changes;
    if (existing.stored.record || (isDefault && existing.isInUse())) {
        for (const Tracker definition = decodeTracker(*exported.stored.record);
             const TrackerField &field : definition.fields) {
            if (!existing.field(field.key))
                existing.fields += field;
        }
        if (isRevived) {
            TRY_ASSIGN(const QDate today, m_store.today());
            existing.setState(exported.state, today);
            existing.mergedInto = exported.mergedInto;
            existing.mergedFields = exported.mergedFields;
            existing.mergedProperties = existing.isMerged() ? movableProperties(existing) : Fields();
        }
        changes = trackerChanges(existing);
        // Settings apply only to a tracker that has a record.
        if (changes.isEmpty() && !existing.stored.record)
            changes.append(
                {existing.id, encodeTracker(existing), encodeTracker(existing), trackerCollection().name});
    } else {
        // Undo returns the record to this state; see trackerChanges().
        const Fields &fields = exported.stored.record->fields;
        Fields before = fields;
        if (isDefault)
            before = encodeTracker(defaultTracker());
        else
            before.set(u"state"_s, trackerStateName(TrackerState::Deleted));
        changes.append({exported.id, before, fields, trackerCollection().name});
    }

    QList<RecordChange> additions;
    const Collection &settings = trackerSettingCollection();
    for (const auto &[id, setting] : exported.stored.settings.asKeyValueRange())
        additions.append({id, settings.implicitState(setting), setting, settings.name});
    for (const auto &[id, rule] : exported.stored.rules.asKeyValueRange())
        additions.append({id, std::nullopt, rule, recurrenceCollection().name});
    for (const RecordChange &addition : std::as_const(additions)) {
        // A setting that the user has removed keeps its record, and stays removed.
        TRY_ASSIGN(const QList<IdState> states, importedIdStates(m_store, {addition.id}));
        if (states.first() == IdState::Unused ||
            (isRevived && !existing.stored.settings.contains(addition.id)))
            changes += addition;
    }
    return changes;
}

/// Prepares ImportOptions::tracker for the entries of the trackers \p sourceIds, or asks for another tracker.
Result<void> ExportReader::mapToChosenTracker(const QList<RecordId> &sourceIds)
{
    const TrackerList exported(m_definitions);
    const QString name = fitTrackerName(m_request.options.tracker.trimmed());
    std::optional<Tracker> target = m_trackers.findByTitle(name);
    if (const QList<Tracker> candidates = m_trackers.candidatesFor(name); !target && candidates.size() == 1)
        target = candidates.first();
    for (const RecordId &id : sourceIds) {
        const Tracker source = exported.forId(id).stored.record ? exported.forId(id) : m_trackers.forId(id);
        const TrackerMapping mapping =
            target ? TrackerMapping::propose(source, *target) : TrackerMapping::toNewTracker(source, name);
        const bool hasOneField =
            source.visibleFields().size() == 1 && mapping.target.visibleFields().size() == 1;
        const bool needsMapping = target && target->id != id;
        if (needsMapping && (!mapping.check() || (mapping.isAmbiguous && !hasOneField))) {
            m_report.ask({ImportQuestion::Topic::Tracker,
                          tr("The fields or units of “%1” do not match the tracker “%2”.")
                              .arg(source.title(), mapping.target.title()),
                          {{tr("Use the Trackers in the File"), {.tracker = u""_s}}}});
            return {};
        }
        target = m_mappings.insert(id, mapping.completed())->target;
    }
    if (!target)
        return {};
    m_report.exportedTrackers = {*target};
    return saveDefinitions(trackerChanges(*target));
}

Result<void> ExportReader::saveDefinitions(const QList<RecordChange> &changes)
{
    if (m_request.writeEntries && !changes.isEmpty()) {
        TRY_ASSIGN(const auto made, m_writer.saveDefinitions(changes));
        m_onChanged(made);
    }
    return {};
}

/// Applies checkEntry() to a row that the user has added to the file, or has assigned to another tracker.
Result<void> ExportReader::checkNewEntry(ImportedEntry &entry)
{
    EntryFields draft = EntryFields::from(entry.fields);
    Tracker tracker = m_trackers.forId(draft.trackerId);
    const QList<Tracker> &exported = m_report.exportedTrackers;
    if (const auto mapping = m_mappings.constFind(tracker.id); mapping != m_mappings.cend()) {
        TRY_ASSIGN(draft, mapping->apply(draft));
        tracker = mapping->target;
    } else if (const auto restored = std::ranges::find(exported, tracker.id, &Tracker::id);
               restored != exported.end() && !tracker.stored.record) {
        tracker = *restored;
    }
    TRY_ASSIGN(const CheckedEntry checked, checkEntry(draft, tracker));
    entry.fields = entryCollection().withUnknownFields(checked.fields(), entry.fields);
    if (entry.id)
        return {};
    // The clock time counts instead of the instant, which can depend on the device's time zone.
    const auto &time = draft.recordedAt.time();
    const Instant clock = time ? time->instant + time->utcOffset : clockTimeOf(draft.recordedAt.date(), {});
    const QByteArray content = encodeFields(Fields(entry.fields).set(u"time"_s, {}));
    entry.id = RecordId::derived(
        clock, content + QByteArray::number(m_occurrences[RecordId::derived(clock, content)]++));
    entry.isIdDerived = true;
    return {};
}

/// Fails if an edited file has a long note in a tracker that is known not to be a journal.
static Result<void> checkRestoredNote(const TrackerList &trackers, const Fields &fields)
{
    if (fields.get<QString>(u"note"_s).size() <= maximumNoteCodePoints)
        return {};
    const EntryFields entry = EntryFields::from(fields);
    const Tracker tracker = trackers.forId(entry.trackerId);
    return tracker.stored.record ? checkNoteLength(tracker, entry) : Result<void>();
}

Result<void> ExportReader::append(ExportedRow row)
{
    auto *entry = std::get_if<ImportedEntry>(&row);
    if (!entry) {
        m_report.skip(std::get<SkippedRow>(row));
        return {};
    }
    const bool isRestored = entry->id && m_mappings.isEmpty();
    if (const auto checked =
            isRestored ? checkRestoredNote(m_trackers, entry->fields) : checkNewEntry(*entry);
        !checked) {
        using enum SkippedRow::Reason;
        const Error &error = checked.error();
        m_report.skip(
            {entry->line, error.kind == ErrorKind::InvalidText ? InvalidText : InvalidValue, error.detail});
        return {};
    }
    m_batch += *entry;
    return m_batch.size() == ImportWriter::batchSize ? flush() : Result<void>();
}

Result<void> ExportReader::flush()
{
    const QList<ImportedEntry> batch = std::exchange(m_batch, {});
    TRY(m_request.writeEntries ? m_writer.add(batch) : m_writer.count(batch));
    m_onChanged(m_writer.undoableChanges());
    for (qsizetype i = 0; i < batch.size(); ++i) {
        const ImportOutcome outcome = m_writer.outcomes().at(i);
        const EntryFields entry = EntryFields::from(batch[i].fields);
        if (outcome == ImportOutcome::Added || outcome == ImportOutcome::Changed)
            m_report.accept(entry, outcome == ImportOutcome::Changed);
        else if (outcome == ImportOutcome::Deleted)
            m_report.skip(batch[i].line, SkippedRow::Reason::Deleted, entry);
        else if (outcome == ImportOutcome::Different)
            m_report.skip(m_differentLines.emplaceBack(batch[i].line), SkippedRow::Reason::Different, entry);
        else
            m_report.skip(batch[i].line, SkippedRow::Reason::Existing, entry);
    }
    return {};
}

/// Stores the last batch. Names the differing rows in a notice, because the list of skipped rows can be full.
Result<void> ExportReader::finish()
{
    TRY(flush());
    if (m_differentLines.isEmpty())
        return {};
    constexpr qsizetype maxListedLines = 10;
    QStringList lines;
    for (const QList<qint64> listed = m_differentLines.mid(0, maxListedLines); const qint64 line : listed)
        lines += QString::number(line);
    if (m_differentLines.size() > maxListedLines)
        lines += u"…"_s;
    m_report.notices +=
        tr("Rows that differ from their stored entries and are not applied: %L1. Lines: %2. To use the "
           "values of the file, edit these entries in Daybook, or delete them and import the file again.")
            .arg(m_differentLines.size())
            .arg(lines.join(", "_L1));
    return {};
}

} // namespace daybook
