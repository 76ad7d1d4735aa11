#include "models/entry/entryscan.h"
#include "models/subjects/subject.h"

namespace daybook {

namespace {

/// Returns true if the progress toward the goal of an amount makes \p due unnecessary. \p times contains it.
bool isOnTrack(const Tracker &tracker, const TrackerSummary &summary, const ReminderTime &due,
               const QList<ReminderTime> &times, int dayStartHour)
{
    const bool isDaily = tracker.targetPeriod == PeriodUnit::Day;
    if (due.day < summary.period.range.from) {
        // A day of a habit can still be checked, as after midnight, until the user has moved on to today.
        const bool isOpen = isDaily && summary.uncheckedDays.contains(due.day);
        return !isOpen || summary.total > Rational();
    }
    const double progress = summary.progress.value_or(0);
    if (progress >= 1)
        return true;
    const auto isAnswer = [&](const EntryTime &entry) {
        return isDaily ? entry.time() && clockOf(entry) >= due.at : entry.day(dayStartHour) >= due.day;
    };
    if (std::ranges::any_of(summary.recentEntries, isAnswer))
        return true;
    // The times of a day divide a daily goal, so four of eight glasses settle the first of two times.
    const auto passedCount = std::ranges::count_if(
        times, [&due](const ReminderTime &time) { return time.day == due.day && time.at <= due.at; });
    return isDaily && progress * double(tracker.reminder->times.size()) + 1e-9 >= double(passedCount);
}

} // namespace

std::optional<DueReminder> Subject::dueReminder(const Tracker &tracker, const TrackerSummary &summary,
                                                const OffsetDateTime &now, int dayStartHour) const
{
    if (!tracker.reminder)
        return {};
    const QDate today = EntryTime(now).day(dayStartHour);
    // A time from before a pause would stay due until the next time.
    if (traits.hasCheckedDays && tracker.skippedDays.contains(today))
        return {};
    const Instant clock = clockOf(now);
    const QList<ReminderTime> times = tracker.reminder
                                          ->settle({today.addDays(-Reminder::maxGapDays), today},
                                                   summary.recentEntries, dayStartHour, tracker.skippedDays)
                                          .times;
    const auto due = std::ranges::find_if(
        times, [clock](const ReminderTime &time) { return time.at <= clock && clock < time.closes; });
    if (due == times.end() || tracker.isExcused(due->day))
        return {};

    const TrackerView view(tracker);
    const bool hasGoal = view.kind == TrackerKind::Amount &&
                         view.visibleFields().at(targetFieldIndex(view).value_or(0)).hasPositiveMinimum();
    if (hasGoal ? isOnTrack(tracker, summary, *due, times, dayStartHour) : due->settledBy.has_value())
        return {};
    return DueReminder{tracker.id, *due, summary.lastEntry};
}

std::optional<DueReminder> dueReminder(const Tracker &tracker, const TrackerSummary &summary,
                                       const OffsetDateTime &now, int dayStartHour)
{
    if (tracker.isArchived() || tracker.isMerged())
        return {};
    return subjectOf(tracker).dueReminder(tracker, summary, now, dayStartHour);
}

} // namespace daybook
