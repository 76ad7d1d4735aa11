#pragma once

#include "models/tracker/trackermapping.h"

#include <DaybookSync/Progress>
#include <DaybookSync/RecordReader>

#include <QSet>

// Imported entries that repeat other entries, because the import could not see those. See "Copies" in
// import.md.

namespace daybook {

class EntryStore;

/// A tracker, and the account that has its entries.
struct TrackerInAccount
{
    const RecordReader *reader;
    Tracker tracker;
};

/// The imported entries of one tracker that repeat entries of another tracker.
struct TrackerCopies
{
    Tracker tracker;
    QList<RecordId> ids = {};
    bool isTrackerNeeded = false; ///< the originals have the same tracker id, or the tracker has settings
};

/// Returns the copies in \p first and in \p second, in this order. Of two imported entries, the copy is that
/// in \p first. Ignores the entries \p ignoredIds.
Result<std::pair<TrackerCopies, TrackerCopies>> findImportedCopies(const TrackerInAccount &first,
                                                                   const TrackerInAccount &second,
                                                                   const QSet<RecordId> &ignoredIds,
                                                                   const Progress &progress);
/// Returns the copies in the accounts \p first and \p second, in this order. Compares the trackers that have
/// the same id or name. A tracker that only \p second has keeps its copies, unless they are most of its
/// entries.
Result<std::pair<QList<TrackerCopies>, QList<TrackerCopies>>>
findImportedCopies(const EntryStore &first, const EntryStore &second, const Progress &progress);

/// Returns one copy of each imported row and recurring entry that both trackers of \p mapping have,
/// unless deleting it would lose an edit, and the result of findImportedCopies(). The choice does not
/// depend on the direction, so opposite merges cannot delete both copies.
Result<QList<RecordId>> findDuplicates(const EntryStore &store, const TrackerMapping &mapping);

/// Deletes \p copies, and each tracker that has no other entries and is not needed.
/// \returns the number of deleted entries.
Result<qint64> removeImportedCopies(EntryStore &store, const QList<TrackerCopies> &copies);

} // namespace daybook
