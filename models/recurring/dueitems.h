#pragma once

#include "models/recurring/rule/dueitem.h"
#include "models/statistics/summary.h"

namespace daybook {

class Query;
class RecordReader;
struct TrackerMapping;

/// Returns the items of \p tracker that are due on or before \p lastDay, oldest first. Only an active tracker
/// has such items. Returns at most 1,000 for each rule, because the clock may be wrong. Writes nothing.
///
/// Pass today for the list of the user, and a later day for a budget or an import.
Result<QList<DueItem>> dueItems(const RecordReader &reader, const Tracker &tracker, QDate lastDay);

Query entriesOfRule(const RecordId &ruleId); ///< selects the entries that name the rule
/// Returns the Occurrence::period of each of the entriesOfRule().
Result<QSet<QString>> settledPeriods(const RecordReader &reader, const RecordId &ruleId);

/// Returns one of each two equal entries that similar rules of \p mapping have for the same period.
Result<QList<RecordId>> recurringDuplicates(const RecordReader &reader, const TrackerMapping &mapping);

} // namespace daybook
