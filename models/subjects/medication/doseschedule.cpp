#include "models/subjects/medication/doseschedule.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QStringList doseTimeNames(const QList<QTime> &times)
{
    QStringList names;
    for (const QTime time : times)
        names += time.toString(u"HH:mm"_s);
    return names;
}

SubjectSetting encodeSchedule(const DoseSchedule &schedule)
{
    const QStringList pauses{{}, u"user"_s, u"archived"_s};
    return {.kind = dosekind::schedule,
            .from = schedule.from,
            .value = {{u"dose"_s, encodeQuantity(schedule.dose)},
                      {u"times"_s, textSet(doseTimeNames(schedule.times))},
                      {u"days"_s, schedule.dayInterval > 1 ? u"%1d"_s.arg(schedule.dayInterval)
                                                           : schedule.days.toString()},
                      {u"firstDay"_s, schedule.firstDay.toString(Qt::ISODate)},
                      {u"pause"_s, pauses.at(int(schedule.pause))}}};
}

QList<DoseSchedule> storedSchedules(const Tracker &drug)
{
    QList<DoseSchedule> schedules;
    for (const SubjectSetting &setting : drug.subjectSettings) {
        if (const auto schedule = DoseSchedule::decode(setting))
            insertSetting(schedules, *schedule);
    }
    return schedules;
}

/// Removes each schedule that only repeats the previous one.
QList<DoseSchedule> withoutRepetitions(QList<DoseSchedule> schedules)
{
    const auto repeats = [](const DoseSchedule &earlier, DoseSchedule later) {
        later.from = earlier.from;
        return later == earlier;
    };
    schedules.erase(std::unique(schedules.begin(), schedules.end(), repeats), schedules.end());
    return schedules;
}

/// Describes the times and the days of the reminder of \p drug, and after a bar, its default value. The
/// properties differ from a Tracker::reminderMark only after an edit that did not go through a schedule.
QString markOfProperties(const Tracker &drug)
{
    const Reminder reminder = drug.reminder.value_or(Reminder());
    return u"%1 %2|%3"_s.arg(doseTimeNames(reminder.times).join(u','), reminder.days.toString(),
                             drug.defaultValue ? drug.defaultValue->toString() : QString());
}

/// Returns \p last with the changes that the properties of \p drug have had since Tracker::reminderMark.
DoseSchedule withEditedProperties(DoseSchedule last, const Tracker &drug, const QString &mark, QDate today)
{
    const QString current = markOfProperties(drug);
    const QDate previousStart = std::exchange(last.from, today);
    if (mark.isEmpty() || mark.section(u'|', 1) != current.section(u'|', 1))
        last.dose = drug.defaultValue;
    if (mark.section(u'|', 0, 0) == current.section(u'|', 0, 0))
        return last;
    const Reminder reminder = drug.reminder.value_or(Reminder());
    const bool hasNewTimes = reminder.times != last.times || reminder.days != last.days || !last.hasTimes();
    if (hasNewTimes && reminder.from.isValid() && reminder.from >= previousStart)
        last.from = reminder.from;
    const auto pause = last.pause == DoseSchedule::Pause::Archived ? last.pause : DoseSchedule::Pause::None;
    return {
        .from = last.from, .dose = last.dose, .times = reminder.times, .days = reminder.days, .pause = pause};
}

} // namespace

bool DoseSchedule::hasTimesOn(QDate day) const
{
    return hasTimes() && days.includes(day, firstDay) &&
           (dayInterval == 1 || firstDay.daysTo(day) % dayInterval == 0);
}

int DoseSchedule::maxGapDays() const
{
    if (days == Schedule())
        return dayInterval;
    return days.interval * (days.isMonthly() ? 31 : 7);
}

QString DoseSchedule::daysName() const
{
    if (!hasTimes())
        return isPaused() ? u"paused"_s : u"as-needed"_s;
    return dayInterval > 1 ? u"%1d"_s.arg(dayInterval) : days.toString();
}

