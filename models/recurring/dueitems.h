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

/// Returns the time of the reminder of \p tracker that is due when the device's clock shows \p now. See
/// "Reminders" in trackers.md. The function is pure.
std::optional<DueReminder> dueReminder(const Tracker &tracker, const TrackerSummary &summary,
                                       const OffsetDateTime &now, int dayStartHour);

Query entriesOfRule(const RecordId &ruleId); ///< selects the entries that name the rule
/// Returns the Occurrence::period of each of the entriesOfRule().
Result<QSet<QString>> settledPeriods(const RecordReader &reader, const RecordId &ruleId);

/// Returns one of each two equal entries that similar rules of \p mapping have for the same period.
Result<QList<RecordId>> recurringDuplicates(const RecordReader &reader, const TrackerMapping &mapping);

} // namespace daybook
