#include "models/exchange/exportreader.h"

#include "models/entry/fieldtext.h"
#include "models/exchange/exportformatter.h"
#include "models/exchange/importwriter.h"
#include "models/io/csvformat.h"
#include "models/io/jsonarraysplitter.h"
#include "models/io/numberparser.h"
#include "models/io/planning/profilesuggester.h"
#include "models/io/profile/timereader.h"
#include "models/io/readers/importsource.h"
#include "models/store/entrystore.h"
#include "sync/core/text.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/protocol/objectreader.h"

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
    TRY_ASSIGN(Fields fields, nested ? fieldsFromJson(collection, *nested) : Result<Fields>(Fields()));
    for (const auto &[name, value] : topLevel) {
        if (collection.field(name))
            fields.set(name, value);
    }
    return prepareFields(collection, fields);
}

/// Removes the empty object with which an export of unsynced changes marks the removal of all further values.
Fields withoutEmptyValues(Fields fields)
{
    return fields.get<JsonText>(valuesFieldName).json == "{}" ? fields.set(valuesFieldName, {}) : fields;
}

std::variant<ImportedEntry, SkippedRow> parseJsonEntry(const JsonElement &element)
{
    const Decoded<JsonValue> json = daybook::readJson(element.text);
    const auto *value = std::get_if<JsonValue>(&json);
    if (value == nullptr)
        return invalidJsonRow(element.line);
    ObjectReader members(*value);
    const auto fields = readImportedFields(*value, members.any("fields"_L1));
    if (!fields)
        return invalidJsonRow(element.line, fields.error().detail);
    ImportedEntry entry{.fields = withoutEmptyValues(*fields), .line = element.line};
    if (!fields->contains(valuesFieldName))
        entry.valueKeys = QStringList();
    if (members.has("clientEntryId"_L1))
        entry.id = members.recordId("clientEntryId"_L1);
    const QString change = members.has("change"_L1) ? members.text("change"_L1) : QString();
    const QLatin1StringView version("version");
    if (change == "changed"_L1)
        entry.baseVersion = members.has(version) ? members.integer(version, 0) : 0;
    if (!members.isValid())
        return invalidJsonRow(element.line, members.problem().detail);
    if (change == "deleted"_L1)
        return SkippedRow{element.line, SkippedRow::Reason::ExportedDeletion,
                          formatFieldValue(fields->value(u"value"_s))};
    return entry;
}

/// Returns the column that has the name or the translated title of \p field, or -1.
int findFieldColumn(const Table &table, const QString &field)
{
    const qsizetype named = table.header.indexOf(field);
    return int(named >= 0 ? named : table.header.indexOf(fieldTitle(field)));
}

bool isFurtherValueColumn(const QString &name)
{
    return name.startsWith(valueColumnPrefix) && name.size() > valueColumnPrefix.size();
}

} // namespace

/// The layout of a CSV export.
struct ExportReader::Columns
{
    int time, value, category, unit;
    bool hasKeys; ///< `category` has keys instead of names
    QMap<QString, int> furtherValues = {};
    ImportProfile profile = {}; ///< for the times and numbers that a spreadsheet has reformatted
    std::optional<TimeReader> times = {};
};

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
    return text.contains(noEntries) || (text.contains(start) && head.contains("\"recordedAt\"") &&
                                        (head.contains("\"value\"") || head.contains("\"clientEntryId\"")));
}

bool ExportReader::isCsvExport(const Table &table)
{
    const bool isCopied =
        table.header.mid(0, 4) == QStringList{fieldTitle(exportTimeColumnName), fieldTitle(u"value"_s),
                                              fieldTitle(u"category"_s), fieldTitle(u"note"_s)};
    return findFieldColumn(table, u"value"_s) >= 0 &&
           (isCopied || table.header.contains(exportTimeColumnName) ||
            std::ranges::any_of(table.header, isFurtherValueColumn));
}

