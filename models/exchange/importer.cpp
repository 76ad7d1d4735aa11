#include "models/exchange/importer.h"

#include "models/entry/fieldtext.h"
#include "models/exchange/exportformatter.h"
#include "models/exchange/importwriter.h"
#include "models/exchange/savedimportoptions.h"
#include "models/io/csv/csvimport.h"
#include "models/io/jsonarraysplitter.h"
#include "models/store/entrystore.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/protocol/objectreader.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFile>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct Importer
{
    Q_DECLARE_TR_FUNCTIONS(Importer)
};

constexpr qint64 importChunkSize = 65'536;
constexpr QByteArrayView byteOrderMark("\xEF\xBB\xBF");
constexpr qsizetype maxPreviewEntries = 200;
/// A CSV file is analyzed in memory, which takes about ten times its size.
constexpr qint64 maxCsvMegabytes = 256;
/// The part of the progress that the analysis of a CSV file accounts for, if its entries are written.
constexpr double analysisShare = 0.2;
/// A batch of this size holds the write lock for less than the duration of a frame.
constexpr qsizetype importBatchSize = 200;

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
    const Decoded<JsonValue> json = readJson(element.text);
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

/// Returns true if \p prefix starts with a JSON object or array, and not with a title such as `[Log]`.
bool looksLikeJson(QByteArray prefix)
{
    if (prefix.startsWith(byteOrderMark))
        prefix.remove(0, byteOrderMark.size());
    prefix = prefix.trimmed();
    const QByteArray rest = prefix.mid(1).trimmed();
    return prefix.startsWith('{') ||
           (prefix.startsWith('[') && (rest.isEmpty() || QByteArray("{[]").contains(rest.front())));
}

/// Holds the state of one import.
class ImportRun
{
public:
    ImportRun(const ImportRequest &request, ImportWriter &writer, EntryStore &store, ImportContext context,
              const SavedImportOptions &savedOptions, const Progress &progress)
        : m_request(request),
          m_writer(writer),
          m_store(store),
          m_context(std::move(context)),
          m_savedOptions(savedOptions),
          m_progress(progress),
          m_source(request.path.isEmpty() ? static_cast<QIODevice &>(m_buffer) : m_file)
    {
        m_buffer.setData(request.pastedText);
        m_file.setFileName(request.path);
        m_report.isWriteRequested = request.writeEntries;
    }

    ImportReport run()
    {
        if (!m_source.open(QIODevice::ReadOnly) || m_source.isSequential()) {
            setReadError();
            return m_report;
        }
        m_report.isCsv = !looksLikeJson(m_source.peek(importChunkSize));
        if (m_report.isCsv)
            importCsv();
        else
            importJson();
        m_report.changes = m_writer.undoableChanges() + m_report.changes;
        return m_report;
    }

private:
    void importCsv()
    {
        if (m_source.size() > maxCsvMegabytes * 1024 * 1024)
            return setFileError(Importer::tr("The file is larger than %1 MB. Split it into smaller files.")
                                    .arg(maxCsvMegabytes));
        const QByteArray bytes = m_source.readAll();
        if (bytes.size() != m_source.size())
            return setReadError();
        if (m_request.usesSavedOptions)
            m_context.savedOptions = [this](const QByteArray &signature) {
                return m_savedOptions.find(signature);
            };
        m_context.hasNegativeValues = [this](const QString &trackerKey) {
            const auto ids = m_store.entryIds({.trackerKey = trackerKey}, {}, maxPreviewEntries);
            const auto entries = readEntries(m_store, ids ? *ids : QList<RecordId>());
            return entries && std::ranges::any_of(*entries, [](const Entry &entry) {
                       return entry.fields.value.value_or(Decimal()) < Decimal();
                   });
        };
        const double share = m_request.writeEntries ? analysisShare : 1 - analysisShare;
        CsvImport csv(m_request.options, m_context, m_report);
        if (!csv.parse(bytes, {[&](const Progress::Value &value) { shouldContinue(value.fraction * share); },
                               [this] { return m_report.isCanceled || m_report.error.has_value(); }}))
            return;
        for (const QString &name : csv.absentFields())
            m_writer.ignoreField(name);
        m_writer.setDerivedIds(csv.derivedIds());
        m_writer.setTrackerChanges(csv.trackerChanges());
        for (qsizetype i = 0; i < csv.entryCount(); ++i) {
            const auto converted = csv.entry(i);
            if (const auto *row = std::get_if<SkippedRow>(&converted)) {
                append(*row);
                continue;
            }
            const auto &entry = std::get<ImportedEntry>(converted);
            if (m_request.undoesImport && !entry.source)
                return setUndoError();
            // The server would reject a row with too many columns of further values.
            if (entry.valueKeys->size() >= maximumTrackerFields &&
                !checkFieldLimits(entryCollection(), entry.fields))
                append(SkippedRow{entry.line, SkippedRow::Reason::Malformed});
            else
                append(entry);
            if (m_batch.isEmpty() &&
                !shouldContinue(share + (1 - share) * double(i) / double(csv.entryCount())))
                return;
        }
        flush();
        if (const qint64 count = m_writer.possibleDuplicateCount(); count > 0)
            m_report.notices +=
                Importer::tr(
                    "Some new entries have the same time as an existing entry. If the file was edited after "
                    "an earlier import, check them for duplicates. Entries affected: %L1.")
                    .arg(count);
        if (shouldContinue(1) && m_request.writeEntries && !m_request.undoesImport &&
            !m_savedOptions.save(csv.signature(), csv.options()))
            m_report.notices += Importer::tr(
                "The choices cannot be saved for the next file. Check the permissions of the data folder.");
    }

