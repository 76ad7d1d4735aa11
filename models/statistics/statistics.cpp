#include "models/statistics/statistics.h"

#include "models/entry/entryscan.h"
#include "models/statistics/breakdown.h"
#include "models/statistics/dailyseries.h"
#include "models/statistics/history.h"
#include "models/statistics/labelspending.h"
#include "models/statistics/meterseries.h"
#include "models/statistics/pricing.h"
#include "models/statistics/readings/dailytotals.h"
#include "models/statistics/readings/downsampler.h"
#include "models/statistics/targets.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int maxMovingAverages = 1'500;

/// Replaces the unbounded limits of \p range with those of \p entryDays.
DateRange boundedRange(const DateRange &range, const DateRange &entryDays)
{
    DateRange bounded = range;
    if (!range.from.isValid()) {
        const QDate lastDay = range.to.isValid() ? range.to : entryDays.to;
        bounded.from = std::min(entryDays.from, lastDay);
    }
    if (!range.to.isValid())
        bounded.to = std::max(entryDays.to, bounded.from);
    return bounded;
}

PeriodUnit defaultBucketUnit(const DateRange &days)
{
    constexpr int twoMonths = 2 * 31;
    constexpr int halfYear = 26 * 7;
    constexpr int sixYears = 6 * 366;
    const qint64 count = days.dayCount();
    if (count <= twoMonths)
        return PeriodUnit::Day;
    if (count <= halfYear)
        return PeriodUnit::Week;
    return count <= sixYears ? PeriodUnit::Month : PeriodUnit::Year;
}

Bucket bucketOf(const Series &series, const Period &period, const DateRange &days)
{
    Bucket bucket = series.bucket(days);
    bucket.period = period;
    bucket.isPartial = bucket.isPartial || (period.range.isBounded() && days != period.range);
    return bucket;
}

void addPreviousPeriod(TrackerStatistics &statistics, const Series &series)
{
    const DateRange &days = statistics.period.range;
    const Period previous = statistics.period.shifted(-1);
    statistics.previous = bucketOf(series, previous, previous.range);
    if (statistics.tracker.kind != TrackerKind::Amount || !days.contains(statistics.today))
        return;
    const QDate sameDay = previous.range.from.addDays(days.from.daysTo(statistics.today));
    statistics.previousToDate =
        bucketOf(series, previous, {previous.range.from, std::min(sameDay, previous.range.to)});
}

void addMovingAverages(TrackerStatistics &statistics, const DailySeries &series, const DateRange &entryDays)
{
    const QDate lastDay = std::clamp(statistics.today, entryDays.to, entryDays.to.addDays(6));
    const DateRange days = commonDays(statistics.overall.range, {entryDays.from, lastDay});
    statistics.averageStep = static_cast<int>(std::max<qint64>(days.dayCount(), 0) / maxMovingAverages + 1);
    for (size_t field = 0; field < series.scales().size(); ++field) {
        QList<MovingAverage> averages;
        if (days.from <= days.to)
            averages = series.movingAverages(field, days, statistics.averageStep);
        statistics.averages.append(averages);
    }
}

/// Adds the limits and the goals that have no effect because of their units.
void addTargetOmissions(TrackerStatistics &statistics)
{
    for (const TrackerField &field : statistics.tracker.visibleFields()) {
        const auto goal = field.goals.isEmpty() ? std::nullopt : field.goals.last().value;
        for (const std::optional<Quantity> &setting : {field.minimum, field.maximum, goal}) {
            if (setting && !field.toDisplay(setting))
                addOmission(statistics.omissions, {Omission::Kind::Target, field.key, setting->unit});
        }
    }
}

Result<void> addMeterStatistics(TrackerStatistics &statistics, const MeterSeries &meter,
                                ReadingSource &source)
{
    const DateRange &days = statistics.overall.range;
    const Period &period = statistics.period;
    const QDate today = statistics.today;
    if (days.from.year() <= today.year() && days.to.year() >= today.year())
        statistics.forecast =
            Pricing(meter).forecast(statistics.calendar.period(PeriodUnit::Year, today).range);
    if (period.range.contains(today) && (period.isRolling || !period.range.isBounded()))
        statistics.latestMonth = meter.latestMonth(today);
    const auto found = meter.irregularities(days, TrackerStatistics::maxIrregularReadings);
    QList<qint64> keys;
    for (const MeterSeries::Irregularity &irregularity : found)
        keys += irregularity.key;
    TRY_ASSIGN(const QList<Reading> readings, source.readings(keys));
    for (qsizetype i = 0; i < readings.size(); ++i)
        statistics.irregularReadings.append({readings[i], found[i].field, found[i].verdict});
    return {};
}

} // namespace

void addOmission(QList<Omission> &omissions, const Omission &added)
{
    const auto same = std::ranges::find_if(omissions, [&added](const Omission &other) {
        return other.kind == added.kind && other.fieldKey == added.fieldKey && other.unit == added.unit;
    });
    if (same == omissions.end())
        omissions += added;
    else
        same->count += added.count;
}