/// Reads the file twice, because the definitions follow the entries whose meaning they determine.
Result<void> ExportReader::readJson(QIODevice &device)
{
    if (!m_request.options.tracker.isEmpty())
        return importFileError(
            tr("The entries of a JSON export keep their trackers. Import it without choosing a "
               "tracker, and then merge the trackers."));
    JsonArraySplitter splitter;
    for (const bool readsTrackers : {true, false}) {
        splitter = {};
        for (bool isPositioned = device.seek(0); !isPositioned || !device.atEnd();) {
            const QByteArray chunk = isPositioned ? device.read(jsonChunkSize) : QByteArray();
            if (chunk.isEmpty())
                return importFileError(
                    ImportSource::tr("The file cannot be read (%1). Export or download it again.")
                        .arg(device.errorString()));
            for (const JsonElement &element : splitter.read(chunk)) {
                if (element.isTracker == readsTrackers)
                    TRY(readsTrackers ? restoreTracker(element.text, element.line)
                                      : append(parseJsonEntry(element)));
            }
            TRY(m_progress.report(
                {.fraction = readsTrackers ? 0 : double(device.pos()) / double(device.size())}));
        }
    }
    if (!splitter.isComplete())
        m_report.skip(invalidJsonRow(splitter.line()));
    return flush();
}

Result<void> ExportReader::readCsv(const Table &table)
{
    const int category = findFieldColumn(table, u"category"_s);
    Columns columns{findFieldColumn(table, exportTimeColumnName), findFieldColumn(table, u"value"_s),
                    category >= 0 ? category : findFieldColumn(table, trackerColumnName),
                    int(table.header.indexOf(unitColumnName)),
                    table.header.contains(exportTimeColumnName) &&
                        table.header.value(category) == u"category"};
    ImportOptions options{.format = m_request.options.format, .undetectedRoles = {ColumnRole::Value}};
    for (int i = 0; i < table.header.size(); ++i) {
        if (isFurtherValueColumn(table.header[i]))
            columns.furtherValues[table.header[i].sliced(valueColumnPrefix.size())] = i;
        if (i == columns.value || isFurtherValueColumn(table.header[i]))
            options.roles[{0, i}] = ColumnRole::Value;
        else if (columns.time >= 0)
            options.roles[{0, i}] = i == columns.time ? ColumnRole::Time : ColumnRole::Ignored;
    }
    const ImportProfile base{.format = {.decimalPoint = table.header.contains(exportTimeColumnName)
                                                            ? std::optional<QChar>(u'.')
                                                            : std::nullopt}};
    const auto suggestion =
        ProfileSuggester(table, 0, options, m_trackers).suggest(base, false, QDate::currentDate());
    columns.profile = suggestion.profile;
    columns.profile.inheritsDate = false;
    columns.time = columns.times.emplace(columns.profile, QString()).dateColumn();
    const ImportSource &source = *m_report.source;
    m_report.format = suggestion.profile.format;
    m_report.format.encoding = source.format.encoding;
    m_report.format.separator = source.format.separator;
    m_report.notices += source.notices;
    m_report.question = source.question ? source.question : suggestion.question;
    for (const Field &field : additionalEntryFields()) {
        if (findFieldColumn(table, field.name) < 0)
            m_writer.ignoreField(field.name);
    }
    if (columns.furtherValues.isEmpty())
        m_writer.ignoreField(valuesFieldName);

    const qsizetype definition =
        m_request.options.tracker.isEmpty() ? table.header.indexOf(definitionColumnName) : -1;
    for (qsizetype i = 0; i < table.rowCount() && definition < 0 && columns.unit >= 0 && !m_report.question;
         ++i) {
        const CsvRow row = table.row(i);
        const Tracker tracker = trackerOf(row, columns);
        const QString unit = unescapeFormula(row.cell(columns.unit).toString());
        const QString other = fitTrackerName(tracker.name, u" (%1)"_s.arg(unit));
        if (!tracker.fields.first().accepts(unit) &&
            !isSpellingOf(unit, tracker.fields.first().storageUnit()))
            m_report.ask({ImportQuestion::Topic::Tracker,
                          tr("The unit %1 in line %2 does not match the tracker “%3”.")
                              .arg(unit, QString::number(row.line), tracker.title()),
                          {{tr("Import Into “%1”").arg(other), u"tracker"_s, other}}});
    }
    if (m_report.question)
        return {};
    for (qsizetype i = 0; i < table.rowCount() && definition >= 0; ++i) {
        if (const CsvRow row = table.row(i); !row.cell(definition).isEmpty())
            TRY(restoreTracker(row.cell(definition).toUtf8(), row.line));
    }
    for (qsizetype i = 0; i < table.rowCount(); ++i) {
        if (i % ImportWriter::batchSize == 0)
            TRY(m_progress.report({.fraction = double(i) / double(table.rowCount())}));
        TRY(append(parseCsvRow(table, table.row(i), columns)));
    }
    TRY(flush());
    std::ignore = m_progress.report({.fraction = 1});
    return {};
}

