#pragma once

#include "app/server/records/recorddraft.h"
#include "models/tracker/trackerlist.h"

namespace daybook::server {

/// An entry whose impossible values are set apart. See "Impossible values" in statistics.md.
struct RecentEntry
{
    Entry entry; ///< has only the values that count
    EntryValues impossibleValues = {};
};

/// Returns the newest entries of \p tracker up to the end of \p day, newest first. Includes the entries that
/// a merge has not moved yet.
QList<RecentEntry> recentEntries(const DraftContext &context, const TrackerList &trackers,
                                 const Tracker &tracker, QDate day, int dayStartHour);

} // namespace daybook::server
