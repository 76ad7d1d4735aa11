#include "app/io/importer.h"

#include "app/io/exportformatter.h"
#include "app/profile/profilepaths.h"
#include "models/entry/fieldtext.h"
#include "models/io/csvreader.h"
#include "models/io/csvsniffer.h"
#include "models/io/jsonarraysplitter.h"
#include "models/store/entrystore.h"
#include "models/store/importwriter.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/protocol/json/objectreader.h"
#include "sync/sql/transaction.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QThread>

#include <algorithm>

namespace daybook {

namespace {

/// Provides the translation context.
struct Importer
{
    Q_DECLARE_TR_FUNCTIONS(Importer)
};

constexpr qint64 importChunkSize = 65'536;
constexpr QByteArrayView byteOrderMark("\xEF\xBB\xBF");
constexpr qsizetype maxPreviewEntries = 50;
constexpr qsizetype maxReportedInvalidRows = 1000;
/// The minimum pause between batches. Other writers poll for the database lock every millisecond.
constexpr qint64 minImportPauseMs = 3;

InvalidRow invalidJsonRow(qint64 line) { return {line, ErrorKind::InvalidArgument, {}}; }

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

std::variant<ImportedEntry, InvalidRow> parseJsonEntry(const JsonElement &element)
{
    const Decoded<JsonValue> json = readJson(element.text);
    const auto *value = std::get_if<JsonValue>(&json);
    if (value == nullptr)
        return invalidJsonRow(element.line);
    ObjectReader members(*value);
    const auto fields = readImportedFields(*value, members.any(QLatin1StringView("fields")));
    if (!fields)
        return InvalidRow{element.line, ErrorKind::InvalidArgument, fields.error().detail};
    ImportedEntry entry{withoutEmptyValues(*fields)};
    if (!fields->contains(valuesFieldName))
        entry.valueKeys = QStringList();
    if (members.has(QLatin1StringView("clientEntryId")))
        entry.id = members.recordId(QLatin1StringView("clientEntryId"));
    const QString change =
        members.has(QLatin1StringView("change")) ? members.text(QLatin1StringView("change")) : QString();
    const QLatin1StringView version("version");
    if (change == QLatin1StringView("changed"))
        entry.baseVersion = members.has(version) ? members.integer(version, 0) : 0;
    if (!members.isValid())
        return InvalidRow{element.line, ErrorKind::InvalidArgument, members.problem().detail};
    if (change == QLatin1StringView("deleted"))
        return InvalidRow{element.line, ErrorKind::NotFound, EntryFields::from(*fields).value.toString()};
    return entry;
}

/// Appends \p counter to \p name, which is shortened if necessary.
QString numberedName(const QString &name, int counter)
{
    const QString suffix = u' ' + QString::number(counter);
    const auto maxLength = static_cast<size_t>(maximumTrackerNameCodePoints - suffix.size());
    return QString::fromStdU32String(name.toStdU32String().substr(0, maxLength)) + suffix;
}

/// Holds the state of one import.
class ImportRun
{
public:
    ImportRun(const ImportRequest &request, ImportWriter &writer, EntryStore &store, TrackerList trackers,
              const ImportProgress &shouldContinue)
        : m_request(request),
          m_writer(writer),
          m_store(store),
          m_trackers(std::move(trackers)),
          m_shouldContinue(shouldContinue),
          m_source(request.path.isEmpty() ? static_cast<QIODevice &>(m_buffer) : m_file)
    {
        m_buffer.setData(request.pastedText);
        m_file.setFileName(request.path);
        m_report.format = request.format;
        m_report.isWriteRequested = request.writeEntries;
    }

    ImportReport run()
    {
        if (!m_source.open(QIODevice::ReadOnly) || m_source.isSequential()) {
            setReadError();
            return m_report;
        }
        QByteArray prefix = m_source.peek(importChunkSize);
        if (prefix.startsWith(byteOrderMark))
            prefix.remove(0, byteOrderMark.size());
        prefix = prefix.trimmed();
        m_report.isCsv = !prefix.startsWith('{') && !prefix.startsWith('[');
        if (!m_report.isCsv)
            importJson();
        else if (detectFormat())
            importCsv();
        m_report.changes = m_writer.undoableChanges() + m_report.changes;
        return m_report;
    }

private:
    /// Passes each chunk of the file to \p handleChunk. Returns false after an error or cancellation.
    template<typename Handler>
    bool forEachChunk(const Handler &handleChunk)
    {
        m_source.seek(0);
        while (!m_source.atEnd()) {
            const QByteArray chunk = m_source.read(importChunkSize);
            if (chunk.isEmpty())
                return setReadError();
            handleChunk(chunk);
            if (m_report.error || !m_shouldContinue(m_report, static_cast<double>(m_source.pos()) /
                                                                  static_cast<double>(m_source.size())))
                return false;
        }
        return true;
    }

