#pragma once

#include "models/subjects/money/payment.h"

// Splits and joins payments. See "Split payments" in trackers.md.

namespace daybook {

/// Returns one payment with the sum of the payments \p entries, which is split by their labels if those
/// differ. It has the time of the first entry, and all different notes.
///
/// Returns no value unless all entries are payments of \p tracker with the same kind, direction and currency,
/// and at most one settles the period of a rule.
std::optional<EntryFields> combinedParts(const Tracker &tracker, const QList<EntryFields> &entries);

} // namespace daybook
