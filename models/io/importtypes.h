#pragma once

#include "models/io/importoptions.h"

#include <DaybookSync/RecordDetails>

#include <functional>

namespace daybook {

/// The source and options for importing a CSV file or a JSON export.
struct ImportRequest
{
    QString path;
    ImportOptions options = {};
    bool skipDuplicates = true;   ///< if false, entries that already exist are added under new ids
    bool writeEntries = false;    ///< false for a dry run
    QByteArray pastedText = {};   ///< used if the path is empty
    bool restoresDeleted = false; ///< imports the rows again whose entries the user has deleted
    bool usesSavedOptions = true; ///< applies the choices of the last import with the same header
    bool undoesImport =
        false; ///< deletes the unchanged entries of the file instead; see ImportWriter::undo()
};

/// A row, or one entry of a row, that is not imported.
struct SkippedRow
{
    enum class Reason {
        // The row is invalid.
        InvalidValue,
        InvalidTime,
        InvalidText,
        Malformed,
        UnknownDirection, ///< the amount has no sign, and the balance does not reveal it
        ExportedDeletion,
        // The row needs no correction.
        NotAnEntry, ///< a title, a comment or a repeated header
        Summary,    ///< a total or a balance
        NoValues,
        FailedPayment,
        Existing,
        Deleted, ///< the user has deleted the entry that an earlier import added
    };

    qint64 line = 0;
    Reason reason = Reason::Malformed;
    QString text = {};   ///< an excerpt of the cell or the row
    QString column = {}; ///< the name of the invalid cell's column, if it has one

    bool isInvalid() const { return reason <= Reason::ExportedDeletion; }
    bool operator==(const SkippedRow &) const = default;
};

/// Describes a table of a CSV file and how it is read.
struct ImportTable
{
    QStringList header; ///< has an element for each column, which is empty if the column has no name
    QList<ColumnRole> roles;
    QList<std::pair<qint64, QStringList>> sampleRows = {}; ///< the first rows, with their line numbers
};

/// The entries of a file that belong to one tracker.
struct ImportSeries
{
    QString name;    ///< unique in the file; the key of ImportOptions::trackers
    Tracker tracker; ///< the destination, including any fields that the import adds
    bool isNewTracker = false;
    qint64 entryCount = 0;
};

/// A decision that the user must make before anything is imported.
struct ImportQuestion
{
    enum class Topic {
        Encoding,
        DecimalPoint,
        DateOrder,
        TimeColumn,
        ValueColumn,
        Role,
        Direction,
        Sign,
        Tracker
    };

    Topic topic = Topic::Encoding;
    QString text;            ///< translated sentences that describe the problem
    ColumnIndex column = {}; ///< for Role and Direction; only the table is set for TimeColumn and ValueColumn
    QStringList choices =
        {}; ///< role names for Role, the unknown text for Direction, and series names for Tracker
};

/// The result of an import or a dry run.
struct ImportReport
{
    /// The maximum length of `invalidRows` and of `skippedRows`.
    static constexpr qsizetype maxListedRows = 1000;

    bool isWriteRequested = false; ///< false for a dry run
    bool isCsv = true;
    CsvFormat format; ///< as chosen or detected; an ambiguous member is unset
    QList<ImportTable> tables;
    QList<ImportSeries> series;
    std::optional<ImportQuestion> question; ///< if set, nothing was imported
    QStringList notices; ///< translated sentences about everything that was changed or left out
    bool usedSavedOptions = false;
    bool invertsSigns = false; ///< as chosen or saved
    bool isCanceled = false;

    qint64 added = 0;
    qint64 changed = 0;    ///< existing entries to which an exported unsynced change was applied
    qint64 duplicates = 0; ///< entries that were skipped because they already exist
    qint64 deleted = 0;    ///< entries that were skipped because the user has deleted them
    qint64 invalid = 0;
    qint64 removed = 0;          ///< see ImportRequest::undoesImport
    qint64 restoredTrackers = 0; ///< definitions from a JSON export that the account did not have
    QList<SkippedRow> invalidRows;
    QList<SkippedRow> skippedRows; ///< the skipped rows that are not invalid
    QList<EntryFields> preview;    ///< the first few entries that are added or changed
    QList<RecordChange> changes;   ///< for undo; see ImportWriter::undoableChanges()
    std::optional<Error> error;    ///< the error that stopped the import; earlier entries remain imported

    qint64 importedCount() const { return added + changed + restoredTrackers; }
    /// Counts and lists \p row.
    void skip(SkippedRow row);
};

} // namespace daybook
