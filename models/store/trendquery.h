#pragma once

#include "models/entry/trend.h"

#include <functional>

namespace daybook {

class Connection;

/// The values of a category. Goes through all of them, a million in about a second, so not in the window's
/// thread; asks now and then whether to go on, and gives what it has where not.
Result<Trend> readTrend(Connection &connection, AccountId account, const TrendRange &range,
                        const std::function<bool()> &shouldContinue);

} // namespace daybook
