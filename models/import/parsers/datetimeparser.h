#pragma once

#include <DaybookSync/Clock>

#include <QDate>
#include <QTimeZone>

#include <array>
#include <optional>

namespace daybook {

/// The order of the components of a numeric date. A leading four-digit number is always the year.
enum class DateOrder { DayFirst, MonthFirst, YearFirst };
inline constexpr std::array allDateOrders = {DateOrder::DayFirst, DateOrder::MonthFirst,
                                             DateOrder::YearFirst};

/// A date, a time of day or both, as written in an imported file.
///
/// The order of the date's components is applied only by date(), so one result can be tested against each
/// DateOrder.
struct ParsedDateTime
{
    /// A component of the date.
    struct Part
    {
        int number = 0;
        qsizetype digits = 0; ///< 0 for a month name
    };

    std::array<Part, 3> parts = {};
    bool hasDate = false;
    bool isDotSeparated = false;                ///< as in 03.04.2026
    std::optional<Milliseconds> timeOfDay = {}; ///< from 0 to 24 hours
    std::optional<std::chrono::minutes> utcOffset = {};
    QStringView ambiguousZone = {}; ///< see ambiguousZoneName()

    /// Parses \p text. Months can have names in most languages, and names of weekdays are ignored.
    ///
    /// A month without a day means its first day, and a range of times means its start.
    static std::optional<ParsedDateTime> parse(QStringView text);
    /// Parses seconds, milliseconds, microseconds or nanoseconds since 1970. Only the years 2001 to 2099 are
    /// accepted, so the number of digits determines the unit.
    static std::optional<ParsedDateTime> parseEpoch(QStringView text);
    /// Parses the number of days since December 30, 1899, which is a spreadsheet's date without its format. A
    /// fraction is the time of day. Only the years 1954 to 2099 are accepted.
    static std::optional<ParsedDateTime> parseDayNumber(QStringView text);
    /// Parses a date such as `260213`. A spreadsheet can have removed a leading zero.
    static std::optional<ParsedDateTime> parseSixDigits(QStringView text);
    /// Parses a time of day that is also a number: `7.45`, `0745`, `074500`, or the hour alone.
    static std::optional<ParsedDateTime> parseNumericTime(QStringView text);
    /// Parses a spreadsheet's time of day, such as 0.75 for 18:00.
    static std::optional<ParsedDateTime> parseDayFraction(QStringView text);

    /// Returns the date, or a null date if the components are invalid in \p order.
    QDate date(DateOrder order) const;
    /// Returns true if the date is valid in any order.
    bool hasValidDate() const;
};

/// Returns true if \p text is a valid date in any order, with or without a time of day.
bool isDateText(QStringView text);

/// Parses a UTC offset or the abbreviation of one, such as `+01:00`, `GMT-5`, `Z` or `CEST`.
std::optional<std::chrono::minutes> parseUtcOffset(QStringView text);

/// Returns a static copy of \p text if it is an abbreviation such as `CST`, which several zones use.
QStringView ambiguousZoneName(QStringView text);
/// Returns the IANA names of the zones that use the ambiguous \p abbreviation.
QStringList zonesAbbreviatedAs(QStringView abbreviation);

/// Returns the zone for an IANA name such as `Europe/Berlin`, or for text that parseUtcOffset() accepts.
/// Otherwise, the result is invalid.
QTimeZone parseTimeZoneName(QStringView text);
/// Returns true if \p text names UTC only to exclude it, as in `Time (not UTC)`.
bool deniesUtc(const QString &text);

} // namespace daybook
