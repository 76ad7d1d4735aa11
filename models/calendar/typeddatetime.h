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
    /// Parses the forms that mean the same in every locale, for the command line. Sets no UTC offset.
    ///
    /// A date is `2026-05-01`, or an English phrase that refers to \p today: `yesterday`, `today`,
    /// `tomorrow`, `monday` or `mon` for the latest one, `last monday`, `next monday` or `3 days ago`. A time
    /// is `7:30` or `7:30:15`, and follows a date after a space or the `T` of ISO 8601.
    static std::optional<TypedDateTime> parsePortable(const QString &text, QDate today);
};

} // namespace daybook
