#pragma once

#include "models/io/csv/roledetector.h"
#include "models/io/timeresolver.h"

#include <map>

namespace daybook {

/// The time of a row as the file states it.
struct WrittenTime
{
    Instant clockTime; ///< see TimeResolver
    bool isDateOnly = false;
    std::optional<std::chrono::minutes> utcOffset = {};
};

/// Reads the times of all rows in a table, and converts them to instants.
class TimeColumnReader
{
public:
    /// \p format must have a date order.
    TimeColumnReader(const MappedTable &mapped, const CsvFormat &format);

    /// Returns the time of the row with \p index in CsvTable::rows, or no value if it is invalid.
    const std::optional<WrittenTime> &writtenTime(qsizetype index) const { return m_times.at(index); }
    /// Returns true if \p row only states the date for the rows below it.
    bool isDateHeading(const CsvRow &row) const;
    bool isNewestFirst() const { return m_isNewestFirst; }
    /// Returns true if resolve() has converted a time from UTC to local time.
    bool hasConvertedUtc() const { return m_hasConvertedUtc; }
    /// Returns true if resolve() has read a time as a clock time in the zone that its row names.
    bool hasUsedZoneColumn() const { return m_hasUsedZoneColumn; }

    /// Returns true if a time has a zone that is ignored; see ParsedDateTime::hasAmbiguousZone.
    bool hasAmbiguousZone() const { return m_hasAmbiguousZone && m_tableZone.isEmpty(); }

    /// Converts \p time, which belongs to \p row. Returns no value if the time does not exist.
    ///
    /// Call this function in the order of the rows. In the hour that repeats when daylight saving time ends,
    /// the result follows the previous time of the same \p series.
    std::optional<OffsetDateTime> resolve(const WrittenTime &time, const CsvRow &row, const QString &series);

private:
    std::optional<WrittenTime> read(const CsvRow &row);
    std::optional<OffsetDateTime> resolveIn(TimeResolver &zone, const WrittenTime &time,
                                            const QString &series);
    TimeResolver *zoneNamed(const QString &name);

    const MappedTable &m_mapped;
    DateOrder m_dateOrder;

    int m_dateColumn;
    int m_timeOfDayColumn;
    int m_zoneColumn;
    int m_meridiemColumn = -1; ///< has AM or PM
    QString m_tableZone;       ///< from the options or the header; takes precedence over the Zone column
    QDate m_lastDate;          ///< applies to rows that have only a time of day
    QList<std::optional<WrittenTime>> m_times;
    bool m_isNewestFirst = false;
    bool m_hasConvertedUtc = false;
    bool m_hasAmbiguousZone = false;
    bool m_hasUsedZoneColumn = false;
    TimeResolver m_localZone;
    std::map<QString, std::optional<TimeResolver>> m_zones; ///< by name; empty if the name is unknown
    QHash<QString, Instant> m_previousTimes;                ///< by series
};

} // namespace daybook
