#pragma once

#include "models/entry/entry.h"

#include <array>

namespace daybook {

/// One data point of a chart.
struct TrendPoint
{
    RecordId id; ///< the entry
    OffsetDateTime recordedAt;
    Decimal value;

    bool operator==(const TrendPoint &) const = default;
};

/// The category and time range of a chart.
struct TrendRange
{
    QString category;
    std::optional<Instant> from{};  ///< inclusive; unbounded if empty
    std::optional<Instant> until{}; ///< exclusive; unbounded if empty

    bool operator==(const TrendRange &) const = default;
};

/// The data points of a chart, oldest first. Large series are downsampled.
struct Trend
{
    qint64 count = 0; ///< the number of values before downsampling
    QList<TrendPoint> points;

    bool operator==(const Trend &) const = default;
};

/// Downsamples a series with the M4 algorithm, which keeps the first, last, minimum and maximum point of each
/// time bucket.
///
/// A series of up to `4 * bucketCount` points is kept unchanged.
class M4Downsampler
{
public:
    static constexpr int bucketCount = 512;

    /// Constructs a downsampler for points between \p first and \p last, inclusive.
    M4Downsampler(Instant first, Instant last);
    /// Adds \p point. Points must be added in chronological order.
    void add(const TrendPoint &point);
    Trend finish(); ///< Returns the result. Call it only once.

private:
    void flushBucket();

    Instant m_first;
    Milliseconds m_bucketLength;
    qint64 m_bucket = -1;
    /// The first, minimum, maximum and last point, each with its position in the series.
    std::array<std::pair<qint64, TrendPoint>, 4> m_bucketPoints;
    QList<TrendPoint> m_allPoints; ///< used if no downsampling is needed
    Trend m_trend;
};

} // namespace daybook
