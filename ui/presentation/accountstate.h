#pragma once

#include "models/calendar/calendar.h"
#include "models/recurring/rule/dueitem.h"
#include "models/statistics/summary.h"
#include "models/tracker/trackerlist.h"
#include "ui/presentation/viewstate.h"

#include <QObject>

namespace daybook {

/// Holds the values of the current account that several widgets display. Controllers set the values, and
/// widgets observe them.
///
/// The object stays valid when the account changes. Except for setCalendar(), the setters also notify if the
/// value is unchanged, because an observer may have postponed its update while the user was typing.
class AccountState final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    const ViewState &status() const { return m_status; }
    void setStatus(const ViewState &status);
    const TrackerList &trackers() const { return m_trackers; }
    void setTrackers(const TrackerList &trackers);
    const Calendar &calendar() const { return m_calendar; }
    void setCalendar(const Calendar &calendar);
    const TrackerSummaries &summaries() const { return m_summaries; }
    void setSummaries(const TrackerSummaries &summaries);
    /// Returns the records of trackers and settings that have unsynced changes.
    const QList<Record> &unsyncedRecords() const { return m_unsyncedRecords; }
    void setUnsyncedRecords(const QList<Record> &records);
    const QList<DueItem> &dueItems() const { return m_dueItems; } ///< of all trackers, until today
    void setDueItems(const QList<DueItem> &items);

    const QList<DueReminder> &dueReminders() const { return m_dueReminders; } ///< oldest first
    void setDueReminders(const QList<DueReminder> &reminders);
    /// Returns true in the first seconds after an account is opened, in which no notification is shown.
    bool isStarting() const { return m_isStarting; }
    void setStarting(bool isStarting); ///< emits dueRemindersChanged()
    /// Returns true while the first sync may still download an entry that settles one of dueReminders().
    bool awaitsFirstSync() const;

    /// Removes the data of the previous account. The status stays until the next account replaces it.
    void reset();

Q_SIGNALS:
    void statusChanged(const daybook::ViewState &status);
    void trackersChanged(const daybook::TrackerList &trackers);
    void calendarChanged(const daybook::Calendar &calendar);
    void summariesChanged(const daybook::TrackerSummaries &summaries);
    void unsyncedRecordsChanged(const QList<daybook::Record> &records);
    void dueItemsChanged();
    void dueRemindersChanged();
    void aboutToReset();

private:
    ViewState m_status;
    TrackerList m_trackers;
    Calendar m_calendar;
    TrackerSummaries m_summaries;
    QList<Record> m_unsyncedRecords;
    QList<DueItem> m_dueItems;
    QList<DueReminder> m_dueReminders;
    bool m_isStarting = false;
};

} // namespace daybook
