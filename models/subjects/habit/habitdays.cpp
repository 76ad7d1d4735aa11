#include "models/subjects/habit/habitdays.h"

#include "models/statistics/dailyseries.h"
#include "models/statistics/targets.h"

namespace daybook {

HabitDay::State habitStateOn(QDate day, const Rational &total, const Tracker &tracker,
                             const TrackerField &field, const DateRange &history)
{
    if (isHabitToAvoid(tracker) && total.sign() > 0)
        return HabitDay::Missed;
    if (isHabitToAvoid(tracker) && day >= history.from && day < history.to &&
        !tracker.skippedDays.contains(day))
        return HabitDay::Done;

    const bool isDaily = field.hasPositiveMinimum() && targetUnitOn(day, tracker, field) == PeriodUnit::Day;
    const bool isBegun = total.sign() > 0;
    if (isBegun && (!isDaily || field.compareWithTarget(total) >= 0))
        return HabitDay::Done;
    if (tracker.skippedDays.contains(day))
        return HabitDay::Skipped;
    if (isBegun)
        return HabitDay::Begun;
    const bool wasDue = isDaily && day >= history.from && day < history.to && !tracker.isExcused(day);
    return wasDue ? HabitDay::Missed : HabitDay::Open;
}

Result<HabitDays> readHabitDays(ReadingSource &source, const TrackerView &habit, const Calendar &calendar,
                                const DateRange &days, const DateRange &history)
{
    DailySeries series(habit, calendar, history);
    TRY(series.read(source, days));
    const TrackerField current = habit.visibleFields().constFirst();
    const HabitDay::State checked = isHabitToAvoid(habit) ? HabitDay::Missed : HabitDay::Done;
    HabitDays habitDays;
    for (QDate day = days.from; day <= days.to; day = day.addDays(1)) {
        const Rational total = series.bucket({day, day}).fields.constFirst().total.value_or(Rational());
        const HabitDay::State state = habitStateOn(day, total, habit, current.asOf(day), history);
        habitDays[day] = {state, total, state == checked};
    }
    return habitDays;
}

} // namespace daybook
