#pragma once

#include "models/statistics/statistics.h"

#include <algorithm>
#include <limits>

// Integer arithmetic for the loop over all readings, where Rational would be too slow.

namespace daybook {

/// Converts the values of one field to whole steps: minutes for a duration, and otherwise thousandths.
class FieldScale
{
public:
    explicit FieldScale(const TrackerField &field)
        : m_isDuration(field.isDuration),
          m_hasTarget(field.hasTarget()),
          m_minimum(field.minimum ? steps(*field.minimum) : std::numeric_limits<qint64>::min()),
          m_maximum(field.maximum ? steps(*field.maximum) : std::numeric_limits<qint64>::max())
    {
    }

    qint64 stepsPerUnit() const { return m_isDuration ? 60 : 1000; }
    qint64 steps(Decimal value) const
    {
        const qint64 thousandths = value.thousandths();
        return m_isDuration ? (thousandths * 60 + (thousandths < 0 ? -500 : 500)) / 1000 : thousandths;
    }
    bool hasTarget() const { return m_hasTarget; }
    int compareWithTarget(qint64 steps) const { return int(steps > m_maximum) - int(steps < m_minimum); }

private:
    bool m_isDuration;
    bool m_hasTarget;
    qint64 m_minimum;
    qint64 m_maximum;
};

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
    TargetCounts counts; ///< all values are within if the field has no target

    void add(const FieldScale &scale, Decimal value);
    void add(const Tally &other);
    /// Returns the count, mean, minimum and maximum, and the members that depend on \p kind.
    FieldStatistics toStatistics(const FieldScale &scale, TrackerKind kind) const;
};

} // namespace daybook
