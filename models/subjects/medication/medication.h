#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The doses of a medication on the last days of a period, up to today.
struct Doses
{
    static constexpr int maxDays = 93;

    DateRange days = {};
    Settlement settlement = {};
    std::optional<EntryTime> last = {}; ///< up to the end of `days`, however long ago

    bool operator==(const Doses &) const = default;
};

/// Returns no value unless \p statistics belongs to a medication.
std::optional<Doses> dosesOf(const TrackerStatistics &statistics);

} // namespace daybook
