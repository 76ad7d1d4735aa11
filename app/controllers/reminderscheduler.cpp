#include "app/controllers/reminderscheduler.h"

#include "app/controllers/preferences.h"
#include "models/store/dueitems.h"

namespace daybook {

ReminderScheduler::ReminderScheduler(const Clock &clock, Preferences &preferences, AccountId account,
                                     QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_preferences(preferences),
      m_account(account)
{
}

void ReminderScheduler::setTrackers(const TrackerList &trackers, int dayStartHour)
{
    m_dayStartHour = dayStartHour;
    m_trackers = trackers.listed();
    m_trackers.removeIf([](const Tracker &tracker) { return !tracker.reminder; });
}

void ReminderScheduler::check()
{
    const OffsetDateTime now = withLocalOffset(m_clock.now());
    QList<DueReminder> due;
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        if (!m_summaries.contains(tracker.id))
            continue;
        const auto reminder = dueReminder(tracker, m_summaries.value(tracker.id), now, m_dayStartHour);
        if (reminder && !isHidden(*reminder))
            due += *reminder;
    }
    std::ranges::stable_sort(due, {}, [](const DueReminder &reminder) { return reminder.time.at; });
    if (std::exchange(m_due, due) != due)
        Q_EMIT remindersChanged(due);
}

void ReminderScheduler::skip(const DueReminder &reminder)
{
    setMarks(reminder.trackerId, {markOf(reminder)});
}

void ReminderScheduler::restore(const DueReminder &reminder) { setMarks(reminder.trackerId, {}); }

void ReminderScheduler::snooze(const DueReminder &reminder)
{
    setMarks(reminder.trackerId, {markOf(reminder) + QString::number(toEpochMilliseconds(m_clock.now()))});
}

QString ReminderScheduler::markPrefix(const RecordId &trackerId) const
{
    return trackerId.toString() + u'/' + QString::number(m_account.key()) + u'/';
}

/// Returns the mark of a skipped reminder. If the reminder is postponed, the instant of that action follows.
QString ReminderScheduler::markOf(const DueReminder &reminder) const
{
    return markPrefix(reminder.trackerId) + QString::number(toEpochMilliseconds(reminder.time.at)) + u'/';
}

bool ReminderScheduler::isHidden(const DueReminder &reminder) const
{
    const QStringList marks = m_preferences.shownReminders().filter(markOf(reminder));
    if (marks.isEmpty() || marks.first().endsWith(u'/'))
        return !marks.isEmpty();
    // A postponement in the future is from a wrong clock.
    const Instant postponedAt = fromEpochMilliseconds(marks.first().section(u'/', -1).toLongLong());
    return postponedAt <= m_clock.now() && m_clock.now() < postponedAt + snoozeDuration;
}

void ReminderScheduler::setMarks(const RecordId &trackerId, const QStringList &own)
{
    QStringList marks = m_preferences.shownReminders();
    marks.removeIf(
        [prefix = markPrefix(trackerId)](const QString &other) { return other.startsWith(prefix); });
    m_preferences.setShownReminders(marks + own);
    check();
}

} // namespace daybook
