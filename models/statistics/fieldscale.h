#pragma once

#include "models/tracker/calculator.h"
#include "models/tracker/trackerfield.h"

#include <limits>
#include <vector>

namespace daybook {

/// Converts the values of one field to whole *steps* of its display unit, for the loops over all readings,
/// where Rational would be too slow. A step is a 3600th for a duration, and otherwise a millionth.
class FieldScale
{
public:
    explicit FieldScale(const TrackerField &field);
    /// Returns a scale for each visible field of \p view, a result of trackerView().
    static std::vector<FieldScale> forView(const Tracker &view);

    static qint64 stepsPerUnit(const TrackerField &field) { return field.isDuration() ? 3600 : 1'000'000; }
    qint64 stepsPerUnit() const { return stepsPerUnit(m_field); }
    /// Returns the step to which interpolated values are rounded: a sixtieth of a duration, or a thousandth.
    qint64 roundingSteps() const { return m_field.isDuration() ? 60 : 1000; }
    const TrackerField &field() const { return m_field; }
    /// Returns true for a calculated field whose mean is ratioOf() its inputs.
    bool isRatio() const { return m_ratio.has_value(); }
    /// Returns the result for \p inputSums, the sums of Reading::inputs of \p count readings.
    std::optional<Rational> ratioOf(const QList<double> &inputSums, qint64 count) const;

    /// Converts \p value, whose magnitude in the display unit must be below 10^12; see fits().
    qint64 steps(const Quantity &value) const;
    qint64 storedSteps(Decimal value) const; ///< a faster form for a number in the stored unit
    static bool fits(qint64 steps) { return std::abs(steps) < maxSteps; }

    /// Compares like TrackerField::compareWithTarget() with the target of \p day. Returns no value if there
    /// was no target.
    std::optional<int> compareWithTarget(qint64 steps, QDate day) const;

private:
    static constexpr qint64 maxSteps = 1'000'000'000'000'000'000;

    struct Limits
    {
        QDate from;
        std::optional<qint64> minimum;
        std::optional<qint64> maximum;
    };

    TrackerField m_field;
    std::optional<Calculator> m_ratio;
    std::optional<std::pair<double, double>>
        m_conversion;             ///< the factor and offset, unless the units are equal
    std::vector<Limits> m_limits; ///< oldest first
};

} // namespace daybook
