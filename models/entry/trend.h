#pragma once

#include "models/entry/entrysource.h"

#include <array>

namespace daybook {

/// One value of a category, with what leads to its entry.
struct TrendPoint
{
    EntryKey key;
    OffsetDateTime recordedAt;
    Decimal value;

    bool operator==(const TrendPoint &) const = default;
};

/// Which values a chart shows.
struct TrendRange
{
    QString category;
    std::optional<Instant> from{};  ///< from the first one where empty
    std::optional<Instant> until{}; ///< up to the last one where empty

    bool operator==(const TrendRange &) const = default;
};

/// The values of a range, the oldest first; of very many those that a picture of them needs.
struct Trend
{
    qint64 count = 0; ///< of all
    QList<TrendPoint> points;

    bool operator==(const Trend &) const = default;
};

/// Makes a picture of any number of values: where they are very many, the first, the last, the lowest and the
/// highest of each short stretch of time stay.
class M4Downsampler
{
public:
    static constexpr int bucketCount = 512;

    /// Of values between these two times.
    M4Downsampler(Instant first, Instant last);
    /// In the order of time.
    void add(const TrendPoint &point);
    Trend finish(); ///< once

private:
    void flushBucket();

    Instant m_first;
    Milliseconds m_bucketLength; ///< of a stretch
    qint64 m_bucket = -1;
    std::array<TrendPoint, 4> m_bucketPoints; ///< of this stretch: first, lowest, highest, last
    QList<TrendPoint> m_allPoints;            ///< as long as they are few
    Trend m_trend;
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::Trend)
