#pragma once

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

/// The numbers of records that reconcileLateChanges() has changed.
struct LateChanges
{
    qint64 restored = 0; ///< entries of an undone import that another device has entered too
    qint64 moved = 0;    ///< rules of a merged tracker, and entries with a value in a combined field

    bool isEmpty() const { return restored == 0 && moved == 0; }
};

/// Completes the undone imports, the merges and the combined fields of \p database after the changes of an
/// offline device have arrived. Call it after a sync. It is no undo step, and can be called in any thread.
Result<LateChanges> reconcileLateChanges(const DatabaseHandle &database, const Progress &progress = {});

} // namespace daybook
