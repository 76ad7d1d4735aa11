#pragma once

#include "models/entry/entryscan.h"
#include "models/tracker/trackerdisplay.h"

#include <DaybookSync/Query>

namespace daybook {

/// The sort order of a list of entries. The default is newest first.
///
/// Text is compared ignoring case and accents. Entries with equal values are listed newest first in both
/// directions. Of two entries with the same time, the entry that was stored later counts as newer.
struct EntryOrder
{
    static constexpr QLatin1StringView timeField{"time"};       ///< see EntryTime::sortKey()
    static constexpr QLatin1StringView trackerField{"tracker"}; ///< the title
    static constexpr QLatin1StringView valueField{"value"};     ///< the first visible field of each tracker
    static constexpr QLatin1StringView syncStateField{"sync"};

    /// Followed by a key, selects a member of EntryFields::values. Absent values sort below all others.
    static constexpr QLatin1StringView valuesPrefix{"values."};

    QString field = timeField; ///< one of the names above, or a text field of entryCollection()
    Qt::SortOrder direction = Qt::DescendingOrder;
    TrackerDisplay trackers = {}; ///< needed to sort by tracker or by a value

    bool isByTime() const { return field == timeField; }
    /// Returns \p query, which selects entries, in this order.
    Query applyTo(const Query &query) const;

    bool operator==(const EntryOrder &) const = default;
};

} // namespace daybook
