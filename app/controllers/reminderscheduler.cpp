#include "app/controllers/reminderscheduler.h"

#include "app/controllers/preferences.h"
#include "models/subjects/subject.h"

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
    m_trackers.removeIf([](const Tracker &tracker) { return !hasReminders(tracker); });
}

void ReminderScheduler::check()
{
    const QList<DueReminder> due =
        marks().dueReminders(m_trackers, m_summaries, m_clock.now(), m_dayStartHour);
    if (std::exchange(m_due, due) != due)
        Q_EMIT remindersChanged(due);
}

void ReminderScheduler::skip(const DueReminder &reminder) { setMarks(marks().skipped(reminder)); }

void ReminderScheduler::restore(const DueReminder &reminder) { setMarks(marks().restored(reminder)); }

void ReminderScheduler::snooze(const DueReminder &reminder)
{
    setMarks(marks().snoozed(reminder, m_clock.now()));
}

ReminderMarks ReminderScheduler::marks() const { return {m_preferences.shownReminders(), m_account}; }

void ReminderScheduler::setMarks(const QStringList &marks)
{
    m_preferences.setShownReminders(marks);
    check();
}

} // namespace daybook
