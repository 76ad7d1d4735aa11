#include "models/statistics/readings/downsampler.h"

#include "models/entry/entryscan.h"

#include <algorithm>

namespace daybook {

Downsampler::Downsampler(Instant first, Instant last)
    : m_first(first),
      m_sliceLength(std::max(last - first, Milliseconds()) / sliceCount + Milliseconds(1))
{
}

void Downsampler::add(const Reading &reading)
{
    if (++m_count <= maxUnchangedCount)
        m_allKeys.append(reading.key);
    if (const Instant at = clockOf(reading.recordedAt); at >= m_sliceEnd) {
        finishSlice();
        m_sliceEnd = m_first + ((at - m_first) / m_sliceLength + 1) * m_sliceLength;
        m_candidates.assign(static_cast<size_t>(2 + 2 * reading.values.size()), {});
        m_candidates[0] = {m_count, reading.key};
    }
    m_candidates[1] = {m_count, reading.key};
    size_t index = 2;
    for (const std::optional<qint64> &value : reading.values) {
        Candidate &minimum = m_candidates[index++];
        Candidate &maximum = m_candidates[index++];
        if (value && (minimum.position == 0 || *value < minimum.value))
            minimum = {m_count, reading.key, *value};
        if (value && (maximum.position == 0 || *value > maximum.value))
            maximum = {m_count, reading.key, *value};
    }
}

void Downsampler::finishSlice()
{
    std::sort(m_candidates.begin(), m_candidates.end(),
              [](const Candidate &a, const Candidate &b) { return a.position < b.position; });
    qint64 lastPosition = 0;
    for (const Candidate &candidate : m_candidates) {
        if (candidate.position != lastPosition)
            m_selectedKeys.append(candidate.key);
        lastPosition = candidate.position;
    }
}

QList<qint64> Downsampler::finish()
{
    finishSlice();
    return m_count <= maxUnchangedCount ? m_allKeys : m_selectedKeys;
}

} // namespace daybook
