#pragma once

#include "models/import/types/importoptions.h"

#include <QCoreApplication>
#include <QHash>

#include <memory>

namespace daybook {

struct ImportSource;

/// The file and the options for an import.
struct ImportRequest
{
    QString path;
    ImportOptions options = {};
    bool skipDuplicates = true;    ///< if false, entries that already exist are added under new ids
    bool writeEntries = false;     ///< false for a dry run
    QByteArray pastedText = {};    ///< used if the path is empty
    bool restoresDeleted = false;  ///< imports the rows again whose entries the user has deleted
    bool usesSavedProfiles = true; ///< applies the profile that the user has confirmed for the header
    bool isAccepted = false;       ///< confirms the suggestion; answers no ImportQuestion
    bool collectsChanges = false;  ///< fills ImportReport::changes
    QByteArray profileJson = {};   ///< profiles that replace all others; see parseProfiles()
    /// Ends the import of a spreadsheet export after reading it, and sets ImportReport::isStopped. Its rows
    /// have no ids, so the caller should sync and then import it again.
    bool stopsAtSpreadsheetExport = false;
    /// ImportReport::source of an earlier run, if the file is unchanged. It saves reading the file again.
    std::shared_ptr<const ImportSource> source = {};
};

/// A row, or one entry of a row, that is not imported.
struct SkippedRow
{
    enum class Reason {
        // The row is invalid.
        InvalidValue,
        InvalidTime,
        AmbiguousTime, ///< the hour occurs twice on that day, and the adjacent rows do not show which is
                       ///< meant
        InvalidText,
        Malformed,
        UnknownDirection, ///< the file does not show whether the money goes out or in
        BalanceMismatch,
        ExportedDeletion,
        // The row needs no correction.
        NotAnEntry, ///< a title, a comment or a repeated header
        Summary,    ///< a total or a balance
        NoValues,
        FailedPayment,
        Filtered, ///< the profile excludes the row, such as a transfer between the user's accounts
        LeftOut,  ///< by the user, in this import or an earlier one
        Existing,
        Different, ///< the entry with the id of an exported row has other content, and stays as it is
        Deleted,   ///< the user has deleted the entry that an earlier import added
    };

    qint64 line = 0;
    Reason reason = Reason::Malformed;
    QString text = {};   ///< an excerpt of the cell or the row
    QString column = {}; ///< the name of the invalid cell's column, if it has one
    QString table = {};  ///< set if the file is an archive or a workbook with several tables

    bool isInvalid() const { return reason <= Reason::ExportedDeletion; }
    bool operator==(const SkippedRow &) const = default;
};

/// Describes a table of the file and how it is read.
struct ImportTable
{
    QStringList header; ///< has an element for each column, which is empty if the column has no name
    QList<ColumnRole> roles;
    QList<std::pair<qint64, QStringList>> sampleRows = {}; ///< the first rows, with their line numbers
    QString name = {};
    qint64 rowCount = 0;
    bool isSelected = true;
    QList<int> numberCounts = {}; ///< the numbers per cell for each column; 0 for text and dates

    /// Returns the name of \p column, or else its translated number.
    QString titleOf(int column) const;
    /// Returns the first few different texts of \p column, as one line. See ColumnRule::part for \p part.
    QString examplesOf(int column, int part = 0) const;

    bool operator==(const ImportTable &) const = default;

private:
    Q_DECLARE_TR_FUNCTIONS(ImportTable)
};

/// Describes the source of the values of one field.
struct ImportField
{
    QString name;
    QList<ColumnIndex> columns = {}; ///< empty if the field gets no values
    QString unit = {};               ///< of the numbers in the file
    TrackerKind kind = TrackerKind::Measurement;
    bool isNew = false;                    ///< the import adds the field to its tracker
    QString effect = {};                   ///< a translated summary of the values, such as "145 kWh used"
    std::optional<ColumnIndex> until = {}; ///< see ColumnRule::until

    bool operator==(const ImportField &) const = default;
};

/// The entries of a file that belong to one tracker.
struct ImportSeries
{
    QString name;    ///< the key of ImportOptions::trackers
    Tracker tracker; ///< the destination, including any fields that the import adds
    bool isNewTracker = false;
    qint64 entryCount = 0;
    QList<ImportField> fields = {}; ///< for each visible field of `tracker`
    DateRange days = {};
    int table = 0;
};

/// A row, and the entry or due item that probably records the same payment; see matchPayments(). In
/// ImportReport::transfers, the entry is the reason why the row is a transfer, unless the user has marked it.
struct ImportPair
{
    qint64 number = 0; ///< the position of the row among the entries of the file, from 1
    qint64 line = 0;
    QString rowText; ///< the date, the values and the texts, in the default locale
    QString entryText;
    bool isDueItem = false;
    bool isRejected = false;  ///< the user has chosen to keep both
    bool isOtherSide = false; ///< the entry is the other side of a transfer, instead of an earlier transfer
};

/// Identifies the row of an entry in ImportReport::preview.
struct PreviewRow
{
    qint64 number = 0; ///< see ImportPair::number
    qint64 line = 0;
    bool isLeftOut = false;

