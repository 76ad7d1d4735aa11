#include "models/statistics/statistics.h"

#include "models/entry/entryscan.h"
#include "models/statistics/dailyseries.h"
#include "models/statistics/dailytotals.h"
#include "models/statistics/downsampler.h"
#include "models/statistics/labelspending.h"
#include "models/statistics/meterseries.h"
#include "sync/internal/textsearch.h"

#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Limits the days in which target periods are counted, so that an entry in the year 1 costs no time.
constexpr int maxTargetHistoryDays = 10'000;
constexpr int maxMovingAverages = 1'500;
constexpr int maxIrregularReadings = 1000;
constexpr int sparklineReadings = 12;
constexpr int sparklinePeriods = 8;

/// Returns the days that both bounded ranges contain. If there are none, the result ends before it starts.
DateRange commonDays(const DateRange &a, const DateRange &b)
{
    return {std::max(a.from, b.from), std::min(a.to, b.to)};
}

/// Returns the smallest range that contains both bounded ranges.
DateRange enclosingDays(const DateRange &a, const DateRange &b)
{
    return {std::min(a.from, b.from), std::max(a.to, b.to)};
}

QDate dayOfReading(const Reading &reading, const Tracker &tracker, const Calendar &calendar)
{
    const auto &time = reading.recordedAt.time();
    if (tracker.kind == TrackerKind::Meter && time)
        return calendar.dayAt(time->instant);
    return calendar.dayOf(reading.recordedAt);
}

/// The time and the day of the first or last reading.
struct OutermostReading
{
    EntryTime at;
    QDate day;
};

/// Returns the start of the tracker's history if \p order is ascending, and otherwise its end.
Result<std::optional<OutermostReading>> findOutermostReading(ReadingSource &source, Qt::SortOrder order,
                                                             const Tracker &tracker, const Calendar &calendar)
{
    std::optional<OutermostReading> outermost;
    TRY(source.scan({}, order, [&](const Reading &reading) {
        const QDate day = dayOfReading(reading, tracker, calendar);
        if (!outermost)
            outermost = {reading.recordedAt, day};
        if (order == Qt::AscendingOrder)
            outermost->day = std::min(outermost->day, day);
        else
            outermost->day = std::max(outermost->day, day);
        // With a day start hour or in the time zone of a meter, a later reading can belong to an earlier day.
        const bool isDayTheDate = tracker.kind != TrackerKind::Meter && calendar.dayStartHour() == 0;
        return !isDayTheDate && std::abs(outermost->at.date().daysTo(reading.recordedAt.date())) <= 1;
    }));
    return outermost;
}

std::unique_ptr<Series> createSeries(const TrackerView &tracker, const Calendar &calendar,
                                     const DateRange &history)
{
    if (tracker.kind == TrackerKind::Meter)
        return std::make_unique<MeterSeries>(tracker, calendar, history);
    return std::make_unique<DailySeries>(tracker, calendar, history);
}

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

/// Returns the periods of \p unit that overlap \p days, but stops after \p limit periods.
QList<Period> periodsOverlapping(const DateRange &days, PeriodUnit unit, const Calendar &calendar,
                                 qsizetype limit)
{
    QList<Period> periods;
    for (QDate day = days.from; day <= days.to && periods.size() < limit;
         day = periods.last().range.to.addDays(1))
        periods.append(calendar.period(unit, day));
    return periods;
}

Bucket bucketOf(const Series &series, const Period &period, const DateRange &days)
{
    Bucket bucket = series.bucket(days);
    bucket.period = period;
    bucket.isPartial = bucket.isPartial || (period.range.isBounded() && days != period.range);
    return bucket;
}

/// Returns \p tracker with the targets and goals that applied on \p day.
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

/// The result of one target period.
struct TargetOutcome
{
    DateRange days;
    std::optional<int> comparison; ///< empty if the period had no target
};

/// Returns the unit of the periods to which the target of \p field applied on \p day.
PeriodUnit targetUnitOn(QDate day, const Tracker &tracker, const TrackerField &field)
{
    return field.targetHistory.size() > 1 ? field.targetOn(day).period : tracker.targetPeriod;
}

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
        if (isDecided && !isExcusedMiss(tracker, period, comparison))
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

