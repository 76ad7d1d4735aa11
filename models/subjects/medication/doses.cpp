#include "models/subjects/medication/doses.h"

#include "models/entry/entryscan.h"

#include <set>
#include <span>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace daybook {

namespace {

/// A dose belongs to no time that is further ahead.
constexpr auto maxDoseLead = 12h;
/// A dose this close to a skipped time was taken after all.
constexpr auto maxSkipRevision = 3h;

SubjectSetting scheduledDoseSetting(const DoseTime &when, const Fields &value = {})
{
    return {dosekind::scheduledDose, when.day, when.time.toString(u"HH:mm"_s), value};
}

/// Returns the days that separate two scheduled times at most, with a margin for time zones.
int marginOf(const QList<DoseSchedule> &schedules)
{
    return std::ranges::max(schedules, {}, &DoseSchedule::maxGapDays).maxGapDays() + 1;
}

Instant clockOnDay(QDate day, QTime time, int dayStartHour)
{
    return clockTimeOf(day.addDays(time.hour() < dayStartHour ? 1 : 0),
                       Milliseconds(time.msecsSinceStartOfDay()));
}

QList<ScheduledDose> scheduledTimes(const QList<DoseSchedule> &schedules, const DateRange &days,
                                    int dayStartHour)
{
    QList<ScheduledDose> doses;
    for (QDate day = days.from; day <= days.to; day = day.addDays(1)) {
        const DoseSchedule *schedule = settingOn(schedules, day);
        if (!schedule || !schedule->hasTimesOn(day))
            continue;
        QList<QTime> times = schedule->times;
        std::ranges::rotate(times, std::ranges::lower_bound(times, QTime(dayStartHour, 0)));
        for (const QTime time : std::as_const(times))
            doses.append({{day, time}, clockOnDay(day, time, dayStartHour), Instant::max(), schedule->dose});
    }
    return doses;
}

/// Ends each of \p doses at the next one, or at a pause. If a change has postponed the next time, a dose ends
/// where its own schedule would have ended it. Otherwise a dose for the dropped time would settle an earlier
/// day.
void setEnds(QList<ScheduledDose> &doses, const QList<DoseSchedule> &schedules, int dayStartHour)
{
    for (qsizetype i = 0; i < doses.size(); ++i) {
        ScheduledDose &dose = doses[i];
        const bool isLast = i + 1 == doses.size();
        dose.end = isLast ? Instant::max() : doses[i + 1].at;
        const DoseSchedule *own = settingOn(schedules, dose.when.day);
        const auto pause = std::find_if_not(own, schedules.constData() + schedules.size(),
                                            std::mem_fn(&DoseSchedule::hasTimes));
        if (pause != schedules.constData() + schedules.size())
            dose.end = std::min(dose.end, std::max<Instant>(clockTimeOf(pause->from, 1h * dayStartHour),
                                                            dose.at + maxDoseLead));
        if (isLast || own == settingOn(schedules, doses[i + 1].when.day))
            continue;
        const QList<ScheduledDose> unchanged =
            scheduledTimes({*own}, {dose.when.day.addDays(1), doses[i + 1].when.day}, dayStartHour);
        if (!unchanged.isEmpty() && unchanged.first().at < doses[i + 1].at) {
            const Instant dropped = unchanged.first().at;
            dose.end =
                std::min(dose.end, dropped - std::min<Milliseconds>((dropped - dose.at) / 2, maxDoseLead));
        }
    }
}

std::span<ScheduledDose> timesOn(QList<ScheduledDose> &doses, QDate day)
{
    return std::ranges::equal_range(doses, day, {}, [](const ScheduledDose &dose) { return dose.when.day; });
}

/// Returns the time to which a dose at \p recordedAt is nearest, or null. A dose without a time of day
/// prefers the first open time of its date.
ScheduledDose *nearestTime(QList<ScheduledDose> &doses, const EntryTime &recordedAt)
{
    if (const auto own = timesOn(doses, recordedAt.date()); !recordedAt.time() && !own.empty()) {
        const auto open = std::ranges::find_if_not(own, &ScheduledDose::isSettled);
        return open == own.end() ? &own.back() : &*open;
    }
    const Instant clock = recordedAt.time() ? clockOf(recordedAt) : clockTimeOf(recordedAt.date(), 12h);
    const auto next = std::ranges::upper_bound(doses, clock, {}, &ScheduledDose::at);
    ScheduledDose *earlier = next != doses.begin() ? &*std::prev(next) : nullptr;
    if (next != doses.end() && clock >= next->earliestClock(earlier))
        return &*next;
    return earlier && clock < earlier->end ? earlier : nullptr;
}

/// Returns the time that confirmedDoseSetting() has stored in \p value. Returns null for a dose that a user
/// has called extra.
ScheduledDose *namedTime(QList<ScheduledDose> &doses, const Fields &value)
{
    const DoseTime when{QDate::fromString(value.get<QString>(u"day"_s), Qt::ISODate),
                        QTime::fromString(value.get<QString>(u"time"_s), Qt::ISODate)};
    const auto found = std::ranges::find(doses, when, &ScheduledDose::when);
    return found == doses.end() ? nullptr : &*found;
}

/// Applies the skips and the assignments of \p drug to \p doses. Returns the rest of \p recorded.
QList<Dose> applyCorrections(const Tracker &drug, QList<ScheduledDose> &doses, QList<Dose> recorded)
{
    for (const QDate day : drug.skippedDays) {
        for (ScheduledDose &dose : timesOn(doses, day))
            dose.isSkipped = true;
    }
    for (const SubjectSetting &setting : drug.subjectSettings) {
        if (setting.kind != dosekind::scheduledDose)
            continue;
        for (ScheduledDose &dose : timesOn(doses, setting.from)) {
            if (dose.when.time != QTime::fromString(setting.key, Qt::ISODate))
                continue;
            const auto takenAt = EntryTime::fromString(setting.value.get<QString>(u"takenAt"_s));
            const auto found = takenAt ? std::ranges::find(recorded, *takenAt, &Dose::at) : recorded.end();
            if (found != recorded.end())
                dose.taken = recorded.takeAt(found - recorded.begin());
            dose.isSkipped = setting.value.get<bool>(u"skipped"_s);
        }
    }
    return recorded;
}

/// Assigns the \p recorded doses to the scheduled times of \p doses, or adds them to its other doses.
void settleTimes(Doses &doses, const Tracker &drug, const QList<Dose> &recorded, int dayStartHour)
{
    setEnds(doses.scheduled, doses.schedules, dayStartHour);
    QList<Dose> rest = applyCorrections(drug, doses.scheduled, recorded);
    QHash<QString, Fields> extras;
    for (const SubjectSetting &setting : drug.subjectSettings) {
        if (setting.kind == dosekind::extraDose)
            extras.insert(setting.key, setting.value);
    }

    // A dose without a time of day takes a time that the other doses have left open.
    std::stable_partition(rest.begin(), rest.end(),
                          [](const Dose &dose) { return dose.at.time().has_value(); });
    for (const Dose &dose : std::as_const(rest)) {
        const bool isNamed = !extras.isEmpty() && extras.contains(dose.at.toString());
        ScheduledDose *nearest = isNamed ? namedTime(doses.scheduled, extras.take(dose.at.toString()))
                                         : nearestTime(doses.scheduled, dose.at);
        if (nearest && !nearest->taken &&
            (!nearest->isSkipped || isNamed || abs(clockOf(dose.at) - nearest->at) <= maxSkipRevision)) {
            nearest->taken = dose;
            nearest->isSkipped = false;
            continue;
        }
        const QDate day = dose.at.day(dayStartHour);
        const DoseSchedule *schedule = settingOn(doses.schedules, day);
        const bool isExtra = schedule && !schedule->isAsNeeded();
        doses.others.append(
            {dose, day, isExtra, nearest && isExtra ? std::optional(nearest->when) : std::nullopt});
    }
    std::ranges::stable_sort(doses.others, std::less(), [](const OtherDose &other) { return other.dose.at; });
}

/// Restores the times that were settled on the first day of the schedule \p index before the user changed it.
/// They replace as many of its own times, so that no dose is asked for again.
void keepSettledTimes(Doses &doses, qsizetype index, const Tracker &drug, QList<Dose> recorded,
                      int dayStartHour)
{
    const DoseSchedule &changed = doses.schedules.at(index);
    const QDate day = changed.from;
    const Instant change = clockOnDay(day, changed.changedAt, dayStartHour);
    const int margin = marginOf(doses.schedules);
    recorded.removeIf([&](const Dose &dose) {
        return dose.at.date() < day.addDays(-margin) ||
               (dose.at.time() ? clockOf(dose.at) - 1s > change : dose.at.date() >= day);
    });
    Doses before{.schedules = doses.schedules.first(index)};
    before.scheduled =
        scheduledTimes(before.schedules, {day.addDays(-2 * margin), day.addDays(margin)}, dayStartHour);
    settleTimes(before, drug, recorded, dayStartHour);
    const QList<ScheduledDose> previous = before.on({day, day}).scheduled;
    QList<ScheduledDose> kept = previous;
    while (!kept.isEmpty() && !kept.last().isSettled())
        kept.removeLast();

    qsizetype position = 0;
    doses.scheduled.removeIf([&](const ScheduledDose &dose) {
        if (dose.when.day != day || kept.isEmpty())
            return false;
        const bool isReplaced =
            position++ < kept.size() && std::ranges::count(previous, dose.at, &ScheduledDose::at) == 0;
        return isReplaced || dose.at <= kept.last().at;
    });
    auto next = std::ranges::lower_bound(doses.scheduled, day, {},
                                         [](const ScheduledDose &dose) { return dose.when.day; });
    const bool hasTaken = !kept.isEmpty() && kept.last().taken && kept.last().taken->at.time();
    if (next != doses.scheduled.end())
        next->opens = hasTaken ? clockOf(kept.last().taken->at) + 1ms : clockTimeOf(day, 1h * dayStartHour);
    for (const ScheduledDose &dose : std::as_const(kept))
        next = std::next(doses.scheduled.insert(next, {dose.when, dose.at, {}, dose.amount}));
}

} // namespace

