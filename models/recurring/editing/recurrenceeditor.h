#pragma once

#include "models/recurring/rule/dueitem.h"
#include "models/store/entrystore.h"

namespace daybook {

/// Saves rules, and settles due items without adding an entry. EntryStore::addEntry() adds a due item.
class RecurrenceEditor
{
public:
    explicit RecurrenceEditor(EntryStore &store) : m_store(store) {}

    /// Adds \p rule to \p tracker, or replaces the rule with its id. Another schedule reopens no settled
    /// period. Fails like checkEntry() for the last term.
    Result<void> saveRecurrence(Tracker tracker, Recurrence rule);
    /// Settles \p items without entries, as one undo step.
    Result<void> skipDueItems(const QList<DueItem> &items);
    /// Settles each of \p items with its DueItem::similar entry, as one undo step. Ignores the items without
    /// one. Skips an item whose similar entry is recurring too, and stops its DueItem::redundantRuleId.
    Result<void> useSimilarEntries(const QList<DueItem> &items);

private:
    EntryStore &m_store;
};

} // namespace daybook
