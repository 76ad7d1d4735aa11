#include "models/entry/trend.h"

#include <algorithm>

namespace daybook {

TrendThinner::TrendThinner(Instant first, Instant last)
    : m_first(first),
      m_length((last - first) / stretches + Milliseconds(1))
{
}

void TrendThinner::add(const TrendPoint &point)
{
    if (++m_trend.count <= 4 * stretches)
        m_all.append(point);
    auto &[first, lowest, highest, last] = m_kept;
    if (const qint64 stretch = (point.recordedAt.instant - m_first) / m_length; stretch != m_stretch) {
        endStretch();
        m_stretch = stretch;
        m_kept.fill(point);
        return;
    }
    last = point;
    if (point.value.thousandths() < lowest.value.thousandths())
        lowest = point;
    if (point.value.thousandths() > highest.value.thousandths())
        highest = point;
}

void TrendThinner::endStretch()
{
    if (m_stretch < 0)
        return;
    std::sort(m_kept.begin(), m_kept.end(),
              [](const TrendPoint &a, const TrendPoint &b) { return comesBefore(b.key, a.key); });
    const auto end = std::unique(m_kept.begin(), m_kept.end());
    std::copy(m_kept.begin(), end, std::back_inserter(m_trend.points));
}

Trend TrendThinner::take()
{
    endStretch();
    if (m_trend.count == m_all.size())
        m_trend.points = m_all;
    return m_trend;
}

} // namespace daybook
