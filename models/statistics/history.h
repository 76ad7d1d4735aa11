#pragma once

#include "models/statistics/series.h"

#include <memory>

namespace daybook {

/// Returns the days that both bounded ranges contain. If there are none, the result ends before it starts.
DateRange commonDays(const DateRange &a, const DateRange &b);
/// Returns the smallest range that contains both bounded ranges.
DateRange enclosingDays(const DateRange &a, const DateRange &b);
/// Returns the periods of \p unit that overlap \p days, but stops after \p limit periods.
QList<Period> periodsOverlapping(const DateRange &days, PeriodUnit unit, const Calendar &calendar,
                                 qsizetype limit);

/// Returns the day to which \p reading belongs. A meter uses the time zone of the account.
QDate dayOfReading(const Reading &reading, const Tracker &tracker, const Calendar &calendar);

/// The time and the day of the first or last reading.
struct OutermostReading
{
    EntryTime at;
    QDate day;
};

/// Returns the start of the tracker's history if \p order is ascending, and otherwise its end.
Result<std::optional<OutermostReading>> findOutermostReading(ReadingSource &source, Qt::SortOrder order,
                                                             const Tracker &tracker,
                                                             const Calendar &calendar);

/// Returns the days from the first entry or the start of \p tracker to \p today.
DateRange historyOf(const Tracker &tracker, QDate firstDay, QDate today);

/// Returns the current day in the account's time zone, unless the user is traveling: if the latest reading
/// has another date on its own clock, and that date has not ended there, returns that date.
Result<QDate> findToday(ReadingSource &source, const Tracker &tracker, const Calendar &calendar, Instant now);

/// Returns the Series for the kind of \p tracker.
std::unique_ptr<Series> createSeries(const TrackerView &tracker, const Calendar &calendar,
                                     const DateRange &history);

} // namespace daybook
