#include "models/subjects/habit/habitpause.h"

#include "models/subjects/subject.h"

namespace daybook {

namespace {

/// Provides the translation context.
struct HabitPause
{
    Q_DECLARE_TR_FUNCTIONS(HabitPause)
};

} // namespace

Result<void> pauseHabit(Tracker &habit, const DateRange &days)
{
    if (!traitsOf(habit).hasCheckedDays)
        return Error{ErrorKind::InvalidArgument,
                     HabitPause::tr("“%1” is not a habit. Choose a habit to pause.").arg(habit.title())};
    if (!days.isBounded() || days.from > days.to)
        return Error{ErrorKind::InvalidArgument,
                     HabitPause::tr("Choose a last day that is not before the first day of the pause.")};
    if (days.dayCount() > maxPauseDays)
        return Error{
            ErrorKind::InvalidArgument,
            HabitPause::tr("A pause lasts at most a year. Choose fewer days, or archive the habit.")};
    for (QDate day = days.from; day <= days.to; day = day.addDays(1))
        habit.skippedDays += day;
    return {};
}

Result<void> resumeHabit(Tracker &habit, const DateRange &days)
{
    if (habit.skippedDays.removeIf([&days](QDate day) { return days.contains(day); }) == 0)
        return Error{ErrorKind::InvalidArgument,
                     HabitPause::tr("None of these days is paused. Choose the days of a pause.")};
    return {};
}

std::optional<DateRange> nextPause(const Tracker &habit, QDate day)
{
    QDate first;
    for (const QDate skipped : habit.skippedDays) {
        if (skipped >= day && (first.isNull() || skipped < first))
            first = skipped;
    }
    if (first.isNull())
        return {};
    QDate last = first;
    while (habit.skippedDays.contains(last.addDays(1)))
        last = last.addDays(1);
    return DateRange{first, last};
}

} // namespace daybook