/// Returns the last maxTargetHistoryDays of \p days.
DateRange recentDaysOf(const DateRange &days)
{
    return {std::max(days.from, days.to.addDays(1 - maxTargetHistoryDays)), days.to};
}

/// Extends \p days to whole target periods.
DateRange wholeTargetPeriods(const DateRange &days, const Tracker &tracker, const Calendar &calendar)
{
    return {calendar.period(tracker.targetPeriod, days.from).range.from,
            calendar.period(tracker.targetPeriod, days.to).range.to};
}

/// Accumulates the statistics of a period that do not follow from its days.
class Breakdown
{
public:
    Breakdown(const TrackerView &tracker, std::vector<FieldScale> scales, int dayStartHour)
        : m_kind(tracker.kind),
          m_hasLabels(hasLabelFigures(tracker)),
          m_scales(std::move(scales)),
          m_dayStartHour(dayStartHour)
    {
        m_dayParts.fill(std::vector<Tally>(m_scales.size()));
    }

    void add(const Reading &reading)
    {
        for (const InconvertibleValue &value : reading.inconvertible)
            addOmission(m_omissions, {Omission::Kind::Values, value.fieldKey, value.unit});
        for (const ImpossibleValue &value : reading.impossible) {
            addOmission(m_omissions, {Omission::Kind::Impossible, value.fieldKey});
            if (m_impossibleValues.size() < maxIrregularReadings)
                m_impossibleValues += value;
        }
        if (reading.isIncomplete && m_kind == TrackerKind::Amount)
            addOmission(m_omissions, {Omission::Kind::Incomplete, m_scales.front().field().key});
        if (isAveraged(m_kind))
            addMeasurement(reading);
        if (const auto &value = reading.values.front(); value && m_hasLabels)
            m_labels[reading.label].add(*value);
    }

    const QList<ImpossibleValue> &impossibleValues() const { return m_impossibleValues; }

    void writeTo(TrackerStatistics &statistics) const
    {
        statistics.labels = labelTotals();
        statistics.omissions = m_omissions;
        statistics.readingsInTarget = m_readingsInTarget;
        for (size_t part = 0; part < m_dayParts.size() && isAveraged(m_kind); ++part) {
            Bucket &bucket = statistics.dayParts[part];
            for (size_t field = 0; field < m_scales.size(); ++field) {
                bucket.fields.append(m_dayParts[part][field].toStatistics(m_scales[field], m_kind));
                bucket.count = std::max(bucket.count, bucket.fields.last().count);
            }
        }
    }

private:
    static DayPart dayPartOf(const OffsetDateTime &recordedAt)
    {
        using namespace std::chrono;
        const auto clock = recordedAt.instant + recordedAt.utcOffset;
        const auto time = clock - floor<days>(clock);
        if (time < 4h || time >= 18h)
            return DayPart::Evening;
        return time < 12h ? DayPart::Morning : DayPart::Afternoon;
    }

    void addMeasurement(const Reading &reading)
    {
        const auto &time = reading.recordedAt.time();
        const QDate day = reading.recordedAt.day(m_dayStartHour);
        std::optional<int> comparison; // Of the first value that is outside its target.
        for (size_t field = 0; field < m_scales.size(); ++field) {
            const auto &value = reading.values[qsizetype(field)];
            if (!value)
                continue;
            const std::optional<int> own = m_scales[field].compareWithTarget(*value, day);
            if (time) {
                Tally &tally = m_dayParts[static_cast<size_t>(dayPartOf(*time))][field];
                tally.add(*value, own);
                tally.addInputs(reading.inputs, day);
            }
            if (own && comparison.value_or(0) == 0)
                comparison = own;
        }
        if (comparison)
            m_readingsInTarget.add(*comparison);
    }

