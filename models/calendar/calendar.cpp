#include "models/calendar/calendar.h"

#include "models/calendar/schedule.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

const QStringList &periodUnitNames()
{
    static const QStringList names{u"day"_s, u"week"_s, u"month"_s, u"year"_s};
    return names;
}

QDate addPeriods(QDate day, PeriodUnit unit, int count)
{
    switch (unit) {
    case PeriodUnit::Day: return day.addDays(count);
    case PeriodUnit::Week: return day.addDays(7 * qint64(count));
    case PeriodUnit::Month: return day.addMonths(count);
    case PeriodUnit::Year: return day.addYears(count);
    }
    Q_UNREACHABLE();
}

Period periodStartingOn(QDate first, PeriodUnit unit)
{
    return {{first, addPeriods(first, unit, 1).addDays(-1)}, unit};
}

Period monthStartingIn(QDate month, int startDay)
{
    return {{dayInMonth(month, startDay), dayInMonth(month.addMonths(1), startDay).addDays(-1)},
            PeriodUnit::Month,
            startDay};
}

} // namespace

QString periodUnitName(PeriodUnit unit) { return periodUnitNames().at(static_cast<int>(unit)); }

std::optional<PeriodUnit> periodUnitFromName(const QString &name)
{
    const qsizetype index = periodUnitNames().indexOf(name);
    return index < 0 ? std::nullopt : std::optional(static_cast<PeriodUnit>(index));
}

Period Period::shifted(int count) const
{
    if (!range.isBounded())
        return *this;
    if (unit == PeriodUnit::Month)
        return monthStartingIn(range.from.addMonths(count), monthStartDay);
    if (unit)
        return periodStartingOn(addPeriods(range.from, *unit, count), *unit);
    const qint64 days = range.dayCount() * count;
    return {.range = {range.from.addDays(days), range.to.addDays(days)}, .isRolling = isRolling};
}

Calendar::Calendar(const AccountSettings &settings) : m_settings(settings)
{
    const QByteArray id = settings.timeZone.isEmpty() ? settings.automaticTimeZone : settings.timeZone;
    if (!id.isEmpty())
        m_timeZone = QTimeZone(id);
}

Calendar Calendar::withMonthStart(int dayOfMonth) const
{
    Calendar calendar = *this;
    calendar.m_monthStartDay = dayOfMonth;
    return calendar;
}

Qt::DayOfWeek Calendar::weekStart() const
{
    return m_settings.weekStart.value_or(m_settings.automaticWeekStart.value_or(QLocale().firstDayOfWeek()));
}

QTimeZone Calendar::timeZone() const
{
    return m_timeZone.isValid() ? m_timeZone : QTimeZone::systemTimeZone();
}

QDate Calendar::dayOf(const EntryTime &recordedAt) const { return recordedAt.day(dayStartHour()); }

Instant Calendar::instantOf(const EntryTime &recordedAt) const
{
    const auto &time = recordedAt.time();
    return time ? time->instant : startOf(recordedAt.date().addDays(1)) - Milliseconds(1);
}

QDate Calendar::dayAt(Instant instant) const
{
    if (!m_timeZone.isValid())
        return dayOf(withLocalOffset(instant));
    const std::chrono::seconds offset(m_timeZone.offsetFromUtc(toUtcDateTime(instant)));
    return dayOf(OffsetDateTime{instant + offset, {}});
}

Instant Calendar::startOf(QDate day) const
{
    // Daylight saving time can skip or repeat the starting hour, so search for the first minute that belongs
    // to the day. A UTC offset is less than a day.
    using namespace std::chrono;
    const sys_time<minutes> utcStart{days(QDate(1970, 1, 1).daysTo(day)) + hours(dayStartHour())};
    const auto isFirstMinute = [&](auto time) {
        return dayAt(time) >= day && dayAt(time - minutes(1)) < day;
    };
    const auto utcOffset = [&]() -> minutes {
        if (!m_timeZone.isValid())
            return withLocalOffset(utcStart).utcOffset;
        return duration_cast<minutes>(seconds(m_timeZone.offsetFromUtc(toUtcDateTime(utcStart))));
    };
    if (const auto usual = utcStart - utcOffset(); isFirstMinute(usual))
        return usual;
    auto before = utcStart - days(1);
    auto within = utcStart + days(1);
    while (within - before > minutes(1)) {
        const auto middle = before + (within - before) / 2;
        if (dayAt(middle) >= day)
            within = middle;
        else
            before = middle;
    }
    return within;
}

Period Calendar::period(PeriodUnit unit, QDate day) const
{
    switch (unit) {
    case PeriodUnit::Day: return periodStartingOn(day, unit);
    case PeriodUnit::Week:
        return periodStartingOn(day.addDays(-((day.dayOfWeek() - weekStart() + 7) % 7)), unit);
    case PeriodUnit::Month:
        if (day < dayInMonth(day, m_monthStartDay))
            return monthStartingIn(day.addMonths(-1), m_monthStartDay);
        return monthStartingIn(day, m_monthStartDay);
    case PeriodUnit::Year: return periodStartingOn(day.addDays(1 - day.dayOfYear()), unit);
    }
    Q_UNREACHABLE();
}

} // namespace daybook
