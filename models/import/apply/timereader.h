#pragma once

#include "models/calendar/timeresolver.h"
#include "models/import/apply/importprofile.h"
#include "models/import/read/csvreader.h"

#include <map>

namespace daybook {

/// The time of a row.
struct RowTime
{
    OffsetDateTime recordedAt;
    std::chrono::minutes writtenOffset; ///< the instant plus this offset is the clock time in the file
    bool isOffsetWritten = false;
    /// Set if the clock time occurs twice on that day. `recordedAt` is then the earlier time.
    std::optional<OffsetDateTime> laterTime = {};
    bool hasTimeOfDay = true; ///< if false, only the date of `recordedAt` is meaningful
};

/// Reads the times of one group of columns, in the order of the rows. See "Times" in import.md.
class TimeReader
{
public:
    /// \p profile must outlive the reader.
    TimeReader(const ImportProfile &profile, const QString &group);

    /// Returns no value if the time is missing or invalid.
    std::optional<RowTime> read(const CsvRow &row);
    int dateColumn() const { return m_date >= 0 ? m_date : m_year; }
    /// Returns the column that has made the last read() fail.
    int invalidColumn() const
    {
        if (m_lastDate.isValid() && m_timeOfDay >= 0)
            return m_timeOfDay;
        return dateColumn();
    }
    /// Returns true if \p other reads the date and the time of day from the same columns, in the same way.
    bool hasSameColumns(const TimeReader &other) const
    {
        return dateColumn() == other.dateColumn() && m_timeOfDay == other.m_timeOfDay &&
               m_profile.hasDayFractions == other.m_profile.hasDayFractions;
    }
    bool hasPassedMidnight() const { return m_hasPassedMidnight; }
    bool hasConvertedUtc() const { return m_hasConvertedUtc; }
    /// Returns an ambiguousZoneName() in the rows that neither the profile nor the local zone explains.
    QStringView unclearZone() const { return m_unclearZone; }

private:
    QStringView cell(const CsvRow &row, int column) const;
    std::optional<ParsedDateTime> parse(const CsvRow &row);
    QString yearOf(const CsvRow &row);
    QString composeDate(const CsvRow &row) const;
    std::optional<ParsedDateTime> parseTimeOfDay(const CsvRow &row) const;
    std::optional<ParsedDateTime> addYear(QStringView text);
    bool isPlausibleStep(qint64 days) const;
    TimeResolver *zoneNamed(const QString &name);

    const ImportProfile &m_profile;
    int m_date, m_year, m_month, m_day, m_timeOfDay, m_minute, m_meridiem, m_zone;
    std::optional<Milliseconds> m_groupTime;
    QDate m_lastDate;
    std::optional<Milliseconds> m_lastTimeOfDay; ///< since m_lastDate was written
    bool m_isNextDay = false;                    ///< the rows under m_lastDate have passed midnight
    QString m_lastYear;                          ///< from the column for the year
    QDate m_lastYearless;
    int m_direction = 0; ///< 1 if the dates without a year ascend, and -1 if they descend
    bool m_hasPassedMidnight = false;
    bool m_hasConvertedUtc = false;
    QStringView m_unclearZone;
    QStringView m_checkedZone;
    TimeResolver m_localZone;
    std::map<QString, std::optional<TimeResolver>> m_zones; ///< by name; empty if the name is unknown
};

} // namespace daybook