    bool shouldContinue(double fraction)
    {
        m_report.isCanceled =
            m_report.isCanceled ||
            (!m_report.error && !m_progress.report({m_request.writeEntries ? m_report.added : 0, fraction}) &&
             fraction < 1);
        return !m_report.error && !m_report.isCanceled;
    }

    /// Saves the definition in \p element, unless the account has it. If the account has another meaning for
    /// its key, the definition and its entries get another key.
    void restoreTracker(const JsonElement &element)
    {
        auto tracker = decodeExportedTracker(element.text);
        if (!tracker)
            return append(invalidJsonRow(element.line, tracker.error().detail));
        Tracker existing = m_context.trackers.forKey(tracker->key);
        if (existing.record && existing.contradicts(*tracker)) {
            // A second import must find the same key.
            SeededRandom random(QUuid::createUuidV5(existing.id().uuid(),
                                                    encodeFieldValue(tracker->toFields().value(u"fields"_s)))
                                    .data1);
            existing = m_context.trackers.forKey(uniqueKey(tracker->name, random));
            m_separatedKeys.insert(foldTrackerKey(std::exchange(tracker->key, existing.key)), existing.key);
            m_report.notices +=
                Importer::tr("“%1” has other units or fields in the file than in this account. Its new "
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
            changes = {
                {tracker->id(), Fields(fields).set(u"hidden"_s, true), fields, trackerCollection().name}};
            changes += tracker->targetRecords();
        }
        if (m_report.error || changes.isEmpty())
            return;
        if (m_request.writeEntries) {
            if (const auto applied = m_store.apply(MutationKind::BulkInsert, changes); !applied) {
                m_report.error = applied.error();
                return;
            }
            m_report.changes += changes;
        }
        ++m_report.restoredTrackers;
    }

    void appendJsonEntry(const JsonElement &element)
    {
        auto parsed = parseJsonEntry(element);
        if (auto *entry = std::get_if<ImportedEntry>(&parsed); entry && !m_separatedKeys.isEmpty()) {
            const QString key = entry->fields.get<QString>(u"category"_s);
            entry->fields.set(u"category"_s, m_separatedKeys.value(foldTrackerKey(key), key));
        }
        std::visit([this](const auto &row) { append(row); }, parsed);
    }

    /// Reads the file twice, because the definitions follow the entries whose meaning they determine.
    void importJson()
    {
        if (m_request.undoesImport)
            return setUndoError();
        JsonArraySplitter splitter;
        for (const bool readsTrackers : {true, false}) {
            splitter = {};
            if (!m_source.seek(0))
                return setReadError();
            while (!m_source.atEnd()) {
                const QByteArray chunk = m_source.read(importChunkSize);
                if (chunk.isEmpty())
                    return setReadError();
                for (const JsonElement &element : splitter.read(chunk)) {
                    if (element.isTracker && readsTrackers)
                        restoreTracker(element);
                    else if (!element.isTracker && !readsTrackers)
                        appendJsonEntry(element);
                }
                if (!shouldContinue(readsTrackers ? 0 : double(m_source.pos()) / double(m_source.size())))
                    return;
            }
        }
        flush();
        if (!splitter.isComplete())
            append(invalidJsonRow(splitter.line()));
    }

    void append(const SkippedRow &row) { m_report.skip(row); }

    void append(const ImportedEntry &entry)
    {
        m_batch.append(entry);
        if (m_batch.size() == importBatchSize)
            flush();
    }

    void flush()
    {
        const QList<ImportedEntry> batch = std::exchange(m_batch, {});
        if (m_report.error)
            return;
        const auto accepted = m_request.undoesImport   ? m_writer.undo(batch, !m_request.writeEntries)
                              : m_request.writeEntries ? m_writer.add(batch)
                                                       : m_writer.count(batch);
        if (!accepted) {
            m_report.error = accepted.error();
            return;
        }
        m_report.removed += m_request.undoesImport ? *accepted : 0;
        for (qsizetype i = 0; i < m_writer.outcomes().size(); ++i)
            record(batch[i], m_writer.outcomes()[i]);
    }

    void record(const ImportedEntry &entry, ImportOutcome outcome)
    {
        if (outcome == ImportOutcome::Added || outcome == ImportOutcome::Changed) {
            ++(outcome == ImportOutcome::Added ? m_report.added : m_report.changed);
            if (m_report.preview.size() < maxPreviewEntries)
                m_report.preview.append(EntryFields::from(entry.fields));
            return;
        }
        SkippedRow row{entry.line, outcome == ImportOutcome::Deleted ? SkippedRow::Reason::Deleted
                                                                     : SkippedRow::Reason::Existing};
        if (m_report.skippedRows.size() < ImportReport::maxListedRows) {
            const EntryFields fields = EntryFields::from(entry.fields);
            row.text =
                QStringList{fields.recordedAt.wallClock().toString(
                                hasTimeOfDay(fields.recordedAt) ? u"yyyy-MM-dd HH:mm"_s : u"yyyy-MM-dd"_s),
                            formatFieldValue(entry.fields.value(u"value"_s)), fields.note}
                    .join(u' ')
                    .trimmed();
        }
        m_report.skip(row);
    }

    void setUndoError()
    {
        setFileError(Importer::tr("Only the import of a CSV file from another application can be undone."));
    }

    void setReadError()
    {
        const QString reason = m_source.isOpen() && m_source.isSequential()
                                   ? Importer::tr("not a regular file")
                                   : m_source.errorString();
        setFileError(
            Importer::tr("Cannot read %1 (%2). Check the file and its permissions, or choose another file.")
                .arg(m_request.path, reason));
    }

    void setFileError(const QString &message)
    {
        m_report.error = Error{ErrorKind::InvalidArgument, message, u"FILE_ERROR"_s};
    }

    const ImportRequest &m_request;
    ImportWriter &m_writer;
    EntryStore &m_store;
    ImportContext m_context; ///< as of the start of the import
    const SavedImportOptions &m_savedOptions;
    const Progress &m_progress;
    QBuffer m_buffer;
    QFile m_file;
    QIODevice &m_source; ///< refers to m_buffer or m_file
    ImportReport m_report;
    QList<ImportedEntry> m_batch;            ///< entries for the next transaction
    QHash<QString, QString> m_separatedKeys; ///< the keys that replace those of the file, by the folded key
};

/// Fails only if the import cannot start.
Result<ImportReport> openAndImport(const DatabaseHandle &database, const ImportRequest &request,
                                   const Progress &progress)
{
    TRY_ASSIGN(const auto writer, ImportWriter::open(database, request.skipDuplicates));
    TRY_ASSIGN(const auto store, EntryStore::open(database));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());

    if (request.restoresDeleted)
        writer->restoreDeletedEntries();
    ImportReport report =
        ImportRun(request, *writer, *store, {trackers}, SavedImportOptions(database), progress).run();
    if (const auto synced = report.importedCount() + report.removed > 0 && request.writeEntries
                                ? writer->flush()
                                : Result<void>();
        !synced)
        report.error = synced.error();
    return report;
}

} // namespace

ImportReport importFile(const DatabaseHandle &database, const ImportRequest &request,
                        const Progress &progress)
{
    const auto result = openAndImport(database, request, progress);
    if (result)
        return *result;
    ImportReport report;
    report.isWriteRequested = request.writeEntries;
    report.error = result.error();
    return report;
}

} // namespace daybook
