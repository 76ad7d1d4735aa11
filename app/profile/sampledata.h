#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

class EntryStore;

/// Invented trackers and their entries. The name of each tracker ends in "(Sample)".
struct SampleData
{
    QList<Tracker> trackers;
    QList<EntryFields> entries;
};

/// Returns about 1,500 entries for the year that ends at \p now, in local time. The result depends only on
/// \p now and the system time zone.
SampleData createSampleData(Instant now);
/// Stores \p sample in one transaction.
Result<void> saveSampleData(EntryStore &store, const SampleData &sample);

} // namespace daybook
