#include "models/statistics/summary.h"

#include "models/statistics/history.h"
#include "models/statistics/meterseries.h"
#include "models/statistics/readings/dailytotals.h"
#include "models/statistics/targets.h"

namespace daybook {

namespace {

constexpr int sparklineReadings = 12;
constexpr int sparklinePeriods = 8;

/// Returns the value of TrackerSummary::period.
Period summaryPeriodOf(const Tracker &tracker, const Calendar &calendar, QDate today)
{
    if (targetFieldIndex(tracker) || tracker.targetPeriod == PeriodUnit::Day)
        return calendar.period(tracker.targetPeriod, today);
    const int dayCount = tracker.targetPeriod == PeriodUnit::Week ? 7 : 30;
    return Period::lastDays(dayCount, today);
}

/// Returns TrackerSummary::dailyValues for the visible field \p index of \p tracker.
QList<std::optional<Rational>> dailyValuesOf(const Series &series, const Tracker &tracker, qsizetype index,
                                             const DateRange &days)
{
    QList<std::optional<Rational>> values;
    for (QDate day = days.from; day <= days.to; day = day.addDays(1)) {
        const Bucket bucket = series.bucket({day, day});
        const FieldStatistics &field = bucket.fields.at(index);
        // A partly covered day would look like a drop in consumption.
        if (tracker.kind == TrackerKind::Meter && bucket.isPartial)
            values.emplaceBack();
        else
            values += isAveraged(tracker.kind) ? field.mean : field.total;
    }
    return values;
}

/// Sets the members of \p summary that apply only to amounts and meters.
Result<void> summarizeTotals(TrackerSummary &summary, ReadingSource &source, const TrackerView &tracker,
                             const Calendar &calendar, int dayCount)
{
    const QDate today = summary.today;
    summary.period = summaryPeriodOf(tracker, calendar, today);
    const Period lastPoint = calendar.period(std::min(tracker.targetPeriod, PeriodUnit::Week), today);
    TRY_ASSIGN(const auto first, findOutermostReading(source, Qt::AscendingOrder, tracker, calendar));
    const QDate firstDay = first ? first->day : today;
    const DateRange history = historyOf(tracker, std::min(firstDay, today), today);
    summary.history = history;
    const auto series = createSeries(tracker, calendar, history);
    const qsizetype index = targetFieldIndex(tracker).value_or(0);
    const TrackerField field = tracker.visibleFields().at(index);
    const DateRange sparklineDays{lastPoint.shifted(1 - sparklinePeriods).range.from, lastPoint.range.to};
    const auto countOmissions = [&](const Reading &reading) {
        summary.omittedCount +=
            std::ranges::count(reading.inconvertible, field.key, &InconvertibleValue::fieldKey);
    };
    const DateRange chartDays = Period::lastDays(dayCount, today).range;
    const DateRange needed = enclosingDays(summary.period.range, sparklineDays);
    TRY(series->read(source, {std::min(needed.from, chartDays.from), needed.to}, summary.period.range,
                     countOmissions));
    summary.dailyValues = dailyValuesOf(*series, tracker, index, chartDays);

    for (int offset = 1 - sparklinePeriods; offset <= 0; ++offset) {
        const Bucket bucket = series->bucket(lastPoint.shifted(offset).range);
        const std::optional<Rational> &total = bucket.fields.at(index).total;
        // A partly covered period would look like a drop in consumption, and a period without readings is
        // only interpolated.
        if (total && !(tracker.kind == TrackerKind::Meter && (bucket.isPartial || bucket.count == 0)))
            summary.sparkline.append(total->toDouble());
    }

    summary.total = series->bucket(summary.period.range).fields.at(index).total;
    if (summary.total) {
        summary.targetComparison = field.compareWithTarget(*summary.total);
        if (const auto limit = targetLimit(field); limit && limit->sign() > 0)
            summary.progress = (*summary.total * field.targetFactor() / *limit).toDouble();
    }
    if (tracker.kind == TrackerKind::Meter)
        summary.latestMonth = static_cast<const MeterSeries &>(*series).latestMonth(today);
    if (field.hasPositiveMinimum()) {
        TRY_ASSIGN(summary.streak, readCurrentStreak(source, tracker, calendar, history));
    }
    return {};
}

} // namespace

Result<QList<EntryTime>> settlingEntries(ReadingSource &entries, const TrackerView &tracker,
                                         const DateRange &dates, qsizetype limit)
{
    const bool needsValue =
        !tracker.countsNotes && !tracker.calculatedField(tracker.visibleFields().constFirst().key);
    const auto counts = [&tracker](const std::optional<qint64> &value) {
        return value && (*value != 0 || tracker.kind != TrackerKind::Amount);
    };
    QList<EntryTime> times;
    TRY(entries.scan(dates, Qt::DescendingOrder, [&](const Reading &reading) {
        if (!needsValue || std::ranges::any_of(reading.values, counts) || reading.hasOmittedValues())
            times.prepend(reading.recordedAt);
        return times.size() < limit;
    }));
    return times;
}

Result<void> addRecentEntries(TrackerSummary &summary, ReadingSource &entries, const TrackerView &tracker)
{
    constexpr int maxRecentEntries = 200;
    const DateRange dates = datesFor({summary.today.addDays(-2 * Reminder::maxGapDays), summary.today});
    TRY_ASSIGN(summary.recentEntries, settlingEntries(entries, tracker, dates, maxRecentEntries));
    if (!summary.recentEntries.isEmpty())
        summary.lastEntry = summary.recentEntries.last();
    return {};
}

Result<TrackerSummary> computeSummary(ReadingSource &entries, const TrackerView &tracker,
                                      const Calendar &accountCalendar, Instant now, int dayCount)
{
    const Calendar calendar = accountCalendar.withMonthStart(tracker.monthStartDay);
    TRY_ASSIGN(const QDate today, findToday(entries, tracker, calendar, now));
    TrackerSummary summary{.today = today};
    DailyTotals totals(entries, calendar.dayStartHour());
    ReadingSource &source = tracker.kind == TrackerKind::DailyTotal ? totals : entries;
    const TrackerField leading = tracker.visibleFields().constFirst();
    // Without a limit, a field that is never filled in would cause a scan of the whole history.
    constexpr int maxScannedReadings = 1000;
    int remaining = maxScannedReadings;
    std::optional<qint64> latestKey;
    bool hasValues = false;
    TRY(source.scan(datesFor({{}, today}), Qt::DescendingOrder, [&](const Reading &reading) {
        if (dayOfReading(reading, tracker, calendar) > today)
            return true;
        if (!latestKey || (!hasValues && reading.values.front() && !tracker.countsNotes))
            latestKey = reading.key;
        hasValues = hasValues || reading.values.front();
        if (!hasValues && isAveraged(tracker.kind) && !reading.impossible.isEmpty())
            ++summary.omittedCount;
        if (const auto &value = reading.values.front(); value && isAveraged(tracker.kind))
            summary.sparkline.prepend(fromSteps(leading, *value).toDouble());
        if (--remaining <= 0)
            return false;
        return isAveraged(tracker.kind) ? summary.sparkline.size() < sparklineReadings : !hasValues;
    }));
    if (!latestKey) {
        TRY(source.scan({}, Qt::AscendingOrder, [&](const Reading &reading) {
            latestKey = reading.key;
            return false;
        }));
    }
    if (latestKey) {
        TRY_ASSIGN(const QList<Reading> latest, source.readings({*latestKey}));
        summary.latest = latest.first();
        summary.latestDay = dayOfReading(latest.first(), tracker, calendar);
    }
    if (summary.latest)
        summary.lastEntry = summary.latest->recordedAt;
    if (tracker.reminder)
        TRY(addRecentEntries(summary, entries, tracker));
    if (!isAveraged(tracker.kind)) {
        TRY(summarizeTotals(summary, source, tracker, calendar, dayCount));
    } else if (dayCount > 0) {
        const DateRange days = Period::lastDays(dayCount, today).range;
        const auto series = createSeries(tracker, calendar, days);
        TRY(series->read(source, days));
        summary.dailyValues = dailyValuesOf(*series, tracker, 0, days);
    }
    TRY_ASSIGN(summary.goal, findGoalProgress(source, tracker, calendar, today));
    return summary;
}

} // namespace daybook
