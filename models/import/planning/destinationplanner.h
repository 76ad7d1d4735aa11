#pragma once

#include "models/import/profile/profilereader.h"
#include "models/tracker/trackerlist.h"

namespace daybook {

/// The tracker that receives a series.
struct SeriesDestination
{
    /// Describes how the values of a SeriesField are stored.
    struct Target
    {
        QString key = {};  ///< empty if the series has no such values
        QString unit = {}; ///< the Quantity::unit of the values
        int sign = 1;
        bool isNew = false;
        bool isReplacedReading = false; ///< the values belong in EntryFields::replacedReadings
    };

    QString name; ///< see ImportSeries::name
    RecordId trackerId = {};
    QList<Target> fields = {};
    bool isGuessed = false; ///< neither the user nor the name of the series has selected the tracker
};

/// Chooses an existing or a new tracker for each series of a file, and adds the fields that it lacks. See
/// "Destinations" in import.md.
class DestinationPlanner
{
    Q_DECLARE_TR_FUNCTIONS(DestinationPlanner)

public:
    /// The references must outlive the planner. Devices that pass the same \p seed create the same trackers.
    DestinationPlanner(const TrackerList &trackers, const ImportOptions &options, QByteArray seed,
                       ImportReport &report);

    /// Plans \p series, which must have entries, or adds a question to the report. \p earlierIds are the
    /// trackers that have received files with the same header. \p columnTracker is the FieldChoice::tracker
    /// of its first value.
    SeriesDestination plan(const SourceSeries &series, const ImportProfile &profile,
                           const QString &columnTracker, const QList<RecordId> &earlierIds);
    /// Returns the tracker \p id with the planned changes.
    Tracker tracker(const RecordId &id) const;

private:
    /// A field of a series, as a new tracker would define it.
    struct SourceField
    {
        qsizetype index; ///< in SourceSeries::fields
        TrackerField definition;
        const SeriesField *values;
        bool isGeneric;
    };
    using SourceFields = QList<SourceField>;

    SourceFields describe(const SourceSeries &series, const ImportProfile &profile,
                          const QString &name) const;
    Tracker resolve(const QString &name) const;
    Tracker successorOf(const Tracker &merged) const;
    bool fits(const SourceFields &fields, const Tracker &candidate, bool acceptsAnyField) const;
    std::optional<Tracker> suggest(const SourceSeries &series, const SourceFields &fields,
                                   const QList<RecordId> &earlierIds, SeriesDestination &destination);
    QString unusedName(const QString &name, const SourceFields &fields) const;
    QList<qsizetype> matchFields(const SourceFields &fields, const Tracker &tracker) const;
    bool assign(const SourceFields &fields, Tracker tracker, SeriesDestination &destination);
    Tracker define(const SourceFields &fields, const QString &name, Instant time) const;
    bool isDefined(const Tracker &candidate) const;
    void checkUnits(const SourceFields &fields, const SeriesDestination &destination, bool isEarlier);

    const TrackerList &m_trackers;
    const ImportOptions &m_options;
    QByteArray m_seed;
    ImportReport &m_report;
    QMap<RecordId, Tracker> m_planned;
    QHash<QString, RecordId> m_plannedIds; ///< by folded title
    QHash<RecordId, QString>
        m_primaryNames;                   ///< the field of the file that fills the primary field, by tracker
    QHash<QString, QString> m_firstUnits; ///< by the name of the series
    QString m_soleName;                   ///< the series that ImportOptions::tracker has received
};

} // namespace daybook
