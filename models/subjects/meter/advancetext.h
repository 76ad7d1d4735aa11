#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// Describes the advanceBalanceOf() \p statistics in whole sentences. Returns an empty string if there is
/// none.
QString advanceText(const TrackerStatistics &statistics, const QLocale &locale);

} // namespace daybook
