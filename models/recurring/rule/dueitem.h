#pragma once

#include "models/entry/entry.h"

namespace daybook {

/// A period of a Recurrence that neither an entry nor a skip has settled. See dueItems().
struct DueItem
{
    EntryFields entry; ///< the draft that Add stores; has the due date and EntryFields::occurrence
    std::optional<Entry> similar =
        {}; ///< a stored entry that probably is this item; Add All then omits the item

    QDate day() const { return entry.recordedAt.date(); }
    Occurrence occurrence() const { return entry.occurrence.value_or(Occurrence()); }

    bool operator==(const DueItem &) const = default;
};

} // namespace daybook
