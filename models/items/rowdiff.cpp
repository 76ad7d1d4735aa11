#include "models/items/rowdiff.h"

#include "models/items/datetimeformat.h"

#include <QSet>

namespace daybook {

EntryChanges::EntryChanges(const EntryWindow &window, const QList<ClientEntryId> &ids,
                           const QList<Entry> &shown)
{
    const QHash<ClientEntryId, int> held = window.rows();
    QSet<ClientEntryId> hidden(ids.begin(), ids.end());
    for (const Entry &entry : shown) {
        if (!hidden.remove(entry.id))
            continue; // named twice
        const int row = held.value(entry.id, -1);
        if (row < 0) {
            arrived.append(entry);
            continue;
        }
        const Entry &former = window.at(row);
        if (keyOf(former) != keyOf(entry))
            moved.append(entry);
        else if (former != entry)
            edited.append(
                {row, entry, recordedDay(former.fields.recordedAt) != recordedDay(entry.fields.recordedAt)});
    }
    for (const ClientEntryId &id : std::as_const(hidden)) {
        if (const int row = held.value(id, -1); row >= 0)
            gone.append(row);
        else
            unknown = true;
    }
}

} // namespace daybook
