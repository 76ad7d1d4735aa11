#include "models/statistics/fieldscale.h"

#include <algorithm>
#include <cmath>

namespace daybook {

FieldScale::FieldScale(const TrackerField &field) : m_field(field)
{
    if (const auto conversion = conversionBetween(field.storageUnit(), field.displayUnit());
        conversion && !conversion->isIdentity())
        m_conversion = {conversion->factor.toDouble(), conversion->offset.toDouble()};
    const qint64 tolerance =
        TrackerField::targetToleranceMillionths * stepsPerUnit() / 1'000'000 / (field.isDuration() ? 2 : 1);
    const auto limit = [&](const std::optional<Quantity> &value, qint64 margin) {
        return value ? std::optional(steps(*value) + margin) : std::nullopt;
    };
    const QList<Target> current{{{}, field.minimum, field.maximum}};
    for (const Target &target : field.targetHistory.size() > 1 ? field.targetHistory : current)
        m_limits.push_back(
            {target.from, limit(target.minimum, -tolerance), limit(target.maximum, tolerance)});
}

std::vector<FieldScale> FieldScale::forView(const Tracker &view)
{
    std::vector<FieldScale> scales;
    for (const TrackerField &field : view.visibleFields()) {
        scales.emplace_back(field);
        if (view.calculatedField(field.key)) {
            if (const Calculator calculator(view, field.key); calculator.isRatio())
                scales.back().m_ratio = calculator;
        }
    }
    return scales;
}

std::optional<Rational> FieldScale::ratioOf(const QList<double> &inputSums, qint64 count) const
{
    const QList<TrackerField> inputs = m_ratio->inputs();
    QList<double> means;
    for (qsizetype i = 0; i < inputSums.size(); ++i)
        means += inputSums[i] / double(count) / double(stepsPerUnit(inputs[i]));
    const auto result = m_ratio->evaluate(means);
    return result ? std::optional(Rational(std::llround(*result * double(stepsPerUnit())), stepsPerUnit()))
                  : std::nullopt;
}

qint64 FieldScale::steps(const Quantity &value) const
{
    if (value.unit.isEmpty())
        return storedSteps(value.number);
    const Rational exact = m_field.toDisplay(value) * Rational(stepsPerUnit());
    return std::clamp(exact, Rational(-maxSteps), Rational(maxSteps)).toString(0).toLongLong();
}

qint64 FieldScale::storedSteps(Decimal value) const
{
    const qint64 thousandths = value.thousandths();
    const qint64 unconverted = m_field.isDuration()
                                   ? (thousandths * 60 + (thousandths < 0 ? -500 : 500)) / 1000 * 60
                                   : thousandths * 1000;
    if (!m_conversion)
        return unconverted;
    const double converted =
        double(unconverted) * m_conversion->first + double(stepsPerUnit()) * m_conversion->second;
    return std::llround(std::clamp(converted, -double(maxSteps), double(maxSteps)));
}

std::optional<int> FieldScale::compareWithTarget(qint64 steps, QDate day) const
{
    const Limits &limits =
        *std::prev(std::partition_point(std::next(m_limits.begin()), m_limits.end(),
                                        [day](const Limits &other) { return other.from <= day; }));
    if (!limits.minimum && !limits.maximum)
        return {};
    return int(steps > limits.maximum.value_or(steps)) - int(steps < limits.minimum.value_or(steps));
}

} // namespace daybook
