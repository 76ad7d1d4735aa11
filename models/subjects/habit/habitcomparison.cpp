#include "models/subjects/habit/habitcomparison.h"

#include "models/figures/figuretext.h"
#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/subjects/habit/habitdays.h"

namespace daybook {

DayValues habitDayValues(const Tracker &tracker, const TrackerStatistics &statistics, const DateRange &days)
{
    const TrackerView &habit = statistics.tracker;
    const TrackerField field = habit.visibleFields().constFirst();
    QDate end = statistics.today;
    if (!habit.isActive() && habit.inactiveSince.isValid())
        end = std::min(end, habit.inactiveSince);

    DayValues result{DayValues::titleOf(tracker, field), field};
    QSet<QDate> &doneDays = result.doneDays.emplace();
    for (const Bucket &bucket : statistics.buckets) {
        const QDate day = bucket.range.from;
        if (!days.contains(day) || day < statistics.history.from || day >= end)
            continue;
        const Rational total = bucket.fields.first().total.value_or(Rational());
        const HabitDay::State state = habitStateOn(day, total, habit, field.asOf(day), statistics.history);
        if (state == HabitDay::Skipped)
            continue;
        result.values.insert(day, total);
        if (state == HabitDay::Done)
            doneDays += day;
    }
    return result;
}

std::optional<Rational> HabitMeans::Group::mean() const
{
    return dayCount > 0 ? std::optional(sum / Rational(dayCount)) : std::nullopt;
}

std::optional<HabitMeans> HabitMeans::from(const FieldComparison &comparison)
{
    HabitMeans means{.isHabitFirst = comparison.first.doneDays.has_value()};
    const DayValues &habit = means.isHabitFirst ? comparison.first : comparison.second;
    const DayValues &measured = means.isHabitFirst ? comparison.second : comparison.first;
    const QList<FieldComparison::Pair> pairs = comparison.pairs();
    if (!habit.doneDays || !measured.isMeasurement || pairs.isEmpty())
        return {};
    const int habitOffset = comparison.isNextDay && !means.isHabitFirst ? 1 : 0;
    for (const FieldComparison::Pair &pair : pairs) {
        Group &group = habit.doneDays->contains(pair.day.addDays(habitOffset)) ? means.done : means.notDone;
        group.sum = group.sum + (means.isHabitFirst ? pair.second : pair.first);
        ++group.dayCount;
    }
    return means;
}

QStringList comparisonLines(const FieldComparison &comparison, const QLocale &locale)
{
    const auto means = HabitMeans::from(comparison);
    if (!means)
        return {comparison.sentence()};
    const DayValues &habit = means->isHabitFirst ? comparison.first : comparison.second;
    const DayValues &measured = means->isHabitFirst ? comparison.second : comparison.first;

    QString heading = HabitMeans::tr("The mean of “%1” on the same day:");
    if (comparison.isNextDay && means->isHabitFirst)
        heading = HabitMeans::tr("The mean of “%1” on the next day:");
    else if (comparison.isNextDay)
        heading = HabitMeans::tr("The mean of “%1” on the previous day:");
    const auto describe = [&](const QString &text, const HabitMeans::Group &group) {
        const auto mean = group.mean();
        return text.arg(habit.title, mean ? roundedQuantity(measured.field, *mean, locale) : unknownFigure(),
                        periodCountText(PeriodUnit::Day, group.dayCount));
    };

    QStringList lines{heading.arg(measured.title)};
    if (habit.field.upperLimit() == Rational())
        lines << describe(HabitMeans::tr("“%1” avoided: %2 (%3)"), means->done)
              << describe(HabitMeans::tr("“%1” not avoided: %2 (%3)"), means->notDone);
    else
        lines << describe(HabitMeans::tr("“%1” done: %2 (%3)"), means->done)
              << describe(HabitMeans::tr("“%1” not done: %2 (%3)"), means->notDone);
    constexpr int minDays = 5;
    if (std::min(means->done.dayCount, means->notDone.dayCount) < minDays)
        lines += HabitMeans::tr("These are too few days for a comparison.");
    else
        lines += HabitMeans::tr("A difference does not show that one affects the other.");
    return lines << comparison.sentence();
}

} // namespace daybook
