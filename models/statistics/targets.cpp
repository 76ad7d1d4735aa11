#include "models/statistics/targets.h"

#include "models/statistics/history.h"

namespace daybook {

namespace {

constexpr int maxTargetHistoryDays = 10'000;

/// The result of one target period.
struct TargetOutcome
{
    DateRange days;
    std::optional<int> comparison; ///< empty if the period had no target
};

/// Returns true if \p period misses its target but is left out. See "Scheduled and skipped days" in
/// statistics.md.
bool isExcusedMiss(const Tracker &tracker, const Period &period, int comparison)
{
    if (comparison == 0)
        return false;
    if (period.unit == PeriodUnit::Day)
        return tracker.isExcused(period.range.from);
    const auto isInPeriod = [&period](QDate day) { return period.range.contains(day); };
    return comparison < 0 && std::ranges::any_of(tracker.skippedDays, isInPeriod);
}

/// Returns true if \p period meets the maximum 0 of \p field only because nothing was recorded in a pause.
bool isPausedAbstinence(const Tracker &tracker, const TrackerField &field, const Period &period,
                        int comparison)
{
    if (comparison != 0 || tracker.skippedDays.isEmpty() || field.upperLimit() != Rational())
        return false;
    QDate day = period.range.from;
    while (day <= period.range.to && tracker.skippedDays.contains(day))
        day = day.addDays(1);
    return day > period.range.to;
}

/// Compares the target periods that overlap \p days with the target. Omits a period whose result is still
/// open: a partial period can only reach a minimum or exceed a maximum. A period has the target of its last
/// day. Also omits a period that misses the target but is excused.
QList<TargetOutcome> targetOutcomes(const Series &series, const Tracker &tracker, const Calendar &calendar,
                                    const DateRange &days)
{
    const qsizetype index = targetFieldIndex(tracker).value_or(0);
    const TrackerField current = tracker.visibleFields().at(index);
    QList<TargetOutcome> outcomes;
    for (const Period &period :
         periodsOverlapping(days, tracker.targetPeriod, calendar, maxTargetHistoryDays)) {
        const Bucket bucket = series.bucket(period.range);
        const std::optional<Rational> &total = bucket.fields.at(index).total;
        const TrackerField field = current.asOf(period.range.to);
        const bool hasOtherPeriod = targetUnitOn(period.range.to, tracker, field) != tracker.targetPeriod;
        if (!field.hasTarget() || hasOtherPeriod) {
            outcomes.append({period.range, {}});
            continue;
        }
        if (!total)
            continue;
        const int comparison = field.compareWithTarget(*total);
        const bool isDecided =
            !bucket.isPartial || comparison > 0 || (comparison == 0 && field.hasPositiveMinimum());
        if (isDecided && !isExcusedMiss(tracker, period, comparison) &&
            !isPausedAbstinence(tracker, field, period, comparison))
            outcomes.append({period.range, comparison});
    }
    return outcomes;
}

/// The running period can still reach its minimum, but cannot get back below its maximum.
bool endsStreak(const TargetOutcome &outcome, QDate today)
{
    return outcome.comparison != 0 && (outcome.comparison > 0 || !outcome.days.contains(today));
}

Streak streakOf(const QList<TargetOutcome> &outcomes, QDate today)
{
    Streak streak;
    for (const TargetOutcome &outcome : outcomes) {
        if (outcome.comparison == 0)
            streak.best = std::max(streak.best, ++streak.current);
        else if (endsStreak(outcome, today))
            streak.current = 0;
    }
    return streak;
}

/// Replaces the best of \p streak if a longer one had a target with another period.
void addEarlierBestStreak(Streak &streak, const TrackerStatistics &statistics, const Series &series,
                          const DateRange &history)
{
    const auto daysOf = [](PeriodUnit unit, int count) {
        return count * QList{1, 7, 30}.at(static_cast<int>(unit));
    };
    const PeriodUnit current = statistics.tracker.targetPeriod;
    TrackerView earlier = statistics.tracker;
    const QList<Target> targets =
        earlier.visibleFields().at(targetFieldIndex(earlier).value_or(0)).targetHistory;
    for (const PeriodUnit unit : {PeriodUnit::Day, PeriodUnit::Week, PeriodUnit::Month}) {
        if (unit == current || targets.size() < 2 || std::ranges::count(targets, unit, &Target::period) == 0)
            continue;
        earlier.targetPeriod = unit;
        const int best = streakOf(targetOutcomes(series, earlier, statistics.calendar, recentDaysOf(history)),
                                  statistics.today)
                             .best;
        if (daysOf(unit, best) > daysOf(streak.bestUnit.value_or(current), streak.best)) {
            streak.best = best;
            streak.bestUnit = unit;
        }
    }
}

/// Returns the first reading with a primary value in \p order among those of \p days up to \p latest.
Result<std::optional<Reading>> findValue(ReadingSource &source, const Calendar &calendar,
                                         const DateRange &days, Qt::SortOrder order,
                                         Instant latest = Instant::max())
{
    std::optional<Reading> found;
    TRY(source.scan(datesFor(days), order, [&](const Reading &reading) {
        if (reading.values.front() && days.contains(calendar.dayOf(reading.recordedAt)) &&
            calendar.instantOf(reading.recordedAt) <= latest)
            found = reading;
        return !found;
    }));
    return found;
}

} // namespace

std::optional<qsizetype> targetFieldIndex(const Tracker &tracker)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    const auto found = std::find_if(fields.begin(), fields.end(), std::mem_fn(&TrackerField::hasTarget));
    return found != fields.end() ? std::optional(found - fields.begin()) : std::nullopt;
}

