#pragma once

#include "models/calendar/accountsettings.h"
#include "models/entry/entrytime.h"

#include <QDate>
#include <QTimeZone>

namespace daybook {

enum class PeriodUnit { Day, Week, Month, Year };

/// Returns `day`, `week`, `month` or `year`, as used in records and on the command line.
QString periodUnitName(PeriodUnit unit);
std::optional<PeriodUnit> periodUnitFromName(const QString &name);

/// A range of days that includes both limits. A null limit is unbounded.
struct DateRange
{
    QDate from = {};
    QDate to = {};

    bool isBounded() const { return from.isValid() && to.isValid(); }
    qint64 dayCount() const { return from.daysTo(to) + 1; } ///< of a bounded range
    bool contains(QDate day) const { return (from.isNull() || day >= from) && (to.isNull() || day <= to); }

    bool operator==(const DateRange &) const = default;
};

/// The days that a page or a report covers.
struct Period
{
    DateRange range = {};
    std::optional<PeriodUnit> unit = {}; ///< empty for a custom range, and for all days
    int monthStartDay = 1;               ///< of a month; see Calendar::withMonthStart()
    bool isRolling = false;              ///< true for the result of lastDays()

    /// Returns the \p count days that end with \p lastDay.
    static Period lastDays(int count, QDate lastDay)
    {
        return {{lastDay.addDays(1 - count), lastDay}, {}, 1, true};
    }

    /// Returns the period of the same unit or length that is \p count periods later. An unbounded period is
    /// unchanged.
    Period shifted(int count) const;

    bool operator==(const Period &) const = default;
};

/// Assigns times to days and days to periods, according to the account's settings. Usable in any thread.
class Calendar
{
public:
    /// Uses the default locale and the system time zone where \p settings has no value, or an unknown zone.
    explicit Calendar(const AccountSettings &settings = {});

    const AccountSettings &settings() const { return m_settings; }
    Qt::DayOfWeek weekStart() const;
    int dayStartHour() const { return m_settings.dayStartHour; }
    QTimeZone timeZone() const;

    /// Returns this calendar with months that start on \p dayOfMonth, from 1 to 31; see dayInMonth().
    Calendar withMonthStart(int dayOfMonth) const;

    /// Returns the day of an entry, which depends on the entry's own clock and not on timeZone().
    QDate dayOf(const EntryTime &recordedAt) const;
    /// Returns the position of an entry on a time axis. Without a time, that is the last instant of its day.
    Instant instantOf(const EntryTime &recordedAt) const;
    /// Returns the day that contains \p instant in timeZone(). Use it for meters and for "today".
    QDate dayAt(Instant instant) const;
    /// Returns the first instant of \p day in timeZone().
    Instant startOf(QDate day) const;
    /// Returns the calendar period that contains \p day.
    Period period(PeriodUnit unit, QDate day) const;

    bool operator==(const Calendar &other) const
    {
        return m_settings == other.m_settings && m_monthStartDay == other.m_monthStartDay;
    }

private:
    AccountSettings m_settings;
    int m_monthStartDay = 1;
    QTimeZone m_timeZone; ///< invalid if the system time zone applies
};

} // namespace daybook
