#pragma once

#include "models/overview/entrysource.h"
#include "models/statistics/summary.h"

#include <DaybookSync/Progress>

namespace daybook {

/// Computes the figures for the card of \p tracker, including those of its subject. Fails with InvalidValue
/// if a value is too large for its display unit. See computeSummary() for \p dayCount.
Result<TrackerSummary> readSummary(const EntrySource &entries, const Tracker &tracker,
                                   const Calendar &calendar, Instant now, const Progress &progress = {},
                                   int dayCount = 0);

/// Returns the entries of the due items of \p tracker in \p days. Omits an item that has a similar entry,
/// because that entry is already in the totals.
Result<QList<EntryFields>> readDueEntries(const EntrySource &source, const Tracker &tracker,
                                          const DateRange &days);
/// Returns the sum of the due items of \p tracker in \p period, or 0 unless its \p view has a budget for that
/// period.
Result<Rational> readDueTotal(const EntrySource &source, const Tracker &tracker, const TrackerView &view,
                              const Period &period);

} // namespace daybook
