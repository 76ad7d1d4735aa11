#pragma once

#include "sync/core/offsetdatetime.h"

#include <array>
#include <optional>

namespace daybook {

/// The order of the components of a numeric date. A leading four-digit number is always the year.
enum class DateOrder { DayFirst, MonthFirst, YearFirst };

/// A date from an imported file, with an optional time of day and UTC offset.
///
/// The month may be a number or a name in English or the user's language. The order of the components is
/// applied only on conversion, so one parse result can be tested against each DateOrder.
class ParsedDateTime
{
public:
    static std::optional<ParsedDateTime> parse(const QString &cell);
    /// Returns true if \p cell is a date without separators, such as `20260403`, which is also a valid
    /// number.
    static bool isCompactDate(const QString &cell);
    /// Parses a cell that contains only a time of day and an optional UTC offset.
    static std::optional<ParsedDateTime> parseTimeOfDay(const QString &cell);

    bool hasTimeOfDay() const { return m_timeOfDay.isValid(); }
    /// Returns true if the time of day is 00:00 or absent.
    bool isMidnight() const { return m_timeOfDay.isNull() || m_timeOfDay == QTime(0, 0); }
    /// Copies the time of day and the UTC offset from \p other.
    void setTimeOfDay(const ParsedDateTime &other);

    /// Returns the date, or no value if the components are not a valid date in \p order.
    std::optional<QDate> date(DateOrder order) const;
    /// Converts to a point in time. The defaults are the start of the day and the system time zone.
    ///
    /// In a daylight saving time overlap, returns the later time if only that time follows \p previous. Fails
    /// with InvalidTime if the time does not exist.
    Result<OffsetDateTime> toOffsetDateTime(DateOrder order, std::optional<Instant> previous = {}) const;

private:
    struct Part
    {
        int number = 0;
        qsizetype digits = 0; ///< 0 for a month name
    };
    std::array<Part, 3> m_parts;
    bool m_isDotSeparated = false; ///< as in 03.04.2026
    QTime m_timeOfDay;
    std::optional<std::chrono::minutes> m_offset;
};

} // namespace daybook
