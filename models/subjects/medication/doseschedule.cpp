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
                      {u"changedAt"_s, schedule.changedAt.toString(Qt::ISODate)},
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

/// Removes each schedule that only repeats the previous one. A stop that was planned during a pause stays,
/// because the pause can end before it.
QList<DoseSchedule> withoutRepetitions(QList<DoseSchedule> schedules)
{
    const auto isRedundant = [](const DoseSchedule &earlier, const DoseSchedule &later) {
        return later.repeats(earlier) &&
               (later.pause != DoseSchedule::Pause::ByUser || later.changedAt.isValid());
    };
    schedules.erase(std::unique(schedules.begin(), schedules.end(), isRedundant), schedules.end());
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

/// Returns \p current with the changes that the properties of \p drug have had since \p mark.
DoseSchedule withEditedProperties(const DoseSchedule &current, const Tracker &drug, const QString &mark,
                                  QDate today)
{
    const QString properties = markOfProperties(drug);
    DoseSchedule edited = current;
    edited.from = today;
    edited.changedAt = {};
    if (mark.isEmpty() || mark.section(u'|', 1) != properties.section(u'|', 1))
        edited.dose = drug.defaultValue;
    if (mark.section(u'|', 0, 0) == properties.section(u'|', 0, 0))
        return edited;
    const Reminder reminder = drug.reminder.value_or(Reminder());
    const bool hasNewTimes =
        reminder.times != current.times || reminder.days != current.days || !current.hasTimes();
    if (hasNewTimes && reminder.from.isValid() && reminder.from >= current.from)
        edited.from = reminder.from;
    return {
        .from = edited.from,
        .dose = edited.dose,
        .times = reminder.times,
        .days = reminder.days,
        .pause = current.pause == DoseSchedule::Pause::Archived ? current.pause : DoseSchedule::Pause::None,
        .changedAt = hasNewTimes && current.hasTimes() ? QTime(23, 59, 59) : QTime()}; // The time is unknown.
}

/// Returns the reminder for Daybook 3.0, which knows neither intervals nor planned changes. It has only the
/// times and the days that apply from \p today in all \p schedules.
std::optional<Reminder> lastingReminder(const QList<DoseSchedule> &schedules, QDate today)
{
    const DoseSchedule &current = doseScheduleOn(schedules, today);
    Reminder reminder{current.times, current.days, current.from};
    for (const DoseSchedule &schedule : schedules.mid(&current - schedules.constData())) {
        reminder.times.removeIf([&schedule](QTime time) { return !schedule.times.contains(time); });
        reminder.days.weekdays &= schedule.days.weekdays;
        if (!schedule.hasTimes() || schedule.firstDay.isValid() ||
            schedule.days.dayOfMonth != reminder.days.dayOfMonth)
            return {};
    }
    return reminder.times.isEmpty() || reminder.days.weekdays == 0 ? std::nullopt : std::optional(reminder);
}

} // namespace

bool DoseSchedule::repeats(DoseSchedule other) const
{
    other.from = from;
    other.changedAt = changedAt;
    return other == *this;
}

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
    schedule.changedAt = QTime::fromString(value.get<QString>(u"changedAt"_s), Qt::ISODate);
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
        const DoseSchedule current = doseScheduleOn(schedules, today);
        if (const DoseSchedule edited = withEditedProperties(current, drug, drug.reminderMark, today);
            !edited.repeats(current))
            addDoseSchedule(schedules, current, edited);
    }

    const bool isSuspended = drug.isSuspended();
    const QDate day = isSuspended ? today.addDays(1) : today;
    for (DoseSchedule &schedule : schedules) { // The drug was restored on the day on which it was archived.
        if (schedule.from > day && schedule.pause == DoseSchedule::Pause::Archived && !isSuspended)
            schedule.pause = DoseSchedule::Pause::None;
    }
    const DoseSchedule current = doseScheduleOn(schedules, day);
    if (isSuspended ? current.hasTimes() : current.pause == DoseSchedule::Pause::Archived) {
        DoseSchedule next = current;
        next.from = std::max(current.from, day);
        next.changedAt = {};
        next.pause = isSuspended ? DoseSchedule::Pause::Archived : DoseSchedule::Pause::None;
        addDoseSchedule(schedules, current, next);
    }
    return withoutRepetitions(schedules);
}

const DoseSchedule &doseScheduleOn(const QList<DoseSchedule> &schedules, QDate day)
{
    const DoseSchedule *schedule = settingOn(schedules, day);
    return schedule ? *schedule : schedules.first();
}

void addDoseSchedule(QList<DoseSchedule> &schedules, const DoseSchedule &previous,
                     const DoseSchedule &changed)
{
    // A later schedule that only repeats a pause is a planned stop, which outlasts the end of that pause.
    const auto stop = std::ranges::adjacent_find(
        schedules, [&changed](const DoseSchedule &earlier, const DoseSchedule &later) {
            return later.from > changed.from && later.pause == DoseSchedule::Pause::ByUser &&
                   later.repeats(earlier);
        });
    const QDate stopDay = stop == schedules.end() ? QDate() : std::next(stop)->from;
    insertSetting(schedules, changed);
    const auto carryForward = [&](auto... members) {
        auto later = std::ranges::upper_bound(schedules, changed.from, std::less(), &DoseSchedule::from);
        for (; later != schedules.end() && (((*later).*members == previous.*members) && ...); ++later)
            (((*later).*members = changed.*members), ...);
    };
    carryForward(&DoseSchedule::dose);
    carryForward(&DoseSchedule::times);
    carryForward(&DoseSchedule::days, &DoseSchedule::dayInterval, &DoseSchedule::firstDay);
    const QList<DoseSchedule> withOwnPauses = schedules;
    carryForward(&DoseSchedule::pause);
    for (qsizetype i = 0; i < schedules.size(); ++i) {
        if (stopDay.isValid() && schedules[i].from >= stopDay)
            schedules[i] = withOwnPauses[i];
    }
}

void setDoseSchedules(Tracker &drug, const QList<DoseSchedule> &schedules, QDate today)
{
    const QList<DoseSchedule> distinct = withoutRepetitions(schedules);
    const DoseSchedule &last = distinct.last();
    drug.subjectSettings.removeIf(
        [](const SubjectSetting &setting) { return DoseSchedule::decode(setting).has_value(); });
    // The properties suffice for a drug that has always been taken as needed.
    for (const DoseSchedule &schedule : last.from.isValid() ? distinct : QList<DoseSchedule>())
        drug.setSubjectSetting(encodeSchedule(schedule));

    drug.reminder = lastingReminder(distinct, today);
    drug.defaultValue = doseOn(distinct, today);
    drug.reminderMark = last.from.isValid() ? markOfProperties(drug) : QString();
}

void dateDoseSchedules(Tracker &drug, QDate today)
{
    // If only the mark has arrived from another device, the settings will follow.
    if (drug.reminderMark != markOfProperties(drug) || !storedSchedules(drug).isEmpty())
        setDoseSchedules(drug, doseSchedulesOf(drug, today), today);
}

std::optional<Quantity> doseOn(const QList<DoseSchedule> &schedules, QDate day)
{
    return doseScheduleOn(schedules, day).dose;
}

} // namespace daybook
