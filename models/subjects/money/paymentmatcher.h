#pragma once

#include "models/tracker/unusualvalue.h"

namespace daybook {

/// A bank can book a payment this many days after the purchase.
constexpr int maxBookingDelay = 7;
/// A user can type a payment this many days after its booking without correcting the date.
constexpr int maxTypingDelay = 3;

/// Two entries that probably record the same event, as indexes into the arguments of matchPayments().
struct PaymentPair
{
    qsizetype expected = 0;
    qsizetype actual = 0;

    bool operator==(const PaymentPair &) const = default;
};

/// Pairs entries of \p tracker one to one by amount, date and text. The user must confirm the pairs. See "The
/// same payment" in trackers.md.
///
/// \p expected has typed entries and due items. \p actual has the rows of a statement, or the stored entries
/// that may settle a due item. Two entries are never paired if both have an Entry::hasImportedRow(), or if
/// both settle a period. \returns the pairs in the order of \p expected.
QList<PaymentPair> matchPayments(const Tracker &tracker, const QList<Entry> &expected,
                                 const QList<Entry> &actual);

/// Works like matchPayments() for the imported \p entries and the \p rows of another source, such as a
/// spreadsheet and a statement. Either can be the bank, so the amounts must be equal.
QList<PaymentPair> matchImportedPayments(const Tracker &tracker, const QList<Entry> &entries,
                                         const QList<Entry> &rows);

/// Returns true if the notes and labels of both entries have a word in common, as matchPayments() sees them.
bool haveCommonWord(const Tracker &tracker, const Entry &first, const Entry &second);

/// Returns \p typed after the user has paired it with \p row. It gets the row's identity and values, and
/// keeps its date, label and note.
EntryFields pairedWithRow(const Tracker &tracker, EntryFields typed, const Entry &row);

/// Finds the bank row or the recurring entry that the typed \p draft probably repeats.
std::optional<UnusualValue> findSamePayment(const Tracker &tracker, const EntryFields &draft,
                                            const AdjacentEntries &adjacent);
/// Finds the payments that two offline devices have recorded in different ways, so that neither could ask.
/// This includes a transfer to which Daybook 3.0 has added an amount.
QHash<RecordId, UnusualValue> findRepeatedPayments(const Tracker &tracker, const QList<Entry> &entries);

} // namespace daybook
