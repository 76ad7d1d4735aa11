#pragma once

#include "app/server/records/recorddraft.h"
#include "models/tracker/trackerlist.h"
#include "sync/internal/protocol/objectreader.h"

namespace daybook::server {

/// A field with its tracker.
struct FieldLocation
{
    Tracker tracker;
    TrackerField field;
};

/// Returns the field that receives the values of \p source after all merges, which may be \p source itself.
FieldLocation fieldAfterMerges(const TrackerList &trackers, const FieldLocation &source);

/// Reads the member `recordedAt`, which is a time or a date of RFC 3339.
EntryTime readEntryTime(ObjectReader &members);
/// Returns the response for a sensor or a phone. It has only the ID and the time of \p entry, because the
/// other fields would reveal the keys, units and merges of the tracker.
QByteArray encodeAddedEntry(const RecordResource &entry);
/// Returns the problem for an account whose definitions are too large for DraftContext::records.
Problem tooManyTrackersProblem();

} // namespace daybook::server
