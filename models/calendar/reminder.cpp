#include "models/calendar/reminder.h"

#include "models/entry/entryscan.h"

namespace daybook {

namespace {

/// Returns the times of \p reminder in \p range, except for the first and the last one, whose windows are
/// unknown.
QList<ReminderTime> timesIn(const Reminder &reminder, const DateRange &range, int dayStartHour)
{
    QList<ReminderTime> times;
    for (QDate day = range.from; day <= range.to; day = day.addDays(1)) {
        if (!reminder.days.includes(day))
            continue;
        for (const QTime time : reminder.times) {
            const QDate date = time.hour() < dayStartHour ? day.addDays(1) : day;
            times.append({day, time, clockTimeOf(date, Milliseconds(time.msecsSinceStartOfDay()))});
        }
    }
    std::ranges::sort(times, {}, &ReminderTime::at);

    // The margin is small, because a late entry that counted as an early one would silence the next time.
    constexpr int gapPerMargin = 6;
    constexpr Milliseconds maxMargin = std::chrono::days(1);
    for (qsizetype i = 1; i < times.size(); ++i) {
        const Milliseconds gap = times[i].at - times[i - 1].at;
        times[i].opens = times[i].at - std::min(gap / gapPerMargin, maxMargin);
        times[i - 1].closes = times[i].opens;
    }
    return times.mid(1, std::max<qsizetype>(times.size() - 2, 0));
}

} // namespace

qsizetype Settlement::settledCount() const
{
    return std::ranges::count_if(times, [](const ReminderTime &time) { return time.settledBy.has_value(); });
}

Settlement Settlement::onDay(QDate day, int dayStartHour) const
{
    Settlement part = *this;
    part.times.removeIf([day](const ReminderTime &time) { return time.day != day; });
    part.others.removeIf([&](const EntryTime &entry) { return entry.day(dayStartHour) != day; });
    return part;
}

Settlement Reminder::settle(const DateRange &range, const QList<EntryTime> &entries, int dayStartHour,
                            const QSet<QDate> &skippedDays) const
{
    const DateRange widened{range.from.addDays(-2 * maxGapDays), range.to.addDays(2 * maxGapDays)};
    Settlement result{timesIn(*this, widened, dayStartHour)};
    result.times.removeIf(
        [&](const ReminderTime &time) { return time.day < from || skippedDays.contains(time.day); });

    // An entry without a time takes a time that the other entries have left open.
    QList<EntryTime> timedFirst = entries;
    std::stable_partition(timedFirst.begin(), timedFirst.end(),
                          [](const EntryTime &entry) { return entry.time().has_value(); });
    for (const EntryTime &entry : std::as_const(timedFirst)) {
        const Instant clock = clockOf(entry);
        const auto findOpen = [&result](const auto &matches) {
            return std::ranges::find_if(
                result.times, [&](const ReminderTime &time) { return !time.settledBy && matches(time); });
        };
        auto settled =
            findOpen([&](const ReminderTime &time) { return !entry.time() && time.day == entry.date(); });
        const bool isUnscheduled = !days.includes(entry.date());
        if (entry.time() || isUnscheduled)
            settled = findOpen(
                [clock](const ReminderTime &time) { return time.opens <= clock && clock < time.closes; });
        if (settled != result.times.end())
            settled->settledBy = entry;
        else if (range.contains(entry.day(dayStartHour)))
            result.others += entry;
    }
    result.times.removeIf([&range](const ReminderTime &time) { return !range.contains(time.day); });
    std::stable_sort(result.others.begin(), result.others.end());
    return result;
}

} // namespace daybook
