#pragma once

#include "models/entry/importedid.h"
#include "models/import/apply/profilereader.h"
#include "models/import/suggest/tablemapper.h"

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
    /// If not empty, replaces the scope of the tracker. New rows get the first, and known rows can have any.
    QList<IdScope> idScopes = {};
};

/// Creates the trackers and the fields that the series of a file need, and checks that each field suits its
/// values. See "Destinations" in import.md.
class DestinationPlanner
{
    Q_DECLARE_TR_FUNCTIONS(DestinationPlanner)

public:
    /// The references must outlive the planner. Devices with the same ImportContext::fingerprint create the
    /// same trackers.
    DestinationPlanner(const ImportContext &context, const ImportOptions &options, ImportReport &report);

    /// Plans \p series of the table \p index, which must have entries, or adds a question to the report.
    SeriesDestination plan(const SourceSeries &series, const TableMapping &mapping, int index);
    /// Returns the tracker \p id with the planned changes.
    Tracker tracker(const RecordId &id) const;

private:
    /// A field of a series, as a new tracker would define it.
    struct SourceField
    {
        qsizetype index; ///< in SourceSeries::fields
        TrackerField definition;
        const SeriesField *values;
        const ColumnRule *rule;
        ColumnIndex column;
        ColumnChoice choice;
        bool isMoney = false;
    };
    using SourceFields = QList<SourceField>;

    static SourceFields describe(const SourceSeries &series, const TableMapping &mapping, int index);
    Tracker chooseTracker(const SourceSeries &series, const SourceFields &fields, const MappedTracker &mapped,
                          const QString &name);
    Tracker trackerForName(const SourceSeries &series, const SourceFields &fields, const Tracker &mapped,
                           SeriesDestination &destination);
    Tracker resolve(const QString &name) const;
    bool isDefined(const Tracker &candidate) const;
    bool fits(const SourceFields &fields, const Tracker &candidate) const;
    Tracker trackerNamed(const QString &name, const SourceFields &fields) const;
    static QList<qsizetype> matchFields(const SourceFields &fields, const Tracker &tracker);
    Tracker define(const SourceFields &fields, Tracker tracker, Instant time);
    TrackerField newField(const SourceField &source);
    QString chosenCurrency();
    void completeCurrencies(Tracker &tracker, bool isNew);
    void adapt(Tracker &tracker, TrackerField &field, const SourceField &source);
    bool assign(const SourceFields &fields, Tracker tracker, SeriesDestination &destination);
    void askForUnit(const SourceField &source, const Tracker &tracker, const TrackerField &field,
                    const QString &series);
    void checkUnit(const SourceField &source, const SeriesDestination &destination, bool isConfirmed);
    void askForKind(const SourceField &source, const SeriesDestination &destination);
    void checkKind(const SourceField &source, const SeriesDestination &destination);

    const ImportContext &m_context;
    const TrackerList &m_trackers;
    const ImportOptions &m_options;
    ImportReport &m_report;
    QMap<RecordId, Tracker> m_planned;
    QHash<QString, RecordId> m_plannedIds; ///< by folded title
    QHash<QString, QString> m_firstUnits;  ///< by the name of the series
    QString m_soleName;                    ///< the series that ImportOptions::tracker has received
    RecordId m_scopeId;                    ///< see trackerForName()
};

} // namespace daybook
