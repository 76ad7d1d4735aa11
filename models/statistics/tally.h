#pragma once

#include "models/statistics/readings/fieldscale.h"
#include "models/statistics/statistics.h"

#include <algorithm>
#include <limits>

// Integer arithmetic for the loop over all readings, where Rational would be too slow.

namespace daybook {

/// A sum of integers that can exceed 64 bits.
class WideSum
{
public:
    /// The magnitude of \p value must be less than 10^18.
    void add(qint64 value)
    {
        m_low += value;
        if (m_low >= base || m_low <= -base) {
            m_high += m_low / base;
            m_low %= base;
        }
    }
    void add(const WideSum &other)
    {
        m_high += other.m_high;
        add(other.m_low);
    }
    Rational dividedBy(qint64 divisor) const
    {
        const Rational low(m_low, divisor);
        return m_high == 0 ? low : Rational(m_high, divisor) * Rational(base) + low;
    }

private:
    static constexpr qint64 base = 1'000'000'000'000'000'000;

    qint64 m_high = 0;
    qint64 m_low = 0;
};

/// Accumulates the values of one field, in the steps of its FieldScale.
struct Tally
{
    WideSum sum;
    qint64 minimum = std::numeric_limits<qint64>::max();
    qint64 maximum = std::numeric_limits<qint64>::min();
    qint64 count = 0;
    TargetCounts target;     ///< counts the values of the days that had a target
    QList<double> inputSums; ///< of Reading::inputs
    qint64 inputCount = 0;
    QDate lastInputDay;

    void add(qint64 steps, std::optional<int> targetComparison = {});
    void add(const Tally &other);
    void addInputs(const QList<double> &inputs, QDate day, qint64 readingCount = 1);
    std::optional<Rational> mean(const FieldScale &scale) const; ///< `count` must be positive
    /// Returns the count, mean, minimum and maximum, and the members that depend on \p kind.
    FieldStatistics toStatistics(const FieldScale &scale, TrackerKind kind) const;
};

} // namespace daybook
