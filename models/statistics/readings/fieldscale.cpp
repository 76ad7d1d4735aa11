#include "models/statistics/readings/fieldscale.h"

#include <algorithm>
#include <cmath>

namespace daybook {

FieldScale::Converter::Converter(UnitConversion exact)
    : m_exact(std::move(exact)),
      m_factor(m_exact.factor.toDouble()),
      m_offset(m_exact.offset.toDouble()),
      m_isWholeMultiple(m_exact.offset.sign() == 0 && m_exact.factor == m_exact.factor.rounded())
{
}

qint64 FieldScale::Converter::steps(qint64 thousandths) const
{
    const double product = double(thousandths) * m_factor;
    if (std::abs(product) > 2 * double(maxSteps))
        return product < 0 ? -maxSteps : maxSteps;
    if (m_isWholeMultiple)
        return thousandths * qint64(m_factor);
    // Floating point gives the exact result, unless its error could change the direction of the rounding.
    constexpr double maxRelativeError = 8 * std::numeric_limits<double>::epsilon();
    const double error = (std::abs(product) + std::abs(m_offset)) * maxRelativeError;
    const qint64 nearest = qRound64(product + m_offset);
    if (std::abs(product + m_offset - double(nearest)) + error < 0.5)
        return nearest;
    return m_exact(Rational(thousandths)).toString(0).toLongLong();
}

FieldScale::FieldScale(const TrackerField &field) : m_field(field)
{

    qint64 tolerance = TrackerField::targetToleranceMillionths * stepsPerUnit() / 1'000'000;
    if (field.isDuration())
        tolerance /= 2;
    const auto limit = [&](const std::optional<Quantity> &value, qint64 margin) {
        const std::optional<qint64> converted = steps(value);
        return converted ? std::optional(*converted + margin) : std::nullopt;
    };
    const QList<Target> current{{{}, field.minimum, field.maximum}};
    const QList<Target> &targets = field.targetHistory.size() > 1 ? field.targetHistory : current;
    for (const Target &target : targets)
        m_limits.push_back(
            {target.from, limit(target.minimum, -tolerance), limit(target.maximum, tolerance)});
}

std::vector<FieldScale> FieldScale::forView(const TrackerView &view)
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

std::optional<Rational> FieldScale::ratioOf(const QList<double> &inputSums, qint64 count, QDate day) const
{
    const QList<TrackerField> inputs = m_ratio->inputs();
    QList<double> means;
    for (qsizetype i = 0; i < inputSums.size(); ++i)
        means += inputSums[i] / double(count) / double(stepsPerUnit(inputs[i]));
    const auto result = m_ratio->evaluate(means, day);
    if (!result)
        return {};
    return Rational(std::llround(*result * double(stepsPerUnit())), stepsPerUnit());
}

std::optional<FieldScale::Converter> FieldScale::converterFor(const QString &unit) const
{
    const auto conversion = conversionBetween(unit, m_field.displayUnit());
    if (!conversion || !m_field.accepts(unit))
        return {};
    return Converter(
        {conversion->factor * Rational(stepsPerUnit(), 1000), conversion->offset * Rational(stepsPerUnit())});
}

std::optional<qint64> FieldScale::steps(const std::optional<Quantity> &value) const
{
    if (!value)
        return {};
    const auto converter = converterFor(value->unit);
    return converter ? std::optional(converter->steps(value->number.thousandths())) : std::nullopt;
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
