#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The money that was spent and received in a range of days. Both are positive, except after refunds.
struct CashFlow
{
    Rational spending;
    Rational income;
};

/// Returns no value unless the view \p tracker starts with its Tracker::spendingField() and has income.
std::optional<CashFlow> cashFlowOf(const Tracker &tracker, const Bucket &bucket);
/// Adds the income that the balance leaves out because of its currency.
void addIncomeOmissions(TrackerStatistics &statistics);

} // namespace daybook
