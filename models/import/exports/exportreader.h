#pragma once

#include "models/import/exports/csvexportparser.h"
#include "models/tracker/trackermapping.h"

#include <DaybookSync/Progress>

#include <QCoreApplication>

class QIODevice;

namespace daybook {

class EntryStore;
class ImportWriter;
class Version2Export;
struct JsonElement;

/// Imports a file that Daybook has exported. Its entries need no profile, keep their ids, and are not checked
/// again. See "Exports" in import.md.
///
/// Use the reader once, in the thread that owns its store.
class ExportReader
{
    Q_DECLARE_TR_FUNCTIONS(ExportReader)

public:
    /// Receives the changes of each transaction.
    using ChangeHandler = std::function<void(const QList<RecordChange> &)>;

    /// The references must outlive the reader.
    ExportReader(EntryStore &store, TrackerList trackers, ImportWriter &writer, const ImportRequest &request,
                 ImportReport &report, const Progress &progress, ChangeHandler onChanged);

    static bool isJsonExport(const QByteArray &head); ///< \p head is the beginning of a file
    static bool isCsvExport(const Table &table);

    /// Streams \p device, which must be seekable.
    Result<void> readJson(QIODevice &device);
    Result<void> readCsv(const Table &table);

private:
    /// The first pass over a JSON file reports a truncated file, and the second pass reports the progress.
    enum class Pass { Definitions, Entries };

    Result<void> forEachJsonElement(QIODevice &device, Pass pass,
                                    const std::function<Result<void>(const JsonElement &)> &visit);
    bool acceptCsvFormat(const CsvExportParser &parser, const QStringList &header);
    Result<void> readOldCsv(const Table &table);
    Result<void> importOldExport(const Version2Export &old);
    void readDefinition(const QByteArray &json, qint64 line);
    Result<void> restoreTrackers();
    Result<QList<RecordChange>> changesToRestore(const Tracker &exported) const;
    Result<void> mapToChosenTracker(const QList<RecordId> &sourceIds);
    Result<void> saveDefinitions(const QList<RecordChange> &changes);
    Result<void> checkNewEntry(ImportedEntry &entry);
    Result<void> append(ExportedRow row);
    Result<void> flush();
    Result<void> finish();

    EntryStore &m_store;
    const TrackerList m_trackers; ///< as of the start of the import
    ImportWriter &m_writer;
    const ImportRequest &m_request;
    ImportReport &m_report;
    const Progress &m_progress;
    ChangeHandler m_onChanged;
    QList<ImportedEntry> m_batch;               ///< entries for the next transaction
    QList<Record> m_definitions;                ///< from the file
    QHash<RecordId, TrackerMapping> m_mappings; ///< to ImportOptions::tracker, by source
    QHash<RecordId, int> m_occurrences;         ///< of the rows without an id
    QList<qint64> m_differentLines;             ///< of the rows with ImportOutcome::Different
};

} // namespace daybook
