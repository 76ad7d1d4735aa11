#pragma once

#include <QDate>
#include <QLocale>

#include <chrono>
#include <optional>

namespace daybook {

/// A date, a time of day, or a date followed by a time, as the user has typed it.
struct TypedDateTime
{
    QDate date = {}; ///< null if the text has no date
    QTime time = {}; ///< null if the text has no time
    std::optional<std::chrono::minutes> utcOffset = {};

    bool operator==(const TypedDateTime &) const = default;

    /// Parses the formats that Daybook displays in \p locale, ISO 8601 dates, and 12-hour and 24-hour times.
    ///
    /// Ignores case, and treats all kinds of spaces alike. A two-digit year is between 1969 and 2068. A date
    /// without a year, "Today" and "Yesterday" refer to \p today. Returns no value if any part of \p text is
    /// invalid; unlike the import, this function never tries the conventions of other regions.
    static std::optional<TypedDateTime> parse(const QString &text, const QLocale &locale, QDate today = {});
};

} // namespace daybook
