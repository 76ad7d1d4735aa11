#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The spending of a period, added up day by day. See "Cumulative spending" in statistics.md.
///
/// Spending and the budget are positive even if the tracker records spending as negative amounts.
struct CumulativeSpending
{
    struct Day
    {
        Rational spent; ///< negative if the refunds of the day exceed its spending
        Rational total; ///< from the start of the period through this day
    };

    QList<Day> days = {}; ///< one for each of TrackerStatistics::buckets up to today; never empty
    std::optional<Rational> budget = {};
};

/// Adds up the first field of \p statistics.
///
/// Returns no value unless the tracker is for money, the buckets are days, and the period has begun. The
/// period must be the week or month of the budget, or a month if the field has no target.
std::optional<CumulativeSpending> cumulativeSpendingOf(const TrackerStatistics &statistics);

} // namespace daybook
