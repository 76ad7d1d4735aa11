#pragma once

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

class EntryStore;

/// Deletes the imported entries that repeat converted ones. Call it after old entries have joined an account.
///
/// A CSV export of Daybook 0.1 has no ids, so its import creates new trackers with the names of the old ones.
/// An entry is deleted only if its original is in the account; see "Copies" in import.md.
/// \returns the number of deleted entries.
Result<qint64> removeCopiesOfConvertedEntries(EntryStore &store, const Progress &progress);

} // namespace daybook