    template<typename Handler>
    bool forEachRow(const Handler &handleRow)
    {
        TextDecoder decoder(*m_report.format.encoding);
        if (!decoder.isValid()) {
            m_report.error =
                Error{ErrorKind::InvalidArgument,
                      Importer::tr(
                          "The encoding of the file is not supported. Save the file as UTF-8 and try again."),
                      QStringLiteral("FILE_ERROR")};
            return false;
        }
        CsvReader reader(*m_report.format.separator);
        const auto handleRows = [&handleRow](const QList<CsvRow> &rows) {
            for (const CsvRow &row : rows)
                handleRow(row);
        };
        const bool isComplete =
            forEachChunk([&](const QByteArray &chunk) { handleRows(reader.read(decoder.decode(chunk))); });
        if (isComplete)
            handleRows(reader.finish());
        return isComplete;
    }

    bool detectFormat()
    {
        CsvFormat &format = m_report.format;
        if (m_request.writeEntries && format.isFullySpecified())
            return true;
        if (!format.encoding) {
            EncodingDetector detector;
            if (!forEachChunk([&detector](const QByteArray &chunk) { detector.add(chunk); }))
                return false;
            format.encoding = detector.finish();
        }
        if (!format.separator && TextDecoder(*format.encoding).isValid()) {
            m_source.seek(0);
            format.separator =
                detectSeparator(TextDecoder(*format.encoding).decode(m_source.read(importChunkSize)));
        }
        CsvSniffer sniffer;
        if (!forEachRow([&sniffer](const CsvRow &row) { sniffer.addRow(row); }))
            return false;
        format = sniffer.completeFormat(format);
        m_report.columns = sniffer.columnNames();
        m_report.ambiguousNumber = sniffer.ambiguousNumber(format);
        m_report.ambiguousDate = sniffer.ambiguousDate(format);
        return format.isComplete();
    }

    void importCsv()
    {
        for (const FieldSpec &field : additionalEntryFields()) {
            if (m_report.format.additionalColumns.value(field.name, noColumn) == noColumn)
                m_writer.ignoreField(field.name);
        }
        const QStringList valueKeys = m_report.format.valueColumns.keys();
        if (valueKeys.isEmpty())
            m_writer.ignoreField(valuesFieldName);
        const int categoryColumn = m_report.format.columnIndex(ColumnRole::Category);
        std::optional<Instant> previousTime;
        QStringList columnNames;
        const bool isComplete = forEachRow([&](const CsvRow &row) {
            if (row.line <= m_report.format.headerLine) {
                columnNames = row.cells;
                return;
            }
            const auto parsed = readCsvEntry(row, m_report.format, previousTime);
            if (const auto *invalidRow = std::get_if<InvalidRow>(&parsed))
                return append(*invalidRow);
            EntryFields fields = std::get<EntryFields>(parsed);
            previousTime = fields.recordedAt.instant;
            // Only the column `category` of an export has keys. Other columns and the user give names.
            if (!m_report.format.isDaybookExport || columnNames.value(categoryColumn) != u"category")
                fields.category = categoryFor(fields.category);
            ImportedEntry entry{.fields = fields, .valueKeys = valueKeys};
            // The server would reject a row with too many columns of further values.
            if (!fields.values.isEmpty() && !checkFieldLimits(entryCollection(), entry.fields))
                return append(InvalidRow{row.line, ErrorKind::InvalidArgument, {}});
            const auto cell = [&](QLatin1StringView name) {
                return row.cells.value(columnNames.indexOf(name));
            };
            entry.id = RecordId::fromString(cell(entryIdColumnName).trimmed());
            if (entry.id && cell(QLatin1StringView("change")) == QLatin1StringView("changed"))
                entry.baseVersion = cell(QLatin1StringView("version")).toLongLong();
            append(entry);
        });
        if (isComplete)
            flush();
    }

    /// Returns the category for the tracker \p name. The spelling of the file is kept if it selects the same
    /// tracker, so that the entries of an earlier import are recognized.
    QString categoryFor(const QString &name)
    {
        if (!m_categories.contains(name)) {
            const QString key = name.isEmpty() ? name : m_trackers.resolve(name).key;
            m_categories.insert(name, foldCategory(key) == foldCategory(name) ? name : key);
        }
        return m_categories.value(name);
    }

