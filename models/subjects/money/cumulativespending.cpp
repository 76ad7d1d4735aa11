#include "models/subjects/money/cumulativespending.h"

#include "models/subjects/subject.h"

namespace daybook {

namespace {

/// Returns the limit on the spending in \p field as a positive amount, or no value if it has no such limit.
std::optional<Rational> positiveBudgetOf(const TrackerField &field)
{
    if (field.spendingSign < 0 && field.lowerLimit().value_or(Rational()).sign() < 0)
        return field.lowerLimit()->abs();
    const auto limit = field.upperLimit();
    if (!limit || limit->sign() < 0 || (field.spendingSign < 0 && field.lowerLimit()))
        return {};
    return limit;
}

} // namespace

std::optional<CumulativeSpending> cumulativeSpendingOf(const TrackerStatistics &statistics)
{
    const Tracker &tracker = statistics.tracker;
    if (!traitsOf(tracker).hasPayments || statistics.bucketUnit != PeriodUnit::Day)
        return {};
    const TrackerField field = tracker.visibleFields().constFirst();
    CumulativeSpending spending{.budget = positiveBudgetOf(field)};
    const PeriodUnit unit = spending.budget ? tracker.targetPeriod : PeriodUnit::Month;
    if ((field.hasTarget() && !spending.budget) || unit == PeriodUnit::Day || statistics.period.unit != unit)
        return {};
    const Rational sign(field.spendingSign < 0 ? -1 : 1);
    Rational total;
    for (const Bucket &bucket : statistics.buckets) {
        if (bucket.range.from > statistics.today)
            break;
        const Rational spent = bucket.fields.first().total.value_or(Rational()) * sign;
        total = total + spent;
        spending.days.append(CumulativeSpending::Day{spent, total});
    }
    if (spending.days.isEmpty())
        return {};
    return spending;
}

} // namespace daybook
