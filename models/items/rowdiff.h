#pragma once

#include "models/items/entrypagecache.h"

namespace daybook {

/// The row operations that bring an EntryPageCache up to date after some entries have changed.
struct RowDiff
{
    /// The new state of a cached row.
    struct Edit
    {
        int row = 0;
        Entry entry;
        bool dayChanged = false;
    };

    QList<Edit> edited;         ///< Cached entries that keep their position.
    QList<int> removed;         ///< Cached rows that were deleted or no longer match the filter.
    QList<Entry> moved;         ///< Cached entries whose position changed.
    QList<Entry> inserted;      ///< Visible entries that are not cached.
    bool hasUnknownIds = false; ///< An id is neither visible nor cached, so an uncached row may be gone.

    /// \p visible holds the entries among \p ids that exist and match the filter.
    RowDiff(const EntryPageCache &cache, const QList<ClientEntryId> &ids, const QList<Entry> &visible);
};

} // namespace daybook
