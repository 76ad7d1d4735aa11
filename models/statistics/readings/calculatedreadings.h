#pragma once

#include "models/statistics/readings/fieldscale.h"
#include "models/statistics/readings/reading.h"

namespace daybook {

/// Presents the results of a calculated field as readings with one value.
class CalculatedReadings final : public ReadingSource
{
public:
    /// \p view shows a calculated field. \p source provides the readings of its TrackerView::inputView(), and
    /// must outlive this object.
    CalculatedReadings(ReadingSource &source, const TrackerView &view);

    Result<void> scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit) override;
    Result<QList<Reading>> readings(const QList<qint64> &keys) override;

private:
    Reading calculate(Reading reading) const;

    ReadingSource &m_source;
    Calculator m_calculator;
    QList<TrackerField> m_inputs;
};

} // namespace daybook
