#include "app/controllers/reminderscheduler.h"

#include "app/controllers/preferences.h"
#include "models/query/entryfilter.h"
#include "models/tracker/trackerview.h"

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
    m_summaries.clear();
    check();
}

void ReminderScheduler::setTrackers(const TrackerList &trackers, int dayStartHour)
{
    m_dayStartHour = dayStartHour;
    m_trackers.clear();
    for (const Tracker &tracker : trackers.listed()) {
        if (tracker.reminder && !tracker.isArchived() && !tracker.isMerged())
            m_trackers.append(tracker);
    }
}

void ReminderScheduler::check()
{
    const OffsetDateTime now = withLocalOffset(m_clock.now());
    const QDate today = EntryTime(now).day(m_dayStartHour);
    QMap<RecordId, qint64> due;
    QList<RecordId> ids;
    QStringList titles;
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        // A new or changed reminder starts today. A mark in the future is from a wrong clock.
        qint64 dismissed = m_preferences.shownReminders()
                               .filter(markPrefix(tracker))
                               .value(0)
                               .section(u'/', -1)
                               .toLongLong();
        if (const qint64 dayStart = Slot{today, {0}}.number();
            dismissed == 0 || dismissed >= Slot{today.addDays(2), {0}}.number())
            setMark(tracker, dismissed = dayStart - 1);
        const auto slot = latestSlot(tracker, now);
        if (!slot || slot->number() <= dismissed || isDone(tracker, *slot, today))
            continue;
        due.insert(tracker.id, slot->number());
        ids += tracker.id;
        titles += tracker.title();
    }
    if (std::exchange(m_shown, due) == due)
        return;
    //: %1 is a list of trackers.
    const QString text = tr("Reminder: an entry is due for %1.").arg(titles.join(QStringLiteral(", ")));
    Q_EMIT reminderChanged(ids.isEmpty() ? QString() : text, ids.value(0));
}

void ReminderScheduler::dismiss()
{
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        if (m_shown.contains(tracker.id))
            setMark(tracker, m_shown.take(tracker.id));
    }
}

/// A time before the day start hour belongs to the end of the day.
int ReminderScheduler::minuteOf(QTime time) const
{
    return time.addSecs(-3600 * m_dayStartHour).msecsSinceStartOfDay() / 60'000;
}

std::optional<ReminderScheduler::Slot> ReminderScheduler::latestSlot(const Tracker &tracker,
                                                                     const OffsetDateTime &now) const
{
    const QDate today = EntryTime(now).day(m_dayStartHour);
    QList<int> minutes;
    for (const QTime time : tracker.reminder->times)
        minutes += minuteOf(time);
    std::ranges::sort(minutes);
    const int currentMinute = minuteOf(now.wallClock().time());
    const qsizetype dueTodayCount = std::ranges::upper_bound(minutes, currentMinute) - minutes.begin();
    constexpr int maxDaysBack = 31; // The longest month, so that a monthly reminder is found.
    for (QDate day = today; day.daysTo(today) <= maxDaysBack; day = day.addDays(-1)) {
        const qsizetype dueCount = day < today ? minutes.size() : dueTodayCount;
        if (dueCount > 0 && tracker.reminder->days.includes(day) && !tracker.isExcused(day))
            return Slot{day, minutes, dueCount - 1};
    }
    return {};
}

/// Returns true after a read error, because the next check tries again.
bool ReminderScheduler::isDone(const Tracker &tracker, const Slot &slot, QDate today) const
{
    const TrackerView view(tracker);
    if (const auto index = targetFieldIndex(view);
        index && view.kind == TrackerKind::Amount && view.visibleFields().at(*index).hasPositiveMinimum()) {
        const auto summary = m_summaries.constFind(tracker.id);
        if (summary == m_summaries.cend())
            return true;
        const double progress = summary->progress.value_or(0);
        // The times of a day divide a daily goal, so the morning dose of two settles the morning reminder.
        if (view.targetPeriod == PeriodUnit::Day && slot.day == today)
            return progress * double(slot.minutes.size()) + 1e-9 >= double(slot.index + 1);
        if (progress >= 1)
            return true;
    }
    // An entry shortly before a time counts for it, unless it is nearer to the previous time.
    constexpr int maxEarlyMinutes = 3 * 60;
    const int minute = slot.minutes[slot.index];
    int earliest = 0;
    if (slot.index > 0)
        earliest = std::max(minute - maxEarlyMinutes, (slot.minutes[slot.index - 1] + minute) / 2);
    const EntryFilter filter{
        .trackerId = tracker.id, .from = slot.day, .to = today, .dayStartHour = m_dayStartHour};
    constexpr int maxExaminedEntries = 50;
    const auto ids = m_entries->ids(filter.toQuery().limit(maxExaminedEntries));
    const auto entries = ids ? readEntries(*m_entries, *ids) : ids.error();
    return !entries || std::ranges::any_of(*entries, [&](const Entry &entry) {
        const auto &time = entry.fields.recordedAt.time();
        const int entryMinute = time ? minuteOf(time->wallClock().time()) : 0;
        return entry.fields.recordedAt.day(m_dayStartHour) > slot.day || entryMinute >= earliest;
    });
}

/// A mark is this prefix, followed by the Slot::number() up to which the reminder is dismissed.
QString ReminderScheduler::markPrefix(const Tracker &tracker) const
{
    QString definition = tracker.reminder->days.toString();
    for (const QTime time : tracker.reminder->times)
        definition += time.toString(QStringLiteral(" HHmm"));
    return QStringList{tracker.id.toString(), QString::number(m_account.key()), definition, {}}.join(u'/');
}

void ReminderScheduler::setMark(const Tracker &tracker, qint64 slotNumber)
{
    const QString prefix = markPrefix(tracker);
    QStringList marks = m_preferences.shownReminders();
    marks.removeIf(
        [&prefix](const QString &mark) { return mark.section(u'/', 0, 1) == prefix.section(u'/', 0, 1); });
    m_preferences.setShownReminders(marks << prefix + QString::number(slotNumber));
}

} // namespace daybook
