#pragma once

#include "models/statistics/summary.h"

#include <DaybookSync/Account>

namespace daybook {

/// The reminders of one account that the user has skipped or postponed on this device.
///
/// The marks of all accounts are stored under shownRemindersKey. A tracker has at most one mark.
class ReminderMarks
{
public:
    static constexpr std::chrono::minutes snoozeDuration{30};

    ReminderMarks(QStringList stored, AccountId account) : m_marks(std::move(stored)), m_account(account) {}

    /// Applies dueReminder() to the \p trackers that have a summary, and returns the results that no mark
    /// hides, oldest first.
    QList<DueReminder> dueReminders(const QList<Tracker> &trackers, const TrackerSummaries &summaries,
                                    Instant now, int dayStartHour) const;

    // Each of these functions returns the marks to store.
    QStringList skipped(const DueReminder &reminder) const;
    QStringList snoozed(const DueReminder &reminder, Instant now) const;
    QStringList restored(const DueReminder &reminder) const;

private:
    QString markPrefix(const RecordId &trackerId) const;
    QString markOf(const DueReminder &reminder) const;
    bool isHidden(const DueReminder &reminder, Instant now) const;

    QStringList m_marks;
    AccountId m_account;
};

} // namespace daybook
