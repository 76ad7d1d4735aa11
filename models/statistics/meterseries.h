#pragma once

#include "models/statistics/series.h"
#include "models/statistics/suspects.h"

namespace daybook {

/// The Series of a meter. Keeps the cumulative consumption of each field at each valid reading, and
/// interpolates linearly between these readings.
///
/// Reads the whole history, because a reading can be suspect for a reason outside the requested days.
class MeterSeries final : public Series
{
public:
    /// A reading that is not MeterVerdict::Valid.
    struct Irregularity
    {
        qint64 key = 0;
        qsizetype field = 0;
        MeterVerdict verdict = MeterVerdict::Suspect;
        Instant at = {};
        TimeWindow affected = {}; ///< between the adjacent valid readings
    };

    using Series::Series;

    Result<void> read(ReadingSource &source, const DateRange &days, const DateRange &observedDays = {},
                      const Observer &observe = {}) override;
    Bucket bucket(const DateRange &days) const override;
    Usage usage(size_t field, const DateRange &days) const override;
    bool showsSeason(size_t field, const DateRange &days) const override;
    DateRange recordedRange(size_t field) const override;

    /// Returns the steps by which each reading of \p days exceeds the previous valid one, by Reading::key.
    QHash<qint64, qint64> increases(size_t field, const DateRange &days) const;
    /// Returns the last month up to \p today for which the consumption is known. Its Bucket::range ends with
    /// the last reading.
    std::optional<Bucket> latestMonth(QDate today) const;

    /// Returns up to \p limit irregularities that affect \p days, oldest first.
    QList<Irregularity> irregularities(const DateRange &days, qsizetype limit) const;

private:
    struct Point
    {
        qint64 key = 0;
        Instant at = {};
        qint64 value = 0;                    ///< in the steps of the FieldScale, like the next three members
        std::optional<qint64> replaced = {}; ///< the last reading of the previous meter
        std::optional<qint64> increase = {}; ///< since the preceding point; empty if it is unknown
        WideSum consumption = {};            ///< since the first point
        Milliseconds covered = {}; ///< the time since the first point for which the consumption is known

        /// Returns the reading that continues the series of the preceding points.
        qint64 continuedValue() const { return replaced.value_or(value); }
    };
    using Curve = std::vector<Point>;

    static Curve::const_iterator firstPointFrom(const Curve &curve, Instant at);
    static Point interpolate(const Curve &curve, Instant at, qint64 roundingSteps);
    static std::vector<MeterVerdict> judge(const Curve &curve);
    static void dropRepeatedReplacements(Curve &curve);
    TimeWindow windowOf(const DateRange &days) const;
    Instant positionByValue(const Point &point, const Curve &timed) const;
    void arrange(size_t field, Curve untimed);
    void accumulate(size_t field);

    std::vector<Curve> m_curves; ///< by field
    QList<Irregularity> m_irregularities;
};

} // namespace daybook
