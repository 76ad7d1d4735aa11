#pragma once

#include "models/items/entrypagecache.h"

namespace daybook {

/// What has to happen to the rows in memory, after \p ids changed, for them to be those of the list again.
struct RowDiff
{
    struct Edit
    {
        int row = 0;
        Entry entry;
        bool dayChanged = false;
    };

    QList<Edit> edited;         ///< rows that stay where they are
    QList<int> removed;         ///< rows that are not shown any more
    QList<Entry> moved;         ///< in memory, at another place
    QList<Entry> inserted;      ///< shown, not in memory
    bool hasUnknownIds = false; ///< neither shown nor in memory: rows not in memory may have gone

    /// \p shown are those of \p ids that the list shows.
    RowDiff(const EntryPageCache &cache, const QList<ClientEntryId> &ids, const QList<Entry> &visible);
};

} // namespace daybook
