#pragma once

#include "models/entry/entry.h"

#include <DaybookSync/Query>

namespace daybook {

/// The sort order of a list of entries. The default is newest first.
///
/// Text is compared ignoring case and accents. Entries with equal values are listed newest first in both
/// directions. Of two entries with the same time, the entry that was stored later counts as newer.
struct EntryOrder
{
    static constexpr QLatin1StringView timeField{"recordedAt"};
    static constexpr QLatin1StringView syncStateField{"sync"};

    /// Followed by a key, selects a member of EntryFields::values. Absent values sort below all others.
    static constexpr QLatin1StringView valuesPrefix{"values."};

    QString field = timeField; ///< a field of entryCollection(), syncStateField, or valuesPrefix and a key
    Qt::SortOrder direction = Qt::DescendingOrder;
    /// Maps folded categories to the names by which they are sorted. Applies if `field` is `category`.
    QMap<QString, QString> trackerNames = {};

    bool isByTime() const { return field == timeField; }
    /// Returns \p query, which selects entries, in this order.
    Query applyTo(const Query &query) const;

    bool operator==(const EntryOrder &) const = default;
};

} // namespace daybook
