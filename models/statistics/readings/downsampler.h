#pragma once

#include "models/statistics/readings/reading.h"

#include <vector>

namespace daybook {

/// Selects the readings to draw with the M4 algorithm, which keeps the first and last reading of each time
/// slice and the readings with the minimum and maximum of each field.
///
/// A series of up to maxUnchangedCount readings is kept unchanged.
class Downsampler
{
public:
    static constexpr int sliceCount = 256;
    static constexpr int maxUnchangedCount = 4 * sliceCount;

    /// Constructs a downsampler for readings whose clockOf() is between \p first and \p last, inclusive.
    Downsampler(Instant first, Instant last);
    /// Adds \p reading. Readings must be added in chronological order.
    void add(const Reading &reading);
    /// Returns the keys of the selected readings in chronological order. Call it only once.
    QList<qint64> finish();

private:
    struct Candidate
    {
        qint64 position = 0; ///< in the series, starting at 1; 0 if the slice has no such reading
        qint64 key = 0;
        qint64 value = 0;
    };

    void finishSlice();

    Instant m_first;
    Milliseconds m_sliceLength;
    Instant m_sliceEnd = Instant::min();
    /// The first and last reading of the current slice, followed by the minimum and maximum of each field.
    std::vector<Candidate> m_candidates;
    qint64 m_count = 0;
    QList<qint64> m_allKeys; ///< used if no downsampling is needed
    QList<qint64> m_selectedKeys;
};

} // namespace daybook
