#include "models/statistics/tally.h"

namespace daybook {

void Tally::add(const FieldScale &scale, Decimal value)
{
    const qint64 steps = scale.steps(value);
    sum.add(steps);
    minimum = std::min(minimum, steps);
    maximum = std::max(maximum, steps);
    counts.add(scale.compareWithTarget(steps));
}

void Tally::add(const Tally &other)
{
    sum.add(other.sum);
    minimum = std::min(minimum, other.minimum);
    maximum = std::max(maximum, other.maximum);
    counts.below += other.counts.below;
    counts.within += other.counts.within;
    counts.above += other.counts.above;
}

FieldStatistics Tally::toStatistics(const FieldScale &scale, TrackerKind kind) const
{
    FieldStatistics statistics{.count = counts.total()};
    if (statistics.count > 0) {
        statistics.mean = sum.dividedBy(statistics.count * scale.stepsPerUnit());
        statistics.minimum = Rational(minimum, scale.stepsPerUnit());
        statistics.maximum = Rational(maximum, scale.stepsPerUnit());
    }
    if (kind == TrackerKind::Amount)
        statistics.total = sum.dividedBy(scale.stepsPerUnit());
    else if (scale.hasTarget())
        statistics.target = counts;
    return statistics;
}

} // namespace daybook
