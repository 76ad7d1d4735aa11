#include "models/statistics/readings/calculatedreadings.h"

#include <cmath>

namespace daybook {

CalculatedReadings::CalculatedReadings(ReadingSource &source, const TrackerView &view)
    : m_source(source),
      m_calculator(view, view.fields.last().key),
      m_inputs(m_calculator.inputs())
{
}

Result<void> CalculatedReadings::scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit)
{
    return m_source.scan(dates, order, [&](const Reading &reading) { return visit(calculate(reading)); });
}

Result<QList<Reading>> CalculatedReadings::readings(const QList<qint64> &keys)
{
    TRY_ASSIGN(QList<Reading> found, m_source.readings(keys));
    for (Reading &reading : found)
        reading = calculate(reading);
    return found;
}

Reading CalculatedReadings::calculate(Reading reading) const
{
    QList<std::optional<double>> values;
    for (qsizetype i = 0; i < reading.values.size(); ++i) {
        const auto &steps = reading.values[i];
        const auto stepsPerUnit = double(FieldScale::stepsPerUnit(m_inputs[i]));
        values += steps ? std::optional(double(*steps) / stepsPerUnit) : std::nullopt;
    }
    // A value that is left out is not empty, so it must not count as 0.
    const bool isKnown = !reading.hasOmittedValues() || !values.contains(std::nullopt);
    std::optional<qint64> millionths;
    if (const auto numbers = isKnown ? m_calculator.completed(values) : std::nullopt) {
        for (const std::optional<qint64> &steps : std::as_const(reading.values))
            reading.inputs += double(steps.value_or(0));
        if (const auto result = m_calculator.evaluate(*numbers, reading.recordedAt.date()))
            millionths = std::llround(*result * 1e6);
    }
    reading.isIncomplete = !millionths && reading.hasValues() && isKnown;
    reading.values = {millionths};
    return reading;
}

} // namespace daybook
