#pragma once

#include "models/calendar/dueitem.h"
#include "models/tracker/tracker.h"

namespace daybook {

class RecordReader;

/// Returns the items of \p tracker that are due on or before \p lastDay, oldest first. Only an active tracker
/// has such items. Returns at most 1,000 for each rule, because the clock may be wrong. Writes nothing.
///
/// Pass today for the list of the user, and a later day for a budget or an import.
Result<QList<DueItem>> dueItems(const RecordReader &reader, const Tracker &tracker, QDate lastDay);

/// Returns the Occurrence::period of each entry that names the rule \p ruleId.
Result<QSet<QString>> settledPeriods(const RecordReader &reader, const RecordId &ruleId);

} // namespace daybook
