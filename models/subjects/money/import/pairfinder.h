#pragma once

#include "models/tracker/tracker.h"

// Finds the entries that are, or can be, paired with imported rows. See "The same payment" in import.md.

namespace daybook {

class EntryStore;

/// The most days between a row and its paired entry. The user can have moved a recurring entry out of its
/// month.
constexpr int maxPairDistance = 62;

/// Returns the ids of the entries that have been paired with a row, by EntryFields::importedRow. The id is
/// null if the entry has been deleted.
Result<QHash<RecordId, RecordId>> pairedEntryIds(const EntryStore &store);

/// Returns the payments and the due items of \p tracker that rows on \p days may record, for matchPayments().
/// A due item has a null id.
Result<QList<Entry>> expectedPayments(const EntryStore &store, const Tracker &tracker, DateRange days);

/// Returns the imported payments of \p tracker near \p days, except for \p knownIds, in the order of their
/// ids.
Result<QList<Entry>> importedPayments(const EntryStore &store, const Tracker &tracker, DateRange days,
                                      const QSet<RecordId> &knownIds);

/// The rows of a file for one tracker.
struct NewRows
{
    QList<Entry> rows;   ///< some consecutive rows whose ids the account does not know
    DateRange days;      ///< of all rows
    QDate firstKnownDay; ///< of the rows that the account knows; null if there are none
};

/// Returns those of the imported \p entries that \p file may repeat in another form, for
/// matchImportedPayments().
QList<Entry> repeatedImports(const Tracker &tracker, QList<Entry> entries, const NewRows &file);

} // namespace daybook
