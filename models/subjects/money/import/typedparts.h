#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// The payment that a row repeats.
struct ExpectedPayment
{
    Entry entry; ///< has the combinedParts() if there are `otherParts`
    /// The further entries that the user has typed for the payment. The pair replaces them.
    QList<Entry> otherParts = {};
};

/// Works like matchPayments(), but also pairs a row with several of the \p expected entries that add up to
/// it. See "The same payment" in import.md. \returns the payments by the index of their row.
QMap<qsizetype, ExpectedPayment> matchWholePayments(const Tracker &tracker, const QList<Entry> &expected,
                                                    const QList<Entry> &rows);

} // namespace daybook
