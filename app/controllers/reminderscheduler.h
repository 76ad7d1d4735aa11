#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/Query>

#include <QObject>

namespace daybook {

class Preferences;

/// Decides which trackers to remind the user of.
///
/// A reminder is due from its time until the end of the day, unless the day has an entry. It is shown once
/// per day, also across restarts. The scheduler has no timer; the owner calls check().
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
    /// Shows the reminders that have become due, and withdraws those that are no longer due.
    void check();
    /// Records that the user has closed the reminder, so that later changes do not show it again.
    void dismiss() { m_shownKeys.clear(); }

Q_SIGNALS:
    /// Replaces the reminder. \p text is empty if there is none. \p trackerKey is the first tracker that it
    /// names.
    void reminderChanged(const QString &text, const QString &trackerKey);

private:
    bool isDue(const Tracker &tracker, const OffsetDateTime &now) const;

    const Clock &m_clock;
    Preferences &m_preferences;
    AccountId m_account;
    const RecordSource *m_entries = nullptr;
    QList<Tracker> m_trackers; ///< only the trackers with an active reminder
    int m_dayStartHour = 0;
    QStringList m_shownKeys;
};

} // namespace daybook
