#include "app/controllers/reminderscheduler.h"

#include "app/controllers/preferences.h"
#include "models/entry/entryfilter.h"

#include <QLocale>

namespace daybook {

ReminderScheduler::ReminderScheduler(const Clock &clock, Preferences &preferences, QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_preferences(preferences)
{
}

void ReminderScheduler::setAccount(AccountId account, const RecordSource *entries)
{
    m_account = account;
    m_entries = entries;
    m_trackers.clear();
    check();
}

void ReminderScheduler::setTrackers(const TrackerList &trackers, int dayStartHour)
{
    m_dayStartHour = dayStartHour;
    m_trackers.clear();
    for (const Tracker &tracker : trackers.listed()) {
        if (tracker.reminder && !tracker.isArchived)
            m_trackers.append(tracker);
    }
}

void ReminderScheduler::check()
{
    const OffsetDateTime now = withLocalOffset(m_clock.now());
    const QString today = entryDay(now, m_dayStartHour).toString(Qt::ISODate);
    QStringList history = m_preferences.shownReminders().filter(today);
    QStringList keys;
    QStringList titles;
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        const QString mark =
            QStringList{today, QString::number(m_account.key()), tracker.id().toString()}.join(u'/');
        const bool isNew = !history.contains(mark);
        if ((!isNew && !m_shownKeys.contains(tracker.key)) || !isDue(tracker, now))
            continue;
        keys += tracker.key;
        titles += tracker.title();
        if (isNew) {
            history += mark;
            m_preferences.setShownReminders(history);
            m_shownKeys.removeAll(tracker.key); // Yesterday's reminder may still be shown after a suspend.
        }
    }
    if (std::exchange(m_shownKeys, keys) == keys)
        return;
    //: %1 is a list of trackers.
    const QString text =
        tr("Reminder: there is no entry for %1 today.").arg(QLocale().createSeparatedList(titles));
    Q_EMIT reminderChanged(keys.isEmpty() ? QString() : text, keys.value(0));
}

bool ReminderScheduler::isDue(const Tracker &tracker, const OffsetDateTime &now) const
{
    // A time before the day start hour belongs to the end of the day.
    const auto sinceDayStart = [this](QTime time) { return time.addSecs(-3600 * m_dayStartHour); };
    const QDate today = entryDay(now, m_dayStartHour);
    if (!m_entries || !tracker.reminder || !tracker.reminder->includes(today) ||
        sinceDayStart(now.wallClock().time()) < sinceDayStart(tracker.reminder->time))
        return false;
    const EntryFilter filter{
        .trackerKey = tracker.key, .from = today, .to = today, .dayStartHour = m_dayStartHour};
    const auto ids = m_entries->ids(filter.toQuery().limit(1));
    return ids && ids->isEmpty(); // After a read error, the next check tries again.
}

} // namespace daybook
