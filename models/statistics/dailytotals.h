#pragma once

#include "models/statistics/reading.h"

#include <QHash>

namespace daybook {

/// Presents the sums of each day of another source as one reading without a time of day.
///
/// The reading has the key, the id and the texts of the day's last entry.
class DailyTotals final : public ReadingSource
{
public:
    /// \p source must outlive this object.
    DailyTotals(ReadingSource &source, int dayStartHour) : m_source(source), m_dayStartHour(dayStartHour) {}

    Result<void> scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit) override;
    /// \p keys must come from an earlier scan().
    Result<QList<Reading>> readings(const QList<qint64> &keys) override;

private:
    ReadingSource &m_source;
    int m_dayStartHour;
    QHash<qint64, Reading> m_visited; ///< by key
};

} // namespace daybook
