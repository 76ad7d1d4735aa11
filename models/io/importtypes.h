#pragma once

#include "models/io/csvformat.h"
#include "sync/record/recorddetails.h"

namespace daybook {

/// The source and options for importing a CSV file or a JSON export.
struct ImportRequest
{
    QString path;
    CsvFormat format;           ///< unset members are detected from the file
    bool skipDuplicates = true; ///< skip entries that already exist
    bool writeEntries = false;  ///< false for a dry run
    QByteArray pastedText{};    ///< used if the path is empty
};

/// The result of an import or a dry run.
struct ImportReport
{
    bool isWriteRequested = false; ///< false for a dry run
    bool isCsv = true;
    CsvFormat format;        ///< the detected format; no rows are parsed if it is incomplete
    QStringList columns;     ///< the column names in the file
    QString ambiguousNumber; ///< a cell with an ambiguous decimal point; empty if there is none
    QString ambiguousDate;   ///< a cell with an ambiguous date order; empty if there is none

    qint64 added = 0;
    qint64 changed = 0;    ///< existing entries to which an exported unsynced change was applied
    qint64 duplicates = 0; ///< entries that were skipped because they already exist
    qint64 invalid = 0;
    qint64 restoredTrackers = 0;   ///< definitions from a JSON export that the account did not have
    QList<InvalidRow> invalidRows; ///< the first few invalid rows
    QList<EntryFields> preview;    ///< the first few parsed entries
    QList<RecordChange> changes;   ///< for undo; see ImportWriter::undoableChanges()
    std::optional<Error> error;    ///< the error that stopped the import; earlier entries remain imported

    qint64 importedCount() const { return added + changed + restoredTrackers; }
};

} // namespace daybook
