#include "ui/chart/axisticks.h"

#include "models/items/datetimeformat.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace daybook {

namespace {

/// A step of the calendar; one of the three is not 0.
struct CalendarStep
{
    int hours = 0;
    int days = 0;
    int months = 0;
};

constexpr std::array calendarSteps = {
    CalendarStep{.hours = 1},     CalendarStep{.hours = 3},      CalendarStep{.hours = 6},
    CalendarStep{.days = 1},      CalendarStep{.days = 2},       CalendarStep{.days = 7},
    CalendarStep{.days = 14},     CalendarStep{.months = 1},     CalendarStep{.months = 3},
    CalendarStep{.months = 6},    CalendarStep{.months = 12},    CalendarStep{.months = 24},
    CalendarStep{.months = 60},   CalendarStep{.months = 120},   CalendarStep{.months = 600},
    CalendarStep{.months = 1200}, CalendarStep{.months = 12'000}};

QDateTime localTime(Instant at) { return toUtcDateTime(at).toLocalTime(); }

/// The last round time that is not after \p time.
QDateTime roundedDown(const QDateTime &time, const CalendarStep &step)
{
    const QDate date = time.date();
    if (step.hours > 0)
        return {date, QTime(time.time().hour() / step.hours * step.hours, 0)};
    if (step.days > 0)
        return QDate::fromJulianDay(date.toJulianDay() / step.days * step.days).startOfDay();
    const int month = (date.year() * 12 + date.month() - 1) / step.months * step.months;
    return QDate(std::max(month / 12, 1), month % 12 + 1, 1).startOfDay();
}

QDateTime next(const QDateTime &time, const CalendarStep &step)
{
    if (step.hours > 0 && time.time().hour() + step.hours < 24)
        return {time.date(), QTime(time.time().hour() + step.hours, 0)};
    return time.date()
        .addMonths(step.months)
        .addDays(step.months > 0 ? 0 : std::max(step.days, 1))
        .startOfDay();
}

/// The locale's short date without its year.
QString dayAndMonth(const QLocale &locale)
{
    static const QRegularExpression year(QStringLiteral(R"(^y+\W*|[^\w.]*y+.*$)"));
    return locale.dateFormat(QLocale::ShortFormat).remove(year);
}

QString tickText(const QDateTime &time, const CalendarStep &step, const QLocale &locale)
{
    if (step.hours > 0 && time.time().hour() > 0)
        return locale.toString(time.time(), timeFormat(locale));
    if (step.months == 0)
        return locale.toString(time.date(), dayAndMonth(locale));
    return time.date().month() == 1 ? QString::number(time.date().year())
                                    : locale.standaloneMonthName(time.date().month(), QLocale::ShortFormat);
}

qint64 floorDivided(qint64 value, qint64 by) { return value / by - (value % by < 0 ? 1 : 0); }

} // namespace

TrendRange trendRange(const QString &category, TrendSpan span, QDate today)
{
    const auto since = [&]() -> QDate {
        switch (span) {
        case TrendSpan::Week: return today.addDays(-6);
        case TrendSpan::Month: return today.addMonths(-1).addDays(1);
        case TrendSpan::Year: return today.addYears(-1).addDays(1);
        case TrendSpan::All: break;
        }
        return {};
    };
    if (span == TrendSpan::All)
        return {category};
    const auto begin = [](QDate day) { return fromEpochMilliseconds(day.startOfDay().toMSecsSinceEpoch()); };
    return {category, begin(since()), begin(today.addDays(1))};
}

ValueRange valueRange(DecimalValue lowest, DecimalValue highest)
{
    const qint64 from = lowest.thousandths();
    const qint64 until = highest.thousandths();
    const qint64 room = from == until ? std::max<qint64>(std::abs(from) / 20, 1) : (until - from) / 20;
    return {from - room, until + room};
}

QList<DecimalValue> valueTicks(const ValueRange &range, int most)
{
    qint64 step = 1;
    const auto first = [&] { return -floorDivided(-range.from, step); };
    const auto last = [&] { return floorDivided(range.until, step); };
    for (int i = 0; last() - first() >= most; ++i)
        step = i % 3 == 1 ? step / 2 * 5 : step * 2; // 1, 2, 5, 10
    QList<DecimalValue> ticks;
    for (qint64 tick = first(); tick <= last(); ++tick) {
        if (const auto value = DecimalValue::fromThousandths(tick * step))
            ticks.append(*value);
    }
    return ticks;
}

QList<TimeTick> timeTicks(Instant from, Instant until, int most, const QLocale &locale)
{
    for (const CalendarStep &step : calendarSteps) {
        QList<TimeTick> ticks;
        for (QDateTime time = roundedDown(localTime(from), step); ticks.size() <= most;
             time = next(time, step)) {
            const Instant at = fromEpochMilliseconds(time.toMSecsSinceEpoch());
            if (at >= until)
                return ticks;
            if (at >= from)
                ticks.append({at, tickText(time, step, locale)});
        }
    }
    return {};
}

Milliseconds longestLine(const QList<TrendPoint> &points)
{
    QList<Milliseconds> pauses;
    for (qsizetype i = 1; i < points.size(); ++i)
        if (const Milliseconds pause = points[i].recordedAt.instant - points[i - 1].recordedAt.instant;
            pause > Milliseconds(0)) // without times of day many stand at midnight
            pauses.append(pause);
    if (pauses.isEmpty())
        return {};
    const auto usual = pauses.begin() + (pauses.size() - 1) * 3 / 4;
    std::nth_element(pauses.begin(), usual, pauses.end());
    return *usual * 3;
}

} // namespace daybook
