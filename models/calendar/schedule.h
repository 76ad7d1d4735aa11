#pragma once

#include <QDate>
#include <QLocale>

#include <optional>

namespace daybook {

/// The days on which a habit, a reminder or a recurring entry is due.
struct Schedule
{
    static constexpr int everyDay = 0x7f;
    static constexpr int maxInterval = 99;

    int weekdays = everyDay; ///< bit 0 is Monday, and bit 6 is Sunday; at least one bit is set
    /// From 1 to 31 for a monthly schedule, which ignores `weekdays`, and otherwise 0. See dayInMonth().
    int dayOfMonth = 0;
    int interval = 1; ///< in weeks from Monday to Sunday, or in months

    bool isMonthly() const { return dayOfMonth > 0; }
    bool hasWeekday(int dayOfWeek) const { return (weekdays >> (dayOfWeek - Qt::Monday) & 1) != 0; }

    /// Returns true if \p day is scheduled. The `interval` counts from the first scheduled day on or after
    /// \p start, and is ignored if \p start is null.
    bool includes(QDate day, QDate start = {}) const;
    /// Returns the first day on or after \p day for which includes() is true.
    QDate next(QDate day, QDate start = {}) const;

    /// Returns `daily`, weekdays such as `mon,thu`, or a day of the month such as `31`, as used in records
    /// and on the command line. An interval follows after a slash, as in `fri/2`.
    QString toString() const;
    /// Parses the result of toString(). Also accepts longer English names of weekdays, in any case.
    static std::optional<Schedule> fromString(const QString &text);

    bool operator==(const Schedule &) const = default;
};

/// Returns the day \p dayOfMonth in the month of \p month, or the last day if the month is shorter.
QDate dayInMonth(QDate month, int dayOfMonth);

/// Returns a text such as `Mon, Wed, Fri` or `Every 3 months on day 31`.
QString scheduleText(const Schedule &schedule, const QLocale &locale = {});

} // namespace daybook
