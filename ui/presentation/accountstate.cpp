#include "ui/presentation/accountstate.h"

#include <utility>

namespace daybook {

void AccountState::setStatus(const ViewState &status)
{
    m_status = status;
    Q_EMIT statusChanged(status);
}

void AccountState::setTrackers(const TrackerList &trackers)
{
    m_trackers = trackers;
    Q_EMIT trackersChanged(trackers);
}

void AccountState::setCalendar(const Calendar &calendar)
{
    if (std::exchange(m_calendar, calendar) != calendar)
        Q_EMIT calendarChanged(calendar);
}

void AccountState::setSummaries(const TrackerSummaries &summaries)
{
    m_summaries = summaries;
    Q_EMIT summariesChanged(summaries);
}

void AccountState::setUnsyncedRecords(const QList<Record> &records)
{
    m_unsyncedRecords = records;
    Q_EMIT unsyncedRecordsChanged(records);
}

void AccountState::setDueItems(const QList<DueItem> &items)
{
    m_dueItems = items;
    Q_EMIT dueItemsChanged();
}

void AccountState::setDueReminders(const QList<DueReminder> &reminders)
{
    m_dueReminders = reminders;
    Q_EMIT dueRemindersChanged();
}

void AccountState::setStarting(bool isStarting)
{
    if (std::exchange(m_isStarting, isStarting) != isStarting)
        Q_EMIT dueRemindersChanged();
}

bool AccountState::awaitsFirstSync() const
{
    return m_isStarting && !m_status.account.isLocalOnly() &&
           m_status.service.connection != ServiceStatus::Connection::WorkingOffline;
}

void AccountState::reset()
{
    Q_EMIT aboutToReset();
    setDueItems({});
    setDueReminders({});
    setCalendar(Calendar());
    setTrackers({});
    setSummaries({});
    setUnsyncedRecords({});
}

} // namespace daybook
