#pragma once

#include "app/profile/remindermarks.h"
#include "models/statistics/summary.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/Account>

#include <QObject>

namespace daybook {

class Preferences;

/// Applies dueReminder() to the trackers of one account, and remembers the times that the user has skipped or
/// postponed on this device. The scheduler has no timer; the owner calls check().
class ReminderScheduler final : public QObject
{
    Q_OBJECT

public:
    /// \p clock and \p preferences must outlive the scheduler.
    ReminderScheduler(const Clock &clock, Preferences &preferences, AccountId account,
                      QObject *parent = nullptr);

    void setTrackers(const TrackerList &trackers, int dayStartHour);
    /// Sets the recent entries and the progress. A tracker is not due before it has a summary.
    void setSummaries(const TrackerSummaries &summaries) { m_summaries = summaries; }

    /// Emits remindersChanged() if a reminder has become due, or is no longer due.
    void check();
    void skip(const DueReminder &reminder);    ///< hides \p reminder; the next time reminds again
    void snooze(const DueReminder &reminder);  ///< hides \p reminder for ReminderMarks::snoozeDuration
    void restore(const DueReminder &reminder); ///< reverts skip() and snooze()

Q_SIGNALS:
    void remindersChanged(const QList<daybook::DueReminder> &reminders); ///< oldest first

private:
    ReminderMarks marks() const;
    void setMarks(const QStringList &marks);

    const Clock &m_clock;
    Preferences &m_preferences;
    AccountId m_account;
    QList<Tracker> m_trackers; ///< only those with a reminder
    int m_dayStartHour = 0;
    TrackerSummaries m_summaries;
    QList<DueReminder> m_due;
};

} // namespace daybook