    QList<LabelTotal> labelTotals() const
    {
        QStringList labels = m_labels.keys();
        labels.sort(); // The first spelling represents its group, so the order must not depend on the hash
                       // seed.
        QMap<QString, std::pair<QString, Tally>> groups;
        for (const QString &label : labels) {
            auto &[spelling, tally] = groups[foldCase(label)];
            if (spelling.isEmpty())
                spelling = label;
            tally.add(m_labels.value(label));
        }
        QList<LabelTotal> totals;
        for (const auto &[spelling, tally] : std::as_const(groups)) {
            totals.append({spelling, tally.count, tally.sum.dividedBy(m_scales.front().stepsPerUnit())});
            if (isAveraged(m_kind))
                totals.last().mean = tally.mean(m_scales.front());
        }
        const TrackerField &field = m_scales.front().field();
        const bool isNegativeSpending = field.spendingSign < 0 && !field.isIncome;
        const Rational sign(isNegativeSpending ? -1 : 1);
        std::stable_sort(totals.begin(), totals.end(), [&sign](const LabelTotal &a, const LabelTotal &b) {
            return a.total * sign > b.total * sign;
        });

        QList<Rational> parts;
        for (const LabelTotal &total : totals)
            parts.append(total.total * sign);
        const QList<int> percentages = percentagesOf(parts);
        for (qsizetype index = 0; index < totals.size(); ++index)
            totals[index].percentage = percentages[index];
        return totals;
    }

    TrackerKind m_kind;
    bool m_hasLabels;
    std::vector<FieldScale> m_scales;
    int m_dayStartHour;
    std::array<std::vector<Tally>, 3> m_dayParts;
    TargetCounts m_readingsInTarget;
    QHash<QString, Tally> m_labels;
    QList<Omission> m_omissions;
    QList<ImpossibleValue> m_impossibleValues;
};

