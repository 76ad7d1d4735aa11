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

    /// Estimates the cost of the calendar year of \p today. See "Costs" in statistics.md.
    std::optional<Cost> forecast(QDate today) const;
    /// Returns the last month up to \p today for which the consumption is known. Its Bucket::range ends with
    /// the last reading.
    std::optional<Bucket> latestMonth(QDate today) const;

    /// Returns the tariffs of \p days that a Cost leaves out.
    QList<Omission> omittedTariffs(const DateRange &days) const;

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
    /// The consumption of one field in a range of days.
    struct Usage
    {
        Rational total;
        Rational coverage; ///< the share of the time for which the consumption is known
    };
    using UsageFunction = std::function<Usage(size_t field, const DateRange &days)>;

    static Curve::const_iterator firstPointFrom(const Curve &curve, Instant at);
    static Point interpolate(const Curve &curve, Instant at, qint64 roundingSteps);
    static std::vector<MeterVerdict> judge(const Curve &curve);
    TimeWindow windowOf(const DateRange &days) const;
    Instant positionByValue(const Point &point, const Curve &timed) const;
    void arrange(size_t field, Curve untimed);
    void accumulate(size_t field);
    Usage usage(size_t field, const DateRange &days) const;
    QString currency() const;
    bool showsSeason(size_t field, const DateRange &days) const;
    std::optional<Cost> cost(const DateRange &days, const UsageFunction &usageOf) const;

    std::vector<Curve> m_curves; ///< by field
    QList<Irregularity> m_irregularities;
};

} // namespace daybook
