#pragma once

#include "models/entry/trend.h"

#include <QLocale>

namespace daybook {

/// The period of a chart. Every period except All ends at the end of today.
enum class TrendSpan { Week, Month, Year, All };

TrendRange trendRange(const QString &category, TrendSpan span, QDate today);

/// The range of the value axis, in thousandths.
struct ValueRange
{
    qint64 from = 0;
    qint64 until = 0;
};

/// Returns the range from \p lowest to \p highest with a 5% margin on both sides.
ValueRange valueRange(Decimal lowest, Decimal highest);
/// Returns at most \p maxTicks evenly spaced round values in \p range. \p maxTicks must be at least 3.
QList<Decimal> valueTicks(const ValueRange &range, int maxTicks);

/// A labeled position on the time axis: the start of an hour, day, month or year.
struct TimeTick
{
    Instant time;
    QString text;

    bool operator==(const TimeTick &) const = default;
};

/// Returns at most \p maxTicks ticks at regular calendar intervals in local time.
///
/// Hour ticks show the time, or the date at midnight. Day ticks show the date. Month ticks show the month, or
/// the year in January.
QList<TimeTick> timeTicks(Instant from, Instant until, int maxTicks, const QLocale &locale);

/// Returns the longest gap that the chart bridges with a line: three times the upper quartile of the gaps
/// between \p points.
Milliseconds maxConnectedGap(const QList<TrendPoint> &points);

} // namespace daybook
