#pragma once

#include "sync/core/offsetdatetime.h"

#include <array>
#include <optional>

namespace daybook {

/// The order of day, month and year where all are numbers. Four digits in front are always the year.
enum class DateOrder { DayFirst, MonthFirst, YearFirst };

/// A date as other programs write it, in numbers or with the name of its month (in English or the person's
/// language); the time of day and the offset where they are there.
class ParsedDateTime
{
public:
    static std::optional<ParsedDateTime> parse(const QString &cell);
    /// Whether it is a date such as `20260403`, which could be a number as well.
    static bool isCompactDate(const QString &cell);
    /// Only the time of day, out of a column of its own.
    static std::optional<ParsedDateTime> parseTimeOfDay(const QString &cell);

    bool hasTimeOfDay() const { return m_timeOfDay.isValid(); }
    /// Also where no time of day was written.
    bool isMidnight() const { return m_timeOfDay.isNull() || m_timeOfDay == QTime(0, 0); }
    void setTimeOfDay(const ParsedDateTime &other);

    /// Nothing where there is no such day by this rule.
    std::optional<QDate> date(DateOrder order) const;
    /// The beginning of the day where no time of day was written, the clocks here where no offset was.
    /// Of the two times there are when clocks are put back, the one that follows \p before, if one does.
    /// InvalidTime where there is no such time.
    Result<OffsetDateTime> toOffsetDateTime(DateOrder order, std::optional<Instant> previous = {}) const;

private:
    struct Part
    {
        int number = 0;
        qsizetype digits = 0; ///< none where it is the name of a month
    };
    std::array<Part, 3> m_parts;
    bool m_isDotSeparated = false; ///< as in 03.04.2026
    QTime m_timeOfDay;
    std::optional<std::chrono::minutes> m_offset;
};

} // namespace daybook
