#include "ui/chart/axisticks.h"

#include "models/items/datetimeformat.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace daybook {

namespace {

/// A tick interval. Exactly one member is nonzero.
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

QDateTime toLocalDateTime(Instant at) { return toUtcDateTime(at).toLocalTime(); }

/// Rounds \p time down to a multiple of \p step.
QDateTime floorToStep(const QDateTime &time, const CalendarStep &step)
{
    const QDate date = time.date();
    if (step.hours > 0)
        return {date, QTime(time.time().hour() / step.hours * step.hours, 0)};
    if (step.days > 0)
        return QDate::fromJulianDay(date.toJulianDay() / step.days * step.days).startOfDay();
    const int month = (date.year() * 12 + date.month() - 1) / step.months * step.months;
    return QDate(std::max(month / 12, 1), month % 12 + 1, 1).startOfDay();
}

QDateTime nextStep(const QDateTime &time, const CalendarStep &step)
{
    if (step.hours > 0 && time.time().hour() + step.hours < 24)
        return {time.date(), QTime(time.time().hour() + step.hours, 0)};
    return time.date()
        .addMonths(step.months)
        .addDays(step.months > 0 ? 0 : std::max(step.days, 1))
        .startOfDay();
}

/// Returns the locale's short date format without the year.
QString dayMonthFormat(const QLocale &locale)
{
    static const QRegularExpression year(QStringLiteral(R"(^y+\W*|[^\w.]*y+.*$)"));
    return locale.dateFormat(QLocale::ShortFormat).remove(year);
}

QString tickText(const QDateTime &time, const CalendarStep &step, const QLocale &locale)
{
    if (step.hours > 0 && time.time().hour() > 0)
        return locale.toString(time.time(), timeFormat(locale));
    if (step.months == 0)
        return locale.toString(time.date(), dayMonthFormat(locale));
    return time.date().month() == 1 ? QString::number(time.date().year())
                                    : locale.standaloneMonthName(time.date().month(), QLocale::ShortFormat);
}

qint64 floorDivide(qint64 value, qint64 divisor) { return value / divisor - (value % divisor < 0 ? 1 : 0); }

} // namespace

TrendRange trendRange(const QString &category, TrendSpan span, QDate today)
{
    const auto firstDay = [&]() -> QDate {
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
    const auto startOfDay = [](QDate day) {
        return fromEpochMilliseconds(day.startOfDay().toMSecsSinceEpoch());
    };
    return {category, startOfDay(firstDay()), startOfDay(today.addDays(1))};
}

ValueRange valueRange(Decimal lowest, Decimal highest)
{
    const qint64 from = lowest.thousandths();
    const qint64 until = highest.thousandths();
    const qint64 margin = from == until ? std::max<qint64>(std::abs(from) / 20, 1) : (until - from) / 20;
    return {from - margin, until + margin};
}

QList<Decimal> valueTicks(const ValueRange &range, int maxTicks)
{
    qint64 step = 1;
    const auto first = [&] { return -floorDivide(-range.from, step); };
    const auto last = [&] { return floorDivide(range.until, step); };
    for (int i = 0; last() - first() >= maxTicks; ++i)
        step = i % 3 == 1 ? step / 2 * 5 : step * 2; // 1, 2, 5, 10
    QList<Decimal> ticks;
    for (qint64 tick = first(); tick <= last(); ++tick) {
        if (const auto value = Decimal::fromThousandths(tick * step))
            ticks.append(*value);
    }
    return ticks;
}

QList<TimeTick> timeTicks(Instant from, Instant until, int maxTicks, const QLocale &locale)
{
    for (const CalendarStep &step : calendarSteps) {
        QList<TimeTick> ticks;
        for (QDateTime time = floorToStep(toLocalDateTime(from), step); ticks.size() <= maxTicks;
             time = nextStep(time, step)) {
            const Instant at = fromEpochMilliseconds(time.toMSecsSinceEpoch());
            if (at >= until)
                return ticks;
            if (at >= from)
                ticks.append({at, tickText(time, step, locale)});
        }
    }
    return {};
}

Milliseconds maxConnectedGap(const QList<TrendPoint> &points)
{
    QList<Milliseconds> gaps;
    for (qsizetype i = 1; i < points.size(); ++i)
        if (const Milliseconds gap = points[i].recordedAt.instant - points[i - 1].recordedAt.instant;
            gap > Milliseconds(0)) // Entries that were imported without a time of day all fall on midnight.
            gaps.append(gap);
    if (gaps.isEmpty())
        return {};
    const auto upperQuartile = gaps.begin() + (gaps.size() - 1) * 3 / 4;
    std::nth_element(gaps.begin(), upperQuartile, gaps.end());
    return *upperQuartile * 3;
}

} // namespace daybook
