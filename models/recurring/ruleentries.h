#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

class Query;
class RecordReader;
struct TrackerMapping;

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
