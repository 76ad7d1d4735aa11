#pragma once

#include "models/import/planning/destinationplanner.h"
#include "models/import/readers/importsource.h"

#include <DaybookSync/Progress>

namespace daybook {

/// A profile that the user has confirmed for a header and its destinations.
struct ConfirmedProfile
{
    QString signature; ///< see Table::signature()
    /// Distinguishes tables with one header, by their account or their name. A profile for another variant is
    /// only a suggestion.
    QString variant;
    QList<RecordId> trackerIds; ///< in ascending order
    ImportProfile profile;

    bool operator==(const ConfirmedProfile &) const = default;
};

/// The state of the account and the device on which an ImportPlan depends.
struct ImportContext
{
    TrackerList trackers = {};
    QList<ImportProfile> givenProfiles = {};        ///< if not empty, no other profile applies
    QList<ConfirmedProfile> confirmedProfiles = {}; ///< newest first
    QList<ImportProfile> shippedProfiles = {};
    QByteArray fingerprint = {}; ///< of the file
    QDate today = QDate::currentDate();
    /// Returns the sign of most recent values of the given tracker, or 0. Can be null.
    std::function<int(const Tracker &)> usualSign = {};
    /// Returns the units of the stored values of the given tracker and field key. Can be null.
    std::function<QStringList(const RecordId &, const QString &)> storedUnits = {};
};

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
    const ImportOptions &options() const { return m_options; }
    /// Returns the destinations, with the changes that they need before they receive entries.
    const QHash<RecordId, Tracker> &trackers() const { return m_trackers; }
    const Tracker &tracker(const RecordId &id) const
    {
        return *m_trackers.constFind(id);
    } ///< one of trackers()
    /// Returns \p entry as a draft for checkEntry(). \p content comes from the reader of \p part.
    EntryFields draftOf(const Part &part, const RowEntry &entry, const RowContent &content) const;
    /// Returns the profiles that the account lacks. Save them once the user has confirmed the import.
    const QList<ConfirmedProfile> &profilesToSave() const { return m_profilesToSave; }

private:
    enum class Origin { Suggested, Shipped, Confirmed, Given };
    struct Choice
    {
        ImportProfile profile;
        Origin origin = Origin::Suggested;
        bool isChanged = true;
        QMap<ColumnIndex, FieldChoice> fields = {};
        QList<RecordId> confirmedTrackerIds = {};
    };

    Result<void> checkTableNames() const;
    bool hasTwin(const Table &table) const;
    QString variantOf(const Table &table) const;
    Choice chooseBase(const Table &table) const;
    std::optional<Choice> chooseProfile(int index);
    void reviewSavedUnits(int index, const ImportOptions &options, Choice &choice);
    void planTable(Part &part, const Choice &choice);
    void checkSign(const SourceSeries &series, const ImportProfile &profile, bool isConfirmed,
                   SeriesDestination &destination);
    ImportSeries describe(const Part &part, qsizetype series) const;

    const ImportOptions m_options;
    const ImportContext m_context;
    ImportReport &m_report;
    const ImportSource &m_source;
    DestinationPlanner m_planner;
    std::vector<Part> m_parts;
    QHash<RecordId, Tracker> m_trackers;
    QList<ImportProfile> m_profiles;
    QList<ConfirmedProfile> m_profilesToSave;
    QList<ImportQuestion> m_unusableTables;
};

} // namespace daybook
