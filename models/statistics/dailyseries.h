#pragma once

#include "models/statistics/series.h"

#include <map>

namespace daybook {

/// The Series of a measurement or an amount. Keeps a Tally for each field and each day that has readings.
class DailySeries final : public Series
{
public:
    using Series::Series;

    Result<void> read(ReadingSource &source, const DateRange &days, const DateRange &observedDays = {},
                      const Observer &observe = {}) override;
    Bucket bucket(const DateRange &days) const override;
    Usage usage(size_t field, const DateRange &days) const override;
    bool showsSeason(size_t field, const DateRange &days) const override;
    DateRange recordedRange(size_t field) const override;

    /// Returns the 7-day averages of \p field for every \p step days of \p days, including the last day. The
    /// six days before \p days must have been read too.
    QList<MovingAverage> movingAverages(size_t field, const DateRange &days, int step) const;

private:
    std::map<QDate, std::vector<Tally>> m_days;
};

} // namespace daybook
