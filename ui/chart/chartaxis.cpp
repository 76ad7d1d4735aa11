#include "ui/chart/chartaxis.h"

#include "models/calendar/datepattern.h"
#include "models/figures/numbertext.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace daybook {

namespace {

/// Returns the first of \p steps that satisfies \p fits, or else the first such number among 1, 2, 5, 10, 20
/// and so on times the last of \p steps.
template<typename Predicate>
double firstFittingStep(const QList<double> &steps, const Predicate &fits)
{
    if (const auto found = std::ranges::find_if(steps, fits); found != steps.end())
        return *found;
    double step = steps.last();
    constexpr std::array factors{2.0, 2.5, 2.0};
    for (size_t i = 0; !fits(step); ++i)
        step *= factors[i % factors.size()];
    return step;
}

/// Returns the number of decimal places that the multiples of a step of \p thousandths need.
int decimalsForStep(double thousandths)
{
    if (thousandths < 10)
        return 3;
    if (thousandths < 100)
        return 2;
    if (thousandths < 1000)
        return 1;
    return 0;
}

/// Returns the preferred distances between the labels of a time axis, in buckets of \p unit.
QList<double> timeAxisSteps(PeriodUnit unit)
{
    switch (unit) {
    case PeriodUnit::Day: return {1, 2, 7};
    case PeriodUnit::Month: return {1, 2, 3, 6, 12};
    case PeriodUnit::Week:
    case PeriodUnit::Year: break;
    }
    return {1};
}

QString bucketTickText(const TrackerStatistics &statistics, QDate day, const QLocale &locale)
{
    const DateRange &range = statistics.overall.range;
    if (statistics.bucketUnit <= PeriodUnit::Week ||
        (statistics.bucketUnit == PeriodUnit::Month && statistics.tracker.monthStartDay != 1))
        return locale.toString(day, namedDateFormat(locale, u"Md"));
    if (statistics.bucketUnit == PeriodUnit::Year ||
        (day.month() == 1 && range.from.year() != range.to.year()))
        return QString::number(day.year());
    return locale.standaloneMonthName(day.month(), QLocale::ShortFormat);
}

} // namespace

QList<AxisTick> valueAxisTicks(double lowest, double highest, AxisScale scale, int maxTicks,
                               const QLocale &locale)
{
    // Calculate in the smallest displayed unit, so that all steps are integers.
    const bool isDuration = scale == AxisScale::Duration;
    const double factor = isDuration ? 60 : 1000;
    const double minStep = scale == AxisScale::Integer ? factor : 1;
    double from = std::round(lowest * factor);
    double to = std::round(highest * factor);
    if (const double magnitude = std::abs(to); to - from <= magnitude * 1e-14) { // The precision of a double.
        const double margin = std::max(magnitude / 20, minStep);
        if (magnitude > 0)
            from -= margin;
        to += margin;
    }
    const auto steps = isDuration ? QList<double>{1, 2, 5, 10, 15, 30, 60} : QList<double>{minStep};
    const double step = firstFittingStep(steps, [&](double candidate) {
        return std::ceil(to / candidate) - std::floor(from / candidate) < maxTicks;
    });

    constexpr double minExponentialValue = 1e13;
    const double first = std::floor(from / step);
    QList<AxisTick> ticks;
    for (int i = 0; first + i <= std::ceil(to / step); ++i) {
        const double units = (first + i) * step;
        const double value = units / factor;
        QString text;
        if (std::abs(value) >= minExponentialValue)
            text = locale.toString(value, 'g', 14);
        else if (isDuration)
            text =
                formatExact({.key = {}, .type = FieldType::Duration}, Rational(qRound64(units), 60), locale);
        else
            text = locale.toString(value, 'f', decimalsForStep(step));
        ticks.append({value, text});
    }
    return ticks;
}

QList<AxisTick> timeAxisTicks(const TrackerStatistics &statistics, int maxTicks, const QLocale &locale)
{
    const QList<Bucket> &buckets = statistics.buckets;
    const PeriodUnit unit = statistics.bucketUnit;
    const qint64 step = qRound64(firstFittingStep(timeAxisSteps(unit), [&](double candidate) {
        return static_cast<double>(buckets.size()) <= candidate * maxTicks;
    }));
    QList<AxisTick> ticks;
    for (qsizetype i = 0; i < buckets.size(); ++i) {
        const QDate day = buckets[i].range.from;
        // Months are counted from January, because its label shows the year.
        const int monthNumber = day.year() * 12 + day.month() - 1;
        const qint64 number = unit == PeriodUnit::Month ? monthNumber : i;
        if (number % step == 0)
            ticks.append({static_cast<double>(i), bucketTickText(statistics, day, locale)});
    }
    return ticks;
}

} // namespace daybook
