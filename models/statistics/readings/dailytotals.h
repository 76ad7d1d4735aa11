#pragma once

#include "models/statistics/readings/reading.h"

#include <QHash>
#include <QSet>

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

    /// Returns true if a scan() has included a value of \p day that was recorded at noon or later.
    bool hasValueAfterNoon(QDate day) const { return m_daysWithValueAfterNoon.contains(day); }

private:
    ReadingSource &m_source;
    int m_dayStartHour;
    QHash<qint64, Reading> m_visited; ///< by key
    QSet<QDate> m_daysWithValueAfterNoon;
};

} // namespace daybook