    bool operator==(const PreviewRow &) const = default;
};

/// One way to answer an ImportQuestion.
struct ImportAnswer
{
    QString text; ///< translated; suitable for a button
    ImportOptions change;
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
        Word,
        Balance,
        Sign,
        Tracker,
        FarValues,
        OtherTracker,
        SimilarRows,
        Income,
        Table,
        Year,
        Scale,
        Unit,
        Pairs,
        Field,
        Kind,
        Transfers,
        Currency,
        Zone,
    };

    Topic topic = Topic::Encoding;
    QString text;                     ///< translated sentences that describe the problem
    QList<ImportAnswer> answers = {}; ///< can be empty
    int table = 0;
};

/// The result of an import or a dry run.
struct ImportReport
{
    /// The maximum length of `invalidRows` and of `skippedRows`.
    static constexpr qsizetype maxListedRows = 1000;
    static constexpr qsizetype maxPreviewEntries = 2000;

    bool isWriteRequested = false; ///< false for a dry run
    bool isExport = false;         ///< Daybook has written the file, so it needs no profile
    bool isStopped = false;        ///< see ImportRequest::stopsAtSpreadsheetExport
    CsvFormat format;              ///< of the first selected table; an ambiguous member is unset
    QList<ImportTable> tables;
    QList<ImportSeries> series;
    QList<ImportPair> pairs;
    QList<ImportPair> transfers;
    QList<Tracker> exportedTrackers;        ///< the definitions in an export
    std::optional<ImportQuestion> question; ///< if set, nothing was imported
    /// True if the result rests on a suggestion. Nothing is imported unless ImportRequest::isAccepted is set.
    bool needsConfirmation = false;
    QString profileName;    ///< the application whose shipped profile applies, if any
    QByteArray profileJson; ///< the complete profiles of the selected tables
    bool usedSavedProfile = false;
    QStringList notices;              ///< translated sentences about everything that was changed or left out
    std::optional<bool> invertsSigns; ///< as chosen or saved
    bool isCanceled = false;
    bool isWritten = false; ///< if false, this is a preview and the counts are predictions

    qint64 added = 0;
    qint64 changed = 0;    ///< existing entries that a row updates or is paired with
    qint64 duplicates = 0; ///< entries that were skipped because they already exist
    qint64 deleted = 0;    ///< entries that were skipped because the user has deleted them
    qint64 invalid = 0;
    qint64 newlyLeftOut = 0;     ///< rows that the import remembers as left out
    qint64 labeled = 0;          ///< added entries that get the label that their payee had last time
    qint64 restoredTrackers = 0; ///< definitions from an export that the account lacked in whole or in part
    QList<SkippedRow> invalidRows;
    QList<SkippedRow> skippedRows; ///< the skipped rows that are not invalid
    QList<EntryFields> preview;    ///< the first few entries that are added, changed or left out
    QList<PreviewRow> previewRows; ///< for each entry of `preview`; empty for an export
    QStringList labels;            ///< the usual labels of the destinations
    QList<RecordChange> changes;   ///< for undo; stops growing once it exceeds UndoHistory::maxChanges
    std::optional<Error> error;    ///< the error that stopped the import; earlier entries remain imported
    std::shared_ptr<const ImportSource> source;
    /// The oldest and the newest written entry for each tracker. Requires ImportRequest::collectsChanges.
    QHash<RecordId, EntryFields> oldestEntries;
    QHash<RecordId, EntryFields> newestEntries;

    qint64 importedCount() const { return added + changed + restoredTrackers; }
    /// Counts and lists \p row.
    void skip(SkippedRow row);
    /// Counts and lists the row in \p line as skipped for \p reason, with the time and the value of \p entry.
    void skip(qint64 line, SkippedRow::Reason reason, const EntryFields &entry);
    /// Counts \p entry as added or changed, and appends it to the preview.
    void accept(const EntryFields &entry, bool isChange);
    /// Updates `oldestEntries` and `newestEntries` with \p entry.
    void extendTimeSpan(const EntryFields &entry);
    /// Sets `question`, unless an earlier question is open.
    void ask(const ImportQuestion &next);
};

/// Returns the date, the values and the text of \p entry as one line, in the default locale.
QString entrySummary(const Tracker &tracker, const EntryFields &entry);

/// Returns the error for a file that cannot be imported. \p message consists of translated sentences.
Error importFileError(const QString &message);

} // namespace daybook
