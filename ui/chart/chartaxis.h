#pragma once

#include "models/statistics/statistics.h"

#include <QLocale>

namespace daybook {

/// A labeled position on an axis.
struct AxisTick
{
    double position = 0;
    QString text;
};

/// The values that a value axis labels.
enum class AxisScale {
    Decimal,  ///< multiples of 0.001
    Integer,  ///< whole numbers, such as counts
    Duration, ///< hours, labeled as hours and minutes
};

/// Returns evenly spaced round values, of which the first is at most \p lowest and the last is at least
/// \p highest. The list has from 2 to \p maxTicks elements. \p maxTicks must be at least 3.
QList<AxisTick> valueAxisTicks(double lowest, double highest, AxisScale scale, int maxTicks,
                               const QLocale &locale);

/// Returns labels for at most \p maxTicks evenly spaced buckets of \p statistics. The position of a tick is
/// the index of its bucket.
QList<AxisTick> timeAxisTicks(const TrackerStatistics &statistics, int maxTicks, const QLocale &locale);

} // namespace daybook
