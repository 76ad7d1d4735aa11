#pragma once

#include "models/overview/entrysource.h"
#include "models/statistics/summary.h"

namespace daybook {

/// One number per day for a small chart.
struct DailyValues
{
    TrackerField field = {}; ///< the field that the card shows
    TrackerKind kind = {};
    /// The mean of a measurement, and otherwise the total, in the display unit. It is empty if it is unknown.
    QList<std::optional<Rational>> values = {};
};

/// Returns the values of \p tracker for the bounded \p days, which end with TrackerSummary::today of
/// \p summary.
Result<DailyValues> readDailyValues(const EntrySource &entries, const Tracker &tracker,
                                    const TrackerSummary &summary, const Calendar &calendar,
                                    const DateRange &days);

} // namespace daybook
