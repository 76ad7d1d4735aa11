#pragma once

#include "models/statistics/fieldcomparison.h"

namespace daybook {

/// Works like DayValues::from() for a habit, and sets DayValues::doneDays. Has the completed days since the
/// habit began, except for the skipped ones without an entry that counts.
DayValues habitDayValues(const Tracker &tracker, const TrackerStatistics &statistics, const DateRange &days);

/// The means of a measurement, grouped by the days of a habit. See "Comparing two fields" in statistics.md.
struct HabitMeans
{
    Q_DECLARE_TR_FUNCTIONS(HabitMeans)

public:
    struct Group
    {
        qint64 dayCount = 0;
        Rational sum = {}; ///< of the daily values

        std::optional<Rational> mean() const;
    };

    bool isHabitFirst = true;
    Group done = {}; ///< for a habit to avoid, the days without it
    Group notDone = {};

    /// Returns no value unless \p comparison has pairs of a habit and a measurement, in either order.
    static std::optional<HabitMeans> from(const FieldComparison &comparison);
};

/// Returns the translated lines that state the HabitMeans of \p comparison, if it has any, and its
/// sentence().
QStringList comparisonLines(const FieldComparison &comparison, const QLocale &locale);

} // namespace daybook
