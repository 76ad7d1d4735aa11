#include "models/items/rowdiff.h"

#include "models/items/datetimeformat.h"

#include <QSet>

namespace daybook {

RowDiff::RowDiff(const EntryPageCache &cache, const QList<ClientEntryId> &ids, const QList<Entry> &visible)
{
    const QHash<ClientEntryId, int> cachedRows = cache.rowsById();
    QSet<ClientEntryId> hidden(ids.begin(), ids.end());
    for (const Entry &entry : visible) {
        if (!hidden.remove(entry.id))
            continue; // Duplicate id.
        const int row = cachedRows.value(entry.id, -1);
        if (row < 0) {
            inserted.append(entry);
            continue;
        }
        const Entry &previous = cache.at(row);
        if (keyOf(previous) != keyOf(entry))
            moved.append(entry);
        else if (previous != entry)
            edited.append({row, entry,
                           recordedDay(previous.fields.recordedAt) != recordedDay(entry.fields.recordedAt)});
    }
    for (const ClientEntryId &id : std::as_const(hidden)) {
        if (const int row = cachedRows.value(id, -1); row >= 0)
            removed.append(row);
        else
            hasUnknownIds = true;
    }
}

} // namespace daybook
