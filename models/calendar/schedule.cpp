#include "models/calendar/schedule.h"

#include <QCoreApplication>
#include <QStringList>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct ScheduleText
{
    Q_DECLARE_TR_FUNCTIONS(ScheduleText)
};

} // namespace

QDate dayInMonth(QDate month, int dayOfMonth)
{
    return month.addDays(std::min(dayOfMonth, month.daysInMonth()) - month.day());
}

bool Schedule::includes(QDate day, QDate start) const
{
    const bool isMatchingDay = isMonthly() ? day == dayInMonth(day, dayOfMonth) : hasWeekday(day.dayOfWeek());
    if (!isMatchingDay)
        return false;
    // Julian day 0 is a Monday.
    const auto periodOf = [this](QDate date) {
        return isMonthly() ? date.year() * qint64(12) + date.month() : date.toJulianDay() / 7;
    };
    return interval == 1 || start.isNull() || (periodOf(day) - periodOf(next(start))) % interval == 0;
}

QDate Schedule::next(QDate day, QDate start) const
{
    while (day.isValid() && !includes(day, start))
        day = day.addDays(1);
    return day;
}

QString Schedule::toString() const
{
    QStringList days;
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day) {
        if (hasWeekday(day))
            days += QLocale::c().dayName(day, QLocale::ShortFormat).toLower();
    }
    QString text = days.join(u',');
    if (isMonthly())
        text = QString::number(dayOfMonth);
    else if (weekdays == everyDay)
        text = u"daily"_s;
    return interval == 1 ? text : text + u'/' + QString::number(interval);
}

std::optional<Schedule> Schedule::fromString(const QString &text)
{
    const QString days = text.section(u'/', 0, 0);
    Schedule schedule{.dayOfMonth = days.toInt()};
    if (text.contains(u'/'))
        schedule.interval = text.section(u'/', 1).toInt();
    if (schedule.dayOfMonth < 0 || schedule.dayOfMonth > 31 || schedule.interval < 1 ||
        schedule.interval > maxInterval)
        return {};
    if (schedule.isMonthly() || days == "daily"_L1)
        return schedule;
    schedule.weekdays = 0;
    for (const QStringList names = days.split(u','); const QString &name : names) {
        int day = Qt::Monday;
        while (day <= Qt::Sunday && !QLocale::c().dayName(day).startsWith(name, Qt::CaseInsensitive))
            ++day;
        if (day > Qt::Sunday || name.size() < 3)
            return {};
        schedule.weekdays |= 1 << (day - Qt::Monday);
    }
    return schedule;
}

QString scheduleText(const Schedule &schedule, const QLocale &locale)
{
    if (schedule.isMonthly()) {
        const QString day = locale.toString(schedule.dayOfMonth);
        if (schedule.interval == 1)
            return ScheduleText::tr("Monthly on day %1").arg(day);
        return ScheduleText::tr("Every %n month(s) on day %1", nullptr, schedule.interval).arg(day);
    }
    QStringList days;
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day) {
        if (schedule.hasWeekday(day))
            days += locale.standaloneDayName(day, QLocale::ShortFormat);
    }
    if (schedule.interval > 1)
        return ScheduleText::tr("Every %n week(s) on %1", nullptr, schedule.interval).arg(days.join(u", "_s));
    return schedule.weekdays == Schedule::everyDay ? ScheduleText::tr("Every day") : days.join(u", "_s);
}

} // namespace daybook
