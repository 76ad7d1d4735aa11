#include "models/statistics/calculatedreadings.h"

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
    QList<double> values;
    for (qsizetype i = 0; i < reading.values.size(); ++i) {
        if (const auto &steps = reading.values[i]) {
            reading.inputs += double(*steps);
            values += double(*steps) / double(FieldScale::stepsPerUnit(m_inputs[i]));
        }
    }
    if (values.size() < m_inputs.size())
        reading.inputs.clear();
    std::optional<qint64> millionths;
    if (const auto result = m_calculator.evaluate(values, reading.recordedAt.date()))
        millionths = std::llround(*result * 1e6);
    reading.values = {millionths};
    reading.isIncomplete = !millionths && !values.isEmpty() && reading.inconvertible.isEmpty();
    return reading;
}

} // namespace daybook
