#pragma once

#include "models/statistics/suspects.h"
#include "models/tracker/unusualvalue.h"

namespace daybook {

/// Returns the first meter reading of \p entry that is out of order, or else its first value that is probably
/// a typing error. \p adjacent must not contain \p entry itself. See checkEntry().
std::optional<UnusualValue> findUnusualValue(const Tracker &tracker, const EntryFields &entry,
                                             const AdjacentEntries &adjacent);

/// The numbers that are not unusual for one field, in its display unit. Both limits are included.
struct UsualRange
{
    double minimum = -std::numeric_limits<double>::infinity();
    double maximum = std::numeric_limits<double>::infinity();

    bool contains(double number) const { return minimum <= number && number <= maximum; }
};

/// Returns the numbers of \p field that findUnusualValue() accepts for a new entry at \p time. \p earlier
/// starts with the nearest entry, and there is no later entry.
UsualRange usualRange(const Tracker &tracker, const TrackerField &field, const QList<Entry> &earlier = {},
                      const EntryTime &time = {});

/// The part of usualRange() that a device can apply to any earlier values without knowing the subject.
struct TypingErrorRule
{
    double factor = 0;   ///< a number is unusual if it is this many times the highest earlier value
    int minCompared = 0; ///< the rule applies only if an earlier value exceeds this number
    bool hasMinimum =
        false; ///< a number is also unusual if the lowest earlier value is `factor` times as high
};

/// Returns the rule for \p field, unless its values vary too much to be judged.
std::optional<TypingErrorRule> typingErrorRule(const Tracker &tracker, const TrackerField &field);

/// Returns true if findUnusualValue() expects the first visible field of \p tracker to exceed the second,
/// even without earlier entries.
bool hasDescendingPair(const Tracker &tracker);

/// Compares each of \p entries, which are the consecutive entries of \p tracker from the oldest on, with the
/// earlier ones that are not unlikely.
QList<UnlikelyEntry> findUnlikelyEntries(const Tracker &tracker, const QList<Entry> &entries);

/// Returns the limits of \p field, which is a field of \p tracker or of a view of it. Each maximum for a
/// person lies above the highest value that a person is known to have survived.
PhysicalLimits physicalLimitsOf(const Tracker &tracker, const TrackerField &field);

} // namespace daybook
