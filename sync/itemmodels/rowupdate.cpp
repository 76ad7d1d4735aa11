#include "sync/itemmodels/rowupdate.h"

#include <QHash>

#include <algorithm>
#include <numeric>

namespace daybook {

RowUpdate RowUpdate::between(const QList<RecordId> &oldIds, const QList<RecordId> &newIds)
{
    // Most updates are small, so only the rows between the common prefix and suffix are hashed.
    const int first = static_cast<int>(std::ranges::mismatch(oldIds, newIds).in1 - oldIds.begin());
    int oldEnd = static_cast<int>(oldIds.size());
    int newEnd = static_cast<int>(newIds.size());
    while (oldEnd > first && newEnd > first && oldIds[oldEnd - 1] == newIds[newEnd - 1]) {
        --oldEnd;
        --newEnd;
    }
    RowUpdate update{
        .ids = newIds, .addedCount = newEnd - first, .removedCount = oldEnd - first, .firstRow = first};
    if (update.addedCount == 0 || update.removedCount == 0)
        return update;

    QHash<RecordId, int> rowsById;
    rowsById.reserve(newEnd - first);
    for (int row = first; row < newEnd; ++row)
        rowsById.insert(newIds[row], row);
    update.newRows.resize(oldIds.size());
    std::iota(update.newRows.begin(), update.newRows.begin() + first, 0);
    std::iota(update.newRows.begin() + oldEnd, update.newRows.end(), newEnd);
    for (int row = first; row < oldEnd; ++row) {
        update.newRows[row] = rowsById.value(oldIds[row], -1);
        if (update.newRows[row] >= 0) {
            --update.addedCount;
            --update.removedCount;
        }
    }
    return update;
}

} // namespace daybook
