#pragma once

#include "models/entry/entry.h"

namespace daybook {

/// The sort order of a list of entries. The default is newest first.
///
/// Text is compared ignoring case and accents. Entries with equal values are listed newest first in both
/// directions. Of two entries with the same time, the entry that was stored later counts as newer.
struct EntryOrder
{
    static constexpr QLatin1StringView timeField{"recordedAt"};
    static constexpr QLatin1StringView syncStateField{"sync"};

    QString field = timeField; ///< a field of entryCollection(), or syncStateField
    Qt::SortOrder direction = Qt::DescendingOrder;

    bool isByTime() const { return field == timeField; }
    /// Returns true if \p a is listed before \p b, and false if their values and times are equal.
    bool precedes(const Entry &a, const Entry &b) const;

    bool operator==(const EntryOrder &) const = default;
};

} // namespace daybook
