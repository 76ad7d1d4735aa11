#pragma once

#include "models/entry/entry.h"

#include <QMap>

namespace daybook {

/// The state of a Tracker in the store at the time when it was read. It is empty for a new tracker.
///
/// Editing the tracker leaves this state unchanged, so its records are the merge bases of the edit, even if
/// another device has changed them since. See trackerChanges().
struct StoredTracker
{
    std::optional<Record> record = {};    ///< of trackerCollection(), with its sync status
    QMap<RecordId, Fields> settings = {}; ///< the records of trackerSettingCollection() that are in effect
    QMap<RecordId, Fields> rules = {};    ///< the records of Tracker::recurrences

    // TrackerList derives these members from the entries and from the other trackers.
    std::optional<EntryTime> latestEntryAt = {}; ///< empty if the tracker has no entries
    int namesakeNumber = 0; ///< distinguishes listed trackers with the same name; 0 for the oldest

    /// Returns true if the store has a record or an entry of the tracker.
    bool exists() const { return record || latestEntryAt; }

    bool operator==(const StoredTracker &) const = default;
};

} // namespace daybook
