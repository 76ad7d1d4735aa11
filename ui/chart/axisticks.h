#pragma once

#include "models/entry/trend.h"

#include <QLocale>

namespace daybook {

/// How far back a chart looks from the end of today.
enum class TrendSpan { Week, Month, Year, All };

TrendRange trendRange(const QString &category, TrendSpan span, QDate today);

/// What the axis of values shows, in thousandths.
struct ValueRange
{
    qint64 from = 0;
    qint64 until = 0;
};

/// From the lowest to the highest value, with some room.
ValueRange valueRange(Decimal lowest, Decimal highest);
/// The round values in it at equal steps, \p most of them (at least 3) or fewer.
QList<Decimal> valueTicks(const ValueRange &range, int maxTicks);

/// Where on the axis of time a day, a month or a year begins, or an hour of a single day.
struct TimeTick
{
    Instant time;
    QString text;

    bool operator==(const TimeTick &) const = default;
};

/// At equal steps of the calendar here, \p most of them or fewer. A tick that begins a longer unit names
/// that: midnight its date, January its year.
QList<TimeTick> timeTicks(Instant from, Instant until, int maxTicks, const QLocale &locale);

/// Between two values farther apart no line is drawn: three times as long as three in four of the pauses
/// between \p points.
Milliseconds maxConnectedGap(const QList<TrendPoint> &points);

} // namespace daybook