std::optional<Rational> targetLimit(const TrackerField &field)
{
    return field.hasPositiveMinimum() ? field.lowerLimit() : field.upperLimit();
}

TrackerView withTargetsOf(QDate day, TrackerView tracker)
{
    for (TrackerField &field : tracker.fields) {
        field = field.asOf(day);
        field.goals.removeIf([day](const Goal &goal) { return goal.from > day; });
    }
    const TrackerField field = tracker.visibleFields().at(targetFieldIndex(tracker).value_or(0));
    if (field.targetHistory.size() > 1)
        tracker.targetPeriod = field.targetOn(day).period;
    return tracker;
}

PeriodUnit targetUnitOn(QDate day, const Tracker &tracker, const TrackerField &field)
{
    return field.targetHistory.size() > 1 ? field.targetOn(day).period : tracker.targetPeriod;
}

DateRange recentDaysOf(const DateRange &days)
{
    return {std::max(days.from, days.to.addDays(1 - maxTargetHistoryDays)), days.to};
}

DateRange wholeTargetPeriods(const DateRange &days, const Tracker &tracker, const Calendar &calendar)
{
    return {calendar.period(tracker.targetPeriod, days.from).range.from,
            calendar.period(tracker.targetPeriod, days.to).range.to};
}

void addTargetPeriods(TrackerStatistics &statistics, const Series &series, const DateRange &history)
{
    const auto outcomesOf = [&](const DateRange &days) {
        return targetOutcomes(series, statistics.tracker, statistics.calendar, recentDaysOf(days));
    };
    statistics.streak = streakOf(outcomesOf(history), statistics.today);
    addEarlierBestStreak(*statistics.streak, statistics, series, history);
    const DateRange &requested = statistics.period.range;
    for (const TargetOutcome &outcome : outcomesOf(commonDays(history, statistics.overall.range))) {
        if (outcome.comparison && requested.contains(outcome.days.from) &&
            requested.contains(outcome.days.to))
            statistics.periodsInTarget.add(*outcome.comparison);
    }
}

Result<int> readCurrentStreak(ReadingSource &source, const TrackerView &tracker, const Calendar &calendar,
                              const DateRange &wholeHistory)
{
    const QDate today = wholeHistory.to;
    const DateRange history = recentDaysOf(wholeHistory);
    for (qint64 dayCount = 32;; dayCount *= 4) {
        const DateRange days = commonDays(history, {today.addDays(-dayCount), today});
        const auto series = createSeries(tracker, calendar, wholeHistory);
        TRY(series->read(source, wholeTargetPeriods(days, tracker, calendar)));
        const QList<TargetOutcome> outcomes = targetOutcomes(*series, tracker, calendar, days);
        const bool isBroken =
            std::any_of(outcomes.begin(), outcomes.end(),
                        [today](const TargetOutcome &outcome) { return endsStreak(outcome, today); });
        if (isBroken || days == history)
            return streakOf(outcomes, today).current;
    }
}

Result<std::optional<GoalProgress>> findGoalProgress(ReadingSource &source, const Tracker &tracker,
                                                     const Calendar &calendar, QDate lastDay)
{
    constexpr int maxStartAgeDays = 30;
    const TrackerField field = tracker.visibleFields().constFirst();
    std::optional<GoalProgress> progress;
    const Goal goal = field.goal(lastDay).value_or(Goal());
    const std::optional<Rational> goalValue = field.toDisplay(goal.value);
    if (!goalValue || !isAveraged(tracker.kind))
        return progress;
    TRY_ASSIGN(const auto current, findValue(source, calendar, {{}, lastDay}, Qt::DescendingOrder));
    if (!current)
        return progress;
    const QDate currentDay = calendar.dayOf(current->recordedAt);

    std::optional<Reading> start;
    if (goal.setAt) {
        TRY_ASSIGN(start, findValue(source, calendar, {goal.from.addDays(-maxStartAgeDays), goal.from},
                                    Qt::DescendingOrder, *goal.setAt));
    }
    if (!start) {
        const QDate from = goal.from.isValid() ? goal.from : currentDay.addYears(-1);
        TRY_ASSIGN(start, findValue(source, calendar, {from, lastDay}, Qt::AscendingOrder));
    }
    const auto valueOf = [&field](const Reading &reading) {
        return fromSteps(field, reading.values.front().value_or(0));
    };
    if (start)
        progress = {calendar.dayOf(start->recordedAt), valueOf(*start), currentDay, valueOf(*current),
                    *goalValue};
    return progress;
}

Rational GoalProgress::remaining() const
{
    const Rational distance = goal - current;
    const bool isPassed = distance.sign() * (goal - start).sign() < 0;
    if (isPassed || distance.abs() < Rational(TrackerField::targetToleranceMillionths, 1'000'000))
        return {};
    return distance.abs();
}

int GoalProgress::percentage() const
{
    if (remaining().sign() == 0)
        return 100;
    if (start == goal)
        return 0;
    return int(
        std::clamp(((current - start) * Rational(100) / (goal - start)).rounded().toDouble(), 0.0, 99.0));
}

std::optional<Rational> GoalProgress::changePerWeek() const
{
    const qint64 days = startDay.daysTo(currentDay);
    if (days < 7)
        return {};
    return (current - start) * Rational(7, days);
}

} // namespace daybook
