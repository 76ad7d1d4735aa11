#pragma once

#include "models/statistics/statistics.h"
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
    static constexpr std::chrono::minutes snoozeDuration{30};

    /// \p clock and \p preferences must outlive the scheduler.
    ReminderScheduler(const Clock &clock, Preferences &preferences, AccountId account,
                      QObject *parent = nullptr);

    void setTrackers(const TrackerList &trackers, int dayStartHour);
    /// Sets the recent entries and the progress. A tracker is not due before it has a summary.
    void setSummaries(const TrackerSummaries &summaries) { m_summaries = summaries; }

    /// Emits remindersChanged() if a reminder has become due, or is no longer due.
    void check();
    void skip(const DueReminder &reminder);    ///< hides \p reminder; the next time reminds again
    void snooze(const DueReminder &reminder);  ///< hides \p reminder for snoozeDuration
    void restore(const DueReminder &reminder); ///< reverts skip() and snooze()

Q_SIGNALS:
    void remindersChanged(const QList<daybook::DueReminder> &reminders); ///< oldest first

private:
    QString markPrefix(const RecordId &trackerId) const;
    QString markOf(const DueReminder &reminder) const;
    bool isHidden(const DueReminder &reminder) const;
    void setMarks(const RecordId &trackerId, const QStringList &own);

    const Clock &m_clock;
    Preferences &m_preferences;
    AccountId m_account;
    QList<Tracker> m_trackers; ///< only those with a reminder
    int m_dayStartHour = 0;
    TrackerSummaries m_summaries;
    QList<DueReminder> m_due;
};

} // namespace daybook
