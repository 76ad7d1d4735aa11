#include "models/statistics/tally.h"

namespace daybook {

void Tally::add(qint64 steps, std::optional<int> targetComparison)
{
    ++count;
    sum.add(steps);
    minimum = std::min(minimum, steps);
    maximum = std::max(maximum, steps);
    if (targetComparison)
        target.add(*targetComparison);
}

void Tally::add(const Tally &other)
{
    sum.add(other.sum);
    minimum = std::min(minimum, other.minimum);
    maximum = std::max(maximum, other.maximum);
    count += other.count;
    target.below += other.target.below;
    target.within += other.target.within;
    target.above += other.target.above;
    addInputs(other.inputSums, other.lastInputDay, other.inputCount);
}

void Tally::addInputs(const QList<double> &inputs, QDate day, qint64 readingCount)
{
    if (inputs.isEmpty())
        return;
    inputCount += readingCount;
    lastInputDay = std::max(lastInputDay, day);
    inputSums.resize(inputs.size());
    std::ranges::transform(inputSums, inputs, inputSums.begin(), std::plus());
}

std::optional<Rational> Tally::mean(const FieldScale &scale) const
{
    if (scale.isRatio())
        return scale.ratioOf(inputSums, inputCount, lastInputDay);
    return sum.dividedBy(count * scale.stepsPerUnit());
}

FieldStatistics Tally::toStatistics(const FieldScale &scale, TrackerKind kind) const
{
    FieldStatistics statistics{.count = count};
    if (statistics.count > 0) {
        statistics.mean = mean(scale);
        statistics.minimum = Rational(minimum, scale.stepsPerUnit());
        statistics.maximum = Rational(maximum, scale.stepsPerUnit());
    }
    if (kind == TrackerKind::Amount)
        statistics.total = sum.dividedBy(scale.stepsPerUnit());
    else
        statistics.target = target;
    return statistics;
}

} // namespace daybook
