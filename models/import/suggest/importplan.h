#pragma once

#include "models/import/read/importsource.h"
#include "models/import/suggest/destinationplanner.h"

#include <DaybookSync/Progress>

namespace daybook {

/// Converts the tables of a file to entries and trackers without accessing the database. See import.md.
///
/// All tables are analyzed before the first entry is available, so an open question never leaves a partial
/// import. An instance can be used in any one thread.
class ImportPlan
{
    Q_DECLARE_TR_FUNCTIONS(ImportPlan)

public:
    /// One selected table.
    struct Part
    {
        TableMapping mapping;
        std::unique_ptr<ProfileReader> reader;
        QList<SeriesDestination> destinations = {}; ///< for each of ProfileReader::series()
    };

    /// \p report must have its source. It receives the description of the plan, and any question.
    ImportPlan(ImportOptions options, ImportContext context, ImportReport &report);
    Q_DISABLE_COPY_MOVE(ImportPlan)

    /// Fails with Canceled, or with an importFileError() if an option or a given profile does not suit the
    /// file. The other functions require that it has succeeded without a question. Call it only once.
    Result<void> build(const Progress &progress);

    const std::vector<Part> &parts() const { return m_parts; }
    /// Reads the tables of ImportSource::inVersion3, if the file has any. The parts have no destinations.
    Result<std::vector<Part>> version3Parts(const Progress &progress) const;
    /// Returns the trackers that have received a table with the header of \p table.
    QList<RecordId> earlierDestinationsOf(const Table &table) const;
    const ImportSource &source() const { return m_source; }
    const ImportOptions &options() const { return m_options; }
    /// Returns the destinations, with the changes that they need before they receive entries.
    const QHash<RecordId, Tracker> &trackers() const { return m_trackers; }
    const Tracker &tracker(const RecordId &id) const
    {
        return *m_trackers.constFind(id);
    } ///< one of trackers()
    /// Returns \p entry as a draft for checkEntry(). \p content comes from the reader of \p part.
    EntryFields draftOf(const Part &part, const RowEntry &entry, const RowContent &content) const;
    /// Updates the ImportField::effect of each amount in the report, so that it omits \p entries.
    void excludeFromEffects(const QMultiHash<const SeriesDestination *, const RowEntry *> &entries) const;
    /// Returns the profiles that the account lacks. Save them once the user has confirmed the import.
    const QList<ConfirmedProfile> &profilesToSave() const { return m_profilesToSave; }

private:
    Result<void> checkTableNames() const;
    std::optional<TableMapping> mapTable(int index);
    void askForTables(const QStringList &unselected);
    void planTable(Part &part);
    bool hasReceived(const Tracker &tracker, const ConfirmedProfile &profile) const;
    void checkSign(const SourceSeries &series, const TableMapping &mapping, bool isConfirmed,
                   SeriesDestination &destination);
    void describeMapping(const TableMapping &mapping, int table);
    ImportSeries describe(const Part &part, qsizetype series,
                          const QList<const RowEntry *> &excluded = {}) const;

    const ImportOptions m_options;
    const ImportContext m_context;
    ImportReport &m_report;
    const ImportSource &m_source;
    DestinationPlanner m_planner;
    std::vector<Part> m_parts;
    QHash<RecordId, Tracker> m_trackers;
    QList<ImportProfile> m_profiles;
    QList<ConfirmedProfile> m_profilesToSave;
    QList<TableMapping> m_unusableTables; ///< each has a question
};

} // namespace daybook