Instant ScheduledDose::earliestClock(const ScheduledDose *previous) const
{
    const Instant earliest = std::max<Instant>(at - maxDoseLead, opens);
    if (!previous)
        return earliest;
    return std::max(earliest, std::min<Instant>(previous->end, previous->at + (at - previous->at) / 2 + 1ms));
}

bool ScheduledDose::recursAfterTrip() const
{
    if (!taken || !taken->at.time())
        return false;
    const Instant takenAt = taken->at.time()->instant;
    return clockOf(taken->at) > clockOf(withLocalOffset(takenAt)) + 1h &&
           at - clockOf(taken->at) <= maxDoseLead && localTime().instant - takenAt > maxDoseLead;
}

OffsetDateTime ScheduledDose::localTime() const
{
    // Daylight saving time can skip the hour.
    QList<OffsetDateTime> times;
    for (Instant clock = at; times.isEmpty(); clock += 1h)
        times = resolveLocalTime(OffsetDateTime{clock}.wallClock());
    return times.first();
}

DateRange Doses::neededDays(const Tracker &drug, const DateRange &days, QDate today)
{
    // A dose can be one gap from its time, and another dose can precede it by as much.
    const int margin = 2 * marginOf(doseSchedulesOf(drug, today));
    return {days.from.addDays(-margin), days.to.addDays(margin)};
}

