#pragma once

#include "models/statistics/series.h"

namespace daybook {

/// The Series of a meter. Keeps the cumulative consumption of each field at each reading, and interpolates
/// linearly between the readings.
class MeterSeries final : public Series
{
public:
    using Series::Series;

    Result<void> read(ReadingSource &source, const DateRange &days, const DateRange &observedDays = {},
                      const Observer &observe = {}) override;
    Bucket bucket(const DateRange &days) const override;

    /// Returns the keys of up to \p limit falling readings that leave a gap in \p days.
    QList<qint64> fallingKeys(const DateRange &days, qsizetype limit) const;

private:
    struct Point
    {
        qint64 key = 0;
        Instant at = {};
        qint64 value = 0;          ///< in the steps of the FieldScale, like `increase` and `consumption`
        qint64 increase = 0;       ///< since the preceding point; negative if the reading has fallen
        WideSum consumption = {};  ///< since the first point
        Milliseconds covered = {}; ///< the time since the first point for which the consumption is known
    };
    using Curve = std::vector<Point>;

    static Curve::const_iterator firstPointFrom(const Curve &curve, Instant at);
    static Point interpolate(const Curve &curve, Instant at);
    TimeWindow windowOf(const DateRange &days) const;
    Result<std::optional<Instant>> findNeighbor(ReadingSource &source, const TimeWindow &window,
                                                Qt::SortOrder order) const;
    void add(const Reading &reading);

    std::vector<Curve> m_curves; ///< by field
};

} // namespace daybook
