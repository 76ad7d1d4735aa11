#pragma once

#include "models/io/csv/sourcetable.h"
#include "models/tracker/trackerlist.h"

#include <QCoreApplication>

namespace daybook {

/// One value of the entries in a SourceSeries.
struct SeriesField
{
    qsizetype measurement = 0; ///< the index in SourceTable::measurements
    TrackerField definition;   ///< the key is empty unless the measurement has a standard key
    bool isGeneric = false;    ///< the name, such as `Value` or `Amount`, could describe any tracker
    qint64 valueCount = 0;

    /// Returns true if \p field has the name or the meaning of this field. Ignores the units.
    bool hasNameOf(const TrackerField &field) const;
    /// Returns the Quantity::unit that this field's values have in \p field, or no value if it cannot convert
    /// them.
    /// Values without a unit are in its display unit.
    std::optional<QString> unitIn(const TrackerField &field) const;
    /// Returns true if this field's values are in the stored unit or the display unit of \p field.
    bool hasUnitOf(const TrackerField &field) const;
};

/// Entries of a file that have the same fields and units.
struct SourceSeries
{
    const SourceTable *table = nullptr;
    QString name = {};          ///< unique in the file
    QString trackerName = {};   ///< the suggestion; empty for entries without a tracker
    bool isNamedByFile = false; ///< a Tracker column has provided the name
    TrackerKind kind = TrackerKind::Measurement;
    QList<SeriesField> fields = {}; ///< every entry has a value for the first field
    qint64 entryCount = 0;
    quint64 checksum = 0; ///< of the ids of the entries
    // These members describe the values of the first field.
    qint64 negativeCount = 0;
    bool canBeMeter = false;
    bool canBeHours = false;
};

/// The part of a row that becomes one entry.
struct SourceEntry
{
    const SourceRow *row = nullptr;
    qsizetype series = 0;
    RecordId derivedId;
};

/// Divides the rows of a file into entries, and the entries into series. See import.md for the rules.
class SeriesBuilder
{
    Q_DECLARE_TR_FUNCTIONS(SeriesBuilder)

public:
    /// Measurements that share a tracker in \p trackers stay together, so that later imports match earlier
    /// ones.
    explicit SeriesBuilder(const TrackerList &trackers) : m_trackers(trackers) {}

    /// Adds the rows of \p table, which must outlive the results.
    void add(const SourceTable &table);

    const QList<SourceSeries> &series() const { return m_series; }
    const QList<SourceEntry> &entries() const { return m_entries; }

private:
    QList<QList<qsizetype>> groupMeasurements(const SourceTable &table) const;
    qsizetype addSeries(const SourceTable &table, const SourceRow &row, const QList<qsizetype> &measurements,
                        bool isFirstGroup);
    RecordId deriveId(const SourceRow &row, const SourceSeries &series);

    const TrackerList &m_trackers;
    QList<SourceSeries> m_series;
    QSet<QString> m_seriesNames; ///< folded
    QList<SourceEntry> m_entries;
    QHash<RecordId, int> m_occurrences; ///< the number of equal entries, by the id of the first
};

/// Returns the active tracker whose primary field has the name and the unit of \p field. Returns no value if
/// there are several.
std::optional<Tracker> findTrackerForField(const TrackerList &trackers, const SeriesField &field);

} // namespace daybook
