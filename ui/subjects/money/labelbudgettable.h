#pragma once

#include "models/statistics/statistics.h"
#include "ui/widgets/pagelayout.h"

namespace daybook {

/// Returns the table of the budgets by label for a report. The bar of a budget that holds has \p color.
PageTable labelBudgetTable(const TrackerStatistics &statistics, const QColor &color, const QLocale &locale);

} // namespace daybook
