#pragma once

#include "models/statistics/summary.h"

namespace daybook {

/// One day in the calendar of a habit.
struct HabitDay
{
    enum State {
        Done, ///< the daily target is met, or there is none and the day has a total
        Begun,
        Missed,
        Skipped,
        Open, ///< today, or a day that is not scheduled, before the first entry or in the future
    };

    State state = Open;
    Rational total = {};
    bool isChecked = false; ///< a click removes an entry instead of adding one

    bool operator==(const HabitDay &) const = default;
};

using HabitDays = QMap<QDate, HabitDay>;

/// Returns true if the limit of \p habit is 0.
inline bool isHabitToAvoid(const Tracker &habit)
{
    return habit.visibleFields().constFirst().upperLimit() == Rational();
}

/// Returns the state of \p day. \p field has the target of that day, and \p history lasts from the first
/// entry to today.
HabitDay::State habitStateOn(QDate day, const Rational &total, const Tracker &tracker,
                             const TrackerField &field, const DateRange &history);
/// Reads the \p days of \p habit. \p history lasts from its first entry to today.
Result<HabitDays> readHabitDays(ReadingSource &source, const TrackerView &habit, const Calendar &calendar,
                                const DateRange &days, const DateRange &history);

/// Returns the days of the period. There are none for other subjects, and for more than about a year.
inline HabitDays habitDaysOf(const TrackerStatistics &statistics)
{
    return statistics.details.value<HabitDays>();
}
/// Returns the last seven days. There are none for other subjects.
inline HabitDays habitDaysOf(const TrackerSummary &summary) { return summary.details.value<HabitDays>(); }

} // namespace daybook
