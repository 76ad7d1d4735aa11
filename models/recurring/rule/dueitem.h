#pragma once

#include "models/entry/entry.h"

namespace daybook {

/// A period of a Recurrence that neither an entry nor a skip has settled. See dueItems().
struct DueItem
{
    EntryFields entry; ///< the draft that Add stores; has the due date and EntryFields::occurrence
    /// An entry that probably is this item; Add All then omits the item. Its id is null if it is the due item
    /// of another rule.
    std::optional<Entry> similar = {};
    /// The rule that repeats an older one in all later periods, if `similar` belongs to one of the two.
    /// RecurrenceEditor::useSimilarEntries() stops it.
    RecordId redundantRuleId = {};

    QDate day() const { return entry.recordedAt.date(); }
    Occurrence occurrence() const { return entry.occurrence.value_or(Occurrence()); }
    /// Returns \p draft of this item as the user adds it. Adding it despite `similar` confirms both.
    EntryFields added(EntryFields draft) const
    {
        draft.isConfirmed = draft.isConfirmed || similar;
        return draft;
    }

    bool operator==(const DueItem &) const = default;
};

} // namespace daybook
