#pragma once

#include "models/statistics/statistics.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/RecordSource>

#include <QObject>

namespace daybook {

class Preferences;

/// Decides which trackers to remind the user of.
///
/// A reminder stays until it is done or dismissed, also across days and restarts. See "Reminders" in
/// trackers.md. The scheduler has no timer; the owner calls check().
class ReminderScheduler final : public QObject
{
    Q_OBJECT

public:
    /// \p clock and \p preferences must outlive the scheduler.
    ReminderScheduler(const Clock &clock, Preferences &preferences, QObject *parent = nullptr);

    /// Withdraws the reminder and removes the trackers. \p entries is not owned, and is null if no account is
    /// open.
    void setAccount(AccountId account, const RecordSource *entries);
    void setTrackers(const TrackerList &trackers, int dayStartHour);
    /// Sets the progress toward the goals. A tracker with a goal is not due before it has a summary.
    void setSummaries(const TrackerSummaries &summaries) { m_summaries = summaries; }
    /// Shows the reminders that have become due, and withdraws those that are no longer due.
    void check();
    /// Records that the user has closed the reminder, so that it returns only at its next time.
    void dismiss();

Q_SIGNALS:
    /// Replaces the reminder. \p text is empty if there is none. \p trackerId is the first tracker that it
    /// names.
    void reminderChanged(const QString &text, const daybook::RecordId &trackerId);

private:
    /// One of the times of a reminder on one day.
    struct Slot
    {
        QDate day;
        QList<int> minutes;  ///< all times of that day since its start, in ascending order
        qsizetype index = 0; ///< in `minutes`

        qint64 number() const { return day.toJulianDay() * 24 * 60 + minutes[index]; }
    };

    int minuteOf(QTime time) const;
    std::optional<Slot> latestSlot(const Tracker &tracker, const OffsetDateTime &now) const;
    bool isDone(const Tracker &tracker, const Slot &slot, QDate today) const;
    QString markPrefix(const Tracker &tracker) const;
    void setMark(const Tracker &tracker, qint64 slotNumber);

    const Clock &m_clock;
    Preferences &m_preferences;
    AccountId m_account;
    const RecordSource *m_entries = nullptr;
    QList<Tracker> m_trackers; ///< only the trackers with an active reminder
    int m_dayStartHour = 0;
    TrackerSummaries m_summaries;
    QMap<RecordId, qint64> m_shown; ///< the Slot::number() by tracker
};

} // namespace daybook
