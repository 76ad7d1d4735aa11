#pragma once

#include "models/subjects/money/payment.h"

// Splits and joins payments. See "Split payments" in trackers.md.

namespace daybook {

/// A part of a payment as a user enters it.
struct TypedPart
{
    QString label;                      ///< empty for the remainder
    std::optional<Decimal> amount = {}; ///< negative in a refund; empty for the rest of the payment
};

struct SplitProblem
{
    qsizetype part = 0; ///< the index of the part that the user should correct
    QString text;       ///< translated
};

/// Returns the payment \p entry with \p parts instead of its label and its parts. Fails unless they add up to
/// its amount. Parts with the same label are added, and a single label needs no split.
Result<EntryFields, SplitProblem> withParts(const Tracker &tracker, EntryFields entry,
                                            const QList<TypedPart> &parts, const QLocale &locale);
/// Returns the parts of the split payment \p entry, followed by any remainder. withParts() reverses this.
QList<TypedPart> typedPartsOf(const Tracker &tracker, const EntryFields &entry);
/// Returns the label of \p entry, or a text such as `Food 61.10, Home 22.50` if it is split.
QString labelsText(const Tracker &tracker, const EntryFields &entry, const QLocale &locale);

/// Returns one payment with the sum of the payments \p entries, which is split by their labels if those
/// differ. It has the time of the first entry, and all different notes.
///
/// Returns no value unless all entries are payments of \p tracker with the same kind, direction and currency,
/// and at most one settles the period of a rule.
std::optional<EntryFields> combinedParts(const Tracker &tracker, const QList<EntryFields> &entries);

/// Returns the one of \p entries that remains if they record the same payment, with the data of the others.
///
/// The amount of an imported row wins, and the date, the label and the note of a typed entry stay. Several
/// typed entries are the parts of one row. Fails with InvalidArgument and a translated detail.
Result<Entry> joinedPayment(const Tracker &tracker, QList<Entry> entries);

} // namespace daybook
