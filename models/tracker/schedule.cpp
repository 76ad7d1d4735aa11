#include "models/tracker/schedule.h"

#include <QLocale>
#include <QStringList>

using namespace Qt::StringLiterals;

namespace daybook {

QDate dayInMonth(QDate month, int dayOfMonth)
{
    return month.addDays(std::min(dayOfMonth, month.daysInMonth()) - month.day());
}

bool Schedule::includes(QDate day, QDate start) const
{
    if (isMonthly() ? day != dayInMonth(day, dayOfMonth) : !hasWeekday(day.dayOfWeek()))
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
    const QString text = isMonthly()            ? QString::number(dayOfMonth)
                         : weekdays == everyDay ? u"daily"_s
                                                : days.join(u',');
    return interval == 1 ? text : text + u'/' + QString::number(interval);
}

std::optional<Schedule> Schedule::fromString(const QString &text)
{
    const QString days = text.section(u'/', 0, 0);
    Schedule schedule{.dayOfMonth = days.toInt(),
                      .interval = text.contains(u'/') ? text.section(u'/', 1).toInt() : 1};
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

} // namespace daybook
