#pragma once

#include "models/calendar/calendar.h"

#include <DaybookSync/Result>

namespace daybook {

/// The present, to which relative dates refer.
struct Present
{
    Calendar calendar;  ///< of the account
    OffsetDateTime now; ///< on the clock of the device, like the time of a new entry

    /// Returns the day for which an entry counts that is added now.
    QDate today() const { return calendar.dayOf(now); }
};

/// A day or a span of days on the command line, such as `2026-05-01`, `yesterday` or `last month`.
///
/// Parsing precedes the opening of the account, whose settings define a day and a week. The days are
/// therefore computed later.
class DateArgument
{
public:
    /// Describes the accepted forms in the help of a command.
    static const char *const help;

    DateArgument() = default; ///< an omitted argument, whose days are null

    /// Fails with InvalidArgument.
    static Result<DateArgument> parse(const QString &text);
    /// Works like parse(), but also fails for a span of several days.
    static Result<DateArgument> parseDay(const QString &text);

    bool isNull() const { return m_text.isEmpty(); }
    DateRange days(const Present &present) const;

private:
    QString m_text; ///< in lowercase, with single spaces
};

/// The time of an entry on the command line: a day, a time of day, or both.
class TimeArgument
{
public:
    /// Describes the accepted forms in the help of a command.
    static const char *const help;

    /// Fails with InvalidArgument.
    static Result<TimeArgument> parse(const QString &text);

    /// Fails with InvalidArgument if the local time zone skips the time, or if a time without a day is more
    /// than an hour ahead. Of a repeated local time, returns the first occurrence.
    ///
    /// An omitted day or time is that of \p previous, which also keeps its UTC offset if it is not local.
    Result<EntryTime> resolve(const Present &present, const std::optional<EntryTime> &previous = {}) const;

private:
    QString m_text;
    std::optional<OffsetDateTime> m_exact; ///< set if the text has a UTC offset
    QString m_dayAndTime;                  ///< for TypedDateTime::parsePortable()
    bool m_removesTime = false;            ///< a hyphen follows the day
};

} // namespace daybook
