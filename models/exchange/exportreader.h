#pragma once

#include "models/io/importedentry.h"
#include "models/io/importtypes.h"
#include "models/io/table.h"
#include "models/tracker/trackerlist.h"

#include <QCoreApplication>

#include <variant>

class QIODevice;

namespace daybook {

class EntryStore;
class ImportWriter;

/// Imports a file that Daybook has exported, or copied entries. They need no profile, and keep their ids. See
/// "Importing an export" in queue.md.
///
/// A tracker definition is restored unless the account has it. Use the reader once, in the thread that owns
/// its store.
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

    Result<void> readJson(QIODevice &device); ///< streams \p device, which must be seekable
    Result<void> readCsv(const Table &table);

private:
    using Row = std::variant<ImportedEntry, SkippedRow>;
    struct Columns;

    Row parseCsvRow(const Table &table, const CsvRow &row, Columns &columns);
    Tracker trackerOf(const CsvRow &row, const Columns &columns) const;
    Result<void> restoreTracker(const QByteArray &json, qint64 line);
    Result<void> append(Row row);
    Result<void> flush();

    EntryStore &m_store;
    const TrackerList m_trackers; ///< as of the start of the import
    ImportWriter &m_writer;
    const ImportRequest &m_request;
    ImportReport &m_report;
    const Progress &m_progress;
    ChangeHandler m_onChanged;
    QList<ImportedEntry> m_batch;            ///< entries for the next transaction
    QHash<QString, QString> m_separatedKeys; ///< the keys that replace those of the file, by the folded key
    QHash<RecordId, int> m_occurrences;      ///< of the rows without an id
};

} // namespace daybook
