#pragma once

#include "models/import/identity/roledetector.h"
#include "models/import/read/importsource.h"
#include "models/import/suggest/importcontext.h"

namespace daybook {

class ColumnReview;

/// The tracker that a series of a profile is mapped to.
struct MappedTracker
{
    /// Without an id, it is a template, or has only the name of a new tracker.
    Tracker tracker;
    bool isChosen = false;  ///< by the user, for this import
    bool isGuessed = false; ///< neither the user nor the name of the series has selected it
};

/// The complete profile of one table, and the destinations of its series.
struct TableMapping
{
    enum class Origin { Suggested, Shipped, Confirmed, Given };

    ImportProfile profile = {};
    Origin origin = Origin::Suggested;
    /// False if `profile` means the same as the shipped, confirmed or given profile that it comes from.
    bool isChanged = true;
    bool hasDoubtfulSigns = false;    ///< most amounts contradict the confirmed sign of spending
    bool isCorrected = false;         ///< the user has chosen a role or the source of a field
    QList<RowFilter> ownFilters = {}; ///< the filters of `profile` that are not specific to this file
    QMap<QString, MappedTracker> trackers =
        {};                               ///< by ColumnRule::series; other series are found by their name
    QMap<int, ColumnChoice> choices = {}; ///< by column
    std::optional<ImportQuestion> question = {};
    bool isUsable = true; ///< false if the table has no dates, or no values for its destination
    QString variant = {}; ///< see ConfirmedProfile::variant
    QStringList notices = {};
    bool hasTrackerPerName = false; ///< see applyNameColumn()
};

/// Chooses the profile and the destinations for one table, and applies the user's corrections. See
/// "Profiles" and "Destinations" in import.md.
class TableMapper
{
    Q_DECLARE_TR_FUNCTIONS(TableMapper)

public:
    /// The arguments must outlive the mapper. \p index is the position of the table in \p source.
    TableMapper(const ImportSource &source, int index, const ImportOptions &options,
                const ImportContext &context);

    /// Sets the roles and the numbers per cell in \p described. Returns no value if the table needs a profile
    /// but has none. Call it only once.
    std::optional<TableMapping> map(ImportTable &described);

private:
    using Origin = TableMapping::Origin;

    void collectChoices();
    bool hasTwin() const;
    QString variant() const;
    bool bindBest(const QList<ImportProfile> &profiles);
    bool bindConfirmed();
    std::optional<ImportProfile> withDestinations(const ConfirmedProfile &confirmed) const;
    QString chosenNameOf(const ColumnRule &rule) const;
    Tracker chosenTracker() const;
    QString durationName() const;
    void applyStatedUnits(ImportProfile &profile) const;
    void reviewSavedUnits();
    void reviewSavedSigns();
    void arrangeSeries();
    void chooseTracker(const QString &series);

    void updatePlaceholder();
    std::optional<MappedTracker> guessTracker(const QString &series);
    void applyCorrections();
    void applyFieldChoice(const FieldChoice &choice);
    void applyChosenSigns(bool invertsSigns);
    void mapChosenSides();
    void applyWordsOfRatings();
    QList<int> correctedColumns() const;
    void askAboutColumns(const ImportTable &described, const ColumnReview &review);
    void completeForFile();
    void addNotices(const ImportTable &described);
    void ask(const std::optional<ImportQuestion> &question);

    const ImportSource &m_source;
    const Table &m_table;
    const int m_index;
    const ImportOptions &m_options;
    const ImportContext &m_context;
    QList<ColumnSummary> m_columns;
    QList<FieldChoice> m_fieldChoices;
    QMap<int, RoleDoubt> m_doubts;              ///< by column
    QMap<QString, QString> m_chosenNames;       ///< of trackers, by series
    QMap<QString, QStringList> m_openFieldKeys; ///< the fields without a clear source, by series
    bool m_isDatedByWaking = false;
    TableMapping m_result;
    ImportProfile &m_profile = m_result.profile;
};

/// Returns the tracker that has the title or the id \p name, or the tracker into which that was merged.
std::optional<Tracker> findDestination(const TrackerList &trackers, const QString &name);

/// Returns the answer that moves \p series from \p tracker to a new tracker with a similar name.
ImportAnswer newTrackerAnswer(const TrackerList &trackers, const QString &series, const Tracker &tracker);

} // namespace daybook
