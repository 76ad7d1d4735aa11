#include "app/profile/remindermarks.h"

#include "models/subjects/subject.h"

namespace daybook {

QList<DueReminder> ReminderMarks::dueReminders(const QList<Tracker> &trackers,
                                               const TrackerSummaries &summaries, Instant now,
                                               int dayStartHour) const
{
    QList<DueReminder> due;
    for (const Tracker &tracker : trackers) {
        if (!summaries.contains(tracker.id))
            continue;
        const auto reminder =
            dueReminder(tracker, summaries.value(tracker.id), withLocalOffset(now), dayStartHour);
        if (reminder && !isHidden(*reminder, now))
            due += *reminder;
    }
    std::ranges::stable_sort(due, {}, [](const DueReminder &reminder) { return reminder.time.at; });
    return due;
}

QStringList ReminderMarks::skipped(const DueReminder &reminder) const
{
    return restored(reminder) << markOf(reminder);
}

QStringList ReminderMarks::snoozed(const DueReminder &reminder, Instant now) const
{
    return restored(reminder) << markOf(reminder) + QString::number(toEpochMilliseconds(now));
}

QStringList ReminderMarks::restored(const DueReminder &reminder) const
{
    QStringList marks = m_marks;
    marks.removeIf(
        [prefix = markPrefix(reminder.trackerId)](const QString &other) { return other.startsWith(prefix); });
    return marks;
}

QString ReminderMarks::markPrefix(const RecordId &trackerId) const
{
    return trackerId.toString() + u'/' + QString::number(m_account.key()) + u'/';
}

/// Returns the mark of a skipped reminder. If the reminder is postponed, the instant of that action follows.
QString ReminderMarks::markOf(const DueReminder &reminder) const
{
    return markPrefix(reminder.trackerId) + QString::number(toEpochMilliseconds(reminder.time.at)) + u'/';
}

bool ReminderMarks::isHidden(const DueReminder &reminder, Instant now) const
{
    const QStringList marks = m_marks.filter(markOf(reminder));
    if (marks.isEmpty() || marks.first().endsWith(u'/'))
        return !marks.isEmpty();
    // A postponement in the future is from a wrong clock.
    const Instant postponedAt = fromEpochMilliseconds(marks.first().section(u'/', -1).toLongLong());
    return postponedAt <= now && now < postponedAt + snoozeDuration;
}

} // namespace daybook