Doses Doses::assign(const Tracker &drug, const QList<Dose> &recorded, const DateRange &days, QDate today,
                    int dayStartHour)
{
    Doses doses{.today = today, .schedules = doseSchedulesOf(drug, today)};
    const DateRange needed = neededDays(drug, days, today);
    doses.scheduled = scheduledTimes(doses.schedules, needed, dayStartHour);
    for (qsizetype index = 1; index < doses.schedules.size(); ++index) {
        const DoseSchedule &schedule = doses.schedules.at(index);
        if (schedule.changedAt.isValid() && needed.contains(schedule.from))
            keepSettledTimes(doses, index, drug, recorded, dayStartHour);
    }
    settleTimes(doses, drug, recorded, dayStartHour);
    return doses.on(days);
}

Doses Doses::on(const DateRange &part) const
{
    Doses doses = *this;
    doses.days = part;
    doses.scheduled.removeIf([&part](const ScheduledDose &dose) { return !part.contains(dose.when.day); });
    doses.others.removeIf([&part](const OtherDose &other) { return !part.contains(other.day); });
    return doses;
}

DoseCounts Doses::counts() const
{
    DoseCounts counts;
    for (const ScheduledDose &dose : scheduled) {
        if (dose.taken)
            ++counts.taken;
        else if (dose.isSkipped)
            ++counts.skipped;
        else if (dose.when.day < today)
            ++counts.notRecorded;
    }
    counts.extra = int(std::ranges::count(others, true, &OtherDose::isExtra));
    counts.unscheduled = int(others.size()) - counts.extra;
    return counts;
}

