#pragma once

#include "models/tracker/tracker.h"

// Converts a Tracker from and to its records. trackers.md describes them.

namespace daybook {

/// Returns the descriptor of the collection `trackers`.
const Collection &trackerCollection();

/// Converts \p record of trackerCollection(). A malformed property gets its default, so that it hides no
/// entry. addStoredSetting() adds the settings and rules.
Tracker decodeTracker(const Record &record);
/// Returns \p tracker without its edits, settings and rules, or a Tracker::placeholder() if it has no record.
Tracker storedDefinition(const Tracker &tracker);

/// Returns the fields of StoredTracker::record with the edits of \p tracker, except for its settings and
/// rules.
Fields encodeTracker(const Tracker &tracker);
/// Returns all records that describe \p tracker, starting with its own. They have no sync status.
QList<Record> encodeTrackerRecords(const Tracker &tracker);
/// Returns the changes for RecordStore::apply() that store \p tracker with its settings and rules. Their
/// merge bases come from Tracker::stored. The list is empty if nothing has changed since the tracker was
/// read.
///
/// A changed target applies from \p targetStart, or for all time if that is null.
QList<RecordChange> trackerChanges(const Tracker &tracker, QDate targetStart = {});

/// Checks the rules that only a local edit must satisfy. A merge with another device's edit may break them.
Result<void> checkTracker(const Tracker &tracker);
/// Returns true if \p edited is a rating whose entries in \p tracker belong to a scale of another size.
bool rescalesRating(const Tracker &tracker, const TrackerField &edited);

/// Returns the members of the record of \p tracker that a merge copies to its target, such as the reminder.
Fields movableProperties(const Tracker &tracker);
/// Returns the movableProperties() that no merge has copied. An offline device can set them after a merge.
Fields uncopiedProperties(const Tracker &tracker);

/// Returns the first day of the targets that differ between \p original and \p changed, or null for all time.
QDate defaultTargetStart(const Tracker &original, const Tracker &changed, const Calendar &calendar,
                         QDate today);

/// Returns \p edited with the start of each new or changed reminder and goal, so that they do not apply to
/// the past.
Tracker withStartTimes(Tracker edited, QDate today, Instant now);

} // namespace daybook
