#pragma once

#include "models/io/csv/roledetector.h"
#include "models/io/csv/trackerplanner.h"
#include "models/io/importedentry.h"

#include <DaybookSync/Result>

#include <list>
#include <memory>

namespace daybook {

/// The state of the account and the device on which the result of a CsvImport depends.
struct ImportContext
{
    TrackerList trackers = {};
    QDate today = QDate::currentDate();
    /// Returns true if a recent entry of the given category has a negative value. Can be null.
    std::function<bool(const QString &)> hasNegativeValues = {};
    /// Returns the options that were saved for files with the given CsvImport::signature(). Can be null.
    std::function<std::optional<ImportOptions>(const QByteArray &)> savedOptions = {};
};

/// Converts a CSV file to entries and tracker definitions without accessing the database. See import.md.
///
/// The whole file is analyzed in memory before the first entry is available, so an open question never leaves
/// a partial import. An instance can be used in any one thread.
class CsvImport
{
    Q_DECLARE_TR_FUNCTIONS(CsvImport)

public:
    /// \p report receives the format, the tables, the series, the skipped rows, the notices, and any question
    /// or error.
    CsvImport(ImportOptions options, ImportContext context, ImportReport &report);
    Q_DISABLE_COPY_MOVE(CsvImport)

    /// Analyzes \p bytes. Returns false after an error, a question or cancellation. Call it only once.
    bool parse(const QByteArray &bytes, const Progress &progress);

    qsizetype entryCount() const { return m_builder.entries().size(); }
    std::variant<ImportedEntry, SkippedRow> entry(qsizetype index) const; ///< in the order of the file
    QSet<RecordId> derivedIds() const;
    /// Returns the changes that the trackers need before they receive entries, by category.
    QHash<QString, RecordChange> trackerChanges() const { return m_planner.changes(); }
    /// Returns the names of the optional entry fields for which the file has no column.
    QStringList absentFields() const;

    /// Returns a hash of the header rows, or an empty array if the file has no header.
    const QByteArray &signature() const { return m_signature; }
    /// Returns the options including the saved ones. Save them for the next file with this signature().
    ImportOptions options() const;

private:
    bool readLayout(const QByteArray &bytes);
    bool applySavedOptions(const QByteArray &bytes);
    void mapTables();
    void completeFormat();
    void checkSigns();
    void checkPlausibility();
    Result<EntryFields> valuesOf(qsizetype index) const;
    bool fail(const QString &message);

    ImportOptions m_options;
    const ImportContext m_context;
    ImportReport &m_report;
    CsvFormat m_savedFormat; ///< applies only if the file is ambiguous
    /// The saved and the new choices of trackers. They are saved again even if ImportOptions::tracker
    /// overrides them.
    QMap<QString, QString> m_allTrackers;
    QByteArray m_signature;
    std::unique_ptr<CsvDocument> m_document;
    CsvLayout m_layout;
    QList<MappedTable> m_tables;
    std::list<SourceTable> m_sources; ///< the entries point into the elements
    SeriesBuilder m_builder;
    TrackerPlanner m_planner;
    QList<SeriesTarget> m_targets;
};

} // namespace daybook
