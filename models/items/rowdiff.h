#pragma once

#include "models/items/entrypagecache.h"

namespace daybook {

/// What has to happen to the rows in memory, after \p ids changed, for them to be those of the list again.
struct EntryChanges
{
    struct Edit
    {
        int row = 0;
        Entry entry;
        bool otherDay = false;
    };

    QList<Edit> edited;   ///< rows that stay where they are
    QList<int> gone;      ///< rows that are not shown any more
    QList<Entry> moved;   ///< in memory, at another place
    QList<Entry> arrived; ///< shown, not in memory
    bool unknown = false; ///< neither shown nor in memory: rows not in memory may have gone

    /// \p shown are those of \p ids that the list shows.
    EntryChanges(const EntryWindow &window, const QList<ClientEntryId> &ids, const QList<Entry> &shown);
};

} // namespace daybook
