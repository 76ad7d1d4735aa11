#pragma once

#include "models/recurring/rule/dueitem.h"
#include "models/statistics/summary.h"

namespace daybook {

class Query;
class RecordReader;
struct TrackerMapping;

/// Returns the items of \p tracker that are due on or before \p lastDay, oldest first. An archived or deleted
/// tracker has no such items. Returns at most 1,000 for each rule, because the clock may be wrong. Writes
/// nothing.
///
/// Pass today for the list of the user, and a later day for a budget or an import.
Result<QList<DueItem>> dueItems(const RecordReader &reader, const Tracker &tracker, QDate lastDay);

Query entriesOfRule(const RecordId &ruleId); ///< selects the entries that name the rule
/// Returns the Occurrence::period of each of the entriesOfRule().
Result<QSet<QString>> settledPeriods(const RecordReader &reader, const RecordId &ruleId);

/// Returns the entries of \p edited, oldest first, that keep other values although the edit of \p original
/// has changed the values for their days.
Result<QList<Entry>> entriesWithFormerValues(const RecordReader &reader, const Recurrence &original,
                                             const Recurrence &edited);

/// Returns one of each two equal entries that similar rules of \p mapping have for the same period.
Result<QList<RecordId>> recurringDuplicates(const RecordReader &reader, const TrackerMapping &mapping);

} // namespace daybook
