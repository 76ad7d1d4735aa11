#include "models/figures/periodtext.h"

#include "models/calendar/datepattern.h"
#include "models/figures/figuretext.h"
#include "sync/internal/dateformat.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString dateWithYear(QDate day, const QLocale &locale)
{
    return locale.toString(day, namedDateFormat(locale, u"yMd"));
}

QString dateWithoutYear(QDate day, const QLocale &locale)
{
    return locale.toString(day, namedDateFormat(locale, u"Md"));
}

QString joinDates(const QString &from, const QString &to) { return from + u" \u2013 "_s + to; }

/// Formats \p days so that a common year appears once, as in `Dec 21 – Dec 27, 2026`.
QString dayRangeWithYear(const DateRange &days, const QLocale &locale)
{
    if (days.from == days.to)
        return dateWithYear(days.from, locale);
    if (days.from.year() != days.to.year())
        return joinDates(dateWithYear(days.from, locale), dateWithYear(days.to, locale));
    const bool isYearFirst = namedDateFormat(locale, u"yMd").startsWith(u'y');
    if (isYearFirst)
        return joinDates(dateWithYear(days.from, locale), dateWithoutYear(days.to, locale));
    return joinDates(dateWithoutYear(days.from, locale), dateWithYear(days.to, locale));
}

} // namespace

QString periodText(const Period &period, const QLocale &locale)
{
    const auto [from, to] = period.range;
    if (from.isNull() && to.isNull())
        return FigureText::tr("All Time");
    if (from.isNull())
        return FigureText::tr("Until %1").arg(dateWithYear(to, locale));
    if (to.isNull())
        return FigureText::tr("Since %1").arg(dateWithYear(from, locale));
    if (period.unit == PeriodUnit::Month && period.monthStartDay == 1) {
        // Some languages inflect the month after a day.
        const QString month = locale.standaloneMonthName(from.month()).replace(u'\'', u"''"_s);
        return locale.toString(from, namedDateFormat(locale, u"yM").replace(u"MMM"_s, u"'%1'"_s.arg(month)));
    }
    if (period.unit == PeriodUnit::Year)
        return locale.toString(from, namedDateFormat(locale, u"y"));
    return dayRangeWithYear(period.range, locale);
}

QString runningPeriodText(const Period &period)
{
    if (period.isRolling)
        return FigureText::tr("last %Ln day(s)", nullptr, pluralCount(period.range.dayCount()));
    if (period.unit == PeriodUnit::Day)
        return FigureText::tr("today");
    return period.unit == PeriodUnit::Week ? FigureText::tr("this week") : FigureText::tr("this month");
}

QString bucketName(const Bucket &bucket, QDate today, const QLocale &locale)
{
    const bool isWhole = bucket.range == bucket.period.range;
    if (bucket.range.to.year() != today.year())
        return isWhole ? periodText(bucket.period, locale) : dayRangeWithYear(bucket.range, locale);
    if (isWhole && bucket.period.unit == PeriodUnit::Month && bucket.period.monthStartDay == 1)
        return locale.standaloneMonthName(bucket.range.from.month());
    return shortDayRange(bucket.range, locale);
}

QString shortDayRange(const DateRange &days, const QLocale &locale)
{
    if (days.from == days.to)
        return dateWithoutYear(days.from, locale);
    if (days.from.year() != days.to.year())
        return dayRangeWithYear(days, locale);
    if (days.from.month() != days.to.month())
        return joinDates(dateWithoutYear(days.from, locale), dateWithoutYear(days.to, locale));
    const QString day = namedDateFormat(locale, u"d");
    const QString dayAndMonth = namedDateFormat(locale, u"Md");
    const bool isDayFirst = dayAndMonth.startsWith(u'd');
    if (isDayFirst)
        return locale.toString(days.from, day) + u'\u2013' + locale.toString(days.to, dayAndMonth);
    return locale.toString(days.from, dayAndMonth) + u'\u2013' + locale.toString(days.to, day);
}

QString dateText(QDate day, QDate today, const QLocale &locale)
{
    return day.year() == today.year() ? dateWithoutYear(day, locale) : dateWithYear(day, locale);
}

QString ageText(QDate day, QDate today, const QLocale &locale)
{
    constexpr int maxAgeInDays = 29;
    const qint64 age = day.daysTo(today);
    if (age == 0)
        return FigureText::tr("today");
    if (age == 1)
        return FigureText::tr("yesterday");
    if (age > 1 && age <= maxAgeInDays)
        return FigureText::tr("%n day(s) ago", nullptr, pluralCount(age));
    return dateText(day, today, locale);
}

QString entryAgeText(const EntryTime &recordedAt, QDate today, const QLocale &locale)
{
    const QString day = ageText(recordedAt.date(), today, locale);
    if (!recordedAt.time() || recordedAt.date().daysTo(today) > 1)
        return day;
    //: A day and a time, such as "yesterday, 08:44"
    return FigureText::tr("%1, %2").arg(
        day, locale.toString(recordedAt.time()->wallClock().time(), timeFormat(locale)));
}

QString periodCountText(PeriodUnit unit, qint64 count)
{
    if (unit == PeriodUnit::Day)
        return FigureText::tr("%Ln day(s)", nullptr, pluralCount(count));
    if (unit == PeriodUnit::Week)
        return FigureText::tr("%Ln week(s)", nullptr, pluralCount(count));
    return FigureText::tr("%Ln month(s)", nullptr, pluralCount(count));
}

} // namespace daybook
