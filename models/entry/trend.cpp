#include "models/entry/trend.h"

#include <algorithm>

namespace daybook {

M4Downsampler::M4Downsampler(Instant first, Instant last)
    : m_first(first),
      m_bucketLength((last - first) / bucketCount + Milliseconds(1))
{
}

void M4Downsampler::add(const TrendPoint &point)
{
    if (++m_trend.count <= 4 * bucketCount)
        m_allPoints.append(point);
    const std::pair numbered(m_trend.count, point);
    auto &[first, lowest, highest, last] = m_bucketPoints;
    if (const qint64 bucket = (point.recordedAt.instant - m_first) / m_bucketLength; bucket != m_bucket) {
        flushBucket();
        m_bucket = bucket;
        m_bucketPoints.fill(numbered);
        return;
    }
    last = numbered;
    if (point.value.thousandths() < lowest.second.value.thousandths())
        lowest = numbered;
    if (point.value.thousandths() > highest.second.value.thousandths())
        highest = numbered;
}

void M4Downsampler::flushBucket()
{
    if (m_bucket < 0)
        return;
    std::sort(m_bucketPoints.begin(), m_bucketPoints.end(),
              [](const auto &a, const auto &b) { return a.first < b.first; });
    const auto end = std::unique(m_bucketPoints.begin(), m_bucketPoints.end());
    for (auto point = m_bucketPoints.begin(); point != end; ++point)
        m_trend.points.append(point->second);
}

Trend M4Downsampler::finish()
{
    flushBucket();
    if (m_trend.count == m_allPoints.size())
        m_trend.points = m_allPoints;
    return m_trend;
}

} // namespace daybook
