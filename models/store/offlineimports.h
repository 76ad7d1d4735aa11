#pragma once

#include "models/tracker/trackerlist.h"
#include "models/tracker/unusualvalue.h"

// Finds the payments about which an import would have asked if its device had been synced.

namespace daybook {

class RecordReader;

/// Adds those \p entries to \p unlikely that one device has imported while another has deleted their payment.
Result<void> addDeletedPayments(const RecordReader &reader, const Tracker &tracker,
                                const QList<Entry> &entries, QList<UnlikelyEntry> &unlikely);

/// Adds those imported \p entries to \p unlikely that can be the other side of a transfer in any of
/// \p trackers. \p entries belong to \p tracker, and start with the earliest.
Result<void> addTransferSides(const RecordReader &reader, const TrackerList &trackers, const Tracker &tracker,
                              const QList<Entry> &entries, QList<UnlikelyEntry> &unlikely);

} // namespace daybook