    /// Saves the definition in \p element, unless the account has a definition for its key.
    void restoreTracker(const JsonElement &element)
    {
        auto tracker = decodeExportedTracker(element.text);
        if (!tracker)
            return append(InvalidRow{element.line, ErrorKind::InvalidArgument, tracker.error().detail});
        const Tracker existing = m_trackers.forCategory(tracker->key);
        if (m_report.error || existing.record)
            return;
        tracker->latestEntryAt = existing.latestEntryAt;
        tracker->isHidden = false;
        const auto isNameTaken = [&] {
            const auto other = m_trackers.findByName(tracker->name);
            return other && other->id() != tracker->id();
        };
        const QString name = tracker->name;
        for (int counter = 2; isNameTaken(); ++counter)
            tracker->name = numberedName(name, counter);
        const RecordChange change = tracker->toChange();
        if (m_request.writeEntries) {
            if (const auto applied = m_store.apply(MutationKind::Import, {change}); !applied) {
                m_report.error = applied.error();
                return;
            }
            m_report.changes += change;
        }
        ++m_report.restoredTrackers;
    }

    void importJson()
    {
        JsonArraySplitter splitter;
        const bool isComplete = forEachChunk([&](const QByteArray &bytes) {
            for (const JsonElement &element : splitter.read(bytes)) {
                if (element.isTracker)
                    restoreTracker(element);
                else
                    std::visit([this](const auto &parsed) { append(parsed); }, parseJsonEntry(element));
            }
        });
        if (isComplete)
            flush();
        if (isComplete && !splitter.isComplete())
            append(invalidJsonRow(splitter.line()));
    }

    void append(const InvalidRow &row)
    {
        ++m_report.invalid;
        if (m_report.invalidRows.size() < maxReportedInvalidRows)
            m_report.invalidRows.append(row);
    }

    void append(const ImportedEntry &entry)
    {
        if (m_report.preview.size() < maxPreviewEntries)
            m_report.preview.append(EntryFields::from(entry.fields));
        m_batch.append(entry);
        if (m_batch.size() == recordsPerTransaction)
            flush();
    }

    void flush()
    {
        if (m_report.error)
            return;
        QElapsedTimer timer;
        timer.start();
        const auto accepted = m_request.writeEntries ? m_writer.add(m_batch) : m_writer.count(m_batch);
        if (!accepted) {
            m_report.error = accepted.error();
            return;
        }
        m_report.added += *accepted - (m_writer.editCount() - m_report.changed);
        m_report.changed = m_writer.editCount();
        m_report.duplicates += m_batch.size() - *accepted;
        m_batch.clear();
        // Pause for as long as the batch took, so that the write lock is free half of the time.
        if (m_request.writeEntries && *accepted > 0)
            QThread::msleep(static_cast<unsigned long>(std::max(minImportPauseMs, timer.elapsed())));
    }

    bool setReadError()
    {
        const QString reason = m_source.isOpen() && m_source.isSequential()
                                   ? Importer::tr("not a regular file")
                                   : m_source.errorString();
        m_report.error = Error{
            ErrorKind::InvalidArgument,
            Importer::tr("Cannot read %1 (%2). Check the file and its permissions, or choose another file.")
                .arg(m_request.path, reason),
            QStringLiteral("FILE_ERROR")};
        return false;
    }

    const ImportRequest &m_request;
    ImportWriter &m_writer;
    EntryStore &m_store;
    TrackerList m_trackers;               ///< as of the start of the import
    QHash<QString, QString> m_categories; ///< caches the results of categoryFor()
    const ImportProgress &m_shouldContinue;
    QBuffer m_buffer;
    QFile m_file;
    QIODevice &m_source; ///< refers to m_buffer or m_file
    ImportReport m_report;
    QList<ImportedEntry> m_batch; ///< entries for the next transaction
};

/// Fails only if the import cannot start.
Result<ImportReport> openAndImport(const ProfilePaths &paths, AccountId account, const ImportRequest &request,
                                   const ImportProgress &shouldContinue)
{
    SystemClock clock;
    SystemRandom random;
    TRY_ASSIGN(const auto writer,
               ImportWriter::open(paths.databasePath(), account, request.skipDuplicates, clock, random));
    TRY_ASSIGN(const auto store, EntryStore::open(paths.databasePath(), account, clock, random));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    ImportReport report = ImportRun(request, *writer, *store, trackers, shouldContinue).run();
    if (const auto synced =
            report.importedCount() > 0 && request.writeEntries ? writer->flush() : Result<void>();
        !synced)
        report.error = synced.error();
    return report;
}

} // namespace

ImportReport importFile(const ProfilePaths &paths, AccountId account, const ImportRequest &request,
                        const ImportProgress &shouldContinue)
{
    const auto result = openAndImport(paths, account, request, shouldContinue);
    if (result)
        return *result;
    ImportReport report;
    report.isWriteRequested = request.writeEntries;
    report.error = result.error();
    return report;
}

} // namespace daybook