int LabelBudget::percentage() const
{
    if (spent >= limit)
        return 100;
    if (spent.sign() <= 0)
        return 0;
    return static_cast<int>((spent * Rational(100) / limit).rounded().toDouble());
}

Rational fromSteps(const TrackerField &field, qint64 steps)
{
    return Rational(steps, FieldScale::stepsPerUnit(field));
}

Result<TrackerStatistics> computeStatistics(ReadingSource &entries, const TrackerView &view,
                                            const Period &period, const Calendar &accountCalendar,
                                            Instant now, std::optional<PeriodUnit> bucketUnit)
{
    const Calendar calendar = accountCalendar.withMonthStart(view.monthStartDay);
    TRY_ASSIGN(const QDate today, findToday(entries, view, calendar, now));
    const bool hasEnded = period.range.to.isValid() && period.range.to < today;
    const TrackerView tracker = hasEnded ? withTargetsOf(period.range.to, view) : view;
    DailyTotals totals(entries, calendar.dayStartHour());
    ReadingSource &source = tracker.kind == TrackerKind::DailyTotal ? totals : entries;
    TRY_ASSIGN(const auto foundFirst, findOutermostReading(source, Qt::AscendingOrder, tracker, calendar));
    TRY_ASSIGN(const auto foundLast, findOutermostReading(source, Qt::DescendingOrder, tracker, calendar));
    const OutermostReading first = foundFirst.value_or(OutermostReading{today, today});
    const OutermostReading last = foundLast.value_or(first);
    const DateRange history = historyOf(tracker, first.day, today);
    const DateRange days = boundedRange(
        period.range, {history.from, tracker.startDay.isValid() ? std::max(today, last.day) : last.day});
    if (days.from > days.to)
        return Error{ErrorKind::InvalidArgument, u"the period ends before it starts"_s};

    TrackerStatistics statistics{.tracker = tracker,
                                 .calendar = calendar,
                                 .today = today,
                                 .period = period,
                                 .history = history,
                                 .bucketUnit = bucketUnit.value_or(defaultBucketUnit(days))};
    const QList<Period> bucketPeriods =
        periodsOverlapping(days, statistics.bucketUnit, calendar, TrackerStatistics::maxBuckets + 1);
    if (bucketPeriods.size() > TrackerStatistics::maxBuckets)
        return Error{
            ErrorKind::InvalidArgument,
            u"the period has more than %1 %2s; choose a shorter period or a larger unit"_s.arg(
                QString::number(TrackerStatistics::maxBuckets), periodUnitName(statistics.bucketUnit))};

    const bool hasTargetPeriods = !isAveraged(tracker.kind) && targetFieldIndex(tracker);
    DateRange neededDays{days.from.addDays(-6), days.to}; // The 7-day average needs the preceding days.
    if (period.range.isBounded())
        neededDays = enclosingDays(neededDays, period.shifted(-1).range);
    if (hasTargetPeriods)
        neededDays = wholeTargetPeriods(enclosingDays(neededDays, recentDaysOf(history)), tracker, calendar);

    const auto series = createSeries(tracker, calendar, history);
    Downsampler downsampler(clockOf(std::max(first.at, EntryTime(days.from.addDays(-1)))),
                            clockOf(std::min(last.at, EntryTime(datesFor(days).to))));
    Breakdown breakdown(tracker, series->scales(), calendar.dayStartHour());
    LabelSpending labelSpending(tracker, calendar);
    TRY(series->read(source, neededDays, days, [&](const Reading &reading) {
        if (reading.hasValues())
            downsampler.add(reading);
        breakdown.add(reading);
        labelSpending.add(reading);
    }));
    TRY_ASSIGN(statistics.points, source.readings(downsampler.finish()));
    statistics.hasValueAfterNoonToday = totals.hasValueAfterNoon(today);
    TRY(breakdown.writeTo(statistics, entries));
    labelSpending.writeTo(statistics, history.from);

    statistics.overall = bucketOf(*series, period, days);
    for (const Period &bucketPeriod : bucketPeriods)
        statistics.buckets.append(bucketOf(*series, bucketPeriod, commonDays(bucketPeriod.range, days)));
    if (period.range.isBounded())
        addPreviousPeriod(statistics, *series);
    if (hasTargetPeriods) {
        const DateRange noDays{today.addDays(1), today};
        addTargetPeriods(statistics, *series, foundFirst || tracker.startDay.isValid() ? history : noDays);
    }
    if (isAveraged(tracker.kind))
        addMovingAverages(statistics, static_cast<const DailySeries &>(*series), {first.day, last.day});
    const QDate lastGoalDay = hasEnded ? period.range.to : today;
    TRY_ASSIGN(statistics.goal, findGoalProgress(source, tracker, calendar, lastGoalDay));
    addTargetOmissions(statistics);
    if (!isAveraged(tracker.kind))
        statistics.omissions += Pricing(*series).omittedTariffs(days);
    if (tracker.kind == TrackerKind::Meter)
        TRY(addMeterStatistics(statistics, static_cast<const MeterSeries &>(*series), source));
    return statistics;
}

} // namespace daybook