QList<QDate> Doses::listedDays() const
{
    std::set<QDate> listed;
    for (const ScheduledDose &dose : scheduled)
        listed.insert(dose.when.day);
    for (const OtherDose &other : others)
        listed.insert(other.day);
    for (const DoseSchedule &schedule : schedules) {
        if (schedule.from.isValid() && days.contains(schedule.from))
            listed.insert(schedule.from);
    }
    return {listed.begin(), listed.end()};
}

const ScheduledDose *Doses::find(const DoseTime &when) const
{
    const auto found = std::ranges::find(scheduled, when, &ScheduledDose::when);
    return found == scheduled.end() ? nullptr : &*found;
}

const ScheduledDose *Doses::settledBy(const EntryTime &dose) const
{
    const auto found = std::ranges::find_if(
        scheduled, [&dose](const ScheduledDose &time) { return time.taken && time.taken->at == dose; });
    return found == scheduled.end() ? nullptr : &*found;
}

const OtherDose *Doses::other(const EntryTime &dose) const
{
    const auto found = std::ranges::find(others, dose, [](const OtherDose &other) { return other.dose.at; });
    return found == others.end() ? nullptr : &*found;
}

QList<Dose> dosesIn(const Tracker &drug, const QList<Entry> &entries)
{
    const TrackerField field = drug.visibleFields().constFirst();
    QList<Dose> doses;
    for (const Entry &entry : entries) {
        if (const auto value = entry.fields.value(field.key); value && value->number > Decimal())
            doses.append(
                {entry.fields.recordedAt, field.toDisplay(value), entry.id, entry.fields.isConfirmed});
    }
    std::ranges::stable_sort(doses, std::less(), &Dose::at);
    return doses;
}

void setDoseSkipped(Tracker &drug, const DoseTime &when)
{
    drug.setSubjectSetting(scheduledDoseSetting(when, {{u"skipped"_s, true}}));
}

SubjectSetting confirmedDoseSetting(const EntryTime &dose, const DoseTime &when)
{
    return {dosekind::extraDose,
            dose.date(),
            dose.toString(),
            {{u"day"_s, when.day.toString(Qt::ISODate)}, {u"time"_s, when.time.toString(u"HH:mm"_s)}}};
}

void clearScheduledDose(Tracker &drug, const DoseTime &when)
{
    drug.subjectSettings.removeIf(
        std::bind_front(&SubjectSetting::isSameSetting, scheduledDoseSetting(when)));
    drug.skippedDays.remove(when.day);
}

void assignDose(Tracker &drug, const EntryTime &dose, const std::optional<DoseTime> &when)
{
    const QString name = dose.toString();
    drug.subjectSettings.removeIf([&](const SubjectSetting &setting) {
        if (setting.kind == dosekind::extraDose)
            return setting.key == name;
        // Several doses without a time of day have the same name, and each can have its own assignment.
        return dose.time() && setting.value.get<QString>(u"takenAt"_s) == name;
    });
    if (when)
        drug.setSubjectSetting(scheduledDoseSetting(*when, {{u"takenAt"_s, name}}));
    else
        drug.setSubjectSetting({dosekind::extraDose, dose.date(), name});
}

} // namespace daybook