/// The key of the result has the spelling of the file, so that the content stays comparable.
Tracker ExportReader::trackerOf(const CsvRow &row, const Columns &columns) const
{
    const QString chosen = fitTrackerName(m_request.options.tracker.trimmed());
    const QString name =
        !chosen.isEmpty()
            ? chosen
            : removeUnstorableCharacters(unescapeFormula(row.cells.value(columns.category).toString()));
    const bool isKey = name.isEmpty() || (chosen.isEmpty() && columns.hasKeys);
    Tracker tracker = isKey ? m_trackers.forKey(m_separatedKeys.value(foldTrackerKey(name), name))
                            : m_trackers.findByTitle(name).value_or(m_trackers.forKey(name));
    tracker.key = foldTrackerKey(tracker.key) == foldTrackerKey(name) ? name : tracker.key;
    return tracker;
}

ExportReader::Row ExportReader::parseCsvRow(const Table &table, const CsvRow &row, Columns &columns)
{
    using enum SkippedRow::Reason;
    const auto cell = [&](QLatin1StringView name) { return row.cell(table.header.indexOf(name)); };
    const auto invalid = [&](SkippedRow::Reason reason, int column) {
        return SkippedRow{row.line, reason, row.cell(column).toString(), table.header.value(column)};
    };
    const auto numberIn = [&](int column) {
        const auto quantity =
            parseQuantity(row.cell(column), columns.profile.format.decimalPoint.value_or(u'.'));
        return quantity && (quantity->unit.isEmpty() || isUnit(quantity->unit))
                   ? std::optional(quantity->value)
                   : std::nullopt;
    };
    if (row.cells.size() == table.header.size() && row.cell(columns.time) == table.header[columns.time])
        return SkippedRow{row.line, NotAnEntry, row.excerpt(table.separator)};
    if (row.isTooWide || (row.cells.size() < table.header.size() && !table.isRagged &&
                          row.cells.size() <= std::max(columns.value, columns.category)))
        return SkippedRow{row.line, Malformed, row.excerpt(table.separator)};
    if (cell("change"_L1) == u"deleted")
        return invalid(ExportedDeletion, columns.value);
    const auto exact = OffsetDateTime::fromRfc3339(row.cell(columns.time).toString().toStdString());
    const auto reformatted = exact ? std::nullopt : columns.times->read(row);
    if (!exact && !reformatted)
        return invalid(InvalidTime, columns.time);
    const Tracker tracker = trackerOf(row, columns);
    EntryFields values{numberIn(columns.value), exact ? *exact : reformatted->recordedAt, tracker.key, {}};
    for (const auto &[key, column] : columns.furtherValues.asKeyValueRange()) {
        if (const auto number = numberIn(column))
            values.values[key] = *number;
        else if (!isMissingValue(row.cell(column)))
            return invalid(InvalidValue, column);
    }
    const QString unit = unescapeFormula(row.cell(columns.unit).toString());
    const TrackerField &primary = tracker.fields.first();
    const bool converts = values.value && !unit.isEmpty() && !primary.storageUnit().isEmpty() &&
                          !isSpellingOf(unit, primary.storageUnit());
    if ((!values.value && !isMissingValue(row.cell(columns.value))) ||
        (converts && !tracker.setValue(values, primary.key, Quantity(*values.value, unit))))
        return invalid(InvalidValue, columns.value);
    if (!checkText(values.trackerKey, maxTrackerKeyCodePoints, "category"))
        return invalid(InvalidText, columns.category);

    ImportedEntry entry{values, RecordId::fromString(cell(entryIdColumnName)),
                        {},     columns.furtherValues.keys(),
                        false,  row.line};
    for (const QList<Field> fields = additionalEntryFields() + QList{*entryCollection().field(u"note"_s)};
         const Field &field : fields) {
        const int column = findFieldColumn(table, field.name);
        const QString text = removeUnstorableCharacters(unescapeFormula(row.cells.value(column).toString()));
        const auto number = field.type == Field::Decimal ? numberIn(column) : std::nullopt;
        const auto value = number ? Result<FieldValue>(*number) : parseFieldValue(field, text);
        if (!value)
            return invalid(field.type == Field::Text ? InvalidText : InvalidValue, column);
        entry.fields.set(field.name, *value);
    }
    // Only an id shows that the user wanted an entry with nothing but a note.
    if (!values.value && values.values.isEmpty() && !(entry.id && entry.fields.contains(u"note"_s)))
        return invalid(InvalidValue, columns.value);
    // The server would reject a row with too many columns of further values.
    if (values.values.size() >= maximumTrackerFields && !checkFieldLimits(entryCollection(), entry.fields))
        return SkippedRow{row.line, Malformed};
    if (entry.id && cell("change"_L1) == u"changed")
        entry.baseVersion = cell("version"_L1).toLongLong();
    if (!entry.id) {
        const QByteArray content = encodeFields(Fields(entry.fields).set(u"recordedAt"_s, {}));
        const Instant time = values.recordedAt.instant + values.recordedAt.utcOffset;
        entry.id = RecordId::derived(
            time, content + QByteArray::number(m_occurrences[RecordId::derived(time, content)]++));
        entry.isIdDerived = true;
    }
    return entry;
}

