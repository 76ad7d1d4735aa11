#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/Progress>
#include <DaybookSync/RecordReader>

namespace daybook {

/// Returns the records that TrackerList needs: those of trackers, their settings and their rules.
Result<QList<Record>> trackerRecords(const RecordReader &reader);
/// Returns the newest entry of each tracker. The cost is proportional to the number of trackers.
Result<QList<EntryFields>> latestEntries(const RecordReader &reader);
Result<TrackerList> readTrackerList(const RecordReader &reader); ///< combines the two results above
/// Returns up to \p limit labels of the newest entries of the tracker \p trackerId, most frequent first.
Result<QStringList> recentLabels(const RecordReader &reader, const RecordId &trackerId, int limit);
/// Returns the entries without a label that have the tracker and the counterpartyOf() \p payment, which must
/// have a payee. Reads all unlabeled entries of that tracker, so call it in a worker thread.
Result<QList<RecordId>> unlabeledPaymentsLike(const RecordReader &reader, const EntryFields &payment,
                                              const Progress &progress = {});

} // namespace daybook
