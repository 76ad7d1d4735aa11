#pragma once

#include "models/tracker/calculator.h"
#include "models/tracker/trackerfield.h"
#include "models/tracker/trackerview.h"

#include <limits>
#include <vector>

namespace daybook {

/// Converts the values of one field to whole *steps* of its display unit, for the loops over all readings,
/// where Rational would be too slow. A step is a 3600th for a duration, and otherwise a millionth.
class FieldScale
{
public:
    /// Converts the numbers of one unit to steps.
    class Converter
    {
    public:
        /// Returns the exact result, rounded half away from zero. It is meaningful only if it fits().
        qint64 steps(qint64 thousandths) const;

    private:
        friend class FieldScale;
        explicit Converter(UnitConversion exact);

        UnitConversion m_exact; ///< from thousandths to steps
        double m_factor;
        double m_offset;
        bool m_isWholeMultiple;
    };

    explicit FieldScale(const TrackerField &field);
    /// Returns a scale for each visible field of \p view.
    static std::vector<FieldScale> forView(const TrackerView &view);

    static qint64 stepsPerUnit(const TrackerField &field) { return field.isDuration() ? 3600 : 1'000'000; }
    qint64 stepsPerUnit() const { return stepsPerUnit(m_field); }
    /// Returns the step to which interpolated values are rounded: a sixtieth of a duration, or a thousandth.
    qint64 roundingSteps() const { return m_field.isDuration() ? 60 : 1000; }
    const TrackerField &field() const { return m_field; }
    /// Returns true for a calculated field whose mean is ratioOf() its inputs.
    bool isRatio() const { return m_ratio.has_value(); }
    /// Returns the result for \p inputSums, the sums of Reading::inputs of \p count readings, with the
    /// constants of \p day.
    std::optional<Rational> ratioOf(const QList<double> &inputSums, qint64 count, QDate day) const;

    /// Returns no value if the field cannot convert \p unit.
    std::optional<Converter> converterFor(const QString &unit) const;
    /// Converts one \p value. Returns no value if it is empty, or like converterFor().
    std::optional<qint64> steps(const std::optional<Quantity> &value) const;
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
    std::vector<Limits> m_limits; ///< oldest first
};

} // namespace daybook
