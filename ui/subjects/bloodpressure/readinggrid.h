#pragma once

#include "models/tracker/tracker.h"
#include "ui/widgets/pagelayout.h"

namespace daybook {

/// Returns true if \p view is a blood pressure whose readings fit into the cells of a readingGrid().
bool hasReadingGrid(const Tracker &view);

/// Rearranges \p list by day and by DayPart. A reading before 04:00 is in the evening of the previous day.
///
/// \p list has a row for each of \p entries: the date, the time, both pressures, and any further columns.
/// If \p marksNotes is true, a reading that has a note gets an asterisk.
PageTable readingGrid(const PageTable &list, const QList<EntryFields> &entries, bool marksNotes,
                      const QLocale &locale);

} // namespace daybook
