#include "models/subjects/habit/habitpause.h"

#include "models/subjects/subject.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct HabitPause
{
    Q_DECLARE_TR_FUNCTIONS(HabitPause)
};

constexpr QLatin1StringView archivingKind("archived");

/// Returns the settings of dateArchiving(), oldest first.
QList<SubjectSetting> archivingHistory(const Tracker &habit)
{
    QList<SubjectSetting> history;
    for (const SubjectSetting &setting : habit.subjectSettings) {
        if (setting.kind == archivingKind && setting.from.isValid())
            insertSetting(history, setting);
    }
    return history;
}

bool isIdleOn(const Tracker &habit, QDate day)
{
    const QList<SubjectSetting> history = archivingHistory(habit);
    const SubjectSetting *setting = settingOn(history, day);
    return setting ? isArchiving(*setting) : day < habit.startDay;
}

} // namespace

Result<void> pauseHabit(Tracker &habit, const DateRange &days)
{
    if (!traitsOf(habit).hasCheckedDays)
        return Error{ErrorKind::InvalidArgument,
                     HabitPause::tr("“%1” is not a habit. Choose a habit to pause.").arg(habit.title())};
    if (!days.isBounded() || days.from > days.to)
        return Error{ErrorKind::InvalidArgument,
                     HabitPause::tr("Choose a last day that is not before the first day of the pause.")};
    if (days.dayCount() > maxPauseDays)
        return Error{
            ErrorKind::InvalidArgument,
            HabitPause::tr("A pause lasts at most a year. Choose fewer days, or archive the habit.")};
    for (QDate day = days.from; day <= days.to; day = day.addDays(1))
        habit.skippedDays += day;
    return {};
}

Result<void> resumeHabit(Tracker &habit, const DateRange &days)
{
    if (habit.skippedDays.removeIf([&days](QDate day) { return days.contains(day); }) == 0)
        return Error{ErrorKind::InvalidArgument,
                     HabitPause::tr("None of these days is paused. Choose the days of a pause.")};
    return {};
}

std::optional<DateRange> nextPause(const Tracker &habit, QDate day)
{
    QDate first;
    for (const QDate skipped : habit.skippedDays) {
        if (skipped >= day && (first.isNull() || skipped < first))
            first = skipped;
    }
    if (first.isNull())
        return {};
    QDate last = first;
    while (habit.skippedDays.contains(last.addDays(1)))
        last = last.addDays(1);
    return DateRange{first, last};
}

bool isArchiving(const SubjectSetting &setting) { return setting.value.get<bool>(u"archived"_s); }

void dateArchiving(Tracker &habit, QDate today)
{
    const QList<SubjectSetting> history = archivingHistory(habit);
    const SubjectSetting last = history.value(history.size() - 1);
    if (isArchiving(last) != habit.isSuspended())
        habit.setSubjectSetting({.kind = archivingKind,
                                 .from = std::max(today, last.from),
                                 .value = {{u"archived"_s, habit.isSuspended()}}});
}

void mergeArchiving(Tracker &source, Tracker &target)
{
    QMap<QDate, bool> isIdleFrom;
    for (const Tracker *habit : {&source, &target}) {
        for (const QList<SubjectSetting> history = archivingHistory(*habit);
             const SubjectSetting &setting : history)
            isIdleFrom.insert(setting.from, {});
        if (habit->startDay.isValid())
            isIdleFrom.insert(habit->startDay, {});
    }
    for (auto &&[day, isIdle] : isIdleFrom.asKeyValueRange())
        isIdle = isIdleOn(source, day) && isIdleOn(target, day);

    for (Tracker *habit : {&source, &target})
        habit->subjectSettings.removeIf(
            [](const SubjectSetting &setting) { return setting.kind == archivingKind; });
    bool wasIdle = false;
    for (const auto &[day, isIdle] : isIdleFrom.asKeyValueRange()) {
        if (std::exchange(wasIdle, isIdle) != isIdle)
            target.setSubjectSetting(
                {.kind = archivingKind, .from = day, .value = {{u"archived"_s, isIdle}}});
    }
}

QSet<QDate> archivedDays(const Tracker &habit, QDate today)
{
    constexpr int maxDays = 10'000; // A wrong clock can have dated a setting.
    QSet<QDate> days;
    const QList<SubjectSetting> history = archivingHistory(habit);
    for (QDate day = std::max(history.value(0).from, today.addDays(-maxDays));
         !history.isEmpty() && day < today; day = day.addDays(1)) {
        const SubjectSetting *before = settingOn(history, day.addDays(-1));
        if (before && isArchiving(*before) && isArchiving(*settingOn(history, day)))
            days += day;
    }
    return days;
}

} // namespace daybook
