#pragma once

#include "models/statistics/series.h"

namespace daybook {

/// Returns \p tracker with the targets and goals that applied on \p day.
TrackerView withTargetsOf(QDate day, TrackerView tracker);
/// Returns the unit of the periods to which the target of \p field applied on \p day.
PeriodUnit targetUnitOn(QDate day, const Tracker &tracker, const TrackerField &field);

/// Returns the last 10,000 of \p days, so that an entry in the year 1 costs no time.
DateRange recentDaysOf(const DateRange &days);
/// Extends \p days to whole target periods.
DateRange wholeTargetPeriods(const DateRange &days, const Tracker &tracker, const Calendar &calendar);

/// Sets the streak and TrackerStatistics::periodsInTarget. \p history lasts from the first entry to today.
void addTargetPeriods(TrackerStatistics &statistics, const Series &series, const DateRange &history);
/// Returns the current streak. Reads more of the history only while the streak reaches back that far.
Result<int> readCurrentStreak(ReadingSource &source, const TrackerView &tracker, const Calendar &calendar,
                              const DateRange &wholeHistory);

/// Returns the progress of the first field at the end of \p lastDay, or no value without a goal or a reading.
/// See "Goals" in statistics.md.
Result<std::optional<GoalProgress>> findGoalProgress(ReadingSource &source, const Tracker &tracker,
                                                     const Calendar &calendar, QDate lastDay);

} // namespace daybook