bool DoseSchedule::setDays(const QString &name)
{
    pause = name == u"paused" ? Pause::ByUser : Pause::None;
    if (isPaused()) // The other members stay for the time after the pause.
        return true;
    if (name == u"as-needed")
        times.clear();
    const int interval = name.endsWith(u'd') ? name.chopped(1).toInt() : 0;
    const auto parsed = interval > 0 || name == u"as-needed" ? Schedule() : Schedule::fromString(name);
    if (!parsed || interval > maxDayInterval)
        return false;
    days = *parsed;
    dayInterval = std::max(interval, 1);
    firstDay = dayInterval > 1 || days.interval > 1 ? from : QDate();
    return true;
}

std::optional<DoseSchedule> DoseSchedule::decode(const SubjectSetting &setting)
{
    if (setting.kind != dosekind::schedule)
        return {};
    const Fields &value = setting.value;
    DoseSchedule schedule{setting.from, decodeQuantity(value.value(u"dose"_s))};
    for (const QStringList names = textsOf(value.value(u"times"_s)); const QString &name : names)
        schedule.times += QTime::fromString(name, Qt::ISODate);
    std::ranges::sort(schedule.times);
    // Days that only a later release knows must not be read as other days.
    if (schedule.times.contains(QTime()) || schedule.times.size() > maximumReminderTimes ||
        !schedule.setDays(value.get<QString>(u"days"_s)) ||
        (schedule.from.isNull() && !schedule.times.isEmpty()))
        return {};
    if (const QDate first = QDate::fromString(value.get<QString>(u"firstDay"_s), Qt::ISODate);
        first.isValid())
        schedule.firstDay = first;
    if (const auto pause = value.get<QString>(u"pause"_s); !pause.isEmpty())
        schedule.pause = pause == u"archived" ? Pause::Archived : Pause::ByUser;
    return schedule;
}

QList<DoseSchedule> doseSchedulesOf(const Tracker &drug, QDate today)
{
    QList<DoseSchedule> schedules = storedSchedules(drug);
    if (schedules.isEmpty()) {
        schedules += withEditedProperties({}, drug, {}, drug.reminder ? today : QDate());
    } else if (drug.reminderMark != markOfProperties(drug)) {
        const DoseSchedule edited = withEditedProperties(schedules.last(), drug, drug.reminderMark, today);
        if (withoutRepetitions({schedules.last(), edited}).size() > 1) {
            schedules.removeIf([&edited](const DoseSchedule &other) { return other.from >= edited.from; });
            schedules += edited;
        }
    }

    DoseSchedule next = schedules.last();
    const bool isArchivePause = next.pause == DoseSchedule::Pause::Archived;
    if (drug.isArchived() ? next.hasTimes() : isArchivePause && drug.isActive()) {
        next.from = std::max(next.from, drug.isArchived() ? today.addDays(1) : today);
        next.pause = drug.isArchived() ? DoseSchedule::Pause::Archived : DoseSchedule::Pause::None;
        insertSetting(schedules, next);
    }
    return withoutRepetitions(schedules);
}

void setDoseSchedules(Tracker &drug, const QList<DoseSchedule> &schedules)
{
    const QList<DoseSchedule> distinct = withoutRepetitions(schedules);
    const DoseSchedule &last = distinct.last();
    drug.subjectSettings.removeIf(
        [](const SubjectSetting &setting) { return DoseSchedule::decode(setting).has_value(); });
    // The properties suffice for a drug that has always been taken as needed.
    for (const DoseSchedule &schedule : last.from.isValid() ? distinct : QList<DoseSchedule>())
        drug.setSubjectSetting(encodeSchedule(schedule));

    // Daybook 3.0 would remind of each day of an interval, so it gets only the schedules that it knows.
    const bool isReminder = last.hasTimes() && last.firstDay.isNull();
    drug.reminder = isReminder ? std::optional(Reminder{last.times, last.days, last.from}) : std::nullopt;
    drug.defaultValue = last.dose;
    drug.reminderMark = last.from.isValid() ? markOfProperties(drug) : QString();
}

void dateDoseSchedules(Tracker &drug, QDate today)
{
    // If only the mark has arrived from another device, the settings will follow.
    if (drug.reminderMark != markOfProperties(drug) || !storedSchedules(drug).isEmpty())
        setDoseSchedules(drug, doseSchedulesOf(drug, today));
}

std::optional<Quantity> doseOn(const QList<DoseSchedule> &schedules, QDate day)
{
    const DoseSchedule *schedule = settingOn(schedules, day);
    return (schedule ? *schedule : schedules.first()).dose;
}

} // namespace daybook