/// Saves the definition in \p json, unless the account has it. If the account has another meaning for
/// its key, the definition and its entries get another key.
Result<void> ExportReader::restoreTracker(const QByteArray &json, qint64 line)
{
    auto tracker = decodeExportedTracker(json);
    if (!tracker)
        return append(invalidJsonRow(line, tracker.error().detail));
    Tracker existing = m_trackers.forKey(tracker->key);
    if (existing.record && existing.contradicts(*tracker)) {
        // A second import must find the same key.
        SeededRandom random(QUuid::createUuidV5(existing.id().uuid(),
                                                encodeFieldValue(tracker->toFields().value(u"fields"_s)))
                                .data1);
        existing = m_trackers.forKey(uniqueKey(tracker->name, random));
        tracker->recurrences.clear(); // They still belong to the other tracker.
        m_separatedKeys.insert(foldTrackerKey(std::exchange(tracker->key, existing.key)), existing.key);
        m_report.notices += tr("“%1” has other units or fields in the file than in this account. Its new "
                               "entries get a tracker of their own, which you can merge.")
                                .arg(tracker->name);
    }
    QList<RecordChange> changes;
    if (existing.record) {
        const qsizetype count = existing.fields.size();
        std::ranges::copy_if(tracker->fields.sliced(1), std::back_inserter(existing.fields),
                             [&](const TrackerField &field) { return !existing.field(field.key); });
        if (existing.fields.size() > count)
            changes = {existing.toChanges().constFirst()};
    } else {
        tracker->isHidden = false;
        const Fields fields = tracker->toFields();
        changes = {{tracker->id(), Fields(fields).set(u"hidden"_s, true), fields, trackerCollection().name}};
        changes += tracker->settingChanges();
    }
    if (changes.isEmpty())
        return {};
    if (m_request.writeEntries) {
        TRY(m_store.apply(MutationKind::BulkInsert, changes));
        m_onChanged({changes.rbegin(), changes.rend()});
    }
    ++m_report.restoredTrackers;
    return {};
}

Result<void> ExportReader::append(Row row)
{
    auto *entry = std::get_if<ImportedEntry>(&row);
    if (!entry) {
        m_report.skip(std::get<SkippedRow>(row));
        return {};
    }
    if (const QString key = entry->fields.get<QString>(u"category"_s); !m_separatedKeys.isEmpty())
        entry->fields.set(u"category"_s, m_separatedKeys.value(foldTrackerKey(key), key));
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
        else
            m_report.skip(batch[i].line,
                          outcome == ImportOutcome::Deleted ? SkippedRow::Reason::Deleted
                                                            : SkippedRow::Reason::Existing,
                          entry);
    }
    return {};
}

} // namespace daybook