/// Lists those \p values as suspect that belong to a visible field, and not to an input of a formula.
Result<void> addImpossibleValues(TrackerStatistics &statistics, ReadingSource &entries,
                                 const QList<ImpossibleValue> &values)
{
    const QList<TrackerField> fields = statistics.tracker.visibleFields();
    for (const ImpossibleValue &value : values) {
        const qsizetype field =
            std::ranges::find(fields, value.fieldKey, &TrackerField::key) - fields.begin();
        if (field == fields.size())
            continue;
        TRY_ASSIGN(QList<Reading> found, entries.readings({value.readingKey}));
        found.first().values[field] = value.steps;
        statistics.irregularReadings.append({found.first(), field, MeterVerdict::Suspect});
    }
    return {};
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

/// Replaces the best of \p streak if a longer one had a target with another period.
void addEarlierBestStreak(Streak &streak, const TrackerStatistics &statistics, const Series &series,
                          const DateRange &history)
{
    const auto daysOf = [](PeriodUnit unit, int count) {
        return count * QList{1, 7, 30}.at(static_cast<int>(unit));
    };
    const PeriodUnit current = statistics.tracker.targetPeriod;
    Tracker earlier = statistics.tracker;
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

/// \p history lasts from the first entry to today.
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

/// \p field has the target of \p day. \p history lasts from the first entry to today.
HabitDay::State habitStateOn(QDate day, const Rational &total, const Tracker &tracker,
                             const TrackerField &field, const DateRange &history)
{
    if (tracker.isHabitToAvoid() && total.sign() > 0)
        return HabitDay::Missed;
    if (tracker.isHabitToAvoid())
        return day >= history.from && day < history.to ? HabitDay::Done : HabitDay::Open;

    const bool isDaily = field.hasPositiveMinimum() && targetUnitOn(day, tracker, field) == PeriodUnit::Day;
    const bool isBegun = total.sign() > 0;
    if (isBegun && (!isDaily || field.compareWithTarget(total) >= 0))
        return HabitDay::Done;
    if (tracker.skippedDays.contains(day))
        return HabitDay::Skipped;
    if (isBegun)
        return HabitDay::Begun;
    const bool wasDue = isDaily && day >= history.from && day < history.to && !tracker.isExcused(day);
    return wasDue ? HabitDay::Missed : HabitDay::Open;
}

QMap<QDate, HabitDay> habitDaysOf(const DateRange &days, const Tracker &tracker, const Series &series,
                                  const DateRange &history)
{
    const TrackerField current = tracker.visibleFields().constFirst();
    const bool isAvoided = tracker.isHabitToAvoid();
    QMap<QDate, HabitDay> habitDays;
    for (QDate day = days.from; day <= days.to; day = day.addDays(1)) {
        const Rational total = series.bucket({day, day}).fields.constFirst().total.value_or(Rational());
        const HabitDay::State state = habitStateOn(day, total, tracker, current.asOf(day), history);
        habitDays[day] = {state, total, state == (isAvoided ? HabitDay::Missed : HabitDay::Done)};
    }
    return habitDays;
}

/// Returns the days from the first entry or the start of \p tracker to \p today.
DateRange historyOf(const Tracker &tracker, QDate firstDay, QDate today)
{
    return {tracker.startDay.isValid() ? std::min(tracker.startDay, firstDay) : firstDay, today};
}

/// Returns the times of up to \p limit of the newest entries of \p dates that can settle a reminder, oldest
/// first. These are the entries with a value, unless the tracker has none of its own.
Result<QList<EntryTime>> settlingEntries(ReadingSource &entries, const TrackerView &tracker,
                                         const DateRange &dates, qsizetype limit)
{
    const bool needsValue =
        !tracker.isJournal() && !tracker.calculatedField(tracker.visibleFields().constFirst().key);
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

Result<void> addDoses(TrackerStatistics &statistics, ReadingSource &entries)
{
    constexpr int maxDoses = 5000;
    const Tracker &tracker = statistics.tracker;
    const QDate lastDay = std::min(statistics.overall.range.to, statistics.today);
    const DateRange days =
        commonDays(statistics.overall.range, Period::lastDays(TrackerStatistics::maxDoseDays, lastDay).range);
    TRY_ASSIGN(const QList<EntryTime> doses, settlingEntries(entries, statistics.tracker,
                                                             {days.from.addDays(-Reminder::maxGapDays),
                                                              days.to.addDays(Reminder::maxGapDays)},
                                                             maxDoses));
    TRY_ASSIGN(const QList<EntryTime> last, settlingEntries(entries, statistics.tracker, {{}, lastDay}, 1));
    if (!last.isEmpty())
        statistics.lastDose = last.first();
    statistics.doseDays = days;
    statistics.doses = tracker.reminder.value_or(Reminder())
                           .settle(days, doses, statistics.calendar.dayStartHour(), tracker.skippedDays);
    return {};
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

/// Returns the progress of the first field at the end of \p lastDay, or no value without a goal or a reading.
/// See "Goals" in statistics.md.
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

/// Returns the current streak. Reads more of the history only while the streak reaches back that far.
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

/// Returns the value of TrackerSummary::period.
Period summaryPeriodOf(const Tracker &tracker, const Calendar &calendar, QDate today)
{
    if (targetFieldIndex(tracker) || tracker.targetPeriod == PeriodUnit::Day)
        return calendar.period(tracker.targetPeriod, today);
    const int dayCount = tracker.targetPeriod == PeriodUnit::Week ? 7 : 30;
    return Period::lastDays(dayCount, today);
}

/// Sets the members of \p summary that apply only to amounts and meters.
Result<void> summarizeTotals(TrackerSummary &summary, ReadingSource &source, const TrackerView &tracker,
                             const Calendar &calendar)
{
    const QDate today = summary.today;
    summary.period = summaryPeriodOf(tracker, calendar, today);
    const Period lastPoint = calendar.period(std::min(tracker.targetPeriod, PeriodUnit::Week), today);
    TRY_ASSIGN(const auto first, findOutermostReading(source, Qt::AscendingOrder, tracker, calendar));
    const QDate firstDay = first ? first->day : today;
    const DateRange history = historyOf(tracker, std::min(firstDay, today), today);
    const auto series = createSeries(tracker, calendar, history);
    const qsizetype index = targetFieldIndex(tracker).value_or(0);
    const TrackerField field = tracker.visibleFields().at(index);
    const DateRange sparklineDays{lastPoint.shifted(1 - sparklinePeriods).range.from, lastPoint.range.to};
    const auto countOmissions = [&](const Reading &reading) {
        summary.omittedCount +=
            std::ranges::count(reading.inconvertible, field.key, &InconvertibleValue::fieldKey);
    };
    TRY(series->read(source, enclosingDays(summary.period.range, sparklineDays), summary.period.range,
                     countOmissions));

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
    if (tracker.isHabit())
        summary.habitDays = habitDaysOf(Period::lastDays(7, today).range, tracker, *series, history);
    if (tracker.kind == TrackerKind::Meter)
        summary.latestMonth = static_cast<const MeterSeries &>(*series).latestMonth(today);
    if (field.hasPositiveMinimum() || tracker.isHabitToAvoid()) {
        TRY_ASSIGN(summary.streak, readCurrentStreak(source, tracker, calendar, history));
    }
    return {};
}

/// Returns the current day in the account's time zone, unless the user is traveling: if the latest reading
/// has another date on its own clock, and that date has not ended there, returns that date.
Result<QDate> findToday(ReadingSource &source, const Tracker &tracker, const Calendar &calendar, Instant now)
{
    const QDate today = calendar.dayAt(now);
    if (tracker.kind == TrackerKind::Meter)
        return today;
    // A UTC offset is less than a day, so these dates contain the last 24 hours.
    const QDate utcDate = EntryTime(OffsetDateTime{now, {}}).date();
    std::optional<OffsetDateTime> latest;
    TRY(source.scan({utcDate.addDays(-2), utcDate.addDays(1)}, Qt::AscendingOrder,
                    [&](const Reading &reading) {
                        const auto &time = reading.recordedAt.time();
                        const Instant earliest = latest ? latest->instant : now - std::chrono::days(1);
                        if (time && time->instant >= earliest && time->instant <= now)
                            latest = time;
                        return true;
                    }));
    if (!latest)
        return today;
    const QDate day = calendar.dayOf(*latest);
    const bool isTraveling = day != calendar.dayAt(latest->instant) &&
                             day == calendar.dayOf(OffsetDateTime{now, latest->utcOffset});
    return isTraveling ? day : today;
}

bool isIncomeFor(const TrackerField &field, const TrackerField &spending)
{
    return field.isIncome && spending.accepts(field.unit);
}

/// Adds the limits, the goals and the income that have no effect because of their units.
void addFieldOmissions(TrackerStatistics &statistics)
{
    const QList<TrackerField> fields = statistics.tracker.visibleFields();
    const bool hasBalance = cashFlowOf(statistics.tracker, statistics.overall).has_value();
    for (qsizetype index = 0; const TrackerField &field : fields) {
        const auto goal = field.goals.isEmpty() ? std::nullopt : field.goals.last().value;
        for (const std::optional<Quantity> &setting : {field.minimum, field.maximum, goal}) {
            if (setting && !field.toDisplay(setting))
                addOmission(statistics.omissions, {Omission::Kind::Target, field.key, setting->unit});
        }
        const qint64 count = statistics.overall.fields.at(index++).count;
        if (hasBalance && count > 0 && field.isIncome && !isIncomeFor(field, fields.first()))
            statistics.omissions.append({Omission::Kind::Income, field.key, field.unit, count});
    }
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

QList<int> TargetCounts::percentages() const
{
    return percentagesOf({Rational(below), Rational(within), Rational(above)});
}

int LabelBudget::percentage() const
{
    if (spent >= limit)
        return 100;
    if (spent.sign() <= 0)
        return 0;
    return static_cast<int>((spent * Rational(100) / limit).rounded().toDouble());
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

std::optional<CashFlow> cashFlowOf(const Tracker &tracker, const Bucket &bucket)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (!tracker.hasIncome() || !tracker.spendingField() ||
        tracker.spendingField()->key != fields.first().key)
        return {};
    const Rational sign(fields.first().spendingSign < 0 ? -1 : 1);
    CashFlow flow{bucket.fields.first().total.value_or(Rational()) * sign, {}};
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (isIncomeFor(fields[i], fields.first()))
            flow.income = flow.income + bucket.fields[i].total.value_or(Rational());
    }
    return flow;
}

bool hasLabelFigures(const TrackerView &tracker)
{
    if (tracker.kind == TrackerKind::Amount)
        return tracker.visibleFields().constFirst().type != FieldType::CheckMark;
    return tracker.subject() == Subject::Glucose;
}

Rational fromSteps(const TrackerField &field, qint64 steps)
{
    return Rational(steps, FieldScale::stepsPerUnit(field));
}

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

/// Uses the largest remainder method. Of equal remainders, the first is rounded up.
QList<int> percentagesOf(const QList<Rational> &parts)
{
    Rational sum;
    for (const Rational &part : parts) {
        if (part.sign() > 0)
            sum = sum + part;
    }
    QList<int> percentages(parts.size());
    std::vector<std::pair<Rational, qsizetype>> remainders;
    for (qsizetype index = 0; index < parts.size(); ++index) {
        if (parts[index].sign() <= 0)
            continue;
        const Rational share = parts[index] * Rational(100) / sum;
        const Rational nearest = share.rounded();
        percentages[index] = static_cast<int>(nearest.toDouble()) - int(nearest > share);
        remainders.emplace_back(share - Rational(percentages[index]), index);
    }
    std::stable_sort(remainders.begin(), remainders.end(),
                     [](const auto &a, const auto &b) { return a.first > b.first; });
    int missing = 100 - std::accumulate(percentages.begin(), percentages.end(), 0);
    for (auto remainder = remainders.begin(); remainder != remainders.end() && missing-- > 0; ++remainder)
        ++percentages[remainder->second];
    return percentages;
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
    breakdown.writeTo(statistics);
    TRY(addImpossibleValues(statistics, entries, breakdown.impossibleValues()));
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
    addFieldOmissions(statistics);
    if (tracker.isHabit() && days.dayCount() <= TrackerStatistics::maxHabitDays)
        statistics.habitDays = habitDaysOf(days, tracker, *series, history);
    if (tracker.subject() == Subject::Medication)
        TRY(addDoses(statistics, entries));
    if (tracker.kind == TrackerKind::Meter) {
        const auto &meter = static_cast<const MeterSeries &>(*series);
        if (days.from.year() <= today.year() && days.to.year() >= today.year())
            statistics.forecast = meter.forecast(today);
        statistics.omissions += meter.omittedTariffs(days);
        if (period.range.contains(today) && (period.isRolling || !period.range.isBounded()))
            statistics.latestMonth = meter.latestMonth(today);
        const auto found = meter.irregularities(days, maxIrregularReadings);
        QList<qint64> keys;
        for (const MeterSeries::Irregularity &irregularity : found)
            keys += irregularity.key;
        TRY_ASSIGN(const QList<Reading> readings, source.readings(keys));
        for (qsizetype i = 0; i < readings.size(); ++i)
            statistics.irregularReadings.append({readings[i], found[i].field, found[i].verdict});
    }
    return statistics;
}

Result<TrackerSummary> computeSummary(ReadingSource &entries, const TrackerView &tracker,
                                      const Calendar &accountCalendar, Instant now)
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
        if (!latestKey || (!hasValues && reading.values.front() && !tracker.isJournal()))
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
    const bool isMedication = tracker.subject() == Subject::Medication;
    if (tracker.reminder || isMedication) {
        constexpr int maxRecentEntries = 200;
        TRY_ASSIGN(summary.recentEntries,
                   settlingEntries(entries, tracker,
                                   datesFor({today.addDays(-2 * Reminder::maxGapDays), today}),
                                   maxRecentEntries));
    }
    if (!summary.recentEntries.isEmpty())
        summary.lastEntry = summary.recentEntries.last();
    else if (summary.latest && (summary.latest->hasValues() || !isMedication))
        summary.lastEntry = summary.latest->recordedAt;
    if (isMedication)
        summary.doses =
            tracker.reminder.value_or(Reminder())
                .settle({today, today}, summary.recentEntries, calendar.dayStartHour(), tracker.skippedDays);
    if (!isAveraged(tracker.kind))
        TRY(summarizeTotals(summary, source, tracker, calendar));
    TRY_ASSIGN(summary.goal, findGoalProgress(source, tracker, calendar, today));
    return summary;
}

} // namespace daybook
