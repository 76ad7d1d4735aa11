#pragma once

#include "models/entry/trend.h"

#include <functional>

namespace daybook {

class Connection;

/// Reads and downsamples the values of one category in \p range.
///
/// This takes about a second per million values, so call it in a worker thread. If \p shouldContinue returns
/// false, the function returns the values read so far.
Result<Trend> readTrend(Connection &connection, AccountId account, const TrendRange &range,
                        const std::function<bool()> &shouldContinue);

} // namespace daybook
