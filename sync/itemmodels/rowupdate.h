#pragma once

#include "sync/core/ids.h"

#include <QList>

namespace daybook {

/// Describes how one list of row ids turns into another.
struct RowUpdate
{
    QList<RecordId> ids; ///< the new list
    int addedCount = 0;
    int removedCount = 0;
    int firstRow = 0; ///< the first row that differs
    /// The new row for each old row, or -1 if it was removed. Empty if the update only inserts or only
    /// removes consecutive rows at firstRow.
    QList<int> newRows = {};

    /// Compares two lists without duplicates in linear time. Can be called in any thread.
    static RowUpdate between(const QList<RecordId> &oldIds, const QList<RecordId> &newIds);
};

} // namespace daybook
