#pragma once

#include "models/subjects/money/paymentmatcher.h"

namespace daybook {

/// Returns true if the texts of \p a and \p b name the same purpose, such as "Rent" and "Flat rent".
bool haveSameName(const EntryFields &a, const EntryFields &b);
/// Returns true if matchOccurrences() can pair entries of the rules \p a and \p b.
bool mayRepeatEachOther(const Recurrence &a, const Recurrence &b);

/// Finds the recurring \p entries that probably repeat another one, because two rules have the same purpose,
/// or because the schedule of a rule has changed. See "Repeated rules" in trackers.md.
///
/// A due item has a null id. Both members of a pair are indexes into \p entries, and `actual` is the
/// repetition.
QList<PaymentPair> matchOccurrences(const Tracker &tracker, const QList<Entry> &entries);
/// Returns the questions about those stored \p entries that matchOccurrences() finds.
QHash<RecordId, UnusualValue> findRepeatedOccurrences(const Tracker &tracker, const QList<Entry> &entries);

} // namespace daybook
